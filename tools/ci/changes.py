"""Tells .ci/run what has changed, and which slow groups of groups.txt it can omit.

    changes.py base            prints the commit to compare with
    changes.py record          records that HEAD has passed, unless the checkout differs from it
    changes.py omitted BASE    prints a line for each omitted group: its name, and its tests

Run it in the root of the checkout.
"""
import fnmatch
import os
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

GROUPS = Path(__file__).with_name("groups.txt")


class Group(NamedTuple):
    name: str
    tests: list[str]  # Regular expressions for the start of a test's name.
    paths: list[str]  # Patterns, in which * also matches a slash.


def git(*arguments: str) -> list[str]:
    return subprocess.run(["git", "-c", "core.quotePath=false", *arguments], check=True, text=True,
                          stdout=subprocess.PIPE).stdout.splitlines()


def passed_commits() -> Path:
    """The record is outside the checkout, so that a fresh clone on the same machine finds it."""
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "seedbed/passed-commits"


def base() -> str:
    """Returns the newest ancestor that has passed or is a release, or else the empty tree."""
    if given := os.environ.get("SEEDBED_BASE"):
        return git("rev-parse", "--verify", given + "^{commit}")[0]
    known = [line.split()[1] for line in Path("cmake/releases.txt").read_text().splitlines()
             if line and not line.startswith("#")]
    if passed_commits().exists():
        known += passed_commits().read_text().split()
    prefixes = tuple(known)
    found = next((c for c in git("rev-list", "--topo-order", "HEAD") if c.startswith(prefixes)), None)
    return found or git("hash-object", "-t", "tree", os.devnull)[0]


def record() -> None:
    # A base that the caller chose may hide changes that have never been tested.
    if git("status", "--porcelain") or os.environ.get("SEEDBED_BASE"):
        return
    passed_commits().parent.mkdir(parents=True, exist_ok=True)
    with passed_commits().open("a") as file:
        print(*git("rev-parse", "HEAD"), file=file)


def changed_files(since: str) -> list[str]:
    """Returns the files that differ from that commit, also deleted ones, latest changes first."""
    untracked = git("ls-files", "--others", "--exclude-standard")
    changed = git("diff", "--name-only", "--no-renames", since, "--") + untracked
    latest = untracked + git("diff", "--name-only", "HEAD", "--")
    latest += git("log", "--format=", "--name-only", "HEAD", "--not", since)
    age = {path: i for i, path in reversed(list(enumerate(latest)))}
    return sorted(changed, key=lambda path: age.get(path, len(latest)))


def read_groups() -> list[Group]:
    groups: list[Group] = []
    for line in GROUPS.read_text().splitlines():
        key, *values = line.partition("#")[0].split() or [""]
        if key.startswith("["):
            groups.append(Group(key.strip("[]"), [], []))
        elif key:
            {"tests": groups[-1].tests, "paths": groups[-1].paths}[key].extend(values)
    return groups


def omitted_groups(changed: list[str]) -> list[Group]:
    def is_selected(group: Group) -> bool:
        return any(fnmatch.filter(changed, pattern) for pattern in group.paths)

    everything, *groups = read_groups()
    # The linters do not depend on what selects all tests.
    return [group for group in groups
            if not is_selected(group) and not (group.tests and is_selected(everything))]


def main(arguments: list[str]) -> int:
    if arguments == ["base"]:
        print(base())
    elif arguments == ["record"]:
        record()
    elif len(arguments) == 2 and arguments[0] == "omitted":
        for group in omitted_groups(changed_files(arguments[1])):
            print(group.name, "|".join("^" + tests for tests in group.tests))
    else:
        print(__doc__, file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
