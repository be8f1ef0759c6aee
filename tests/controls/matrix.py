"""Runs the matrix of negative controls: no broken system may pass, and the correct one must.

    python3 tests/controls/matrix.py 'plugin/run/*' '*/kv/forgets'

A cell is named HOST/COMMAND/WORKLOAD/SYSTEM. The exit code is 1 if a cell has the wrong result.
"""
from __future__ import annotations

import argparse
import fnmatch
import itertools
import json
import os
import re
import resource
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

from cells import COMMANDS, CORRECT, HOSTS, SERVICES, Cell, cells_of, parameters_of, scenario_of

BUILD = Path(__file__).resolve().parents[2] / "build" / "release"
PROGRAM = os.environ.get("SEEDBED_PROGRAM", str(BUILD / "tools" / "seedbed"))
PLUGIN = os.environ.get("SEEDBED_CONTROL_PLUGIN", str(BUILD / "tests/controls/libcontrol_plugin.so"))

VERDICTS = {0: "PASS", 1: "FAIL", 3: "UNKNOWN"}
USAGE_ERROR = 2
SKIPPED = 77  # The SKIP_RETURN_CODE in CMakeLists.txt.


def execute(command: list[str]) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL, check=False)


def output_of(*arguments: str) -> str:
    return subprocess.run([PROGRAM, *arguments], stdout=subprocess.PIPE, text=True, check=True).stdout


def workloads_of(host: str) -> list[str]:
    """Asks the program's registries, so that a new workload fails the test until it has a control."""
    workloads = [entry["name"] for entry in json.loads(output_of("list", "workloads", "--json"))]
    # No plugin can serve these two. The conformance suite holds them to the same verdict as the others.
    workloads = [name for name in workloads if name not in ("commands", "http")]
    if missing := sorted(set(workloads) ^ SERVICES.keys()):
        sys.exit(f"The workloads and the SERVICES in tests/controls/cells.py differ in: {', '.join(missing)}")
    if host == "plugin":
        return workloads
    offered = re.search(r"Workloads: ([^.]+)\.", output_of("explain", host))
    if offered is None:
        sys.exit(f"`explain {host}` lists no workloads")
    # Maelstrom's transactions cannot express a transfer.
    names = re.split(r",\s+", offered[1])
    return [name for name in workloads if name in names and (name != "bank" or host == "servers")]


def probe(cell: Cell, *options: str) -> subprocess.CompletedProcess[str]:
    with tempfile.TemporaryDirectory() as folder:
        return execute([*command_of(cell, write_scenario(cell, Path(folder))), *options])


def can_exhaust(host: str, workload: str) -> bool:
    """`exhaust` compares states, which it cannot do for real programs and for some workloads' clients."""
    if host != "plugin":
        return False
    done = probe(Cell(host, "exhaust", workload, CORRECT, "quiet"), "--depth", "1")
    return not (done.returncode == USAGE_ERROR and "in a client has no identity" in done.stderr)


def can_trace_programs() -> bool:
    done = probe(Cell("maelstrom", "run", "echo", CORRECT, "quiet"), "--set", "duration=1s")
    return "real programs cannot run here" not in done.stderr


def cells_matching(patterns: list[str]) -> list[Cell]:
    found = []
    for host in HOSTS:
        for workload, command in itertools.product(workloads_of(host), COMMANDS):
            cells = [cell for cell in cells_of(host, command, workload)
                     if any(fnmatch.fnmatchcase(cell.name, pattern) for pattern in patterns)]
            if cells and (command != "exhaust" or can_exhaust(host, workload)):
                found += cells
    return found


def sample_of(cells: list[Cell]) -> list[Cell]:
    """Picks one cell of each host and system, and takes the workloads in turn."""
    groups: dict[tuple[str, str], list[Cell]] = {}
    for cell in cells:
        groups.setdefault((cell.host, cell.system), []).append(cell)
    return [group[i % len(group)] for i, group in enumerate(groups.values())]


def write_scenario(cell: Cell, folder: Path) -> Path:
    path = folder / (cell.name.replace("/", "-") + ".yaml")
    path.write_text(json.dumps(scenario_of(cell), indent=2) + "\n")
    return path


def command_of(cell: Cell, scenario: Path) -> list[str]:
    arguments = ["sweep" if cell.command == "swarm" else cell.command, str(scenario)]
    if cell.host == "plugin":
        arguments += ["--plugin", PLUGIN]
    if cell.command in ("sweep", "bench"):
        arguments += ["--jobs", "1", "--seeds", "2..3"]
    if cell.command == "swarm":
        # Only some swarm runs have the fault that a defect needs, so a broken system gets more seeds.
        seeds = 20 if cell.host == "plugin" or not cell.is_correct else 4
        arguments += ["--swarm", "--jobs", "1", "--seeds", f"1..{seeds}", "--until-failure"]
    if cell.command == "bench":
        rivals = [parameters_of(cell, defect) for defect in dict.fromkeys([CORRECT, cell.defect])]
        key = next(iter(rivals[0]))
        arguments += ["--vary", f"with.{key}=" + ",".join(rival[key] for rival in rivals), "--json"]
    return [PROGRAM, *arguments]


def problem_in_comparison(cell: Cell, document: str) -> str | None:
    """The first row is the correct system, and the last is the cell's own."""
    comparison = json.loads(document)
    row = len(comparison["results"]) - 1
    result = comparison["results"][row]
    if cell.is_correct:
        return None if result["pass"] == result["runs"] > 0 else "not every run passed"
    if any(recommendation["winner"] == row for recommendation in comparison["recommendations"]):
        return "it is recommended"
    return "every run passed" if result["pass"] == result["runs"] else None


def problem_of(cell: Cell, done: subprocess.CompletedProcess[str]) -> str | None:
    """Returns what is wrong with a cell's result. An error of the program is never a verdict."""
    verdict = VERDICTS.get(done.returncode)
    if verdict is None:
        return f"expected a verdict, got exit code {done.returncode}"
    if cell.command == "bench" and (problem := problem_in_comparison(cell, done.stdout)):
        return problem
    if cell.is_correct != (verdict == "PASS"):
        return f"expected {'PASS' if cell.is_correct else 'FAIL or UNKNOWN'}, got {verdict}"
    return None


def check(cell: Cell, folder: Path, verbose: bool) -> bool:
    """Runs a cell. Its scenario is kept if the result is wrong."""
    scenario = write_scenario(cell, folder)
    command = command_of(cell, scenario)
    # Explaining a failed run takes many times as long as the run.
    done = execute([*command, "--quiet"] if cell.command == "run" and not verbose else command)
    problem = problem_of(cell, done)
    if problem is not None:
        print(f"WRONG {cell.name}: {problem}\n  {shlex.join(command)}", flush=True)
    elif verbose:
        print(f"ok    {cell.name}: {VERDICTS[done.returncode]}", flush=True)
    if verbose:
        print(done.stdout + done.stderr, flush=True)
    elif problem is None:
        scenario.unlink()
    return problem is None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("patterns", nargs="*", default=["*"], help="shell patterns for the names of cells")
    parser.add_argument("--sample", action="store_true", help="run one matching cell per host and system")
    parser.add_argument("--list", action="store_true", help="print the cells instead of running them")
    parser.add_argument("--verbose", action="store_true", help="print each result and keep each scenario")
    options = parser.parse_args()
    cells = cells_matching(options.patterns)
    if options.sample:
        cells = sample_of(cells)
    if not cells:
        parser.error("no cell matches")
    if options.list:
        print("\n".join(cell.name for cell in cells))
        return 0
    if any(cell.host != "plugin" for cell in cells) and not can_trace_programs():
        print("Programs cannot be traced on this machine; see `seedbed explain maelstrom`.")
        return SKIPPED
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    folder = Path(tempfile.mkdtemp(prefix="seedbed-controls-"))
    wrong = sum(not check(cell, folder, options.verbose) for cell in cells)
    if not any(folder.iterdir()):
        folder.rmdir()
    print(f"{len(cells) - wrong} of {len(cells)} cells have the right result.")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
