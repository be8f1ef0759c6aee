"""The server, adapter or node of host_test.cpp, as its argument says.

It first runs the function that the file "prelude" names. A server then sleeps, and the others echo."""
import ctypes
import json
import os
import sys
import time

ROLE = sys.argv[1]
LIBC = ctypes.CDLL(None)
overrides = {}  # These fields replace those of each response.


def log(*lines):
    print(*lines, sep="\n", file=sys.stderr, flush=True)


def add_key():
    LIBC.syscall(248, 0, 0)


def use_a_gap_for_each_role():
    if ROLE == "server":
        add_key()
    else:
        LIBC.syscall(425, 1, 0)  # io_uring_setup


def exit_after_a_long_log():
    if ROLE != "adapter":
        add_key()
        time.sleep(0.01)
        for _ in range(300):
            os.stat("/")
        log("the cause", *(f"frame {i}" for i in range(100)))
        os._exit(3)


def serve_nothing():
    overrides.update(type="error", code=11, echo=None)
    if ROLE == "server":
        add_key()
        log("waiting for the disk")


def print_invalid_json():
    log("last words")
    print("no JSON", flush=True)


def open_a_message_queue():
    log("last words")
    os.open("/data/marker", os.O_CREAT)
    LIBC.syscall(240)  # mq_open is not simulated.


def create_a_file_later():
    time.sleep(0.25)
    os.open("/data/" + ROLE, os.O_CREAT)


def log_the_date():
    log(time.strftime("%F %H:%M", time.gmtime()))


def echo_wrongly():
    overrides["echo"] = "no"


if prelude := open(os.path.dirname(__file__) + "/prelude").read():
    globals()[prelude]()
if ROLE == "server":
    time.sleep(1000)
for line in sys.stdin:
    m = json.loads(line)
    request = m["body"]
    fields = {"type": request["type"] + "_ok", "echo": request.get("echo"), "in_reply_to": request["msg_id"]}
    body = {key: value for key, value in (fields | overrides).items() if value is not None}
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
