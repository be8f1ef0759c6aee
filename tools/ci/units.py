"""Finds the translation units of a build that hold a source file. Most units combine a folder."""
import json
import os
import re
import subprocess
from pathlib import Path
from typing import NamedTuple


class Unit(NamedTuple):
    file: str
    command: str


def units_by_source(build: Path) -> dict[str, Unit]:
    """The keys are relative to the current folder, which must be the root of the checkout."""
    units = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        file = Path(entry["file"])
        sources = re.findall(r'"(.*\.cpp)"', file.read_text()) if "together" in file.parts else []
        for source in sources or [os.path.relpath(file)]:
            units[source] = Unit(str(file), entry["command"])
    return units


def sources_using(path: str) -> list[str]:
    """Returns the file's own source, and then the sources that include it, nearest ones first."""
    files = [path]
    for file in files:  # The list grows, because a header may be included by other headers only.
        if file.endswith(".h") and (file == path or not any(f.endswith(".cpp") for f in files)):
            found = subprocess.run(["git", "grep", "--untracked", "-lF", f'#include "{file}"'],
                                   stdout=subprocess.PIPE, text=True).stdout.splitlines()
            found.sort(key=lambda user: -len(os.path.commonprefix([user, path])))
            files += [user for user in found if user not in files]
    return [str(Path(path).with_suffix(".cpp")), *(f for f in files[1:] if f.endswith(".cpp"))]
