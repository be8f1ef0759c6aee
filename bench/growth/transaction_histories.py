"""Histories of transactions over lists or registers."""
from collections import defaultdict

from clients import OTHER_PROBE, PROBE, Clients, Operation

KEYS = 8
TRANSACTIONS_PER_KEY_SET = 100  # New keys then replace all, which keeps the lists short.

# Each anomaly is a list of transactions on two new keys. A step writes a value, or reads the values
# that its key has had.
Step = tuple[int, int | list[int]]
X, Y = -1, -2
ANOMALIES: dict[str, list[list[Step]]] = {
    "": [],
    "unwritten": [[(X, [1])]],
    "circular": [[(X, 1), (Y, [1])], [(Y, 1), (X, [1])]],
    "lost-update": [[(X, 1)], [(X, [1]), (X, 2)], [(X, [1]), (X, 3)], [(X, [1, 2, 3])]],
    "fractured": [[(X, 1), (Y, 1)], [(X, [1]), (Y, [1]), (X, 2), (Y, 2)], [(Y, [1]), (X, [1, 2])],
                  [(X, [1, 2]), (Y, [1, 2])]],
    "write-skew": [[(X, []), (Y, 1)], [(Y, []), (X, 1)], [(X, [1]), (Y, [1])]],
}


def anomaly_for(level: str) -> str:
    """Returns an anomaly that the level forbids and, if possible, that much weaker ones allow."""
    if "read-uncommitted" in level:
        return "unwritten"
    if "read-committed" in level or level.startswith("monotonic"):
        return "circular"
    if level == "cursor-stability":
        return "lost-update"
    if ("serializable" in level or "repeatable-read" in level) and not level.startswith("update"):
        return "write-skew"
    return "fractured"


def transactions(clients: Clients, anomaly: str, *, has_lists: bool) -> None:
    versions: defaultdict[int, list[int]] = defaultdict(list)
    write = "append" if has_lists else "w"
    count = 0

    def as_read(values: list[int]) -> object:
        if not values:
            return None
        return values.copy() if has_lists else values[-1]

    def choose(_: int) -> Operation:
        nonlocal count
        count += 1
        first = count // TRANSACTIONS_PER_KEY_SET * KEYS
        # The keys differ, so it does not matter whether a transaction sees its own writes.
        keys = clients.random.sample(range(first, first + KEYS), clients.random.randint(1, 4))
        writes = {key: clients.fresh() for key in keys if clients.random.random() < 0.5}

        def effect() -> object:
            for key, value in writes.items():
                versions[key].append(value)
            return [[write, key, writes[key]] if key in writes else ["r", key, as_read(versions[key])]
                    for key in keys]

        return Operation("txn", [[write if key in writes else "r", key, writes.get(key)] for key in keys],
                         effect)

    clients.run(0.9, choose)
    for number, steps in enumerate(ANOMALIES[anomaly]):
        clients.script(
            "txn",
            [[write, key, step] if isinstance(step, int) else ["r", key, None] for key, step in steps],
            [[write, key, step] if isinstance(step, int) else ["r", key, as_read(step)]
             for key, step in steps],
            process=OTHER_PROBE if number % 2 else PROBE)
    clients.run(0.1, choose)


def long_fork(clients: Clients, anomaly: str) -> None:
    written: set[int] = set()
    next_key = 0

    def choose(_: int) -> Operation:
        nonlocal next_key
        key, pair = next_key, [next_key & ~1, next_key | 1]

        def write() -> object:
            written.add(key)
            return [["w", key, 1]]

        if clients.random.random() < 0.5:
            next_key += 1
            return Operation("write", [["w", key, 1]], write)
        return Operation("read", [["r", one, None] for one in pair],
                         lambda: [["r", one, 1 if one in written else None] for one in pair])

    clients.run(0.9, choose)
    for key in (X, Y) if anomaly else ():
        clients.call(Operation("write", [["w", key, 1]]))
        clients.script("read", [["r", one, None] for one in (X, Y)],
                       [["r", one, 1 if one == key else None] for one in (X, Y)])
    clients.run(0.1, choose)
