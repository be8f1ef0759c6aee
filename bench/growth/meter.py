"""Measures one command: its verdict, memory and CPU time natively, and its instructions in valgrind."""
import array
import os
import select
import subprocess
from dataclasses import dataclass
from pathlib import Path

import instruments
from processes import POLL_SECONDS, TimeLimit, Unfinished, execute, start, stop
from task import UNKNOWN, Command

VALGRIND_SLOWDOWN = 20  # The time limit is this many times as long in valgrind.


class CannotMeasure(Exception):
    """The benchmark or its setup is wrong."""


@dataclass(frozen=True)
class Cost:
    work: float  # Millions of instructions, or CPU milliseconds.
    memory: float  # MiB


class InstructionCounter:
    def __init__(self, folder: Path, inputs: Path, seconds: float) -> None:
        instruments.build_count_tool(folder)
        self._repeat_main = instruments.build_preload("repeat_main", folder)
        self._inputs = inputs
        self._seconds = seconds * VALGRIND_SLOWDOWN
        self._counts = folder / "counts"
        self._valgrind = ["valgrind", "--quiet", "--vgdb=no", "--tool=count", "--trace-children=yes",
                          f"--counts={self._counts}"]
        self._environment = {**os.environ, "VALGRIND_LIB": str(folder),
                             "LD_PRELOAD": str(instruments.build_preload("spawn_self", folder))}
        self._repeater: subprocess.Popen[str] | None = None

    def count(self, program: Path, command: Command) -> int:
        if command.is_one_process and self._repeater is None:
            self._start_repeater(program, command)
        self._counts.write_bytes(b"")
        if command.is_one_process:
            is_intended = self._repeat(command) == command.outcome.exit_code
        else:
            done = execute([*self._valgrind, program, *command.arguments], self._inputs, self._seconds,
                           self._environment)
            is_intended = command.outcome.matches(done.returncode, done.stdout)
        if not is_intended:
            raise CannotMeasure("wrong outcome, but only in valgrind")
        return sum(array.array("Q", self._counts.read_bytes()))

    def close(self) -> None:
        if self._repeater:
            with self._repeater:
                stop(self._repeater)
            self._repeater = None

    def _start_repeater(self, program: Path, command: Command) -> None:
        self._counts.touch()
        self._repeater = start([*self._valgrind, program], self._inputs,
                               {**self._environment, "LD_PRELOAD": str(self._repeat_main)},
                               stdin=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self._repeat(command)  # Only the first call pays for loading the program.

    def _repeat(self, command: Command) -> int:
        assert self._repeater and self._repeater.stdin and self._repeater.stdout
        limit = TimeLimit(self._repeater, self._seconds)
        print(*command.arguments, sep="\t", file=self._repeater.stdin, flush=True)
        try:
            while not select.select([self._repeater.stdout], [], [], POLL_SECONDS)[0]:
                limit.check()
            if line := self._repeater.stdout.readline():
                return int(line)
            raise CannotMeasure("main() did not return in valgrind")
        except (Unfinished, CannotMeasure):
            self.close()
            raise


class Meter:
    def __init__(self, program: Path, api_program: Path, folder: Path, seconds: float,
                 counts_instructions: bool) -> None:
        self._program, self._api_program, self._seconds = program, api_program, seconds
        self._inputs = folder / "inputs"
        self._inputs.mkdir()
        self._usage = instruments.build_usage(folder)
        self._usage_file = folder / "usage.txt"
        self._counter = InstructionCounter(folder, self._inputs, seconds) if counts_instructions else None

    def program_of(self, command: Command) -> Path:
        return self._api_program if command.uses_api else self._program

    def measure(self, command: Command) -> Cost:
        for name, text in command.inputs.items():
            if not (self._inputs / name).exists():
                (self._inputs / name).write_text(text())
        program = self.program_of(command)
        self._verify(command, execute([self._usage, self._usage_file, program, *command.arguments],
                                      self._inputs, self._seconds))
        seconds, kibibytes = map(float, self._usage_file.read_text().split())
        work = self._counter.count(program, command) / 1e6 if self._counter else seconds * 1e3
        self._discard_output(command)
        return Cost(work, kibibytes / 1024)

    def discard_inputs(self) -> None:
        for file in self._inputs.iterdir():
            file.unlink()

    def close(self) -> None:
        if self._counter:
            self._counter.close()

    def _discard_output(self, command: Command) -> None:
        if command.outcome.file:
            (self._inputs / command.outcome.file).unlink(missing_ok=True)

    def _verify(self, command: Command, done: subprocess.CompletedProcess[str]) -> None:
        outcome = command.outcome
        if not outcome.matches(done.returncode, done.stdout):
            said = " ".join((done.stdout + done.stderr).split())[:200]
            if done.returncode == UNKNOWN:
                raise Unfinished(said)
            raise CannotMeasure(f"wrong outcome, with exit code {done.returncode}: {said}")
        output = self._inputs / outcome.file
        if outcome.file and not (output.exists() and output.stat().st_size):
            raise CannotMeasure(f"it did not write {outcome.file}")
        self._discard_output(command)
