"""Compares the cost of each task with its smaller input and with its plain run."""
import math
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

from meter import CannotMeasure, Cost
from processes import Unfinished
from task import Command, Task

GROWTH_LIMIT = 15  # At ten times the size.
# A smaller cost is noise, and counts as this much.
INSTRUCTIONS_FLOOR = Cost(work=0.1, memory=1)
CPU_TIME_FLOOR = Cost(work=5, memory=1)


@dataclass(frozen=True)
class Ratio:
    name: str
    value: float
    limit: float | None = None

    @property
    def share_of_limit(self) -> float:
        return self.value / self.limit if self.limit else 0

    @property
    def is_miss(self) -> bool:
        return self.share_of_limit > 1


@dataclass
class Row:
    task: Task
    size: int
    cost: Cost | Unfinished | CannotMeasure
    ratios: dict[str, Ratio] = field(default_factory=dict)

    @property
    def is_miss(self) -> bool:
        return not isinstance(self.cost, Cost) or any(ratio.is_miss for ratio in self.ratios.values())

    def add(self, name: str, value: float, limit: float | None = None) -> None:
        self.ratios[name] = Ratio(name, value, limit)


class Comparison:
    def __init__(self, measure: Callable[[Command], Cost], floor: Cost) -> None:
        self._measure, self._floor = measure, floor
        self._results: dict[tuple[str, ...], Cost | Unfinished | CannotMeasure] = {}

    def rows(self, task: Task, sizes: list[int]) -> Iterator[Row]:
        """Stops after a size that could not be measured."""
        smaller: tuple[int, Cost] | None = None
        for size in sizes:
            cost = self._net_cost(task, size)
            row = Row(task, size, cost)
            if not isinstance(cost, Cost):
                yield row
                return
            if smaller:
                limit = GROWTH_LIMIT ** math.log10(size / smaller[0])
                row.add("work growth", cost.work / smaller[1].work, limit)
                row.add("memory growth", cost.memory / smaller[1].memory, limit)
            smaller = size, cost
            yield self._with_plain(row, cost)

    def _with_plain(self, row: Row, cost: Cost) -> Row:
        results = [self._net_cost(task, row.size) for task in row.task.plain]
        plain = [result for result in results if isinstance(result, Cost)]
        if len(plain) < len(results) and row.task.limit:
            row.cost = CannotMeasure("its plain run could not be measured")
        elif plain and len(plain) == len(results):
            row.add("work/plain", cost.work / sum(one.work for one in plain), row.task.limit)
            row.add("memory/plain", cost.memory / max(one.memory for one in plain))
        return row

    def _net_cost(self, task: Task, size: int) -> Cost | Unfinished | CannotMeasure:
        startup = self._result(task.startup)
        if not isinstance(startup, Cost):
            return CannotMeasure(f"its start-up could not be measured: {startup}")
        cost = self._result(task.command(size))
        if not isinstance(cost, Cost):
            return cost
        # A forked worker starts smaller than its parent, so a subtraction would overstate its growth.
        memory = cost.memory - startup.memory if task.startup.is_one_process else cost.memory
        return Cost(max(cost.work - startup.work, self._floor.work), max(memory, self._floor.memory))

    def _result(self, command: Command) -> Cost | Unfinished | CannotMeasure:
        if command.arguments not in self._results:
            try:
                self._results[command.arguments] = self._measure(command)
            except (Unfinished, CannotMeasure) as error:
                self._results[command.arguments] = error
        return self._results[command.arguments]


def worst(rows: list[Row], count: int) -> list[tuple[Row, Ratio]]:
    """Returns the ratios that are highest relative to their limits, at most one for each task."""
    limited = [(row, ratio) for row in rows for ratio in row.ratios.values() if ratio.limit]
    by_task: dict[Task, tuple[Row, Ratio]] = {}
    for row, ratio in sorted(limited, key=lambda pair: -pair[1].share_of_limit):
        by_task.setdefault(row.task, (row, ratio))
    return list(by_task.values())[:count]


def exit_code(rows: list[Row]) -> int:
    if any(isinstance(row.cost, CannotMeasure) for row in rows):
        return 2
    return 1 if any(row.is_miss for row in rows) else 0
