"""Simulates the clients of a service, and records their history in Jepsen's EDN format."""
import itertools
import random
from collections.abc import Callable, Iterator
from dataclasses import dataclass

CLIENTS = 8
TIMEOUT_PERIOD = 50  # Of the operations that can time out, one in this many does.
SETTLED_SECONDS = 1_000_000  # The final reads begin at this time.
MILLISECOND = 1_000_000
# These processes run the scripted operations, and never time out.
PROBE, OTHER_PROBE = CLIENTS, CLIENTS + 1


class Rejected(Exception):
    """An operation fails, and has no effect."""


@dataclass(frozen=True)
class Operation:
    function: str
    value: object = None
    effect: Callable[[], object] | None = None  # It returns the result, which otherwise is `value`.
    key: object = None
    # The probability that it has taken effect if it times out, or None if it never times out.
    effect_on_timeout: float | None = 0.5


def edn(value: object) -> str:
    match value:
        case int():
            return str(value)
        case None:
            return "nil"
        case str():
            return f":{value}"
        case list():
            return f"[{' '.join(map(edn, value))}]"
        case dict():
            return f"{{{', '.join(f'{edn(key)} {edn(item)}' for key, item in value.items())}}}"
    raise TypeError(value)


class Clients:
    """Each operation takes effect at one instant between its call and its response."""

    def __init__(self, operations: int, seed: int) -> None:
        self.operations = operations
        self.random = random.Random(seed)
        self.fresh = itertools.count(1).__next__  # Returns a value that nothing else uses.
        self._lines: list[str] = []
        self._time = 0
        # A fixed period gives every size the same fraction of timeouts.
        self._times_out = itertools.cycle(number == 10 for number in range(TIMEOUT_PERIOD))
        self._processes = list(range(CLIENTS))
        self._new_processes = itertools.count(OTHER_PROBE + 1)

    def text(self) -> str:
        return "".join(self._lines)

    def run(self, fraction: float, choose: Callable[[int], Operation]) -> None:
        """Runs this fraction of the operations concurrently. `choose` receives the process."""
        left = round(fraction * self.operations)
        in_flight: dict[int, Iterator[bool]] = {}
        while left or in_flight:
            client = self.random.randrange(CLIENTS)
            if left and client not in in_flight:
                in_flight[client] = self._steps(client, choose(self._processes[client]))
                left -= 1
            if client in in_flight and not next(in_flight[client], False):
                del in_flight[client]

    def call(self, operation: Operation, process: int = PROBE) -> None:
        """Runs one operation while no other is in flight."""
        self._record(process, "invoke", operation, operation.value)
        status, result = self._apply(operation)
        self._record(process, status, operation, result)

    def script(self, function: str, value: object, result: object, key: object = None,
               process: int = PROBE) -> None:
        """Records a successful operation, whether or not the service could return that result."""
        self.call(Operation(function, value, lambda: result, key), process)

    def settle(self) -> None:
        self._time = SETTLED_SECONDS * 1000 * MILLISECOND

    def _steps(self, client: int, operation: Operation) -> Iterator[bool]:
        process = self._processes[client]
        self._record(process, "invoke", operation, operation.value)
        yield True
        if operation.effect_on_timeout is not None and next(self._times_out):
            if self.random.random() < operation.effect_on_timeout:
                self._apply(operation)
            status, result = "info", operation.value
            self._processes[client] = next(self._new_processes)  # Jepsen replaces the process too.
        else:
            status, result = self._apply(operation)
        yield True
        self._record(process, status, operation, result)

    @staticmethod
    def _apply(operation: Operation) -> tuple[str, object]:
        try:
            return "ok", operation.effect() if operation.effect else operation.value
        except Rejected:
            return "fail", operation.value

    def _record(self, process: int, status: str, operation: Operation, value: object) -> None:
        self._time += MILLISECOND
        key = "" if operation.key is None else f" :key {edn(operation.key)},"
        self._lines.append(f"{{:index {len(self._lines)}, :time {self._time}, :process {process}, "
                           f":type :{status}, :f :{operation.function},{key} :value {edn(value)}}}\n")
