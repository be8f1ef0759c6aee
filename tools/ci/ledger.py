"""Remembers on this machine what has passed with which files, so that no work is done twice."""
import hashlib
import os
from collections.abc import Iterable
from pathlib import Path


def fingerprint(parts: Iterable[str]) -> str:
    return hashlib.sha256(os.fsencode("\0".join(parts))).hexdigest()


def version_of(path: str) -> str:
    """Returns a line that changes with the file's name, its contents and its permission to execute."""
    file = Path(path)
    contents = file.read_bytes() if file.is_file() else os.fsencode(os.path.relpath(file.resolve()))
    return f"{hashlib.sha256(contents).hexdigest()} {os.access(file, os.X_OK):d} {path}"


class Ledger:
    """The latest outcome of each piece of work that was done with the same inputs.

    It lies outside the checkout, so worktrees and fresh clones share it. Lines are only appended, so an
    interrupted run keeps what it has finished.
    """

    def __init__(self, inputs: Iterable[str]) -> None:
        cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
        self.file = cache / "seedbed/ci" / fingerprint(inputs)
        lines = self.file.read_text().splitlines() if self.file.exists() else []
        # The outcome comes last, so a line that was cut off is never a pass.
        self.outcomes = {line.rpartition(" ")[0]: line.endswith(" passed") for line in lines}
        self.recorded: set[str] = set()

    def has_passed(self, name: str) -> bool:
        return self.outcomes.get(name) is True

    def has_failed(self, name: str) -> bool:
        return self.outcomes.get(name) is False

    def revoke(self) -> None:
        """Makes everything due that this object has recorded, because the inputs were not as stated."""
        for name in sorted(self.recorded):
            self.record(name, passed=False)

    def record(self, name: str, passed: bool) -> None:
        assert "\n" not in name
        self.outcomes[name] = passed
        self.recorded.add(name)
        self.file.parent.mkdir(parents=True, exist_ok=True)
        with self.file.open("a") as file:
            file.write(f"{name} {'passed' if passed else 'failed'}\n")
