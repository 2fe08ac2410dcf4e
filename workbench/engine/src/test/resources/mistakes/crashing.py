"""A solution of the challenge crash, perhaps with one mistake, which its argument names."""
import json, os, sys, threading, time

mistake = sys.argv[1]
lock = threading.Lock()
me, peers, values = None, [], []
lacking, asked = set(), {}  # a peer and a value; the same by msg_id
last_id = 0 if mistake.endswith("from 1") else time.time_ns()
path = os.path.join(os.environ["GLOMERS_DISK"], "values")
if os.path.exists(path) and mistake != "stores nothing":
    values = [int(line) for line in open(path) if line.endswith("\n")]
disk = open(path, "a")


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def offer(peer, value):
    global last_id
    ids = [msg_id for msg_id in asked if asked[msg_id] == (peer, value) and "keeps ids" in mistake]
    last_id += not ids
    if mistake == "rounds large ids":
        last_id |= 1  # whatever the clock says, no id is the rounded form of another
    msg_id = ids[0] if ids else last_id
    lacking.add((peer, value))
    asked[msg_id] = (peer, value)
    send(peer, {"type": "broadcast", "message": value, "msg_id": msg_id})


def retry():
    while True:
        time.sleep(0.5)
        with lock:
            for peer, value in list(lacking):
                offer(peer, value)


def handle(request):
    global me, peers
    body = request["body"]
    if "in_reply_to" in body:
        lacking.discard(asked.get(body["in_reply_to"]))
        return
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if mistake == "rounds large ids":
        reply["in_reply_to"] = int(float(body["msg_id"]))
    if body["type"] == "init":
        me = body["node_id"]
        peers = [node for node in body["node_ids"] if node != me]
    elif body["type"] == "topology" and "keeps ids" in mistake:
        for value in values[:1]:  # takes one id, as a batch does
            offer(peers[0], value)
    elif body["type"] == "topology" and mistake != "sends nothing again":
        for value in values:
            for peer in peers:
                offer(peer, value)
    elif body["type"] == "read":
        reply["messages"] = values
    elif body["type"] == "broadcast" and body["message"] not in values:
        values.append(body["message"])
        disk.write(f"{body['message']}\n")
        if mistake != "leaves values in a buffer":
            disk.flush()
        for peer in peers:
            if peer != request["src"]:
                offer(peer, body["message"])
    send(request["src"], reply)


threading.Thread(target=retry, daemon=True).start()
for line in sys.stdin:
    with lock:
        handle(json.loads(line))
