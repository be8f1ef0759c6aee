#!/usr/bin/env python3
"""Counts the instructions that the program executes for a dozen tasks, and compares two builds.

    bench/instructions.py CHECKOUT                # the counts of one built checkout
    bench/instructions.py OLD_CHECKOUT CHECKOUT   # the change from the first to the second

tools/bench --instructions builds the checkouts and starts this script. Both programs read the scenarios
of the first checkout, which every later release can read too.

Exit: 0 nothing is slower, 1 something is, 2 a task could not be measured.
"""
import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

PROGRAM = "build/release/tools/seedbed"
TOLERANCE = 0.02  # A row is slower if its instructions per unit of work grew by more than this.


@dataclass(frozen=True)
class Task:
    name: str
    arguments: str  # {history} is the history that `recorded_by` writes.
    recorded_by: str = ""


TASKS = [
    Task("raft", "run scenarios/raft/isolated-leader.yaml"),
    Task("raft under faults", "run scenarios/raft/chaos.yaml"),
    Task("paxos", "run scenarios/paxos/swarm.yaml --set duration=60s"),
    Task("two-phase commit", "run scenarios/two_phase_commit/calm.yaml"),
    Task("gossip", "run scenarios/gossip/swarm.yaml --set duration=60s"),
    Task("swim, 10,000 nodes", "run scenarios/bench/swim-10000.yaml"),
    Task("chord", "run scenarios/chord/swarm.yaml --set duration=60s"),
    Task("pbft", "run scenarios/pbft/swarm.yaml --set duration=60s"),
    Task("services", "run scenarios/services/retry-storm.yaml"),
    Task("event log", "run scenarios/event_log/swarm.yaml --set duration=60s"),
    Task("check linearizability", "check {history} --model kv", "run scenarios/raft/chaos.yaml"),
    Task("check transactions", "check {history}", "run scenarios/two_phase_commit/calm.yaml"),
]


@dataclass(frozen=True)
class Count:
    instructions: int
    events: int  # This is 1 for a task that simulates nothing.
    digest: str

    @property
    def per_event(self) -> float:
        return self.instructions / self.events


class CannotMeasure(Exception):
    pass


def execute(command: list[str], folder: Path, exit_codes: tuple[int, ...] = (0,)) -> str:
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True)
    if done.returncode not in exit_codes:
        raise CannotMeasure(f"{' '.join(command)} exited with {done.returncode}:\n{done.stderr}")
    return done.stdout


def instructions_of(command: list[str], folder: Path, exit_codes: tuple[int, ...] = (0,)) -> tuple[int, str]:
    """Returns the number of instructions that the command executes, and its output."""
    with tempfile.TemporaryDirectory() as counts:
        valgrind = ["valgrind", "--quiet", "--tool=cachegrind", "--cache-sim=no",
                    f"--cachegrind-out-file={counts}/%p.count"]
        output = execute([*valgrind, *command], folder, exit_codes)
        totals = [int(total) for file in Path(counts).glob("*.count")
                  for total in re.findall(r"^summary: (\d+)", file.read_text(), re.MULTILINE)]
    if not totals:
        raise CannotMeasure(f"{' '.join(command)}: valgrind wrote no count")
    return sum(totals), output


def count(task: Task, checkout: Path, inputs: Path) -> Count:
    program = str(checkout / PROGRAM)
    with tempfile.TemporaryDirectory() as folder:
        history = f"{folder}/history.edn"
        if task.recorded_by:
            execute([str(inputs / PROGRAM), *task.recorded_by.split(), "--history", history], inputs)
        arguments = [word.format(history=history) for word in task.arguments.split()]
        # A forked process starts with its parent's count, which would then be added twice.
        if arguments[0] == "run" and "--in-process" in execute([program, "run", "--help"], inputs):
            arguments.append("--in-process")
        instructions, output = instructions_of([program, *arguments, "--json"], inputs)
    result = json.loads(output)
    return Count(instructions, result.get("events", 1), result.get("digest", ""))


def count_all(checkout: Path, inputs: Path, tasks: list[Task]) -> list[Count]:
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        return list(pool.map(lambda task: count(task, checkout, inputs), tasks))


def print_counts(tasks: list[Task], counts: list[Count]) -> None:
    print(f"{'task':24}{'instructions':>16}{'per event':>12}")
    for task, found in zip(tasks, counts):
        per_event = f"{found.per_event:12,.0f}" if found.digest else ""
        print(f"{task.name:24}{found.instructions:16,}{per_event}")


def print_changes(tasks: list[Task], before: list[Count], after: list[Count]) -> int:
    """Returns how many tasks are slower."""
    print(f"{'task':24}{'before':>15}{'after':>15}{'change':>9}")
    slower = 0
    for task, old, new in zip(tasks, before, after):
        change = new.per_event / old.per_event - 1
        slower += change > TOLERANCE
        verdict = "  SLOWER" if change > TOLERANCE else "  faster" if change < -TOLERANCE else ""
        mark = " *" if old.digest != new.digest else ""
        print(f"{task.name:24}{old.instructions:15,}{new.instructions:15,}{change:+9.1%}{verdict}{mark}")
    if any(old.digest != new.digest for old, new in zip(before, after)):
        print("* The histories differ, so the change is that of the instructions per event.")
    print(f"{slower} of {len(tasks)} tasks need over {TOLERANCE:.0%} more instructions.")
    return slower


def main() -> int:
    parser = argparse.ArgumentParser(prog="tools/bench --instructions")
    parser.add_argument("checkouts", nargs="+", type=lambda path: Path(path).resolve())
    parser.add_argument("--only", default="", help="only the tasks whose name contains this")
    options = parser.parse_args()
    tasks = [task for task in TASKS if options.only in task.name]
    if not tasks:
        parser.error(f"--only: no task's name contains '{options.only}'")
    try:
        counts = [count_all(checkout, options.checkouts[0], tasks) for checkout in options.checkouts]
    except CannotMeasure as error:
        print(error, file=sys.stderr)
        return 2
    if len(counts) == 1:
        print_counts(tasks, counts[0])
        return 0
    return 1 if print_changes(tasks, counts[0], counts[-1]) else 0


if __name__ == "__main__":
    sys.exit(main())
