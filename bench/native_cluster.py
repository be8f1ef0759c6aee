"""Runs a scenario's servers and adapters without Seedbed, and prints their CPU time as JSON.

    native_cluster.py SCENARIO HISTORY SECONDS

The clients repeat the requests in HISTORY at their recorded times, and the cluster runs for SECONDS.
Everything runs in new namespaces that have only a loopback interface, and that end with this script.
"""
import contextlib
import fcntl
import itertools
import json
import os
import re
import shlex
import socket
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import yaml

MODULES = Path(__file__).resolve().parent.parent / "tools/python"
INVOCATION = re.compile(r":time (\d+), :process (\d+), :type :invoke, :f :(\w+)(?:, :key (\d+))?"
                        r", :value (\[.*?\]|[-\w]+)")
# The adapter's codes for a request that was refused or has an unknown outcome.
FAILURES = (11, 13)
START_LIMIT = 60

Request = dict[str, Any]


def isolate(folder: Path, servers: list[str]) -> None:
    """Starts the loopback interface and gives the servers their host names."""
    set_flags, up = 0x8914, 1
    with socket.socket() as control:
        fcntl.ioctl(control, set_flags, struct.pack("16sH22x", b"lo", up))
    names = "".join(f"127.0.1.{n} {name}\n" for n, name in enumerate(servers, 1))
    (folder / "hosts").write_text(f"127.0.0.1 localhost {socket.gethostname()}\n{names}")
    subprocess.run(["mount", "--bind", folder / "hosts", "/etc/hosts"], check=True)


def cpu_so_far() -> float:
    """Returns the CPU time of all processes in this namespace, running or ended, except this script."""
    ticks = 0
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            times = (process / "stat").read_text().rpartition(")")[2].split()[11:15]
            ticks += sum(map(int, times[2:] if process.name == "1" else times))
    return ticks / os.sysconf("SC_CLK_TCK")


def requests_in(history: Path, clients: int) -> list[list[tuple[float, Request]]]:
    requests: list[list[tuple[float, Request]]] = [[] for _ in range(clients)]
    for at, process, kind, key, text in INVOCATION.findall(history.read_text()):
        value = json.loads(text.replace("nil", "null").replace(" ", ","))
        body: Request = {"type": kind, **({"key": int(key)} if key else {})}
        if kind == "cas":
            body["from"], body["to"] = value
        elif kind != "read":
            body["element" if kind == "add" else "value"] = value
        requests[int(process) % clients].append((int(at) / 1e9, body))
    return requests


class Node:
    """A server or a client, with a copy of the scenario's files in which /data is a folder of its own."""

    def __init__(self, name: str, scenario: Path, document: Any, folder: Path) -> None:
        self.name, self.parameters, self.data = name, document["with"], folder / name
        self.scripts = self.data / "scripts"
        self.scripts.mkdir(parents=True)
        address = f"127.0.{1 if name[0] == 'n' else 2}.{name[1:]}"
        for inner in filter(Path.is_dir, scenario.parent.iterdir()):
            (self.scripts / inner.name).symlink_to(inner)
        for file in filter(Path.is_file, scenario.parent.iterdir()):
            text = re.sub(r"(?<![\w/])/(data|run)\b", str(self.data), file.read_text())
            # All nodes share one interface, so a Python server must not listen on every address.
            (self.scripts / file.name).write_text(text.replace('(("", ', f'(("{address}", '))
        self.environment = {
            "PATH": os.environ["PATH"], "LANG": "C.UTF-8", "HOME": str(self.data), "TMPDIR": str(self.data),
            "PYTHONPATH": str(MODULES), "PYTHONDONTWRITEBYTECODE": "1",
            "JAVA_TOOL_OPTIONS": "-XX:-UsePerfData -XX:TieredStopAtLevel=1",  # As in Seedbed.
            "NODE": name, "NODES": " ".join(f"n{n + 1}" for n in range(document["nodes"])),
            "ADDRESS": address,
            **{key: str(value) for key, value in self.parameters.get("env", {}).items()}}

    def start(self, key: str) -> "subprocess.Popen[str]":
        words = [str(self.scripts / word) if (self.scripts / word).is_file() else word
                 for word in shlex.split(self.parameters[key])]
        with open(self.data / "log", "a") as log:
            # PostgreSQL refuses to run as root, which this script is in its namespace.
            return subprocess.Popen(["unshare", "--map-user=1000", "--map-group=1000", *words], text=True,
                                    cwd=self.data, env=self.environment, stdin=subprocess.PIPE, stderr=log,
                                    stdout=subprocess.PIPE if key == "client" else log)


class Client:
    def __init__(self, node: Node, server: str) -> None:
        self.name, self.server, self.adapter = node.name, server, node.start("client")
        self.ids = itertools.count(1)

    def is_served(self, body: Request) -> bool:
        assert self.adapter.stdin and self.adapter.stdout
        message = {"src": self.name, "dest": self.server, "body": {**body, "msg_id": next(self.ids)}}
        print(json.dumps(message), file=self.adapter.stdin, flush=True)
        return json.loads(self.adapter.stdout.readline())["body"].get("code") not in FAILURES

    def repeat(self, requests: list[tuple[float, Request]], began: float) -> int:
        """Returns the number of failures. The first request is repeated until the cluster has formed."""
        (first_at, first), *others = requests
        sleep_until(began + first_at)
        while not self.is_served(first):
            if time.monotonic() > began + START_LIMIT:
                return len(requests)
            time.sleep(0.25)
        failures = 0
        for at, body in others:
            sleep_until(began + at)
            failures += not self.is_served(body)
        return failures


def sleep_until(moment: float) -> None:
    time.sleep(max(0, moment - time.monotonic()))


def measure(scenario: Path, history: Path, seconds: float, folder: Path) -> dict[str, float]:
    document = yaml.safe_load(scenario.read_text())
    isolate(folder, [f"n{n + 1}" for n in range(document["nodes"])])
    servers = [Node(f"n{n + 1}", scenario, document, folder) for n in range(document["nodes"])]
    requests = requests_in(history, document["workload"]["clients"])
    if "install" in document["with"]:
        for server in servers:
            server.start("install").wait()
    install_cpu, began = cpu_so_far(), time.monotonic()
    processes = [server.start("command") for server in servers]
    clients = [Client(Node(f"c{n + 1}", scenario, document, folder), servers[n % len(servers)].name)
               for n in range(len(requests))]
    with ThreadPoolExecutor(len(clients)) as pool:
        failures = sum(pool.map(Client.repeat, clients, requests, itertools.repeat(began)))
    sleep_until(began + seconds)
    total = sum(map(len, requests))
    if failures > total / 10 or any(process.poll() is not None for process in processes):
        logs = "".join((server.data / "log").read_text()[-1000:] for server in servers)
        sys.exit(f"{logs}\na native server has exited, or too many requests failed ({failures} of {total})")
    return {"install_cpu": install_cpu, "run_cpu": cpu_so_far() - install_cpu}


def main(run: Callable[[Path, Path, float, Path], dict[str, float]], usage: str | None) -> int:
    if os.getpid() == 1 and len(sys.argv) == 5:  # The second start, inside the namespaces.
        scenario, history, seconds, folder = sys.argv[1:]
        print(json.dumps(run(Path(scenario), Path(history), float(seconds), Path(folder))))
        return 0
    if len(sys.argv) != 4:
        sys.exit(usage)
    with tempfile.TemporaryDirectory() as folder:
        return subprocess.call(["unshare", "--map-root-user", "--net", "--ipc", "--pid", "--mount-proc",
                                "--kill-child", sys.executable, "-B", *sys.argv, folder])


if __name__ == "__main__":
    sys.exit(main(measure, __doc__))
