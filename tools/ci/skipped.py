"""Lists the skipped tests of a JUnit file of ctest on stderr, and prints how many are unexpected.

    python3 tools/ci/skipped.py [--strict] [--outside-data] build/release/test-results.xml

With --strict, only the skips of tests/expected_skips.txt are expected. With --outside-data, a skip for
lack of that data is unexpected.
"""
import fnmatch
import re
import sys
import textwrap
from pathlib import Path
from xml.etree import ElementTree

EXPECTED = Path(__file__).resolve().parents[2] / "tests/expected_skips.txt"


def reason_in(output: str) -> str:
    """GoogleTest prints the reason after the place of the skip, and a script prints it last."""
    if given := re.search(r": Skipped\n(.*?)\[  SKIPPED \]", output, re.DOTALL):
        return " ".join(given[1].split())
    if given := re.search(r"^Skipped: (.*)", output, re.MULTILINE):  # This is from tests/run-cases.
        return given[1]
    return output.strip().rpartition("\n")[2]


def skipped_tests(results: Path) -> dict[str, str]:
    """Returns the reason for each test that neither passed nor failed, which includes disabled ones."""
    return {case.attrib["name"]: reason_in(case.findtext("system-out", "")) or "no reason was given"
            for case in ElementTree.parse(results).iter("testcase")
            if case.attrib["status"] not in ("run", "fail")}


def section_of(name: str, reason: str) -> str | None:
    """Returns the heading under which expected_skips.txt lists the skip."""
    section = None
    for line in EXPECTED.read_text().splitlines():
        if line.startswith("["):
            section = line
        elif line and not line.startswith("#"):
            tests, why = line.split(maxsplit=1)
            if fnmatch.fnmatchcase(name, tests) and fnmatch.fnmatchcase(reason, why):
                return section
    return None


def main(results: Path, options: list[str]) -> None:
    unexpected = 0
    for name, reason in skipped_tests(results).items():
        forbidding_option = {None: "--strict", "[outside-data]": "--outside-data"}
        expected = forbidding_option.get(section_of(name, reason)) not in options
        unexpected += not expected
        print("skipped:" if expected else "UNEXPECTED SKIP:", name, file=sys.stderr)
        print(textwrap.fill(reason, 80, initial_indent="  ", subsequent_indent="  "), file=sys.stderr)
    if unexpected:
        print("Provide what these tests need; tests/README.md describes it.", file=sys.stderr)
    print(unexpected)


if __name__ == "__main__":
    main(Path(sys.argv[-1]), sys.argv[1:-1])
