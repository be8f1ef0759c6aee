"""Shares a time budget among the models' swarms and the checkers' comparisons with brute force.

It starts from a random seed, so each call tries cases that no other test has tried. The exit code is 0 if
everything passed, 1 if something failed or has no verdict, and 2 for an invalid option.
"""
import argparse
import json
import os
import re
import secrets
import shlex
import subprocess
import sys
import textwrap
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Callable, NamedTuple

# The tests of tests/check that take their seed from soak_seed().
BRUTE_FORCE = "*BruteForce*.Random*:KvLinearizability.AgreesWith*-*Long*"
SWARM_WEIGHT = 3  # A swarm gets this many times the budget of a comparison, whose cases are cheaper.
SECONDS_PER_UNIT = {"s": 1, "m": 60, "min": 60, "h": 3600}
MOST_SEED = 10**15


class Outcome(NamedTuple):
    verdict: str  # PASS, FAIL or UNKNOWN.
    seeds: int
    details: str = ""


class Job(NamedTuple):
    name: str
    weight: int
    run: Callable[[Path, str, int, float], Outcome]  # It takes the build, the name, a seed and seconds.


def sweep(build: Path, scenario: str, seeds: str, *budget: str) -> Outcome:
    arguments = ["sweep", scenario, "--swarm", "--jobs", "1", "--memory", "4GiB", "--seeds", seeds, *budget]
    environment = {key: value for key, value in os.environ.items() if key != "GITHUB_STEP_SUMMARY"}
    done = subprocess.run([build / "tools/seedbed", *arguments, "--json"], text=True, capture_output=True,
                          env={**environment, "SEEDBED_CALLED": "tools/seedbed"})
    again = shlex.join(["tools/seedbed", *arguments])
    if done.returncode not in (0, 1, 3) or not done.stdout:
        return Outcome("FAIL", 0, f"{done.stderr}exit code {done.returncode}: {again}")
    result = json.loads(done.stdout)
    runs = result["runs"]
    if done.returncode == 0 and runs > 0:
        return Outcome("PASS", runs)
    commands = [f"{failure['check']}: {failure['command']}" for failure in result["failures"]]
    return Outcome("FAIL" if done.returncode == 1 else "UNKNOWN", runs, "\n".join(commands) or again)


def swarm(build: Path, scenario: str, seed: int, seconds: float) -> Outcome:
    budget = f"{max(1, round(seconds * 1000))}ms"
    outcome = sweep(build, scenario, f"{seed}..{seed + 10**9}", "--budget", budget)
    if outcome.verdict != "UNKNOWN":
        return outcome
    # The budget may have cut off a slow seed. The verdict must not depend on that, so it runs to its end.
    return sweep(build, scenario, f"{seed}..{seed + outcome.seeds}")


def brute_force(build: Path, test: str, seed: int, seconds: float) -> Outcome:
    """Runs the test at least once, and again while another run is expected to fit."""
    command = [str(build / "tests/check_test"), f"--gtest_filter={test}"]
    start, count = time.monotonic(), 0
    while count == 0 or (time.monotonic() - start) / count * (count + 1) < seconds:
        done = subprocess.run(command, env={**os.environ, "SEEDBED_SOAK_SEED": str(seed + count)},
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
        if done.returncode != 0:
            again = f"SEEDBED_SOAK_SEED={seed + count} {shlex.join(command)}"
            return Outcome("FAIL", count + 1, "\n".join([*done.stdout.splitlines()[-30:], again]))
        count += 1
    return Outcome("PASS", count)


def all_jobs(build: Path) -> list[Job]:
    command = [str(build / "tests/check_test"), "--gtest_list_tests", f"--gtest_filter={BRUTE_FORCE}"]
    listing = subprocess.run(command, check=True, text=True, stdout=subprocess.PIPE).stdout
    jobs = [Job(suite + line.split()[0], 1, brute_force)
            for suite, cases in re.findall(r"^(\S+).*\n((?:  .*\n)+)", listing, re.MULTILINE)
            for line in cases.splitlines()]
    assert jobs, f"no test matches {BRUTE_FORCE}"
    scenarios = sorted(Path().glob("scenarios/*/swarm.yaml"))
    return jobs + [Job(str(file), SWARM_WEIGHT, swarm) for file in scenarios]


def soak(build: Path, jobs: list[Job], seed: int, seconds: float) -> int:
    """Returns the number of jobs that did not pass."""
    workers = min(len(os.sched_getaffinity(0)), len(jobs))
    per_weight = seconds * workers / sum(job.weight for job in jobs)
    failed = 0
    with ThreadPoolExecutor(workers) as pool:
        started = [pool.submit(job.run, build, job.name, seed, min(seconds, job.weight * per_weight))
                   for job in jobs]
        for job, future in zip(jobs, started):
            outcome = future.result()
            print(f"{outcome.verdict:8}{job.name:55}{outcome.seeds:10,} seed{'s' * (outcome.seeds != 1)}")
            print(textwrap.indent(outcome.details, "  "), end="\n" if outcome.details else "", flush=True)
            failed += outcome.verdict != "PASS"
    return failed


def duration(text: str) -> float:
    match = re.fullmatch(r"(\d+(?:\.\d+)?) *(s|m|min|h)", text.strip().lower())
    if not match or float(match[1]) == 0:
        raise argparse.ArgumentTypeError(f"expected a duration such as 90s, 20min or 2h, got '{text}'")
    return float(match[1]) * SECONDS_PER_UNIT[match[2]]


def main() -> int:
    parser = argparse.ArgumentParser(prog="tools/test --soak", description=__doc__)
    parser.add_argument("duration", type=duration, help="elapsed time on all processors, such as 20min")
    parser.add_argument("--seed", type=int, default=1 + secrets.randbelow(10**9),
                        help="the first seed (default: a random one)")
    parser.add_argument("-R", dest="pattern", default="", help="only the jobs that match this regex")
    parser.add_argument("--build", help=argparse.SUPPRESS)  # Without it, only the options are checked.
    options = parser.parse_args()
    if not 0 <= options.seed <= MOST_SEED:
        parser.error(f"--seed: expected a number from 0 to {MOST_SEED}")
    try:
        pattern = re.compile(options.pattern)
    except re.error as error:
        parser.error(f"-R: {error}")
    if not options.build:
        return 0
    jobs = [job for job in all_jobs(Path(options.build)) if pattern.search(job.name)]
    if not jobs:
        parser.error(f"-R: no job's name matches '{options.pattern}'")
    print(f"The first seed is {options.seed}; --seed {options.seed} starts from it again.", flush=True)
    failed = soak(Path(options.build), jobs, options.seed, options.duration)
    print(f"{len(jobs) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
