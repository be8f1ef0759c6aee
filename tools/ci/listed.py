"""Checks that ctest lists every case of every cases.txt, and that no two of its tests share a name.

    python3 tools/ci/listed.py BUILD

A case that is not listed would never run, and CI records each result under the test's name.
"""
import re
import sys
from collections import Counter
from pathlib import Path

from tiers import NOT_BUILT, ROOT, listed_tests


def mistakes(tests: list[str], folder: Path) -> list[str]:
    """`folder` is the root of the tests. Each heading in it must have a test of its own."""
    unclaimed = Counter(test for test in tests if not test.endswith(NOT_BUILT))
    found = [f"{count} tests are named {test}" for test, count in unclaimed.items() if count > 1]
    for file in sorted(folder.rglob("cases.txt")):
        path = file.relative_to(folder)
        for case in re.findall(r"^\[(.*)\]", file.read_text("utf-8-sig", "replace"), re.MULTILINE):
            test = f"{path.parts[0]}.{case}"
            unclaimed[test] -= 1
            if unclaimed[test] < 0:
                found.append(f"tests/{path}: ctest does not find the case {case}\n"
                             "  Cases belong in tests/FOLDER/cases/NAME, where FOLDER has tests in C++.")
    return found


if __name__ == "__main__":
    sys.exit("\n".join(mistakes(listed_tests(Path(sys.argv[1])), ROOT / "tests")) or 0)
