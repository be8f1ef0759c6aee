"""Holds every workload of real programs to the same verdict. A cell is named TABLE/WORKLOAD/ROW.

    python3 tests/controls/conformance/suite.py 'systems/http/*' 'keys/*/slo.*'
"""
import argparse
import compileall
import fnmatch
import functools
import json
import os
import py_compile
import re
import resource
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import tables

HERE = Path(__file__).resolve().parent
PROGRAM = os.environ.get("SEEDBED_PROGRAM", str(HERE.parents[2] / "build/release/tools/seedbed"))
PASS, FAIL, REFUSED, UNKNOWN = 0, 1, 2, 3
SKIPPED = 77  # The SKIP_RETURN_CODE in CMakeLists.txt.


class WrongResult(Exception):
    pass


@functools.cache
def execute(*arguments):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, stdin=subprocess.DEVNULL,
                          check=False)


def expect(codes, *arguments, prints=""):
    """Returns the output of a command that has one of these exit codes, and matches the expression."""
    done = execute(*arguments)
    if done.returncode not in codes or not re.search(prints, done.stdout + done.stderr, re.MULTILINE):
        raise WrongResult(f"expected {codes} {prints}, got {done.returncode}\n"
                          f"  seedbed {shlex.join(arguments)}\n{(done.stdout + done.stderr)[-1500:]}")
    return done.stdout or done.stderr


def run_of(workload, settings):
    return ["run", f"{workload}.yaml", *(word for setting in settings for word in ("--set", setting))]


def judge_system(workload, system):
    codes = [PASS] if tables.is_correct(workload, system) else [FAIL, UNKNOWN]
    expect(codes, *run_of(workload, tables.SYSTEMS[system]), "--quiet")


def enforce_key(workload, key):
    kept, change = {**tables.KEYS, **tables.CLUSTER_KEYS}[key]
    # The adapters' protocol has no routes, and what cannot be measured must not pass.
    has_routes = workload in ("http", "commands")
    expect([PASS if has_routes or key != "slo.route" else UNKNOWN], *run_of(workload, kept), "--quiet")
    expect([FAIL, UNKNOWN], *run_of(workload, kept + change), "--quiet")


def steer_swarm(workload, key):
    settings, holds = tables.SWARM_KEYS[key]
    seen = set()
    for seed in range(1, 9):  # Each seed takes only two of the basic rows.
        command = [*run_of(workload, settings), "--swarm", f"--seed={seed}", "--json"]
        output = expect([PASS, FAIL, UNKNOWN], *command)
        seen |= {fault["name"] for fault in json.loads(output)["faults"]}
        if holds(seen):
            return
    raise WrongResult(f"the swarm injected {sorted(seen)}")


def printed_commands(output):
    lines = re.findall(r"^(\w+): +(\S*seedbed .*)$", output, re.MULTILINE)
    return {label: shlex.split(command)[1:] for label, command in lines}


def follow_failure(workload, check, settings):
    """Runs each command that the failure prints, and then the shrunk scenario."""
    failure, shrunk = f"^FAIL +{check} ", f"shrunk-{workload}-{check}.yaml"
    commands = printed_commands(expect([FAIL], *run_of(workload, [tables.SHORT, *settings]), prints=failure))
    expect([FAIL], *commands.pop("replay"), "--quiet", prints=check)
    expect([PASS], *commands.pop("why"), prints=f"^{check} at ")
    expect([PASS], *commands.pop("debug"), "-c", "verdict", prints=check)
    expect([PASS], *commands.pop("shrink"), "--runs=1", "--jobs=1", "-o", shrunk)
    expect([PASS], "run", shrunk, prints=failure + ".*as expected")
    for command in commands.values():
        expect([PASS, FAIL], *command)


def fail_together(workload, checks, settings):
    listed = f"check=[{', '.join(checks)}]"
    output = expect([FAIL], *run_of(workload, [tables.SHORT, *settings, listed]), "--json")
    failed = {check["name"] for check in json.loads(output)["checks"] if check["verdict"] == "fail"}
    if missing := set(checks) - failed:
        raise WrongResult(f"{sorted(missing)} did not fail")


def follow_doubt(workload, check, settings):
    doubt = f"unknown +{check} "
    output = expect([UNKNOWN], *run_of(workload, [tables.SHORT, *settings]), prints=doubt)
    for command in printed_commands(output).values():
        expect([UNKNOWN], *command, prints=doubt)


def require_rows(known, rows):
    if missing := sorted(set(known) - set(rows)):
        raise WrongResult(f"tables.py lacks {', '.join(missing)}")


def cover_workloads():
    for host in ("servers", "maelstrom"):
        offered = re.search(r"Workloads: ([^.]+)\.", expect([PASS], "explain", host))
        require_rows(re.split(r",\s+", offered[1]), tables.WORKLOADS)


def cover_keys():
    schema = json.loads(expect([PASS], "schema"))["properties"]
    keys = [f"{parent}.{key}" for parent in ("promise", "progress", "slo")
            for form in schema[parent].get("anyOf", [schema[parent]]) for key in form.get("properties", [])]
    require_rows(keys, [*tables.KEYS, *tables.CLUSTER_KEYS, *tables.SWARM_KEYS])


def cover_checks(workload):
    """A check is either one that a scenario can list, or one that a result names."""
    refusal = expect([REFUSED], *run_of(workload, ["check=[zzzzzzzzzz]"]), prints=r"one\s+of:")
    listable = refusal.rpartition("of:")[2].replace(",", " ").split()
    result = json.loads(expect([PASS], *run_of(workload, [tables.SHORT]), "--json"))
    named = [check["name"] for check in result["checks"] if not check["name"].endswith(".sh")]
    own = [check for row in tables.HISTORY_CHECKS if row[0] == workload for check in row[1].split()]
    require_rows(listable + named, own + [row[1] for row in tables.RUN_CHECKS + tables.DOUBTS])


def cells():
    """Yields each name with a function and its arguments. The `more-` tables repeat a row's mechanism."""
    yield "coverage/all/workloads", cover_workloads
    yield "coverage/all/keys", cover_keys
    for key in tables.CLUSTER_KEYS:
        yield f"keys/cluster/{key}", enforce_key, "cluster", key
    for workload in tables.WORKLOADS:
        yield f"coverage/{workload}/checks", cover_checks, workload
        for system in tables.SYSTEMS:
            is_quick = workload in tables.CLIENTS or system not in tables.VARIANTS
            yield f"{'' if is_quick else 'more-'}systems/{workload}/{system}", judge_system, workload, system
        table = "keys" if workload in tables.CLIENTS else "more-keys"
        for key in [*tables.KEYS, *tables.SWARM_KEYS]:
            function = enforce_key if key in tables.KEYS else steer_swarm
            yield f"{table}/{workload}/{key}", function, workload, key
    for workload, names, settings in tables.HISTORY_CHECKS:
        checks = names.split()
        if len(checks) > 1:
            yield f"checks/{workload}/all", fail_together, workload, checks, settings
        for check in checks:
            name = f"{'checks' if check == checks[0] else 'more-checks'}/{workload}/{check}"
            yield name, follow_failure, workload, check, [*settings, f"check=[{check}]"]
    for rows, follow in ((tables.RUN_CHECKS, follow_failure), (tables.DOUBTS, follow_doubt)):
        for row in rows:
            yield f"checks/{row[0]}/{row[1]}", follow, *row


def write_project(folder):
    shutil.copytree(HERE.parent / "programs", folder, dirs_exist_ok=True)
    compileall.compile_dir(folder, quiet=1, invalidation_mode=py_compile.PycInvalidationMode.CHECKED_HASH)
    shutil.copytree(HERE, folder, dirs_exist_ok=True)
    for workload in tables.WORKLOADS:
        Path(folder, f"{workload}.yaml").write_text(json.dumps(tables.scenario_of(workload), indent=2))
    Path(folder, "cluster.yaml").write_text(json.dumps(tables.cluster_scenario(), indent=2))


def enter_project():
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    folder = tempfile.mkdtemp(prefix="seedbed-conformance-")
    write_project(folder)
    os.chdir(folder)
    if "real programs cannot run here" in execute(*run_of("echo", ["duration=1s"])).stderr:
        print("Programs cannot be traced on this machine; see `seedbed explain servers`.")
        sys.exit(SKIPPED)
    return folder


def matches(name, patterns):
    return any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("patterns", nargs="*", default=["*"], help="shell patterns for the names of cells")
    parser.add_argument("--without", nargs="+", default=[], help="patterns for cells to omit")
    options = parser.parse_args()
    chosen = [cell for cell in cells()
              if matches(cell[0], options.patterns) and not matches(cell[0], options.without)]
    if not chosen:
        parser.error("no cell matches")
    folder = enter_project()
    wrong = 0
    for name, function, *arguments in chosen:
        try:
            function(*arguments)
        except WrongResult as problem:
            print(f"WRONG {name}: {problem}", flush=True)
            wrong += 1
    print(f"{len(chosen) - wrong} of {len(chosen)} cells have the right result.")
    print(f"The scenarios are in {folder}.") if wrong else shutil.rmtree(folder)
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
