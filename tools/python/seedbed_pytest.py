"""A pytest plugin with the fixture `seedbed`, which sweeps a scenario.

    def test_shop(seedbed):
        seedbed.sweep("scenario.yaml", seeds="1..20", swarm=True, settings={"with.env.MODE": "safe"})

Unless the sweep passes, the test fails with a seed, the command that replays it, and the logs.
"""
import json
import os
import shlex
import shutil
import subprocess
from pathlib import Path
from typing import Any, Mapping, Optional, Sequence, Union

import pytest

LOG_LINES = 15


def find_program() -> str:
    """Returns $SEEDBED, or the program that this module was installed with, or the one on the PATH."""
    folder = Path(__file__).resolve().parent
    beside = [folder / "../../../bin/seedbed", folder / "../seedbed"]
    for name in [os.environ["SEEDBED"]] if "SEEDBED" in os.environ else [*map(str, beside), "seedbed"]:
        if found := shutil.which(name):
            return os.path.abspath(found)
    raise FileNotFoundError("cannot find seedbed; put it on the PATH, or set SEEDBED to its path")


class SweepFailed(AssertionError):
    """The sweep did not pass. `result` is its JSON, or None if it could not run."""

    def __init__(self, message: str, result: Optional[dict[str, Any]] = None) -> None:
        super().__init__(message)
        self.result = result


class Seedbed:
    def __init__(self, folder: Path, logs: Path, seeds: Optional[str] = None) -> None:
        self.program = find_program()
        self.folder = folder
        self.logs = logs
        self.seeds = seeds

    def sweep(self, scenario: Union[str, Path], seeds: Union[str, int] = "1..10", swarm: bool = False,
              settings: Optional[Mapping[str, object]] = None,
              options: Sequence[str] = ()) -> dict[str, Any]:
        """Returns the JSON of a sweep that passes. The scenario is relative to the test's file."""
        __tracebackhide__ = True
        command = [self.program, "sweep", str(self.folder / scenario), "--json", "--until-failure",
                   "--seeds", str(self.seeds or seeds), *options]
        if swarm:
            command.append("--swarm")
        for path, value in (settings or {}).items():
            command += ["--set", f"{path}={value if isinstance(value, str) else json.dumps(value)}"]
        done = subprocess.run(command, capture_output=True, text=True, errors="replace")
        try:
            result: dict[str, Any] = json.loads(done.stdout)
        except ValueError:
            raise SweepFailed(f"{shlex.join(command)}\n{done.stderr}") from None
        if done.returncode != 0:
            raise SweepFailed(self.explain(result) or f"{shlex.join(command)}\n{done.stderr}", result)
        return result

    def explain(self, result: dict[str, Any]) -> str:
        failures = [failure for failure in result["failures"] if not failure["expected"]]
        if failures:
            return self.describe(failures[0], "fails")
        scenario = result["scenarios"][0]
        if scenario["first_undecided"]:
            return self.describe(scenario["first_undecided"], "is undecided in")
        if scenario["expect_violates"]:
            return f"no seed violated {scenario['expect_violates']!r}"
        unsatisfied = [f"no run satisfied the assertion {name!r}"
                       for name in scenario["unsatisfied_assertions"]]
        return "\n".join(unsatisfied + scenario["unmet_duties"])

    def describe(self, run: dict[str, Any], verb: str) -> str:
        """Replays the run to get its logs."""
        logs = self.logs / f"seed-{run['seed']}"
        subprocess.run([self.program, *shlex.split(run["command"])[1:], "--logs", str(logs)],
                       capture_output=True)
        lines = [f"seed {run['seed']} {verb} {run['check']!r}: {run['message']}",
                 f"replay: {run['command']}",
                 f"debug: {run['command'].replace(' run ', ' debug ', 1)}"]
        files = sorted(logs.glob("*.log"))
        if files:
            lines.append(f"logs: {logs}")
        for file in files:
            lines += [f"--- {file.name}", *file.read_text(errors="replace").splitlines()[-LOG_LINES:]]
        return "\n".join(lines)


def pytest_addoption(parser: Any) -> None:
    parser.addoption("--seedbed-seeds", help="the seeds of every sweep, such as 7 or 1..100")


def make_seedbed(request: Any, tmp_path: Path) -> Seedbed:
    """Sweeps Seedbed scenarios."""
    folder = Path(str(request.node.fspath)).parent
    return Seedbed(folder, tmp_path, request.config.getoption("seedbed_seeds", None))


seedbed = pytest.fixture(make_seedbed, name="seedbed")
