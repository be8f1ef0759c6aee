"""Runs a linter on those of the files named on stdin that it has not yet accepted in their present form.

    git diff --name-only | python3 tools/ci/once.py tools/lint

The files are appended to the command. A change of the linters' settings makes every file new.
"""
import subprocess
import sys

from ledger import Ledger, version_of

SETTINGS = (".clang-format", ".clang-tidy", "biome.json", "cmake/SeedbedCompile.cmake", "tests/lint/tidy.sh",
            "tests/lint/mypy.ini", "tools/ci/clang_syntax.py", "tools/lint")


def main(command: list[str]) -> int:
    ledger = Ledger([*command, *map(version_of, SETTINGS)])
    versions = {path: version_of(path) for path in sys.stdin.read().splitlines() if path}
    due = [path for path, version in versions.items() if not ledger.has_passed(version)]
    if due and (code := subprocess.call([*command, *due])):
        return code
    for path in due:
        if version_of(path) == versions[path]:  # Otherwise it was edited while the linter ran.
            ledger.record(versions[path], passed=True)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
