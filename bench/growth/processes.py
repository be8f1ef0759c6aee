"""Runs a command in a session of its own, with a limit on the CPU time of all its processes."""
import contextlib
import os
import signal
import subprocess
import time
from collections.abc import Sequence
from pathlib import Path

POLL_SECONDS = 0.25
WALL_CLOCK_FACTOR = 10  # A command that hangs ends after this multiple of its limit.


class Unfinished(Exception):
    """The command ran out of time, or left its check undecided."""


def start(words: Sequence[str | Path], folder: Path, environment: dict[str, str] | None, *, stdin: int,
          stderr: int) -> subprocess.Popen[str]:
    return subprocess.Popen(words, cwd=folder, env=environment, text=True, start_new_session=True,
                            stdin=stdin, stdout=subprocess.PIPE, stderr=stderr)


def stop(process: subprocess.Popen[str]) -> None:
    if process.poll() is None:
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def cpu_seconds(process: int) -> float:
    """Includes its descendants, whether they are still running or have been waited for."""
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        ticks = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[11:15]
        children = Path(f"/proc/{process}/task/{process}/children").read_text().split()
        return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK") + sum(map(cpu_seconds, map(int, children)))
    return 0


class TimeLimit:
    def __init__(self, process: subprocess.Popen[str], seconds: float) -> None:
        self._process, self._seconds = process.pid, seconds
        self._cpu_before, self._began = cpu_seconds(process.pid), time.monotonic()

    def check(self) -> None:
        if cpu_seconds(self._process) - self._cpu_before > self._seconds:
            raise Unfinished(f"over the limit of {self._seconds:g} CPU seconds")
        if time.monotonic() - self._began > self._seconds * WALL_CLOCK_FACTOR:
            raise Unfinished(f"no result after {self._seconds * WALL_CLOCK_FACTOR:g} seconds")


def execute(words: Sequence[str | Path], folder: Path, seconds: float,
            environment: dict[str, str] | None = None) -> subprocess.CompletedProcess[str]:
    with start(words, folder, environment, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        try:
            limit = TimeLimit(process, seconds)
            while True:
                with contextlib.suppress(subprocess.TimeoutExpired):
                    stdout, stderr = process.communicate(timeout=POLL_SECONDS)
                    return subprocess.CompletedProcess(words, process.returncode, stdout, stderr)
                limit.check()
        finally:
            stop(process)
