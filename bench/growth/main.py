#!/usr/bin/env python3
"""Checks that Seedbed's commands cost no more than their input explains.

bench/README.md describes the tasks, the columns and the limits.

Exit: 0 all limits hold, 1 one is missed, 2 a task could not be measured.
"""
import argparse
import contextlib
import itertools
import random
import subprocess
import sys
import tempfile
from pathlib import Path

import ratios
import table
from check_tasks import check_tasks
from meter import CannotMeasure, Meter
from ratios import Comparison, Row
from run_tasks import RunTasks
from task import Task

ROOT = Path(__file__).resolve().parents[2]


def positive(text: str) -> int:
    if int(text) < 1:
        raise ValueError(text)
    return int(text)


def sizes(text: str) -> list[int]:
    return sorted({positive(size) for size in text.split(",")})


def absolute(path: str) -> Path:
    return Path(path).absolute()


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tools/bench --growth", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("--only", metavar="TEXT", action="append",
        help="only the tasks whose group and name contain this, such as 'check kv causal'; repeatable")
    add("--sizes", metavar="N,N", type=sizes, default=[1, 10, 100],
        help="multiples of the usual size (default: 1,10,100)")
    add("--seed", type=positive, default=random.randrange(1, 1_000_000),
        help="seed of the inputs (default: random)")
    add("--cpu", action="store_true", help="measure CPU time instead of instructions: quick, but noisy")
    add("--timeout", metavar="SECONDS", type=positive,
        help="CPU time limit for a task at one size (default: half the largest size, at least 5)")
    add("--program", metavar="PATH", type=absolute, default=ROOT / "build/release/tools/seedbed",
        help="program to measure, with PATH-holds for the API (default: this checkout's)")
    add("--keep", metavar="DIR", type=absolute, default=ROOT / "build/bench/growth",
        help="folder for the inputs of the misses (default: build/bench/growth)")
    options = parser.parse_args()
    options.timeout = options.timeout or max(5, options.sizes[-1] // 2)
    return options


def measure_all(tasks: list[Task], meter: Meter, options: argparse.Namespace) -> list[Row]:
    floor = ratios.CPU_TIME_FLOOR if options.cpu else ratios.INSTRUCTIONS_FLOOR
    comparison = Comparison(meter.measure, floor)
    print(f"seed {options.seed}\n\n{table.header('CPU ms' if options.cpu else 'M instr')}")
    rows = []
    for group, members in itertools.groupby(tasks, lambda task: task.group):
        print(group)
        for task in members:
            for row in comparison.rows(task, options.sizes):
                print(table.line(row, shows_name=row.size == options.sizes[0]), flush=True)
                rows.append(row)
        meter.discard_inputs()
    return rows


def print_misses(misses: list[Row], meter: Meter, folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    print(f"\nMisses, with their commands for this folder:\n{folder}\n")
    commands = [row.task.command(row.size) for row in misses]
    for row, command in zip(misses, commands):
        print(table.miss(row, [str(meter.program_of(command)), *command.arguments]))
    for name, text in {name: text for command in commands for name, text in command.inputs.items()}.items():
        (folder / name).write_text(text())


def benchmark(options: argparse.Namespace) -> int:
    tasks = [task for task in (*RunTasks(options.seed), *check_tasks(options.program, options.seed))
             if any(text in task.title for text in options.only or [""])]
    if not tasks:
        raise CannotMeasure("--only: no task's name contains this text")
    api_program = Path(f"{options.program}-holds")
    if any(task.startup.uses_api for task in tasks) and not api_program.exists():
        raise CannotMeasure(f"{api_program} is missing; it is the target seedbed-holds")
    with (tempfile.TemporaryDirectory() as folder,
          contextlib.closing(Meter(options.program, api_program, Path(folder), options.timeout,
                                   counts_instructions=not options.cpu)) as meter):
        rows = measure_all(tasks, meter, options)
    misses = [row for row in rows if row.is_miss]
    if misses:
        print_misses(misses, meter, options.keep / str(options.seed))
    missed = len({row.task for row in misses})
    print(f"\n{missed} of {len(tasks)} tasks miss a limit with seed {options.seed}.")
    if worst := ratios.worst(rows, 5):
        print("The worst ratios, relative to their limits:")
        print(*itertools.starmap(table.ranked, worst), sep="\n")
    return ratios.exit_code(rows)


def main() -> int:
    try:
        return benchmark(parse_options())
    except (CannotMeasure, OSError, subprocess.CalledProcessError) as error:
        print(table.wrap(f"tools/bench --growth: {error}", 0), file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
