"""Reads the patches in this folder, and applies them to a protocol's sources in memory."""
import collections
import re
from dataclasses import dataclass, field
from pathlib import Path


class Error(Exception):
    """The developer can correct this; the text says how."""


@dataclass
class Hunk:
    file: str
    lines: list[str] = field(default_factory=list)  # Each begins with ' ', '-' or '+'.


@dataclass
class Patch:
    name: str  # This is also the name of the scenario's file.
    protocol: str
    check: str = ""
    mutant: str = ""
    hunks: list[Hunk] = field(default_factory=list)

    @property
    def switch(self) -> str:
        """The C++ variable that replaces the word BUG."""
        return "seedbed_bug_" + re.sub(r"\W", "_", self.name)


def protocol_of(name: str) -> str:
    """A scenario's file is named PROTOCOL-BUG.yaml."""
    return name.split("-")[0]


def scenario_of(root: Path, name: str) -> Path:
    return root / "scenarios/regressions" / f"{name}.yaml"


def read_patch(root: Path, name: str) -> Patch:
    path = root / "tests/regressions" / f"{name}.patch"
    scenario = scenario_of(root, name)
    if not scenario.exists():
        raise Error(f"{name}: scenarios/regressions has no such scenario")
    if not path.exists():
        raise Error(f"{name}: the scenario expects a pass, but tests/regressions has no patch for it")
    patch = Patch(name, protocol_of(name))
    for number, line in enumerate(path.read_text().splitlines(), 1):
        if not line or line.startswith("#"):
            continue
        if line.startswith("fails: "):
            patch.check = line.removeprefix("fails: ")
        elif line.startswith("mutant: "):
            patch.mutant = line.removeprefix("mutant: ")
        elif line.startswith("@@ "):
            patch.hunks.append(Hunk(line.removeprefix("@@ ")))
        elif patch.hunks and line[0] in " -+":
            patch.hunks[-1].lines.append(line)
        else:
            raise Error(f"{path.name}:{number}: expected 'fails:', 'mutant:', '@@ FILE' or a line of a hunk")
    if not patch.check:
        raise Error(f"{path.name}: 'fails: CHECK' is missing")
    has_switch = any(re.match(r"\+.*\bBUG\b", line) for hunk in patch.hunks for line in hunk.lines)
    if bool(patch.mutant) == bool(patch.hunks) or (patch.hunks and not has_switch):
        raise Error(f"{path.name}: expected either a mutant, or hunks that use BUG")
    return patch


def all_names(root: Path) -> list[str]:
    """The scenarios that expect a pass, and the patches."""
    scenarios = (root / "scenarios/regressions").glob("*.yaml")
    passing = [path for path in scenarios if not re.search(r"^[^#\n]*\bviolates:", path.read_text(), re.M)]
    return sorted({path.stem for path in [*passing, *(root / "tests/regressions").glob("*.patch")]})


def locate(patch: Patch, hunk: Hunk, source: list[str]) -> int:
    old = [line[1:] for line in hunk.lines if line[0] != "+"]
    starts = [at for at in range(len(source)) if source[at:at + len(old)] == old]
    if len(starts) != 1:
        raise Error("\n".join([f"{patch.name}.patch: protocols/{patch.protocol}/{hunk.file} must contain "
                               f"these lines once, but contains them {len(starts)} times:", *old]))
    return starts[0]


def patched_sources(folder: Path, patches: list[Patch]) -> dict[str, str]:
    """The folder's C++ files by name. Each hunk is located in the original text."""
    paths = sorted([*folder.glob("*.cpp"), *folder.glob("*.h")])
    sources = {path.name: path.read_text().split("\n") for path in paths}
    removed_by: dict[tuple[str, int], str] = {}
    inserted: dict[tuple[str, int], str] = collections.defaultdict(str)
    for patch in patches:
        for hunk in patch.hunks:
            at = locate(patch, hunk, sources.get(hunk.file, []))
            for line in hunk.lines:
                if line[0] == "+":
                    inserted[hunk.file, at] += re.sub(r"\bBUG\b", patch.switch, line[1:]) + "\n"
                    continue
                if line[0] == "-" and removed_by.setdefault((hunk.file, at), patch.name) != patch.name:
                    raise Error(f"{patch.name}.patch and {removed_by[hunk.file, at]}.patch both replace "
                                f"line {at + 1} of {hunk.file}")
                at += 1
    return {file: "".join(inserted[file, at] + ("" if (file, at) in removed_by else line + "\n")
                          for at, line in enumerate(lines))
            for file, lines in sources.items()}
