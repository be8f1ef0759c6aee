"""What the benchmark measures: a command whose input has a size."""
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

UNKNOWN = 3  # Seedbed's exit code for an undecided check.


@dataclass(frozen=True)
class Outcome:
    """How a command must end, so that an error message is never measured in its place."""

    exit_code: int
    pattern: str  # A regular expression for a line of stdout.
    file: str = ""  # An output that must not be empty.

    def matches(self, exit_code: int, stdout: str) -> bool:
        return exit_code == self.exit_code and re.search(self.pattern, stdout, re.MULTILINE) is not None


@dataclass(frozen=True)
class Command:
    arguments: tuple[str, ...]
    outcome: Outcome
    inputs: Mapping[str, Callable[[], str]] = field(default_factory=dict)  # By file name.
    uses_api: bool = False  # The program is seedbed-holds instead of seedbed.
    # It does not fork, and keeps no state after main(), so many such commands can share a process.
    is_one_process: bool = False


@dataclass(frozen=True, eq=False)
class Task:
    group: str
    name: str
    command: Callable[[int], Command]  # Its argument is the size, where 1 is the usual one.
    startup: Command  # It does next to nothing, and its cost is subtracted.
    plain: tuple["Task", ...] = ()  # The task is compared with these together.
    limit: float | None = None  # The most work that it may need, relative to `plain`.

    @property
    def title(self) -> str:
        return f"{self.group} {self.name}"
