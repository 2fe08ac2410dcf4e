#!/usr/bin/env node
const lines = require("node:readline").createInterface({ input: process.stdin });
let nodeId: string | null = null;

function reply(request: any, body: any) {
  if (request.body.msg_id === undefined) {
    return; // the sender expects no reply
  }
  body.in_reply_to = request.body.msg_id;
  console.log(JSON.stringify({ src: request.dest, dest: request.src, body }));
}

lines.on("line", (line: string) => {
  const request = JSON.parse(line);
  const body = request.body;
  if (body.type === "init") {
    nodeId = body.node_id;
    console.error("I am", nodeId);
    reply(request, { type: "init_ok" });
  } else if (body.type === "topology") {
    reply(request, { type: "topology_ok" });
  } else if (body.in_reply_to === undefined) {
    reply(request, { type: "error", code: 10, text: `no ${body.type} here` });
  }
});
