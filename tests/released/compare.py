"""Compares today's results of the unedited scenarios of earlier releases with what those releases gave.

    python3 tests/released/compare.py PROGRAM [PATTERN...]
    python3 tests/released/compare.py OLD_PROGRAM --record COMMIT [PATTERN...]

A pattern such as 'raft/*' selects files below scenarios/, and one that begins with ! excludes them.
"""
import argparse
import fnmatch
import functools
import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

HERE = Path(__file__).resolve().parent
SKIPPED = 77

# The verdict of the run under "verdict", its exit code under "exit", and that of each check.
Outcome = dict[str, str]


def git(*arguments: str) -> bytes:
    return subprocess.run(["git", "-C", HERE.parents[1], *arguments], check=True, capture_output=True).stdout


def is_selected(file: str, patterns: list[str]) -> bool:
    """The last pattern that matches decides."""
    matching = [pattern for pattern in patterns if fnmatch.fnmatchcase(file, pattern.removeprefix("!"))]
    return bool(matching) and not matching[-1].startswith("!")


def rows_of(path: Path) -> list[list[str]]:
    lines = path.read_text().splitlines() if path.exists() else []
    return [line.split("\t") for line in lines if line and not line.startswith("#")]


def read_outcomes(path: Path) -> dict[str, Outcome]:
    return {file: {name: value or "pass" for name, _, value in (cell.partition("=") for cell in cells)}
            for file, *cells in rows_of(path)}


def write_outcomes(path: Path, outcomes: dict[str, Outcome]) -> None:
    lines = ["# compare.py --record has written this with the release's program. A name alone has passed."]
    for file, outcome in sorted(outcomes.items()):
        cells = (f"{name}={value}".removesuffix("=pass") for name, value in outcome.items())
        lines.append("\t".join([file, *cells]))
    path.write_text("\n".join(lines) + "\n")


def differences(old: Outcome, new: Outcome) -> Iterator[tuple[str, str, str]]:
    """A new check is no difference unless it changes the verdict."""
    for name, value in old.items():
        today = new.get(name, "not evaluated")
        if today != value and (value != "unknown" or name == "verdict"):
            yield name, value, today


class Runner:
    def __init__(self, program: str, folder: Path) -> None:
        self.program = program
        self.folder = folder
        self.known: dict[tuple[str, bytes], Outcome] = {}

    @functools.cache
    def files(self, release: str) -> list[str]:
        """Unpacks the release, and returns its scenarios."""
        archive = git("archive", f"--prefix={release}/", release, "scenarios")
        subprocess.run(["tar", "-x", "-C", self.folder], input=archive, check=True)
        root = self.folder / release / "scenarios"
        return sorted(str(path.relative_to(root)) for path in root.rglob("*.yaml"))

    def run(self, release: str, file: str) -> Outcome:
        """It runs a scenario only once if two releases have it with the same programs and data."""
        path = self.folder / release / "scenarios" / file
        inputs = [path, *(other for other in sorted(path.parent.rglob("*"))
                          if other.is_file() and other.suffix not in (".yaml", ".md"))]
        key = file, b"\0".join(source.read_bytes() for source in inputs)
        if key not in self.known:
            command = [self.program, "run", str(path), "--json", "--memory", "12GiB", "--timeout", "1h"]
            ended = subprocess.run(command, capture_output=True, text=True)
            if not ended.stdout:
                print(ended.stderr, end="")
            result = json.loads(ended.stdout or "{}")
            self.known[key] = {"exit": str(ended.returncode), "verdict": result.get("verdict", "none"),
                               **{check["name"]: check["verdict"] for check in result.get("checks", [])}}
        return self.known[key]


def record(runner: Runner, results: Path, release: str, patterns: list[str]) -> int:
    new = {file: runner.run(release, file) for file in runner.files(release) if is_selected(file, patterns)}
    ran = {file: outcome for file, outcome in new.items() if outcome["verdict"] != "none"}
    path = results / f"{release}.tsv"
    write_outcomes(path, read_outcomes(path) | ran)
    print(f"recorded {len(ran)} of {len(new)} scenarios")
    return int(ran != new)


def compare(runner: Runner, results: Path, patterns: list[str]) -> int:
    corrections = {(release, file, name, value)
                   for release, file, name, value, reason in rows_of(results / "corrections.txt")
                   if reason and is_selected(file, patterns)}
    problems, count = [], 0
    for path in sorted(results.glob("*.tsv")):
        release, recorded = path.stem, read_outcomes(path)
        for file in (file for file in runner.files(release) if is_selected(file, patterns)):
            count += 1
            if file not in recorded:
                problems.append(f"{release} {file}: no result is recorded")
                continue
            for name, old, new in differences(recorded[file], runner.run(release, file)):
                if (release, file, name, new) not in corrections:
                    problems.append(f"{release} {file}: {name} was {old}, and is now {new}")
                corrections.discard((release, file, name, new))
    problems += [f"{release} {file}: the correction of {name} to {value} does not occur"
                 for release, file, name, value in sorted(corrections)]
    print(*problems, f"compared {count} results; {len(problems)} differences", sep="\n")
    return int(bool(problems) or count == 0)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("patterns", nargs="*", default=["*"])
    parser.add_argument("--record", metavar="COMMIT", help="store the results as those of this release")
    parser.add_argument("--results", type=Path, default=HERE / "results", help="the folder of the results")
    options = parser.parse_intermixed_args()
    with tempfile.TemporaryDirectory() as folder:
        runner = Runner(options.program, Path(folder))
        if options.record:
            return record(runner, options.results, options.record, options.patterns)
        try:
            git("rev-parse", *(path.stem + "^{commit}" for path in options.results.glob("*.tsv")))
        except subprocess.CalledProcessError:
            print("the git history does not have the releases")
            return SKIPPED
        return compare(runner, options.results, options.patterns)


if __name__ == "__main__":
    sys.exit(main())
