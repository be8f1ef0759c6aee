"""Histories of the services whose checks need no search.

Each function runs a correct service. If `anomaly` is not empty, it also records a late wrong response.
"""
from clients import OTHER_PROBE, PROBE, SETTLED_SECONDS, Clients, Operation, Rejected
from object_histories import FULL_READS, UNWRITTEN

BATCH = 8  # The most records that a poll or a watch returns.


def echo(clients: Clients, anomaly: str) -> None:
    def choose(_: int) -> Operation:
        value = clients.fresh()
        return Operation("echo", value, lambda: [value, value])

    clients.run(1, choose)
    if anomaly:
        clients.script("echo", 0, [0, UNWRITTEN])


def bank(clients: Clients, anomaly: str) -> None:
    balances = dict.fromkeys(range(5), 20)
    read = Operation("read", None, balances.copy)

    def choose(_: int) -> Operation:
        source, target = clients.random.sample(list(balances), 2)
        amount = clients.random.randint(1, 5)
        request = {"from": source, "to": target, "amount": amount}

        def transfer() -> object:
            if balances[source] < amount:
                raise Rejected
            balances[source] -= amount
            balances[target] += amount
            return request

        return Operation("transfer", request, transfer) if clients.random.random() < 0.5 else read

    clients.call(read)
    clients.run(0.9, choose)
    if anomaly:
        balances[0] += 1
    clients.run(0.1, choose)
    clients.call(read)


def watch(clients: Clients, anomaly: str) -> None:
    """The anomaly is a watch that skips a change."""
    changes: list[list[int]] = []

    def put() -> Operation:
        value = clients.fresh()

        def effect() -> object:
            changes.append([len(changes) + 1, value])
            return changes[-1]

        return Operation("put", value, effect)

    def deliver() -> object:
        after = max(0, len(changes) - BATCH)
        return {"after": after, "events": changes[after:]}

    clients.run(1, lambda _: put() if clients.random.random() < 0.5 else Operation("watch", None, deliver))
    for _ in range(2):
        clients.call(put())
    if anomaly:
        clients.script("watch", None, {"after": len(changes) - 2, "events": changes[-1:]})


def kafka(clients: Clients, anomaly: str) -> None:
    """The anomaly is a second message at one offset."""
    partitions: dict[int, list[list[int]]] = {key: [] for key in range(4)}
    positions: dict[tuple[int, int], int] = {}  # By process and partition.

    def choose(process: int) -> Operation:
        key, value = clients.random.randrange(len(partitions)), clients.fresh()
        records = partitions[key]

        def send() -> object:
            records.append([len(records), value])
            return [["send", key, records[-1]]]

        def poll() -> object:
            first = positions.get((process, key), max(0, len(records) - BATCH))
            batch = records[first:first + BATCH]
            positions[process, key] = first + len(batch)
            return [["poll", {key: batch} if batch else {}]]

        if clients.random.random() < 0.5:
            return Operation("send", [["send", key, value]], send)
        return Operation("poll", [["poll"]], poll)

    clients.run(1, choose)
    clients.script("poll", [["poll"]], [["poll", partitions]])
    if anomaly:
        clients.script("send", [["send", 0, UNWRITTEN]], [["send", 0, [0, UNWRITTEN]]])


def broadcast(clients: Clients, anomaly: str) -> None:
    """The anomaly is a final read with a missing, a repeated, an unsent and a retracted value."""
    servers = 5
    values: list[int] = []

    def send() -> Operation:
        value = clients.fresh()

        def effect() -> int:
            values.append(value)
            return value

        return Operation("broadcast", value, effect, clients.random.randrange(servers))

    retracted = clients.fresh()
    for function in "broadcast", "retract":
        clients.call(Operation(function, retracted, key=0))
    clients.call(send())
    for number in range(FULL_READS):
        clients.run(1 / FULL_READS, lambda _: send())
        clients.script("read", None, values, number % servers)
    clients.settle()
    for server in range(servers):
        wrong = [*values[1:], values[-1], UNWRITTEN, retracted]
        clients.script("read", None, wrong if anomaly and server == 0 else values, server)


def membership(clients: Clients, anomaly: str) -> None:
    """The anomaly is a final view that has a dead node in place of a live one."""
    observers, rounds = [1, 2, 3], clients.operations // 20

    def choose(_: int) -> Operation:
        return Operation("view", None, lambda: [*observers, newest], clients.random.choice(observers))

    newest = 4
    for node in *observers, newest:
        clients.call(Operation("join", node))
    for _ in range(rounds):
        clients.call(Operation("crash", newest))
        newest += 1
        clients.call(Operation("join", newest))
        clients.run(1 / rounds, choose)
    clients.script("view", None, [*observers, newest], 1)
    clients.settle()
    for node in observers:
        clients.script("view", None, [1, 3, 4, newest] if anomaly and node == 1 else [*observers, newest],
                       node)


def lookup(clients: Clients, anomaly: str) -> None:
    ring = 1_000_000
    members = set(range(0, ring, ring // 16))

    def choose(_: int) -> Operation:
        key = clients.random.randrange(ring)
        return Operation("lookup", None, lambda: min(members, key=lambda node: (node - key) % ring), key)

    for node in sorted(members):
        clients.call(Operation("join", node))
    rounds = clients.operations // 20
    for node in clients.random.sample(range(1, ring, 2), rounds):
        members.add(node)
        clients.call(Operation("join", node))
        clients.run(1 / rounds, choose)
        members.remove(node)
        clients.call(Operation("crash", node))
    if anomaly:
        clients.script("lookup", None, ring // 2, 0)


def atomic_commitment(clients: Clients, anomaly: str) -> None:
    """The anomaly is a disagreement."""
    participants, rounds = [PROBE, OTHER_PROBE], clients.operations // 6
    for key in range(rounds):
        clients.call(Operation("begin", participants, key=key))
        votes = clients.random.choices(["yes", "no"], [9, 1], k=2)
        for process, vote in zip(participants, votes):
            clients.call(Operation("vote", vote, key=key), process)
        decision, opposite = ("abort", "commit") if "no" in votes else ("commit", "abort")
        decide = Operation("decide", decision, key=key)
        clients.call(decide)
        clients.run(2 / clients.operations, lambda _: decide)
    if anomaly:
        clients.call(Operation("decide", opposite, key=key), OTHER_PROBE)


def saga(clients: Clients, anomaly: str) -> None:
    """The anomaly is a saga that completes without its last step."""
    steps = ["reserve", "charge", "ship"]
    for key in range(clients.operations // 6):
        clients.call(Operation("begin", steps, key=key))
        is_completed = clients.random.random() < 0.5
        for step in steps[:-1]:
            clients.call(Operation("step", step, key=key))
        last = Operation("step", steps[-1], key=key)
        if is_completed:
            clients.call(last)
        else:  # Only a saga that is compensated can leave the outcome of a step unknown.
            clients.run(1 / clients.operations, lambda _: last)
            for step in reversed(steps):
                clients.call(Operation("compensate", step, key=key))
        clients.call(Operation("end", "completed" if is_completed else "compensated", key=key))
    if anomaly:
        for function, value in ("begin", steps), ("step", steps[0]), ("end", "completed"):
            clients.call(Operation(function, value, key=UNWRITTEN))


def hash_table(clients: Clients, anomaly: str) -> None:
    """The anomalies are a wrong owner and a lost block."""
    keys, servers = clients.operations // 10, 10

    def choose(_: int) -> Operation:
        key = clients.random.randrange(keys)
        return Operation(clients.random.choice(["lookup", "get"]), key, lambda: [key, key % servers])

    for key in range(keys):
        clients.script("put", key, [key, key % servers])
    clients.run(0.4, choose)
    clients.settle()
    clients.run(0.4, choose)
    for function in ("lookup", "get") if anomaly else ():
        clients.script(function, 0, [0, None])
    clients.call(Operation("settled", SETTLED_SECONDS * 10**9))
    for key in range(keys):
        clients.call(Operation("owner", key % servers, key=key))


def workflow(clients: Clients, anomaly: str) -> None:
    """The anomaly is a saga that completes although a step is refused."""
    def reject() -> None:
        raise Rejected

    def choose(_: int) -> Operation:
        refused = clients.random.choice([None, None, None, 1])
        request = {"item": clients.random.randrange(50), "amount": 1, "refuse": refused}
        return Operation("saga", request, reject if refused else None)

    clients.run(1, choose)
    if anomaly:
        clients.call(Operation("saga", {"item": 0, "amount": 1, "refuse": 1}))


def tables(clients: Clients, anomaly: str) -> None:
    rows: list[list[int]] = []

    def choose(_: int) -> Operation:
        row = [clients.random.randrange(3), clients.random.randrange(100), clients.fresh()]

        def put() -> object:
            rows.append(row)
            return row

        if clients.random.random() < 0.5:
            return Operation("put", row, put)
        return Operation("find", None, lambda: rows[-3:])

    clients.run(1, choose)
    if anomaly:
        clients.script("find", None, [[0, 0, UNWRITTEN]])


def calls(clients: Clients, _anomaly: str) -> None:
    clients.run(1, lambda _: Operation(clients.random.choice(["read", "write"])))
