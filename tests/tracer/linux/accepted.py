"""Reads the accepted differences from the manual."""
import os
import re

PAGE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../sim/programs/tracer/differences.md")
HEADING = "## Accepted differences from Linux\n"
MOST_ENTRIES = 10


def parse(page):
    """Returns the explanation for each probe that may differ."""
    section = page.split(HEADING)[1].split("\n## ")[0]
    rows = [line.strip("| ").split("|", 1) for line in section.splitlines() if line.startswith("|")][2:]
    if len(rows) > MOST_ENTRIES:
        raise ValueError(f"{len(rows)} differences are accepted, but the limit is {MOST_ENTRIES}")
    explanations = {}
    for row in rows:
        names = re.findall("`([^`]+)`", row[0])
        if not names or len(row) < 2:
            raise ValueError(f"an accepted difference needs probes and an explanation: {row[0]}")
        explanations.update(dict.fromkeys(names, row[1].strip()))
    return explanations


def read(path=PAGE):
    with open(path, encoding="utf-8") as page:
        return parse(page.read())
