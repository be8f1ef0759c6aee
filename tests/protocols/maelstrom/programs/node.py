"""Small programs, most of which break a rule. The first argument names a function, which takes the others."""
import json
import os
import sys
import time


def exchanges(dest=None):
    """Yields each request with its usual response, and sends that after the caller has changed it."""
    for line in sys.stdin:
        message = json.loads(line)
        request = message["body"]
        reply = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
        if "echo" in request:
            reply["echo"] = request["echo"]
        yield request, reply
        print(json.dumps({"src": message["dest"], "dest": dest or message["src"], "body": reply}), flush=True)


def echoes(dest=None):
    for _ in exchanges(dest):
        pass


def prints_text():
    print("debugging", flush=True)
    input()


def prints_bytes():
    os.write(1, b"\xffa\n")
    input()


def exits():
    sys.exit("no configuration")


def raises():
    raise KeyError(7)


def sleeps():
    time.sleep(1000)


def is_busy():
    for request, reply in exchanges():
        if request["type"] != "init":
            reply.update(type="error", code=11, text="busy")


def watches_the_clocks():
    ahead = time.time() - time.monotonic()
    for _ in exchanges():
        if time.time() - time.monotonic() - ahead > 3000:
            sys.exit("an hour is gone")


def echoes_another_value():
    for request, reply in exchanges():
        if "echo" in request:
            reply["echo"] = 7


def echoes_another_type():
    for _, reply in exchanges():
        reply["type"] = reply["type"].replace("echo", "reply")


def responds_to_a_stranger():
    echoes(dest="c99")


def hides_its_log():
    for request, reply in exchanges():
        fields = {"poll": {"msgs": {}}, "list_committed_offsets": {"offsets": {}},
                  "send": {"offset": request["msg_id"]}}
        reply.update(fields.get(request["type"], {}))


def omits_reads():
    for request, reply in exchanges():
        if "txn" in request:
            reply["txn"] = []


def creates(path):
    open(path, "w").close()
    echoes()


def calls_mq_open():
    import ctypes
    for request, _ in exchanges():
        if request["type"] != "init":
            ctypes.CDLL(None).syscall(240)


def stores():
    """Acknowledges each element after a write with O_SYNC. Each one needs a new block in `log`."""
    file = os.open("set", os.O_RDWR | os.O_CREAT | os.O_APPEND | os.O_SYNC)
    log = os.open("log", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    for request, reply in exchanges():
        if request["type"] == "read":
            reply["value"] = [int(element) for element in open("set").read().split("\n")[:-1]]
        if request["type"] == "add":
            try:
                os.write(log, bytes(4096))
                os.write(file, b"%d\n" % request["element"])
            except OSError as error:
                reply.update(type="error", code=13)
                print(error.strerror, file=sys.stderr)


globals()[sys.argv[1]](*sys.argv[2:])
