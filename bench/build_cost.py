#!/usr/bin/env python3
"""Measures what the first commands cost in a fresh clone of HEAD, with an empty compiler cache.

The commands run in turn in one clone, and each figure includes the commands before it. The figure of the
application is thus an upper bound, because it includes two models. The whole takes as long as a
complete build.

Exit: 0 every figure is within its limit, 1 one is not, 2 a command failed.
"""
import argparse
import os
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent

# Each stage has a name, its commands, and its largest permitted share of the complete program.
STAGES = [
    ("the README's first command", "tools/seedbed run scenarios/raft/under-faults.yaml", 0.35),
    ("its other examples for built-in models", "tools/seedbed why scenarios/tutorial/faults.yaml "
     "--mutant votes-twice --seed 4 && tools/seedbed bench scenarios/side-by-side.yaml "
     "--vary protocol=raft,paxos", 0.5),
    ("new app and a sweep", "tools/seedbed new app shop ../shop && "
     "tools/seedbed sweep ../shop/scenario.yaml --swarm --seeds 1..1", 0.65),
    ("the complete program", "tools/seedbed --version", 1.0),
]
EDITED = ["protocols/raft/election.cpp", "sim/programs/servers/search/experiments.cpp"]
SECONDS_PER_EDIT = 20


def cpu_seconds(command: str, clone: Path) -> float:
    before = os.times()
    subprocess.run(command, shell=True, cwd=clone, check=True, stdout=subprocess.DEVNULL,
                   env={**os.environ, "CCACHE_DIR": str(clone.parent / "ccache")})
    after = os.times()
    return after.children_user - before.children_user + after.children_system - before.children_system


def second_edit(source: str, clone: Path) -> float:
    """Each edit adds code, because the compiler cache ignores comments."""
    costs = [cpu_seconds(f"echo 'static_assert({edit} > 0);' >>{source} && tools/seedbed --version", clone)
             for edit in (1, 2)]
    return costs[-1]


def report(name: str, seconds: float, limit: float, share: str = "") -> bool:
    print(f"{name:52}{seconds:7.0f} CPU s {share:>4}{'' if seconds <= limit else '  MISSED'}", flush=True)
    return seconds <= limit


def measure(clone: Path) -> bool:
    subprocess.run(["git", "clone", "--quiet", ROOT, clone], check=True)
    totals = [0.0]
    for _, command, _ in STAGES:
        totals.append(totals[-1] + cpu_seconds(command, clone))
    met = [report(name, total, limit * totals[-1], f"{total / totals[-1]:.0%}")
           for (name, _, limit), total in zip(STAGES, totals[1:])]
    met += [report(f"second edit of {source}", second_edit(source, clone), SECONDS_PER_EDIT)
            for source in EDITED]
    return all(met)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--keep", type=Path, metavar="DIR", help="a new folder for the clone and the cache")
    keep = parser.parse_args().keep
    if keep and keep.exists():
        parser.error(f"--keep: {keep} already exists")
    try:
        with tempfile.TemporaryDirectory() as scratch:
            return 0 if measure(Path(keep or scratch).resolve() / "clone") else 1
    except subprocess.CalledProcessError as error:
        print(error, file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
