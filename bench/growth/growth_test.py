"""Tests the benchmark's own logic: growth_test.py PROGRAM."""
import sys
import tempfile
import unittest
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from unittest import mock

import meter
import ratios
import table
from check_tasks import MODELS, check_tasks, history
from meter import CannotMeasure, Cost
from processes import Unfinished
from ratios import Row
from run_tasks import RunTasks
from task import Command, Outcome, Task

PROGRAM = Path(sys.argv.pop(1)).absolute()
STARTUP = Cost(work=1000, memory=16)


def task(name: str, *plain: Task, limit: float | None = None) -> Task:
    startup = Command(("startup", "0"), Outcome(0, ""), is_one_process=True)
    return Task("group", name, lambda size: replace(startup, arguments=(name, str(size))), startup, plain,
                limit)


def rows_of(measured: Task, **net_costs: Callable[[int], Cost]) -> list[Row]:
    def measure(command: Command) -> Cost:
        name, size = command.arguments
        net = Cost(0, 0) if name == "startup" else net_costs[name](int(size))
        return Cost(STARTUP.work + net.work, STARTUP.memory + net.memory)

    return list(ratios.Comparison(measure, ratios.INSTRUCTIONS_FLOOR).rows(measured, [1, 10, 100]))


def misses(rows: list[Row]) -> list[tuple[int, str]]:
    return [(row.size, ratio.name) for row in rows for ratio in row.ratios.values() if ratio.is_miss]


def linear(size: int) -> Cost:
    return Cost(size, size)


class Limits(unittest.TestCase):
    def test_linear_growth_passes(self) -> None:
        self.assertEqual(ratios.exit_code(rows_of(task("a"), a=linear)), 0)

    def test_the_startup_does_not_hide_growth(self) -> None:
        rows = rows_of(task("a"), a=lambda size: Cost(size ** 1.2, 1 if size < 100 else 16))
        self.assertEqual(misses(rows), [(10, "work growth"), (100, "work growth"), (100, "memory growth")])
        self.assertEqual(ratios.exit_code(rows), 1)
        self.assertEqual([(row.size, ratio.value) for row, ratio in ratios.worst(rows, 5)], [(100, 16)])

    def test_plain_runs_add_up(self) -> None:
        rows = rows_of(task("diff", task("a"), task("b"), limit=2), a=linear, b=linear,
                       diff=lambda size: Cost(size * (5 if size == 100 else 4), 1))
        self.assertEqual(misses(rows), [(100, "work/plain")])

    def test_a_task_without_a_result_ends_and_fails(self) -> None:
        for error, exit_code in (Unfinished(), 1), (CannotMeasure(), 2):
            rows = rows_of(task("a"), a=mock.Mock(side_effect=error))
            self.assertEqual((len(rows), ratios.exit_code(rows)), (1, exit_code))

    def test_a_limit_needs_its_plain_run(self) -> None:
        rows = rows_of(task("b", task("a"), limit=3), a=mock.Mock(side_effect=Unfinished()), b=linear)
        self.assertEqual(ratios.exit_code(rows), 2)

    def test_the_output_fits_the_screen(self) -> None:
        name = "strong-session-snapshot-isolation:elle fail"
        rows = rows_of(task(name, task("a"), limit=3), a=linear, **{name: lambda size: linear(size ** 2 * 9)})
        rows.append(Row(rows[0].task, 1, Unfinished("many words " * 20)))
        texts = [text for row in rows for text in (table.line(row, True), table.miss(row, ["word"] * 40))]
        for line in "\n".join([table.header("M instr"), *texts]).splitlines():
            self.assertLessEqual(len(line), 80, line)


class Commands(unittest.TestCase):
    def measure(self, script: str, outcome: Outcome = Outcome(0, "^PASS"), seconds: float = 60) -> Cost:
        with tempfile.TemporaryDirectory() as folder:
            shell = meter.Meter(Path("/bin/sh"), Path(), Path(folder), seconds, counts_instructions=False)
            return shell.measure(Command(("-c", script), outcome))

    def test_only_the_intended_outcome_is_measured(self) -> None:
        self.assertRaises(CannotMeasure, self.measure, "echo PASS; exit 1")
        self.assertRaises(CannotMeasure, self.measure, "echo FAIL")
        self.assertRaises(CannotMeasure, self.measure, "echo PASS", Outcome(0, "^PASS", "out.txt"))
        self.assertRaises(Unfinished, self.measure, "echo UNKNOWN; exit 3")

    def test_a_busy_child_and_a_hang_exceed_the_time_limit(self) -> None:
        self.assertRaisesRegex(Unfinished, "CPU", self.measure, "(while :; do :; done) & wait", seconds=1)
        self.assertRaisesRegex(Unfinished, "no result", self.measure, "sleep 60", seconds=0.05)

    def test_memory_is_that_of_the_children_and_not_of_the_benchmark(self) -> None:
        self.assertLess(self.measure("echo PASS").memory, 8)
        self.assertGreater(self.measure(f"""{sys.executable} -c '"x" * 2**26' & echo PASS""").memory, 64)


class Tasks(unittest.TestCase):
    def test_each_task_has_its_own_name(self) -> None:
        titles = [one.title for one in (*RunTasks(1), *check_tasks(PROGRAM, 1))]
        self.assertEqual(len(titles), len(set(titles)))
        self.assertIn("check list-append causal-cerone fail", titles)

    def test_a_model_without_a_history_is_an_error(self) -> None:
        with mock.patch.dict(MODELS, clear=True), self.assertRaisesRegex(CannotMeasure, "has no history"):
            list(check_tasks(PROGRAM, 1))

    def test_histories_have_timeouts_and_follow_from_the_seed(self) -> None:
        for name, model in MODELS.items():
            with self.subTest(name):
                text = history(model, "", 1, seed=1)
                self.assertIn(":type :info", text)
                self.assertEqual(text, history(model, "", 1, seed=1))


if __name__ == "__main__":
    unittest.main()
