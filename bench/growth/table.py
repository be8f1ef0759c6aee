"""Formats the results for 80 columns."""
import shlex
import textwrap

from meter import Cost
from ratios import Ratio, Row

WIDTH = 80
NAME_WIDTH = 31


def header(unit: str) -> str:
    return f"{'task':{NAME_WIDTH}}{'size':>5}{unit:>9} growth  plain{'MiB':>7} growth  plain"


def wrap(text: str, indent: int) -> str:
    return textwrap.fill(text, WIDTH, initial_indent=" " * indent, subsequent_indent=" " * (indent + 2),
                         break_on_hyphens=False)


def number(value: float) -> str:
    return f"{value:.2f}" if value < 10 else f"{value:.1f}" if value < 1000 else f"{value:.0f}"


def cell(ratio: Ratio | None) -> str:
    return f"{number(ratio.value):>6}{'!' if ratio.is_miss else ' '}" if ratio else " " * 7


def line(row: Row, shows_name: bool) -> str:
    name = f"  {row.task.name}" if shows_name else ""
    if len(name) > NAME_WIDTH:
        name += "\n" + " " * NAME_WIDTH
    start = f"{name:{NAME_WIDTH}}{row.size:4}x"
    if not isinstance(row.cost, Cost):
        return f"{start}  ! {textwrap.shorten(str(row.cost), WIDTH - NAME_WIDTH - 9, placeholder=' ...')}"
    work, memory = ("".join(cell(row.ratios.get(name)) for name in (f"{kind} growth", f"{kind}/plain"))
                    for kind in ("work", "memory"))
    return f"{start}{number(row.cost.work):>9} {work}{number(row.cost.memory):>6} {memory}".rstrip()


def ratio_text(ratio: Ratio) -> str:
    return f"{ratio.name} {number(ratio.value)} (limit {ratio.limit:.3g})"


def shell_command(words: list[str]) -> str:
    lines = ["   "]
    for word in map(shlex.quote, words):
        if len(f"{lines[-1]} {word} \\") > WIDTH and lines[-1].strip():
            lines.append("     ")
        lines[-1] += f" {word}"
    return " \\\n".join(lines)


def miss(row: Row, command: list[str]) -> str:
    reasons = [ratio_text(ratio) for ratio in row.ratios.values() if ratio.is_miss] or [str(row.cost)]
    return f"{wrap(f'{row.task.title}, {row.size}x: ' + ', '.join(reasons), 0)}\n{shell_command(command)}"


def ranked(row: Row, ratio: Ratio) -> str:
    return wrap(f"{row.task.title}, {row.size}x: {ratio_text(ratio)}", 2)
