#!/usr/bin/env python3
import contextlib, itertools, json, os, sys, tempfile, threading, time

lock = threading.Lock()
node_id, peers = None, []
unacked = set()  # pairs of a peer and a value that it may lack
tries = {}  # the pair that each msg_id stands for
# The ids start at the current time in microseconds, so a reply from before a crash matches no try.
ids = itertools.count(time.time_ns() // 1000)

# On macOS, fsync does not empty the drive's own cache, so a power failure can take even synced values.
directory = os.environ.get("GLOMERS_DISK")
disk = open(os.path.join(directory, "values"), "a+") if directory else tempfile.TemporaryFile("a+")
if directory:  # a new file survives a power failure only if its directory is synced, too
    names = os.open(directory, os.O_RDONLY)
    with contextlib.suppress(OSError):  # network shares can't sync a directory
        os.fsync(names)
    os.close(names)
disk.seek(0)
whole = "".join(line for line in disk if line.endswith("\n"))  # a crash may cut the last line
disk.truncate(len(whole))
os.fsync(disk.fileno())  # the last process may have died before its sync
values = [int(line) for line in whole.split()]


def store(value):
    disk.write(f"{value}\n")
    disk.flush()  # from this process to the operating system
    os.fsync(disk.fileno())  # from there to the disk
    values.append(value)


def send(dest, body):
    print(json.dumps({"src": node_id, "dest": dest, "body": body}), flush=True)


def offer(peer, value):
    unacked.add((peer, value))
    msg_id = next(ids)
    tries[msg_id] = (peer, value)
    send(peer, {"type": "broadcast", "message": value, "msg_id": msg_id})


def retry():
    while True:
        time.sleep(0.5)
        with lock:
            for msg_id, pair in list(tries.items()):
                if pair not in unacked:
                    del tries[msg_id]
            for peer, value in list(unacked):
                offer(peer, value)


threading.Thread(target=retry, daemon=True).start()
for line in sys.stdin:
    request = json.loads(line)
    node_id, src, body = request["dest"], request["src"], request["body"]
    with lock:
        if "in_reply_to" in body:
            unacked.discard(tries.get(body["in_reply_to"]))
            continue
        reply = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
        if body["type"] == "init":
            peers = [node for node in body["node_ids"] if node != node_id]
        elif body["type"] == "topology":
            for value in values:
                for peer in peers:
                    offer(peer, value)
        elif body["type"] == "broadcast" and body["message"] not in values:
            store(body["message"])
            for peer in peers:
                if peer != src:
                    offer(peer, body["message"])
        elif body["type"] == "read":
            reply["messages"] = values
        if "msg_id" in body:
            send(src, reply)
