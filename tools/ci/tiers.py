"""Divides the tests of a build into the quick tier and the slow groups of tests/groups.txt.

    python3 tools/ci/tiers.py BUILD FILE

This writes the quick tier to FILE, for ctest's option -I, and prints how many tests that leaves out.
"""
import fnmatch
import re
import subprocess
import sys
from collections.abc import Container, Iterable
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
NOT_BUILT = "_test_NOT_BUILT"  # ctest lists a folder whose program is missing as one test with this suffix.


class Group(NamedTuple):
    name: str
    tests: list[str]  # Patterns for the names of tests. A group without any is a step of .ci/run.
    paths: list[str]  # Patterns for the files whose change makes the group due.


def matches(text: str, patterns: Iterable[str]) -> bool:
    """A * also matches a slash. The last pattern that matches decides, and a leading ! negates it."""
    deciding = [pattern for pattern in patterns if fnmatch.fnmatchcase(text, pattern.removeprefix("!"))]
    return bool(deciding) and not deciding[-1].startswith("!")


def read_groups() -> list[Group]:
    groups: list[Group] = []
    for line in (ROOT / "tests/groups.txt").read_text().splitlines():
        key, *values = line.partition("#")[0].split() or [""]
        if key.startswith("["):
            groups.append(Group(key.strip("[]"), [], []))
        elif key:
            {"tests": groups[-1].tests, "paths": groups[-1].paths}[key].extend(values)
    return groups


def slow_group_of(test: str, groups: list[Group]) -> Group | None:
    """Returns the first group that lists the test, or None for a test of the quick tier."""
    return next((group for group in groups if matches(test, group.tests)), None)


def listed_tests(build: Path, *options: str) -> list[str]:
    listing = subprocess.run(["ctest", "--test-dir", build, "-N", *options], check=True, text=True,
                             capture_output=True).stdout
    return re.findall(r"^ +Test +#\d+: (.+)", listing, re.MULTILINE)


def all_tests(build: Path) -> list[str]:
    """Returns the tests of `tools/test --all`, in ctest's order. All other tests have a label."""
    return listed_tests(build, "-LE", ".")


def write_selection(file: Path, tests: list[str], selected: Container[str]) -> None:
    """`tests` is the result of all_tests, because -I counts the tests that remain after -LE."""
    numbers = [str(number) for number, test in enumerate(tests, 1) if test in selected]
    assert numbers, "ctest would run every test"
    file.write_text(",".join(["0,0,0", *numbers]) + "\n")  # ctest drops the last character.


def tests_in_sources(folder: str) -> int:
    """A parameterized test counts once, so this is a lower bound."""
    sources = "".join(file.read_text() for file in (ROOT / "tests" / folder).rglob("*_test.cpp"))
    suites = re.findall(r"^(?:TYPED_)?TEST\w*\((\w+),", sources, re.MULTILINE)
    return sum(not suite.endswith(("Long", "Slurm", "DebianServers")) for suite in suites)


def main(build: Path, file: Path) -> None:
    groups, tests = read_groups(), all_tests(build)
    unbuilt = {test.removesuffix(NOT_BUILT) for test in tests if test.endswith(NOT_BUILT)}
    assert all(slow_group_of(f"{folder}.*", groups) for folder in unbuilt), "the quick tier is not built"
    built = {test for test in tests if not test.endswith(NOT_BUILT)}
    quick = {test for test in built if slow_group_of(test, groups) is None}
    write_selection(file, tests, quick)
    print("at least " * bool(unbuilt) + str(len(built - quick) + sum(map(tests_in_sources, unbuilt))))


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
