"""Compiles only the changed units with g++'s sanitizers, and runs the tests that are nearest to them.

    python3 tools/ci/sanitize.py BASE

Run it in the root of the checkout, after tools/test: all other objects then come from the compiler
cache, and ctest's record of times decides how many tests fit. It prints what does not fit.
"""
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from changes import changed_files
from steps import say
from tiers import all_tests, write_selection
from units import Unit, sources_using, units_by_source

RELEASE = Path("build/release")
BUILD = Path("build/sanitized-units")
MOST_UNITS = 6
TEST_SECONDS = 60.0  # As measured without sanitizers.
UNKNOWN_SECONDS = 3.0  # What a test is assumed to take if it has not run in this checkout.
START_SECONDS = 0.04  # What the sanitizers add to the start of each test.

# These are no part of the program or of a folder's tests, or replace the allocator.
UNSANITIZABLE = ("bench/", "scenarios/", "tests/controls/", "tests/embedding/", "tests/plugin/",
                 "tools/cli/allocator/", "tools/new/")

# The folders of tests that reach a folder of sources, nearest first, where no folder has its name.
TESTED_BY = {
    "protocols/maelstrom": "protocols program_node",
    "protocols": "protocols run",
    "sim/interfaces": "workload protocols run",
    "sim/base/os": "tracer",
    "sim/protocol/library": "run cli",
    "sim/programs/os": "tracer",
    "sim/programs/tracer": "tracer",
    "sim/programs/crashes": "crashes",
    "sim/programs/verdict": "verdict",
    "sim/programs/nodes": "program_node servers",
    "sim/programs/servers": "servers program_node",
    "sim/programs": "program_node servers",
    "sim/protocol": "run protocols",
    "sim/explore": "explore cli",
    "sim/host": "cli",
    "sim/public": "explore cli",
    "sim/report": "cli",
    "tools/cli": "cli",
    "tests/support": "run",
}


def test_folders(path: str) -> list[str]:
    for prefix, folders in TESTED_BY.items():
        if path.startswith(prefix + "/"):
            return folders.split()
    parts = Path(path.replace("sim/lib/", "sim/")).parts
    own = [parts[1]] if any(Path("tests", parts[1]).rglob("*_test.cpp")) else []
    return own if parts[0] == "tests" else own + ["run"]


def sanitizable(units: dict[str, Unit]) -> dict[str, Unit]:
    """The build itself turns the sanitizers off for code that runs inside a simulated machine."""
    return {source: unit for source, unit in units.items()
            if not source.startswith(UNSANITIZABLE) and "-fno-sanitize=all" not in unit.command}


def choose_units(changed: list[str], units: dict[str, Unit]) -> tuple[dict[str, str], list[str]]:
    """Returns a source for each unit to sanitize, and the changed files that are in none of them."""
    users = {path: [source for source in sources_using(path) if source in units] for path in changed}
    chosen: dict[str, str] = {}
    # Each file gets one unit. Further users of headers get what remains.
    for sources in [*(found[:1] for found in users.values()), *users.values()]:
        for source in sources:
            if len(chosen) < MOST_UNITS:
                chosen.setdefault(units[source].file, source)
    omitted = [path for path, found in users.items()
               if found and not any(units[source].file in chosen for source in found)]
    return chosen, omitted


def nearest_names(files: list[str]) -> list[str]:
    """Returns parts of the names of the tests that are written for these files."""
    names = [Path(file).parts[1] for file in files if file.startswith("protocols/")]
    for file in files:
        stem = Path(file).stem.removesuffix("_test")
        tests = [*Path("tests").rglob(f"{stem}*_test.cpp"),
                 *(Path(s) for s in sources_using(str(Path(file).with_suffix(".h")))[1:]),
                 *Path("tests", Path(file).parent).glob("*_test.cpp")]
        for test in tests:
            if test.parts[0] == "tests":
                suites = re.findall(r"^TEST\w*\((\w+),", test.read_text(), re.MULTILINE)
                names += [suite + "." for suite in suites]
    return sorted(set(names))


def choose_tests(folders: list[str], names: list[str]) -> tuple[list[str], int]:
    """Returns the tests to run, and how many more the folders have."""
    costs = RELEASE / "Testing/Temporary/CTestCostData.txt"  # A line has a name, its passes and their time.
    rows = [line.split() for line in costs.read_text().splitlines()] if costs.exists() else []
    known = {row[0]: float(row[-1]) for row in rows if len(row) == 3 and row[1] != "0"}
    tests = [name for name in all_tests(BUILD) if name.partition(".")[0] in folders]
    seconds = {name: known.get(name, UNKNOWN_SECONDS) + START_SECONDS for name in tests}

    def cost(name: str) -> float:
        is_near = any(part in name for part in names)
        return seconds[name] * (1 if is_near else 20 * (1 + folders.index(name.partition(".")[0])))

    chosen, left = [], TEST_SECONDS
    for name in sorted(tests, key=cost):
        if seconds[name] <= left:
            chosen.append(name)
            left -= seconds[name]
    return chosen, len(tests) - len(chosen)


def build(sources: list[str], folders: list[str]) -> bool:
    (BUILD / ".configured").unlink(missing_ok=True)
    script = 'root=$PWD && . tools/setup.sh && for target; do ensure_built sanitized-units "$target"; done'
    return subprocess.call(["sh", "-c", script, "sh", *(folder + "_test" for folder in folders)],
                           env={**os.environ, "SEEDBED_SANITIZED_SOURCES": ";".join(sources)}) == 0


def run_tests(tests: list[str]) -> int:
    """Returns the number of failures. A report counts even if the test expects its program to fail."""
    with tempfile.TemporaryDirectory() as folder:
        write_selection(Path(folder, "numbers"), all_tests(BUILD), set(tests))
        # Some tests crash a plugin on purpose. Any other crash fails its test.
        options = f"log_path={folder}/report:handle_segv=0:handle_sigbus=0:handle_sigfpe=0"
        result = subprocess.run(
            ["ctest", "--test-dir", BUILD, "-j", str(os.cpu_count()), "--output-on-failure",
             "--no-tests=error", "-LE", ".", "-I", f"{folder}/numbers"],
            text=True, errors="replace", stdout=subprocess.PIPE,
            env={**os.environ, "ASAN_OPTIONS": options + ":detect_leaks=0",
                 "UBSAN_OPTIONS": options + ":print_stacktrace=1"})
        if result.returncode != 0:
            print(re.sub(r"(?m)^( +Start +\d+: .*|.* Test +#.* Passed .*)\n", "", result.stdout))
        reports = [file.read_text() for file in sorted(Path(folder).glob("report*"))]
        reports = [report for report in reports if re.search("ERROR|runtime error", report)]
        if reports:
            print(reports[0].partition("Shadow bytes")[0].rstrip())
        failed = re.search(r"(\d+) tests failed", result.stdout)
        return max(int(failed[1]) if failed else 0, int(result.returncode != 0 or bool(reports)))


def main(base: str) -> int:
    changed = [path for path in changed_files(base) if path.endswith((".cpp", ".h")) and Path(path).exists()]
    changed.sort(key=lambda path: path.startswith("tests/"))  # The program's units come first.
    units = sanitizable(units_by_source(RELEASE))
    chosen, omitted = choose_units(changed, units)
    if others := [path for path in changed if path.endswith(".cpp") and path not in units]:
        say("not sanitized, because they are in no unit that can be: " + ", ".join(others))
    if not chosen:
        say("no unit of the program or the tests has changed, so none is sanitized")
        return 0
    covered = [path for path in changed if path not in omitted]
    say("sanitizing the units of " + ", ".join(chosen.values()))
    if omitted:
        say(f"not sanitized, because the limit is {MOST_UNITS} units: " + ", ".join(omitted))
    folders = list(dict.fromkeys(f for source in chosen.values() for f in test_folders(source)))
    if not build(list(chosen.values()), folders):
        return 4
    commands = units_by_source(BUILD)
    assert all("-fsanitize=address" in commands[source].command for source in chosen.values())
    tests, more = choose_tests(folders, nearest_names(covered))
    say(f"running {len(tests)} tests of {', '.join(folders)}; {more} slower ones are omitted")
    failed = run_tests(tests)
    print(f"{len(tests) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
