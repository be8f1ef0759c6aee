"""Replays the order of experiments against records of known bugs, and prints the share that it finds.

`tools/bench --order` runs it, and README.md explains it.
"""
import argparse
import json
import math
import os
import random
import re
import statistics
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

from search_cases import CASES, PACKAGE, classified_cases

FOLDER = Path(__file__).resolve().parent / "order"
ACCEPTED = FOLDER / "curves.json"
BUDGETS = [5, 10, 20, 30, 60, 100, 300]  # In CPU seconds.
SWEEPS = 1000
# Any change of the order changes all random draws. This is three standard errors of the difference
# between two shares of 50%, for a class of eleven bugs.
NOISE = 2.0
Curves = dict[str, list[float]]


@dataclass
class Bug:
    name: str
    system: str
    part: str
    relevant: str
    times: list[float] = field(default_factory=list)  # It is empty if no recorded run exposes the bug.

    @property
    def file(self) -> Path:
        return FOLDER / "records" / f"{self.name}.jsonl"

    def share_within(self, budget: int) -> float:
        return 100 * statistics.fmean(time <= budget for time in self.times or [math.inf])

    def typical_time(self) -> float:
        """A miss counts as twice the largest budget."""
        return statistics.geometric_mean(min(time, 2 * BUDGETS[-1]) for time in self.times)


def output_of(*command: object) -> str:
    return subprocess.run(list(map(str, command)), check=True, stdout=subprocess.PIPE, text=True).stdout


def record(bug: Bug, options: argparse.Namespace) -> None:
    import search  # Only recording needs its dependencies.

    case = next(case for case in CASES if case.name == bug.name)
    header = {"scenario": case.scenario, "settings": [s for s in case.bug if not PACKAGE.search(s)],
              "checks": case.checks.split(), "relevant": bug.relevant}
    runs = bug.file.read_text().partition("\n")[2] if bug.file.exists() else ""
    bug.file.write_text(json.dumps(header) + "\n" + runs)
    packages = search.ROOT / "build/findings"
    packages.mkdir(parents=True, exist_ok=True)
    print(f"recording {bug.name}", file=sys.stderr)
    output_of(options.program, "record", bug.file, round(options.record * case.budget),
              random.randrange(10**6), search.scenario_of(case, packages),
              *search.with_packages(case.bug, packages))
    bug.file.write_text(bug.file.read_text().replace(str(search.ROOT), "/checkout"))


def replay(bug: Bug, options: argparse.Namespace) -> None:
    lines = output_of(options.program, "replay", bug.file, BUDGETS[-1], options.sweeps).split()
    bug.times = [float(ms) / 1000 for ms in lines]


def print_curve(title: str, bugs: list[Bug]) -> list[float]:
    shares = [round(statistics.fmean(bug.share_within(budget) for bug in bugs), 1) for budget in BUDGETS]
    times = [bug.typical_time() for bug in bugs if bug.times]
    mean = f"{statistics.geometric_mean(times):.1f}" if times else "-"
    print(f"{title:<26}{len(bugs):>4}{''.join(f'{share:5.0f}%' for share in shares)}{mean:>8}")
    return shares


def report(bugs: list[Bug], lists_bugs: bool) -> Curves:
    print(f"{'found within CPU seconds':<26}bugs{''.join(f'{budget:6}' for budget in BUDGETS)}  mean s")
    for bug in bugs if lists_bugs else []:
        print_curve(bug.name, [bug])
    curves = {system: print_curve(system, [bug for bug in bugs if bug.system == system])
              for system in dict.fromkeys(bug.system for bug in bugs)}
    for part in sorted({bug.part for bug in bugs}):
        print_curve(f"all ({part})", [bug for bug in bugs if bug.part == part])
    return curves


def falls(curves: Curves, accepted: Curves) -> list[str]:
    return [f"{system}: {now}% are found within {budget} s, but it was {before}%"
            for system, shares in accepted.items()
            for budget, now, before in zip(BUDGETS, curves[system], shares, strict=True)
            if now < before - NOISE]


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tools/bench --order", description=__doc__)
    parser.add_argument("program", help=argparse.SUPPRESS)
    parser.add_argument("--only", default="", metavar="REGEX",
                        help="list the bugs whose name, class or part matches")
    parser.add_argument("--sweeps", type=int, default=SWEEPS, help="first seeds for each bug")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--accept", action="store_true", help="store the curves for later comparisons")
    mode.add_argument("--table", action="store_true", help="list the experiments and their results")
    mode.add_argument("--record", type=float, metavar="FACTOR",
                      help="extend the records to this multiple of each case's CPU budget")
    options = parser.parse_args()
    options.is_complete = not options.only and options.sweeps >= SWEEPS
    if options.sweeps < 1 or (options.accept and not options.is_complete):
        parser.error(f"--sweeps must be positive, and --accept needs all bugs and {SWEEPS} sweeps")
    return options


def main() -> int:
    options = parse_options()
    bugs = [Bug(name, system, part, relevant) for name, system, part, relevant in classified_cases()
            if re.search(options.only, f"{name} {system} {part}")]
    if not bugs:
        print(f"--only: no line of {FOLDER / 'cases.tsv'} matches", file=sys.stderr)
        return 2
    if options.table or options.record is not None:
        for bug in bugs:
            if options.table:
                print(f"{bug.name}\n{output_of(options.program, 'table', bug.file)}")
            else:
                record(bug, options)
        return 0
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        list(pool.map(lambda bug: replay(bug, options), bugs))
    curves = report(bugs, bool(options.only))
    if options.accept:
        ACCEPTED.write_text(json.dumps(curves, indent=2) + "\n")
    lower = falls(curves, json.loads(ACCEPTED.read_text())) if options.is_complete else []
    for line in lower:
        print(line)
    return 1 if lower else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except subprocess.CalledProcessError:  # The program has printed the reason.
        sys.exit(2)
