#!/usr/bin/env python3
"""Checks that the instructions per event grow neither with a run's length nor with its load.

    bench/per_event.py PROGRAM [--only TEXT]

For each protocol, it runs `swarm.yaml` with all its checks for 100 s, then for ten times as long,
and then at ten times the request rate. `tools/bench --per-event` builds the program and starts this.

A higher rate leaves the number of heartbeats and other cheap events unchanged, which raises the
average. A run at the higher rate therefore also passes if its instructions per request do not grow.

Exit: 0 every ratio is within its limit, 1 one is not, 2 a run could not be measured.
"""
import argparse
import json
import os
import re
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from instructions import CannotMeasure, instructions_of

ROOT = Path(__file__).resolve().parent.parent
SECONDS = 100
LIMIT = 1.3

# The messages of these protocols grow, so their limit rises with the bytes that they send per event.
GROWING_MESSAGES = {
    "chord",  # Each round of replication lists all of a node's keys.
    "gossip",  # A message has all current rumours, and a full comparison has the whole database.
    "plumtree",  # Peers whose checksums differ list all their values.
}
# A read returns the last 1,000 values, which take 100 s to accumulate, so this run has to be longer.
LONGER_RUNS = {"logical_clocks": 500}
# Its average read then has 900 values, and 990 at the higher rate.
PER_REQUEST_LIMITS = {"logical_clocks": 990 / 900}


@dataclass(frozen=True)
class Cost:
    instructions: int
    events: int
    message_bytes: int

    @property
    def per_event(self) -> float:
        return self.instructions / self.events

    @property
    def bytes_per_event(self) -> float:
        return self.message_bytes / self.events


@dataclass(frozen=True)
class Growth:
    protocol: str
    base: Cost
    longer: Cost
    busier: Cost | None  # Some scenarios have no request rate.

    def exceeds_limit(self, cost: Cost) -> bool:
        work = cost.bytes_per_event / self.base.bytes_per_event if self.protocol in GROWING_MESSAGES else 1
        return cost.per_event / self.base.per_event > LIMIT * max(work, 1)


def request_rate(scenario: Path) -> float | None:
    workload = re.search(r"^workload:.*(\n .*)*", scenario.read_text(), re.MULTILINE)
    rate = re.search(r"\brate: ([\d.]+)/s", workload[0]) if workload else None
    return float(rate[1]) if rate else None


def measure(program: Path, scenario: Path) -> Growth:
    # Startup would make the short run look more expensive, and so hide growth.
    startup, _ = instructions_of([str(program), "validate", str(scenario)], ROOT)

    def cost(seconds: int, *settings: str) -> Cost:
        command = [str(program), "run", str(scenario), "--in-process", "--json"]
        command += ["--set", f"duration={seconds}s"]
        command += [word for setting in settings for word in ("--set", setting)]
        # An overloaded system may fail its checks, which are then paid for all the same.
        instructions, output = instructions_of(command, ROOT, exit_codes=(0, 1, 3))
        result = json.loads(output)
        if result["simulated_s"] < seconds:
            raise CannotMeasure(f"{' '.join(command)} stopped before the end of its duration")
        return Cost(instructions - startup, result["events"], result["messages"]["bytes"])

    seconds = LONGER_RUNS.get(scenario.parent.name, SECONDS)
    rate = request_rate(scenario)
    return Growth(
        scenario.parent.name,
        cost(seconds),
        cost(10 * seconds),
        cost(seconds, f"workload.rate={10 * rate:g}/s") if rate else None)


def print_growth(growth: Growth) -> bool:
    """Returns whether the cost grows too much."""
    base, busier = growth.base, growth.busier
    ratios = [growth.longer.per_event / base.per_event]
    grows = growth.exceeds_limit(growth.longer)
    if busier:
        ratios += [busier.per_event / base.per_event, busier.instructions / 10 / base.instructions]
        grows |= growth.exceeds_limit(busier) and ratios[2] > PER_REQUEST_LIMITS.get(growth.protocol, 1)
    columns = "".join(f"{ratio:12.2f}" for ratio in ratios)
    print(f"{growth.protocol:20}{base.per_event:12,.0f}{columns}{'  GROWS' if grows else ''}", flush=True)
    return grows


def main() -> int:
    parser = argparse.ArgumentParser(prog="tools/bench --per-event")
    parser.add_argument("program", type=lambda path: Path(path).resolve(), help=argparse.SUPPRESS)
    parser.add_argument("--only", default="", help="only the protocols whose name contains this")
    options = parser.parse_args()
    scenarios = [scenario for scenario in sorted(ROOT.glob("scenarios/*/swarm.yaml"))
                 if options.only in scenario.parent.name and scenario.parent.name != "maelstrom"]
    if not scenarios:
        parser.error(f"--only: no protocol's name contains '{options.only}'")
    print(f"{'protocol':20}{'per event':>12}{'10x longer':>12}{'10x rate':>12}{'per request':>12}")
    try:
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            measured = pool.map(lambda scenario: measure(options.program, scenario), scenarios)
            growing = sum(map(print_growth, measured))
    except CannotMeasure as error:
        print(error, file=sys.stderr)
        return 2
    print(f"{growing} of {len(scenarios)} protocols grow more than their work explains.")
    return 1 if growing else 0


if __name__ == "__main__":
    sys.exit(main())
