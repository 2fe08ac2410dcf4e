package main

import (
	"encoding/json"
	"fmt"
	"os"
)

type object map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body object `json:"body"`
}

var nodeID string

func reply(request message, body object) {
	if request.Body["msg_id"] == nil {
		return // the sender expects no reply
	}
	body["in_reply_to"] = request.Body["msg_id"]
	json.NewEncoder(os.Stdout).Encode(message{request.Dest, request.Src, body})
}

func main() {
	lines := json.NewDecoder(os.Stdin)
	for {
		var request message
		if lines.Decode(&request) != nil {
			return // the end of STDIN
		}
		switch request.Body["type"] {
		case "init":
			nodeID = request.Body["node_id"].(string)
			fmt.Fprintln(os.Stderr, "I am", nodeID)
			reply(request, object{"type": "init_ok"})
		case "topology":
			reply(request, object{"type": "topology_ok"})
		default:
			if request.Body["in_reply_to"] == nil {
				reply(request, object{"type": "error", "code": 10, "text": fmt.Sprint("no ", request.Body["type"], " here")})
			}
		}
	}
}
