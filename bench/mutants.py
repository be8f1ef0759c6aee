#!/usr/bin/env python3
"""Counts the mutants that a swarm finds without rule invariants. It needs two idle cores.

A failing seed counts only if it passes without the mutant.
Other options, such as `--set adversary.walk=false`, are passed to each sweep.
"""
import argparse
import json
import secrets
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent


def output_of(*command: str) -> Any:
    done = subprocess.run([*command, "--json"], cwd=ROOT, capture_output=True, text=True)
    if not done.stdout:
        raise SystemExit(done.stderr)
    return json.loads(done.stdout)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("--protocols", help="such as raft,paxos (default: all)")
    parser.add_argument("--budget", default="10s", help="for each mutant (default: 10s)")
    parser.add_argument("--first-seed", type=int, default=secrets.randbelow(10**6))
    parser.add_argument("--program", default=str(ROOT / "tools/seedbed"))
    options, others = parser.parse_known_args()
    listed = output_of(options.program, "list", "mutants")
    mutants = [(mutant["protocol"], mutant["name"]) for mutant in listed
               if not options.protocols or mutant["protocol"] in options.protocols.split(",")]

    def is_found(mutant: tuple[str, str]) -> bool:
        sweep = [options.program, "sweep", f"scenarios/{mutant[0]}/swarm.yaml", "--swarm", "--jobs", "1",
                 "--set", "rules=false", *others]
        failures = output_of(*sweep, "--mutant", mutant[1], "--until-failure", "--budget", options.budget,
                             "--seeds", f"{options.first_seed}..{options.first_seed + 999_999}")["failures"]
        for seed in (failure["seed"] for failure in failures):
            if output_of(*sweep, "--seeds", f"{seed}..{seed}")["verdict"] == "pass":
                return True
            print(f"seed {seed} of {mutant[0]} does not pass without {mutant[1]} either", flush=True)
        return False

    with ThreadPoolExecutor(2) as pool:
        missed = [mutant for mutant, found in zip(mutants, pool.map(is_found, mutants)) if not found]
    print(f"found {len(mutants) - len(missed)} of {len(mutants)} from seed {options.first_seed}")
    for protocol, name in missed:
        print(f"missed {name} of {protocol}")


if __name__ == "__main__":
    main()
