"""Measures how often `why` shows and marks a step at which a bug took effect. See bench/README.md."""
import argparse
import importlib.machinery
import importlib.util
import json
import os
import random
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

ROOT = Path(__file__).resolve().parents[2]
TOOLS = ROOT / "build/release/tools"
PROTOCOLS = ["raft", "paxos", "gossip", "two_phase_commit", "saga", "chord"]
SEEDS = 100


class Failure(NamedTuple):
    name: str
    arguments: Sequence[str]
    mutation: int = -1


class Score(NamedTuple):
    shown: bool
    marked: bool
    lines: int


def output_of(command: Sequence[str | Path], failure: Failure, codes: Sequence[int]) -> str:
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False, timeout=300,
                          env={**os.environ, "SEEDBED_MUTATION": str(failure.mutation)})
    if done.returncode not in codes:
        raise RuntimeError(f"{failure.name}: {command[0]} exited with {done.returncode}: {done.stderr}")
    return done.stdout


def score(program: Path, failure: Failure) -> Score:
    text = output_of([program, "why", *failure.arguments, "--json", "--memory", "2GiB"], failure, [0, 1, 3])
    story = json.loads(text)["story"] if text else []  # A replay of a mutation may crash or hang.
    steps = [line for line in story if not (line["message"] or {}).get("lost")]
    events = [str(line["event"]) for line in steps] or ["0"]
    effects = output_of([TOOLS / "seedbed-effects", *failure.arguments, "--events", *events], failure, [0])
    faulty = [line for line in steps if str(line["event"]) in effects.split()]
    # A program without suspects marks only the step at which the check failed.
    is_marked = any(line.get("suspect", line["mark"] == "end") for line in faulty)
    return Score(bool(faulty), is_marked, len(story))


def has_violation(program: str, failure: Failure) -> bool:
    result = json.loads(output_of([program, "run", *failure.arguments, "--json"], failure, [0, 1, 3]))
    return any(check["violations"] for check in result["checks"])


def mutants_of(protocol: str) -> list[Failure]:
    files = sorted((ROOT / "scenarios" / protocol / "mutants").glob("*.yaml"))
    return [Failure(f"{protocol}/{path.stem}", [str(path)])
            for path in files if "\nmutant:" in path.read_text()]


def load_mutate() -> Any:
    loader = importlib.machinery.SourceFileLoader("mutate", str(ROOT / "tools/mutate"))
    spec = importlib.util.spec_from_loader("mutate", loader)
    assert spec is not None
    module: Any = importlib.util.module_from_spec(spec)
    sys.modules["mutate"] = module
    loader.exec_module(module)
    module.SWITCH = module.SWITCH.replace("inline const int", "inline int")  # seedbed-effects turns it off.
    return module


def generated_of(mutate: Any, protocol: str, work: Path, pick: int) -> Iterator[Failure]:
    """Yields, in a random order, the mutations that fail a swarm without the protocol's rules."""
    subject = mutate.built_in(protocol, False)
    sweeper = mutate.Sweeper(subject, mutate.build(subject, work, mutate.NO_MUTATION), SEEDS)
    arguments = mutate.swarm_arguments(subject, sweeper.library, False)
    for number in random.Random(pick).sample(range(len(subject.mutations)), len(subject.mutations)):
        for row in sweeper.sweep(number, False):
            # A process that has crashed or hung leaves no trace to explain.
            failure = Failure(f"{protocol}/{number}", [*arguments, "--seed", str(row.seed)], number)
            if row.verdict == "fail" and row.digest and has_violation(mutate.program(), failure):
                yield failure
                break


def main() -> None:
    parser = argparse.ArgumentParser(prog="tools/bench --explanations", description=__doc__)
    parser.add_argument("--program", type=Path, default=TOOLS / "seedbed", help="the seedbed to measure")
    parser.add_argument("--only", choices=PROTOCOLS, help="one protocol instead of all six")
    parser.add_argument("--generated", type=int, metavar="N", help="N generated mutations of each protocol")
    parser.add_argument("--pick", type=int, default=random.randrange(10**6), help="the seed of that sample")
    options = parser.parse_args()
    os.environ["SEEDBED"] = str(options.program)
    mutate = load_mutate()

    def scores_of(protocol: str) -> list[Score]:
        scores: list[Score] = []
        with tempfile.TemporaryDirectory() as work:
            generated = generated_of(mutate, protocol, Path(work), options.pick)
            for failure in generated if options.generated else mutants_of(protocol):
                one = score(options.program, failure)
                scores.append(one)
                outcome = "marked" if one.marked else "shown " if one.shown else "missed"
                print(outcome, failure.name, flush=True)
                if len(scores) == options.generated:
                    break
        return scores

    protocols = [options.only] if options.only else PROTOCOLS
    if options.generated:
        print(f"--pick {options.pick}")
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        scores = [one for each in pool.map(scores_of, protocols) for one in each]
    shown, marked, lines = (sum(column) for column in zip(*scores, strict=True))
    print(f"of {len(scores)} failures, {shown} show a faulty step and {marked} mark it, "
          f"in {lines / len(scores):.1f} lines on average")


if __name__ == "__main__":
    main()
