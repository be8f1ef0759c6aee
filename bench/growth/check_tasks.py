"""The tasks of `check`: a passing and a failing history for each model and level."""
import re
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

import object_histories as objects
import service_histories as services
from clients import SETTLED_SECONDS, Clients
from meter import CannotMeasure
from task import UNKNOWN, Command, Outcome, Task
from transaction_histories import anomaly_for, long_fork, transactions

ELLE_MODELS = Path(__file__).resolve().parents[2] / "sim/check/transactions/elle_models.cpp"
DEFAULT_LEVEL = ""


@dataclass(frozen=True)
class Model:
    record: Callable[[Clients, str], None]
    anomaly: Callable[[str], str] = lambda _: "wrong"  # One that violates the given level.
    unlisted_levels: tuple[str, ...] = ()  # `check` accepts these, but does not list them.
    operations: int = 500
    has_elle_levels: bool = False
    is_alias: bool = False  # It stands for one level of another model.
    is_undecidable: bool = False


def register_anomaly(level: str) -> str:
    # The first two only report how stale the reads are, and the last ignores all but the final ones.
    return "unwritten" if level in ("k-atomic", "stale") or level.startswith("eventual") else "stale"


def queue_anomaly(level: str) -> str:
    return "unwritten" if level in ("jepsen", "at-least-once", "total-queue") else "duplicate"


REGISTER = Model(objects.registers, register_anomaly,
                 ("2-atomic", "stale:10ms", f"eventual:{SETTLED_SECONDS}s"))
QUEUE = Model(objects.collection, queue_anomaly)
FENCED_LOCK = Model(partial(objects.lock, has_tokens=True))
LISTS = Model(partial(transactions, has_lists=True), anomaly_for, ("snapshot-isolation:writes-at-commit",),
              operations=300, has_elle_levels=True)
RW_REGISTERS = replace(LISTS, record=partial(transactions, has_lists=False))

MODELS = {
    "register": REGISTER,
    "cas-register": replace(REGISTER, record=partial(objects.registers, has_cas=True)),
    "kv": replace(REGISTER, record=partial(objects.registers, keys=10)),
    "multi-register": Model(objects.multi_register),
    # It refuses a history in which one dequeue times out and another finds the queue empty.
    "unordered-queue": replace(QUEUE, record=partial(objects.collection, removals_time_out=False)),
    "stack": replace(QUEUE, record=partial(objects.collection, is_stack=True)),
    "mutex": Model(objects.lock),
    "lock": Model(objects.lock),
    "fenced-lock": FENCED_LOCK,
    "log": Model(objects.log),
    "id-generator": Model(objects.ids),
    "echo": Model(services.echo),
    "counter": Model(objects.counter),
    "set": Model(objects.grow_only_set),
    "set-full": Model(objects.grow_only_set),
    "queue": QUEUE,
    "work-queue": QUEUE,
    "leased-lock": replace(FENCED_LOCK, unlisted_levels=("lease:2s",)),
    "watch": Model(services.watch),
    "unique-ids": Model(objects.ids),
    "bank": Model(services.bank),
    "long-fork": Model(long_fork),
    "kafka": Model(services.kafka),
    "broadcast": Model(services.broadcast),
    "convergence": Model(objects.counter),
    "membership": Model(services.membership,
                        unlisted_levels=("within:10ms", "detected:10ms", f"settled:{SETTLED_SECONDS}s")),
    "lookup": Model(services.lookup),
    "atomic-commitment": Model(services.atomic_commitment),
    "saga": Model(services.saga),
    "list-append": LISTS,
    "rw-register": RW_REGISTERS,
    "hash-table": Model(services.hash_table),
    "workflow": Model(services.workflow),
    "tables": Model(services.tables),
    "calls": Model(services.calls, is_undecidable=True),
    "g-counter": Model(objects.counter, is_alias=True),
    "pn-counter": Model(objects.counter, is_alias=True),
    "g-set": Model(objects.grow_only_set, is_alias=True),
    "lin-kv": replace(REGISTER, record=partial(objects.registers, keys=10, has_cas=True, key_in_value=True),
                      is_alias=True),
    "txn-list-append": replace(LISTS, is_alias=True),
    "txn-rw-register": replace(RW_REGISTERS, is_alias=True),
}

TRIVIAL_HISTORY = "{:process 0 :type :ok :f :write :value 1}\n{:process 0 :type :ok :f :read :value 1}\n"
STARTUP = Command(("check", "trivial.edn", "--model", "register"), Outcome(0, "^pass "),
                  {"trivial.edn": lambda: TRIVIAL_HISTORY}, is_one_process=True)


def choices(program: Path, *options: str) -> list[str]:
    """Returns the values that `check` lists when it refuses one for the last option."""
    refusal = subprocess.run([program, "check", "-", *options, "?"], input=TRIVIAL_HISTORY, text=True,
                             capture_output=True).stderr
    if listed := re.search(r"expected one of: (.*)", refusal):
        return listed[1].split(", ")
    if "has no levels" in refusal:
        return [DEFAULT_LEVEL]
    raise CannotMeasure(f"cannot list the values of check {' '.join(options)}: {refusal}")


def elle_levels(listed: list[str]) -> list[str]:
    names = re.findall(r'^    \{"([a-z-]+)"', ELLE_MODELS.read_text(), re.MULTILINE)
    if not names:
        raise CannotMeasure(f"cannot find Elle's models in {ELLE_MODELS}")
    return [f"{name}:elle" if name in listed else name for name in names]


def levels_of(program: Path, name: str, model: Model) -> list[str]:
    if model.is_alias:
        return [DEFAULT_LEVEL]
    listed = choices(program, "--model", name, "--level")
    return [*listed, *model.unlisted_levels, *(elle_levels(listed) if model.has_elle_levels else [])]


def history(model: Model, anomaly: str, size: int, seed: int) -> str:
    clients = Clients(model.operations * size, seed)
    model.record(clients, anomaly)
    return clients.text()


def check(name: str, level: str, anomaly: str, outcome: Outcome, seed: int, size: int) -> Command:
    file = f"{name}-{anomaly or 'correct'}-{size}x.edn"
    # The benchmark's own time limit applies instead of the budget.
    arguments = ("check", file, "--model", name, *(("--level", level) if level else ()), "--budget", "24h")
    return Command(arguments, outcome, {file: partial(history, MODELS[name], anomaly, size, seed)},
                   is_one_process=True)


def check_tasks(program: Path, seed: int) -> Iterator[Task]:
    for name in choices(program, "--model"):
        if name not in MODELS:
            raise CannotMeasure(f"the model {name} has no history; add it to MODELS in {__file__}")
        model = MODELS[name]
        for level in levels_of(program, name, model):
            def task(verdict: str, exit_code: int, anomaly: str, *plain: Task) -> Task:
                command = partial(check, name, level, anomaly, Outcome(exit_code, f"^{verdict} "), seed)
                return Task(f"check {name}", f"{level} {verdict}".strip(), command, STARTUP, plain)

            if model.is_undecidable:
                yield task("unknown", UNKNOWN, "")
                continue
            passing = task("pass", 0, "")
            yield passing
            yield task("fail", 1, model.anomaly(level), passing)
