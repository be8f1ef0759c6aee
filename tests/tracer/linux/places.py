"""Runs jobs natively or under Seedbed. Both return the values of each job by its name."""
import contextlib
import functools
import glob
import json
import os
import py_compile
import re
import resource
import shutil
import signal
import subprocess
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
PYTHON = [sys.executable, "-S", "-B"]


def parse_log(text):
    """Returns the results, and the name of the job that began last."""
    results, name, pieces = {}, None, []
    for word, rest in re.findall("@(begin|result|end) (.*)", text):
        if word == "begin":
            name, pieces = rest, []
        elif word == "result":
            pieces.append(rest[:-1])
        elif rest == name:
            results[name] = json.loads("".join(pieces))
    return results, name


@functools.lru_cache(maxsize=None)
def compiled_sources():
    """Compiling the probes takes longer than most runs, so it happens once, outside the checkout."""
    folder = tempfile.TemporaryDirectory(prefix="seedbed-linux-")
    for source in glob.glob(HERE + "/*.py"):
        py_compile.compile(source, f"{folder.name}/{os.path.basename(source)}c", doraise=True)
    return folder


@contextlib.contextmanager
def folder_with(jobs):
    with tempfile.TemporaryDirectory(prefix="seedbed-linux-") as folder:
        shutil.copytree(compiled_sources().name, folder, dirs_exist_ok=True)
        with open(folder + "/jobs.json", "w") as file:
            json.dump(list(jobs.items()), file)
        yield folder


def natively(jobs, two=False):
    if not jobs:
        return {}
    with folder_with(jobs) as folder:
        command = PYTHON + ["runner.pyc", "jobs.json"] + ["--two"] * two
        log = subprocess.run(command, cwd=folder, env={"PATH": os.defpath}, stdin=subprocess.DEVNULL,
                             stdout=subprocess.PIPE, text=True, check=True).stdout
    return parse_log(log)[0]


class Seedbed:
    def __init__(self, binary, patience):
        self.binary, self.patience = os.path.abspath(shutil.which(binary) or binary), patience

    def __call__(self, jobs, two=False, chaos=()):
        """A job that ends the run gets the reason as its result, and the others run again without it."""
        if not jobs:
            return {}
        log, gap, ending = self.run(jobs, two, chaos)
        results, last = parse_log(log)
        if last is None:
            self.require_a_working_runner(two, gap or ending, log)
        if gap and last and last not in results:
            results[last] = [f"ends the run: {gap}"]
        rest = [name for name in jobs if name not in results]
        if rest and len(jobs) == 1:
            return {rest[0]: [f"ends the run: {gap or ending}"]}
        half = 0 if gap and results else len(rest) // 2
        for part in rest[:half], rest[half:]:
            results.update(self({name: jobs[name] for name in part}, two, chaos))
        return results

    def require_a_working_runner(self, two, reason, log):
        """An empty log may also mean that Seedbed crashed before it wrote the log."""
        if "@end" not in self.run({"nothing": []}, two, ())[0]:
            sys.exit(f"No probe can run under {self.binary}: {reason}\n{log[-2000:]}")

    def run(self, jobs, two, chaos):
        """Returns the log of n1, what was not simulated, and how Seedbed ended."""
        scenario = {
            "protocol": "servers", "nodes": 1 + two, "duration": f"{100 * len(jobs)}s",
            "network": {"latency": "100us"}, "chaos": list(chaos),
            "with": {"command": " ".join(PYTHON + ["runner.pyc", "/scenario/jobs.json"] + ["--two"] * two),
                     "split": "0%"}}
        with folder_with(jobs) as folder:
            with open(folder + "/probes.yaml", "w") as file:
                json.dump(scenario, file)
            report, ending = self.execute(folder)
            log = ""
            with contextlib.suppress(FileNotFoundError), open(folder + "/n1.log", errors="replace") as file:
                log = file.read()
        checks = {check["name"]: check for check in report.get("checks", [])}
        return log, checks.get("simulation", {}).get("note"), ending

    def limit_cpu(self):
        resource.setrlimit(resource.RLIMIT_CPU, (self.patience, resource.getrlimit(resource.RLIMIT_CPU)[1]))

    def execute(self, folder):
        command = [self.binary, "run", "probes.yaml", "--json", "--logs", folder]
        with subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                              errors="replace", start_new_session=True, preexec_fn=self.limit_cpu) as process:
            try:
                output, errors = process.communicate()
            finally:
                if process.poll() is None:
                    os.killpg(process.pid, signal.SIGKILL)
        report = json.loads(output) if output.startswith("{") else {}
        notes = [check.get("note") for check in report.get("checks", []) if check["verdict"] != "pass"]
        return report, f"exit code {process.returncode} {errors.strip()[-300:] or notes}"
