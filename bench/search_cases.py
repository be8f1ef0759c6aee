"""The bugs that `tools/bench --search` looks for. Their scenarios are in tests/findings, and list no fault.

A setting may name a package in braces, which stands for the folder in which it is installed.
"""
import re
from dataclasses import dataclass
from pathlib import Path

PACKAGE = re.compile(r"{(\w+) (\S+)}")
ETCD_3_4_16 = "with.env.ETCD={conda etcd=3.4.16}/bin/etcd"
ETCD_3_5_16 = "with.env.ETCD={trixie etcd-server}/usr/bin/etcd"
ETCD_LATEST = "with.env.ETCD={unstable etcd-server}/usr/bin/etcd"
NATS = "with.env.NATS={trixie nats-server}/usr/sbin/nats-server"
MYSQL = "with.env.MYSQLD={conda mysql-server=8.0.33}/bin/mysqld"
NO_ACTIONS = "with.actions={}"


@dataclass
class Case:
    """`bug` and `control` are the settings of the affected system, and of one without the bug."""
    name: str
    scenario: str
    checks: str  # A failure of any other check is not this bug.
    bug: list[str]
    control: list[str] | None
    budget: int = 100  # In CPU seconds.


LOSS = "linearizable durability elements"
DAMAGE = "durability elements running recovery no_crash"
PUBLISHED = [
    Case("etcd-14370", "etcd/kv.yaml", LOSS, ["nodes=1", ETCD_3_4_16], ["nodes=1"]),
    Case("etcd-15271", "etcd/watch.yaml", "events", [NO_ACTIONS], [NO_ACTIONS, ETCD_3_5_16]),
    Case("etcd-18089", "etcd/watch.yaml", "events", ["with.env.ETCD_SNAPSHOT_COUNT=100000"],
         ["with.env.ETCD_SNAPSHOT_COUNT=100000", ETCD_LATEST]),
    Case("etcd-20418", "etcd/kv.yaml", "linearizable", [ETCD_3_5_16], [ETCD_LATEST]),
    Case("etcd-lock", "etcd/lock.yaml", LOSS, [], ["with.env.FENCE=1"]),
    Case("redis-13793", "redis/waitaof.yaml", LOSS,
         ["with.env.SERVER={conda redis-server=7.4.0}/bin/redis-server"],
         ["with.env.SERVER={conda redis-server=7.4.7}/bin/redis-server"]),
    Case("nats-lazy-sync", "nats/set.yaml", LOSS, [NATS], [NATS, "with.env.SYNC=always"]),
    Case("postgres-repeatable-read", "postgres/transactions.yaml", "serializable",
         ["with.env.LEVEL=repeatable read"], []),
    Case("postgres-12.3", "postgres/transactions.yaml", "serializable",
         ["with.env.PGBIN={conda postgresql=12.3}/bin"], []),
    Case("mysql-repeatable-read", "mysql/mysql.yaml", "snapshot-isolation", [MYSQL],
         [MYSQL, "with.env.LEVEL=SERIALIZABLE"]),
    Case("mariadb-repeatable-read", "mysql/mariadb.yaml", "snapshot-isolation", [],
         ["with.env.OPTIONS=--innodb-snapshot-isolation=ON"]),
    Case("galera-stale-read", "mysql/galera.yaml", "linearizable", [], ["with.env.SYNC_WAIT=7"]),
]
OUR_OWN = [
    Case("first-use", "first-use/scenario.yaml", DAMAGE, [], ["with.env.ATOMIC=1"], 60),
    Case("lease", "lease/scenario.yaml", "eventually_unique.sh", [], ["with.env.FENCE=1"], 60),
    Case("ladybug", "stores/scenario.yaml", DAMAGE, [], None, 60),
    Case("turso", "stores/scenario.yaml", DAMAGE, ["with.env.STORE=turso"],
         ["with.env.STORE=turso", "with.env.MODE=PASSIVE"], 60),
    *(Case(f"checkpoint-{bug}", "checkpoint/scenario.yaml", DAMAGE, [f"with.env.BUG={bug}"], [], 30)
      for bug in ("snapshot", "repair", "latent")),
    *(Case(f"depot-{bug}", "depot/one.yaml", DAMAGE, [f"with.env.BUG={bug}"], [], 30)
      for bug in ("twice", "nap", "lazy", "last")),
    Case("depot-stamp", "depot/three.yaml", DAMAGE, ["with.env.BUG=stamp"], [], 30),
    Case("pysyncobj-snapshot", "pysyncobj/scenario.yaml", LOSS, [], None),
    Case("pysyncobj-terms", "pysyncobj/scenario.yaml", "recovery serving", [], None),
    Case("serf-tags", "serf/scenario.yaml", "running", [], None),
    Case("valkey-identity", "valkey/scenario.yaml", "recovery running",
         ["with.env.BIN={conda valkey-server=9.1.0}/bin/valkey"], None),
    Case("dbos-lost-commit", "dbos/scenario.yaml", "eventually_charged_once.mjs", [], None),
    Case("dbos-two-replicas", "dbos/scenario.yaml", "healthy", ["groups[2].count=2"], None),
]
OUTAGE = "last-request recovery server_errors"
EVERYDAY = [
    Case(f"everyday-{name}", f"everyday/{name}.yaml", checks, [], ["with.env.FIXED=yes"], 30)
    for name, checks in {
        "cache": "parallel_driver_prices.py",
        "session": "eventually_all_there.py",
        "job": "eventually_once.py",
        "coupon": "eventually_once.py",
        "deadlock": "server_errors",
        "hang": "at-least-once",
        "pool": OUTAGE,
        "leak": "leaks",
        "storm": "slo",
        "limiter": OUTAGE,
        "cron": OUTAGE,
        "leap": OUTAGE,
        "token": OUTAGE,
        "download": "no_crash",
        "locks": "no_deadlock",
        "balance": "interleavings",
        "votes": "interleavings",
        "invoice": "interleavings",
        "lazy": OUTAGE,
        "quota": OUTAGE,
        "upload": "leaks",
    }.items()
] + [
    Case("everyday-initrace", "everyday/initrace.yaml", "healthy", [],
         ["groups[0].healthcheck.test=/usr/lib/postgresql/15/bin/pg_isready -h db"], 30),
]
CASES = PUBLISHED + OUR_OWN + EVERYDAY


def classified_cases() -> list[list[str]]:
    """Returns the name, the class, the part and the relevant experiments of each case."""
    lines = (Path(__file__).parent / "order/cases.tsv").read_text().splitlines()
    rows = [line.split("\t") for line in lines if line[0] != "#"]
    assert {row[0] for row in rows} == {case.name for case in CASES}, "cases.tsv must list each case"
    return rows
