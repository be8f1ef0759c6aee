"""Runs probes and sequences, natively or as the program of a node, and prints their results.

usage: runner.py [--two] [JOBS.json]

A job is a name and, for a random sequence, its steps. Without a file, the jobs are all probes that need no
fault and are not accepted differences. With --two, the far sockets are in another process or on node n2."""
import gc
import json
import os
import select
import signal
import socket
import sys
import time

import accepted
import catalogue
import network
import sequences
from probe import PROBES, TRACED, Skip, error_name, in_child, libc

CONTROL = ("127.0.1.2", 7000)  # The simulated address of n2.
PATIENCE = 30 if TRACED else None  # Simulated seconds, after which a probe counts as hanging.
PIECE = 400  # Characters of a result in one line of the log.
NOBODY, PR_SET_DUMPABLE = 65534, 4


def say(*words):
    os.write(1, (" ".join(words) + "\n").encode())


def serve_far_sockets():
    listener = socket.create_server(CONTROL)
    while True:
        with listener.accept()[0] as control:
            in_child(lambda: network.Sockets().serve(control))


def move_far_sockets():
    if TRACED:
        control = socket.create_connection(CONTROL)
        network.near.address, network.far.address = os.environ["ADDRESS"], CONTROL[0]
    else:
        control, other = socket.socketpair()
        in_child(lambda: (control.close(), network.Sockets().serve(other)))
    network.far.sockets = network.RemoteSockets(control)


def perform(name, steps, two, output):
    """Writes each value at once, so that a hang or a crash does not lose the earlier ones."""
    def record(text):
        os.write(output, text.encode() + b"\n")

    try:
        if two:
            move_far_sockets()
        for value in PROBES[name].function() if steps is None else sequences.perform(name, steps):
            record(repr(value))
    except Skip as missing:
        record(f"skipped: the host lacks {missing}")
    except OSError as error:
        record(f"raises {error_name(error.errno)}")
    except Exception as error:
        record(f"raises {error!r}")


def isolated(folder, name, steps, two):
    """Runs a job in a process group and a folder of its own, and returns its values."""
    reader, writer = os.pipe()

    def child():
        os.setpgid(0, 0)
        os.close(reader)
        os.mkdir(folder)
        os.chdir(folder)
        perform(name, steps, two, writer)

    process, output, ending = in_child(child), b"", []
    os.close(writer)
    while select.select([reader], [], [], PATIENCE)[0]:
        if not (more := os.read(reader, 1 << 16)):
            break
        output += more
    else:
        ending = ["hangs"]
        os.killpg(process, signal.SIGKILL)
    os.close(reader)
    status = os.waitpid(process, 0)[1]
    return output.decode().splitlines() + (ending or ([f"dies with status {status}"] if status else []))


def resemble_a_node():
    os.sched_setaffinity(0, [libc("sched_getcpu")])
    if os.getuid() == 0 and libc("chown", b".", NOBODY, NOBODY) == 0:
        os.setgroups([])
        os.setgid(NOBODY)
        os.setuid(NOBODY)
        libc("prctl", PR_SET_DUMPABLE, 1, 0, 0, 0)


def main():
    two, files = "--two" in sys.argv, [word for word in sys.argv[1:] if word != "--two"]
    if files:
        with open(files[0]) as file:
            jobs = json.load(file)
    else:
        jobs = [(name, None) for name in catalogue.for_a_bare_node(accepted.read())]
    if not TRACED:
        resemble_a_node()
    elif os.environ["NODE"] == "n2":
        serve_far_sockets()
    gc.disable()  # A collection would copy the memory of each forked process.
    os.umask(0o022)
    signal.pthread_sigmask(signal.SIG_SETMASK, [])
    for number, (name, steps) in enumerate(jobs):
        say("@begin", name)
        if TRACED:
            time.sleep(0.01)  # A node's log is collected when it is idle.
        result = json.dumps(isolated(f"job{number}", name, steps, two), separators=(",", ":"))
        for start in range(0, len(result), PIECE):
            say("@result", result[start:start + PIECE] + "$")
        say("@end", name)
    if TRACED and files:
        signal.pause()  # A server that exits would be started again.


if __name__ == "__main__":
    main()
