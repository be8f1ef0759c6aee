"""Runs an application's services and tests without Seedbed, and prints their CPU time as JSON.

    native_application.py SCENARIO HISTORY SECONDS

It works like native_cluster.py. This script sends the requests of an `http` workload itself, so their
client's time does not count.
"""
import os
import re
import subprocess
import sys
import time
from pathlib import Path
from typing import Any
from urllib.request import ProxyHandler, Request, build_opener

import yaml
from native_cluster import START_LIMIT, Node, cpu_so_far, isolate, main, sleep_until

INVOCATION = re.compile(r':time (\d+), :process \d+, :type :invoke, :f :[-\w]+, :value "?([^"}]*)')


def instances_in(scenario: Path, document: Any) -> list[tuple[str, str]]:
    """Returns the host name and the command of each."""
    if "compose" not in document:
        return [(group["name"], group["command"]) for group in document["groups"]]
    services = yaml.safe_load((scenario.parent / document["compose"]).read_text())["services"]
    return [(name, service["command"].replace("/app/", "")) for name, service in services.items()
            for _ in range(service.get("deploy", {}).get("replicas", 1))]


def await_listeners(count: int) -> None:
    listening = " 00000000:0000 0A "
    deadline = time.monotonic() + START_LIMIT
    while Path("/proc/net/tcp").read_text().count(listening) < count:
        if time.monotonic() > deadline:
            sys.exit("a native service has not started")
        time.sleep(0.05)


def send_round(requests: list[str], number: int, shared: Path) -> None:
    for request in requests:
        method, url, body = request.replace("{id}", str(number)).split(" ", 2)
        headers = {"Content-Type": "application/json"}
        build_opener(ProxyHandler({})).open(Request(url, body.encode(), headers, method=method)).read()
    with open(shared / "accepted", "a") as accepted:
        print(number, file=accepted)


def measure(scenario: Path, history: Path, seconds: float, folder: Path) -> dict[str, float]:
    document = yaml.safe_load(scenario.read_text())
    instances = instances_in(scenario, document)
    isolate(folder, [name for name, _ in instances])
    before, began = cpu_so_far(), time.monotonic()
    for n, (_, command) in enumerate(instances, 1):
        keys = {"nodes": len(instances), "with": {"command": command}}
        Node(f"n{n}", scenario, keys, folder).start("command")
    await_listeners(len(instances))
    tests: list[subprocess.Popen[bytes]] = []
    for number, (at, name) in enumerate(INVOCATION.findall(history.read_text())):
        sleep_until(began + int(at) / 1e9)
        test = scenario.parent / "tests" / name
        if not test.is_file():
            send_round(document["workload"]["requests"], number, folder)
            continue
        tests.append(subprocess.Popen(test, env={**os.environ, "SHARED": str(folder)}, stdout=sys.stderr))
        if name.startswith("first_"):
            tests[-1].wait()
    if not tests or any(test.wait() != 0 for test in tests):
        sys.exit("a native test has failed, or there is none")
    sleep_until(began + seconds)
    return {"install_cpu": 0, "run_cpu": cpu_so_far() - before}


sys.exit(main(measure, __doc__))
