"""Measures how soon a swarm finds known bugs in real programs, from a random first seed.

`tools/bench --search` runs it, and README.md explains it.
"""
import argparse
import contextlib
import json
import random
import re
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
import zlib
from dataclasses import dataclass
from pathlib import Path

import psutil
from search_cases import CASES, PACKAGE, Case, classified_cases
from systems import executable

ROOT = Path(__file__).resolve().parent.parent
FINDINGS = ROOT / "tests/findings"


def call(*command: object, folder: Path = ROOT) -> str:
    done = subprocess.run([str(word) for word in command], cwd=folder, capture_output=True, text=True)
    if done.returncode != 0:
        raise RuntimeError(f"{' '.join(map(str, command))} failed:\n{done.stdout}{done.stderr}")
    return done.stdout


def unpack_debian(suite: str, package: str, prefix: Path, lists: Path) -> None:
    """Takes a package of another Debian release from this machine's mirror, without installing it."""
    mirrors = call("apt-get", "indextargets", "--format", "$(REPO_URI)").split()
    mirror = next(uri for uri in mirrors if uri.endswith("/debian/"))
    (lists / "partial").mkdir(parents=True, exist_ok=True)
    sources = lists.with_suffix(".list")
    sources.write_text(f"deb {mirror} {suite} main\n")
    apt = ["apt-get", "-o", f"Dir::Etc::SourceList={sources}", "-o", "Dir::Etc::SourceParts=-",
           "-o", f"Dir::State::Lists={lists}", "-o", f"Dir::Cache={lists}"]
    call(*apt, "update")
    call(*apt, "download", package, folder=lists.parent)
    for file in lists.parent.glob(f"{package}_*.deb"):
        call("dpkg", "-x", file, prefix)
        file.unlink()


def installed(source: str, package: str, packages: Path) -> str:
    prefix = packages / f"{source}-{package.replace('=', '-')}"
    if not prefix.exists():
        print(f"installing {package} from {source}", file=sys.stderr)
        if source == "conda":
            call("micromamba", "create", "-y", "-p", prefix, "-c", "conda-forge", package)
        else:
            unpack_debian(source, package, prefix, packages / source)
    return str(prefix)


def with_packages(settings: list[str], packages: Path) -> list[str]:
    return [PACKAGE.sub(lambda named: installed(named[1], named[2], packages), s) for s in settings]


def scenario_of(case: Case, packages: Path) -> Path:
    """A folder with dependencies from npm is copied, so that they stay out of the sources."""
    scenario = FINDINGS / case.scenario
    if not (scenario.parent / "package.json").exists():
        return scenario
    copy = packages / scenario.parent.name
    shutil.copytree(scenario.parent, copy, dirs_exist_ok=True)
    if not (copy / "node_modules").exists():
        print(f"installing the dependencies of {case.name}", file=sys.stderr)
        call("npm", "install", folder=copy)
        call("npm", "rebuild", folder=copy)
    return copy / scenario.name


@dataclass
class Search:
    verdict: str
    runs: int
    cpu: float
    failures: dict[str, str]  # For each check that has failed, the command that shows it.


def cpu_of_tree(root: psutil.Process) -> float:
    total = 0.0
    for process in [root, *root.children(recursive=True)]:
        with contextlib.suppress(psutil.Error):
            total += sum(process.cpu_times()[:4])
    return total


def search(program: str, scenario: Path, settings: list[str], first: int, budget: float,
           database: Path) -> Search:
    """Interrupts the sweep once it has used its CPU time, however busy the machine is."""
    command = [program, "sweep", str(scenario), "--swarm", "--seeds", f"{first}..{first + 99_999}",
               "--out", str(database), "--resume",
               "--until-failure", "--jobs", "1", "--json", *(w for s in settings for w in ("--set", s))]
    with tempfile.TemporaryFile("w+") as out, tempfile.TemporaryFile("w+") as err:
        sweep, cpu = psutil.Popen(command, stdout=out, stderr=err), 0.0
        while cpu < budget and sweep.poll() is None:
            with contextlib.suppress(psutil.Error):
                cpu = max(cpu, cpu_of_tree(sweep))
            time.sleep(0.1)
        if sweep.poll() is None:
            sweep.send_signal(signal.SIGINT)
        sweep.wait()
        if out.tell() == 0:
            if cpu >= budget:  # It was interrupted before its first seed.
                return Search("unknown", 0, cpu, {})
            err.seek(0)
            raise RuntimeError(err.read())
        out.seek(0)
        result = json.load(out)
    is_open = result["unknown"] > 0 or result["runs"] == 0 or result["scenarios"][0]["unmet_duties"]
    failures = {group["check"]: group["command"] for group in result["failures"]}
    return Search("fail" if failures else "unknown" if is_open else "pass", result["runs"], cpu, failures)


def measure(case: Case, program: str, title: str, options: argparse.Namespace) -> tuple[bool, float]:
    """Returns whether the result is right, and the CPU time, for which a miss counts as the budget."""
    # Similar systems get similar experiments from one seed, so they would all share its luck.
    first = options.first + zlib.crc32(case.name.encode()) % 1_000_000
    settings = case.control if options.controls else case.bug
    assert settings is not None
    settings = with_packages(settings, options.packages)
    budget = options.budget or case.budget
    scenario, checks = scenario_of(case, options.packages), set(case.checks.split())
    with tempfile.TemporaryDirectory() as folder:
        database = Path(folder) / "sweep.db"
        found = search(program, scenario, settings, first, budget, database)
        # The system may have other weaknesses, so the search goes on after them.
        while found.cpu < budget and found.failures and not checks & found.failures.keys():
            if options.controls:
                break
            more = search(program, scenario, settings, first, budget - found.cpu, database)
            found = Search(more.verdict, max(found.runs, more.runs), found.cpu + more.cpu,
                           more.failures | found.failures)
    if options.controls:
        is_right = found.verdict == "pass"
        outcome = found.verdict
    else:
        is_right = found.cpu < budget and bool(checks & found.failures.keys())
        outcome = "found" if is_right else "missed"
    failures = ", ".join(found.failures)
    print(f"{title:<25} {outcome:<8} {found.runs:>5} {found.cpu:>6.1f}  {failures}", flush=True)
    for check, command in found.failures.items():
        if options.controls or check not in checks:
            print(f"  {check}: {command}", flush=True)
    return is_right, found.cpu if is_right else budget


def print_ratios(ratios: dict[str, float]) -> None:
    groups: dict[str, list[float]] = {}
    for name, system, part, _ in classified_cases():
        for group in ("all", system, part) if name in ratios else ():
            groups.setdefault(group, []).append(ratios[name])
    print("geometric mean of the time, relative to --beside:")
    for group, values in sorted(groups.items()):
        print(f"  {group:<14}{statistics.geometric_mean(values):5.2f}  ({len(values)} cases)")


def main() -> int:
    parser = argparse.ArgumentParser(prog="tools/bench --search", description=__doc__)
    parser.add_argument("program", help=argparse.SUPPRESS)
    parser.add_argument("--only", default="", metavar="REGEX", help="the cases whose names match")
    parser.add_argument("--first", type=int, default=random.randrange(1, 1_000_000), metavar="SEED",
                        help="the first seed, to which each case adds its own offset (default: random)")
    parser.add_argument("--budget", type=int, metavar="SECONDS", help="CPU time for each case")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--controls", action="store_true", help="search the systems without the bugs")
    mode.add_argument("--beside", type=executable, metavar="PROGRAM", help="also measure this seedbed")
    parser.add_argument("--packages", type=Path, default=ROOT / "build/findings", metavar="FOLDER",
                        help="where other releases are installed (default: build/findings)")
    options = parser.parse_args()
    options.packages = options.packages.resolve()
    options.packages.mkdir(parents=True, exist_ok=True)
    cases = [case for case in CASES if re.search(options.only, case.name)
             and (case.control is not None or not options.controls)]
    if not cases:
        parser.error(f"no case matches; expected one of {', '.join(case.name for case in CASES)}")
    print(f"first seed {options.first}\n{'case':<25} {'result':<8} {'seeds':>5} {'CPU s':>6}  failures")
    right, errors, ratios = 0, 0, {}
    for case in cases:
        try:
            is_right, cpu = measure(case, options.program, case.name, options)
            right += is_right
            if options.beside:
                ratios[case.name] = cpu / measure(case, options.beside, "  beside", options)[1]
        except RuntimeError as error:
            errors += 1
            print(f"{case.name:<25} cannot run: {error}", flush=True)
    print(f"{right} of {len(cases)} {'passed' if options.controls else 'found'}")
    if ratios:
        print_ratios(ratios)
    return 2 if errors else 1 if options.controls and right < len(cases) else 0


if __name__ == "__main__":
    sys.exit(main())
