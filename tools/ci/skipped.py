"""Lists the skipped tests of a JUnit file of ctest on stderr, and prints how many are unexpected.

    python3 tools/ci/skipped.py build/release/test-results.xml

tests/expected_skips.txt lists the expected ones.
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


def is_expected(name: str, reason: str) -> bool:
    rules = [line.split(maxsplit=1) for line in EXPECTED.read_text().splitlines()
             if line and not line.startswith("#")]
    return any(fnmatch.fnmatchcase(name, tests) and fnmatch.fnmatchcase(reason, why) for tests, why in rules)


def main(results: Path) -> None:
    unexpected = 0
    for name, reason in skipped_tests(results).items():
        expected = is_expected(name, reason)
        unexpected += not expected
        print("skipped:" if expected else "UNEXPECTED SKIP:", name, file=sys.stderr)
        print(textwrap.fill(reason, 80, initial_indent="  ", subsequent_indent="  "), file=sys.stderr)
    if unexpected:
        print("Install what these tests need, or list them in tests/expected_skips.txt.", file=sys.stderr)
    print(unexpected)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
