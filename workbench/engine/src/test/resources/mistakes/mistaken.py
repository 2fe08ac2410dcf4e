"""A solution of 3c with one mistake that only a process can make, which its argument names. Wrong on purpose."""
import io, json, os, select, signal, sys, threading, time

mistake = sys.argv[1] if len(sys.argv) > 1 else "none"
me, peers, values, lacking = None, [], [], {}
lock = threading.RLock()
requests = 0
out = io.TextIOWrapper(open(1, "wb"), write_through=False)  # PYTHONUNBUFFERED changes sys.stdout


def send(dest, body):
    with lock:
        out.write(json.dumps({"src": me, "dest": dest, "body": body}) + ("" if mistake == "ends no line" else "\n"))
        if mistake != "does not flush":
            out.flush()


def reply(request, type, **fields):
    send(request["src"], {"type": type, "in_reply_to": request["body"]["msg_id"], **fields})


def init(request):
    global me, peers
    body = request["body"]
    me = body["node_id"]
    peers = [node for node in body["node_ids"] if node != me]
    reply(request, "init_ok")
    if mistake == "answers init twice":
        reply(request, "init_ok")


def broadcast(request):
    global requests
    value, src = request["body"]["message"], request["src"]
    requests += 1
    if mistake == "exits" and requests == 2:
        sys.exit(0)
    if mistake == "fails" and requests == 2:
        raise KeyError("values")
    while mistake == "loops for ever" and requests == 2:
        pass
    reply(request, "broadcast_ok")
    if value not in values:
        values.append(value)
        if src not in peers:
            lacking[value] = list(peers)
            tell(value)


def tell(value):
    for peer in lacking[value]:
        send(peer, {"type": "broadcast", "message": value, "msg_id": value + 1})


def is_input_closed():
    stdin = select.poll()
    stdin.register(0, select.POLLIN)
    return any(events & select.POLLHUP for _, events in stdin.poll(0))


def read(request):
    while mistake == "answers late" and not is_input_closed():
        time.sleep(0.1)  # an answer counts for one more second
    reply(request, "read_ok", messages=values)


def broadcast_ok(request):
    value = request["body"]["in_reply_to"] - 1
    src = peers[-1] if mistake == "notes another peer's answer" else request["src"]  # a closure's loop variable
    if src in lacking.get(value, []):
        lacking[value].remove(src)
    elif mistake == "expects one reply":
        raise KeyError(value)


def again():
    while True:
        time.sleep(0 if mistake == "sends without a pause" else 0.5)
        with lock:
            for value in lacking if mistake == "loses its thread" else list(lacking):
                tell(value)
                if not lacking[value]:
                    del lacking[value]


def parts():
    """What each read of STDIN returns, as if it were whole lines."""
    while part := os.read(0, 1 << 16).decode():
        yield from part.splitlines()


def parse(line):
    try:
        return json.loads(line)
    except ValueError:
        if mistake == "joins no parts":
            raise
        return {"body": {"type": "nothing"}}


if mistake == "fails when it starts":
    import no_such_module
threading.Thread(target=again, daemon=True).start()
handlers = {"init": init, "broadcast": broadcast, "read": read, "broadcast_ok": broadcast_ok}
handlers["topology"] = lambda request: reply(request, "topology_ok")
handlers["nothing"] = lambda message: None
for line in parts() if "parts" in mistake else sys.stdin:
    signal.alarm(3 if mistake == "ends-in-silence" else 0)
    message = parse(line)
    with lock:
        handlers[message["body"]["type"]](message)
