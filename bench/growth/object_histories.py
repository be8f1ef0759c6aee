"""Histories of registers, collections, locks and other objects.

Each function runs a correct service. If `anomaly` is not empty, it also records a late wrong response.
"""
from collections import deque

from clients import OTHER_PROBE, PROBE, Clients, Operation, Rejected

UNWRITTEN = -1
FULL_READS = 20  # A read of a whole set is long, so more of them would make the input quadratic.


def registers(clients: Clients, anomaly: str, *, keys: int = 1, has_cas: bool = False,
              key_in_value: bool = False) -> None:
    """Anomalies: a `stale` read, which breaks every session guarantee, or an `unwritten` one."""
    values: dict[int, int] = {}

    def access(function: str, key: int, expected: int | None = None, new: int = 0) -> Operation:
        def wrap(value: object) -> object:
            return [key, value] if key_in_value else value

        argument = {"read": None, "write": new, "cas": [expected, new]}[function]

        def effect() -> object:
            if function == "read":
                return wrap(values[key])
            if function == "cas" and values[key] != expected:
                raise Rejected
            values[key] = new
            return wrap(argument)

        return Operation(function, wrap(argument), effect, key if keys > 1 and not key_in_value else None)

    def choose(_: int) -> Operation:
        key = clients.random.randrange(keys)
        function = clients.random.choice(["read", "read", "write", "cas" if has_cas else "write"])
        return access(function, key, values[key], clients.fresh())

    def read_wrongly(value: int) -> None:
        right, values[0] = values[0], value
        clients.call(access("read", 0))
        values[0] = right

    for key in range(keys):
        clients.call(access("write", key, new=clients.fresh()))
    clients.run(0.8, choose)
    old = clients.fresh()
    for value in old, clients.fresh():
        clients.call(access("write", 0, new=value))
        clients.call(access("read", 0))
    clients.run(0.1, choose)
    if anomaly == "stale":
        read_wrongly(old)
    clients.run(0.1, choose)
    clients.settle()
    for key in range(keys):
        clients.call(access("read", key), OTHER_PROBE)
    if anomaly == "unwritten":
        read_wrongly(UNWRITTEN)


def multi_register(clients: Clients, anomaly: str) -> None:
    values: dict[int, int] = {}

    def transaction(writes: dict[int, int], reads: list[int]) -> Operation:
        written = [["write", key, value] for key, value in writes.items()]

        def effect() -> object:
            values.update(writes)
            return written + [["read", key, values[key]] for key in reads]

        return Operation("txn", written + [["read", key, None] for key in reads], effect)

    def choose(_: int) -> Operation:
        keys, writes = clients.random.sample(range(4), 2), clients.random.randrange(3)
        return transaction({key: clients.fresh() for key in keys[:writes]}, keys[writes:])

    clients.call(transaction({key: clients.fresh() for key in range(4)}, []))
    clients.run(0.8, choose)
    old = clients.fresh()
    for value in old, clients.fresh():
        clients.call(transaction({0: value}, []))
    clients.run(0.1, choose)
    if anomaly:
        clients.script("txn", [["read", 0, None]], [["read", 0, old]])
    clients.run(0.1, choose)


def collection(clients: Clients, anomaly: str, *, is_stack: bool = False,
               removals_time_out: bool = True) -> None:
    """Anomalies: a `duplicate` or an `unwritten` element."""
    insert, remove = ("push", "pop") if is_stack else ("enqueue", "dequeue")
    elements: deque[int] = deque()

    def insertion() -> Operation:
        value = clients.fresh()

        def effect() -> int:
            elements.append(value)
            return value

        return Operation(insert, value, effect)

    def take() -> int | None:
        if not elements:
            return None
        return elements.pop() if is_stack else elements.popleft()

    # The strictest levels would miss an element that a timeout has removed.
    removal = Operation(remove, None, take, effect_on_timeout=0 if removals_time_out else None)

    def choose(_: int) -> Operation:
        return insertion() if clients.random.random() < 0.5 else removal

    first = insertion()
    clients.call(first)
    clients.call(removal)
    clients.run(0.9, choose)
    if anomaly:
        clients.script(remove, None, first.value if anomaly == "duplicate" else UNWRITTEN)
    clients.run(0.1, choose)
    for _ in range(len(elements) + 1):
        clients.call(removal)


def lock(clients: Clients, anomaly: str, *, has_tokens: bool = False) -> None:
    """The anomaly is a lock with two holders, and with one token for both."""
    tokens: dict[int, int | None] = {}  # By holder.

    def choose(process: int) -> Operation:
        def acquire() -> int | None:
            if tokens:
                raise Rejected
            tokens[process] = clients.fresh() if has_tokens else None
            return tokens[process]

        # A process that times out is replaced, so it must not be left with the lock.
        if process in tokens:
            return Operation("release", None, lambda: tokens.pop(process), effect_on_timeout=1)
        return Operation("acquire", None, acquire, effect_on_timeout=0)

    clients.run(0.9, choose)
    if anomaly:
        token = clients.fresh() if has_tokens else None
        for process in PROBE, OTHER_PROBE:
            clients.script("acquire", None, token, process=process)
    clients.run(0.1, choose)


def log(clients: Clients, anomaly: str) -> None:
    """The anomaly is a read that misses an old entry."""
    entries: list[int] = []

    def append() -> Operation:
        value = clients.fresh()

        def effect() -> object:
            entries.append(value)
            return [len(entries) - 1, value]

        return Operation("append", value, effect)

    def choose(_: int) -> Operation:
        if clients.random.random() < 0.5:
            return append()
        offset = clients.random.randrange(len(entries))
        return Operation("read", [offset, None], lambda: [offset, entries[offset]])

    clients.call(append())
    clients.run(0.9, choose)
    if anomaly:
        clients.script("read", [0, None], [0, None])
    clients.run(0.1, choose)


def ids(clients: Clients, anomaly: str) -> None:
    generate, first = Operation("generate", None, clients.fresh), clients.fresh()
    clients.script("generate", None, first)
    clients.run(0.9, lambda _: generate)
    if anomaly:
        clients.script("generate", None, first)
    clients.run(0.1, lambda _: generate)


def counter(clients: Clients, anomaly: str) -> None:
    """The anomaly is a final read that misses half of the sum."""
    total = 0
    read = Operation("read", None, lambda: total)

    def choose(_: int) -> Operation:
        amount = clients.random.randint(1, 5)

        def add() -> int:
            nonlocal total
            total += amount
            return amount

        return Operation("add", amount, add) if clients.random.random() < 0.6 else read

    clients.run(1, choose)
    clients.settle()
    clients.call(read)
    clients.script("read", None, total // 2 if anomaly else total, process=OTHER_PROBE)


def grow_only_set(clients: Clients, anomaly: str) -> None:
    """The anomaly is a final read that misses the first element."""
    elements: list[int] = []
    read = Operation("read", None, elements.copy)

    def add() -> Operation:
        value = clients.fresh()

        def effect() -> int:
            elements.append(value)
            return value

        return Operation("add", value, effect)

    count = 0

    def choose(_: int) -> Operation:
        nonlocal count
        count += 1
        return add() if count % (clients.operations // FULL_READS) else read

    clients.call(add())
    clients.run(1, choose)
    clients.settle()
    clients.call(read)
    clients.script("read", None, elements[1:] if anomaly else elements, process=OTHER_PROBE)
