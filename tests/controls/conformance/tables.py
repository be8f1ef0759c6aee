"""The tables of the conformance suite. A row is a list of settings for `--set`."""

WORKLOADS = {
    **{name: {} for name in ("bank", "broadcast", "counter", "echo", "log", "queue", "set", "txn",
                             "unique-ids", "watch")},
    "commands": {"folder": "tests", "timeout": "3s"},
    "http": {"requests": "POST http://api:7000/orders/{id}", "exactly_once": "pay", "within": "8s",
             "linger": "0s"},
    "kv": {"keys": 2},
    "lock": {"lease": "60s"},
}
#: One workload for each kind of client. All others use adapters, as `set` does.
CLIENTS = ("set", "http", "commands")


def scenario_of(workload):
    groups = [{"name": "api", "count": 2, "command": f"python3 -BS system.py {workload}"}]
    # Loading a locale takes half of the system calls of a short process.
    parameters = {"env": {"FLAW": "none", "LC_ALL": "C"},
                  "warmup": "300ms", "restart": "100ms", "recovery": "8s"}
    if workload == "http":
        groups.append({"name": "pay", "like": "stub"})
    elif workload != "commands":
        parameters["client"] = "python3 -BS adapter.py"
    return {"protocol": "servers", "with": parameters, "groups": groups, "duration": "6s", "settle": "3s",
            "workload": {"kind": workload, "clients": 2, "think_time": "250ms", "timeout": "1s",
                         **WORKLOADS[workload]}}


def cluster_scenario():
    """The system of `set` as a cluster of nodes, because services have no members."""
    scenario = scenario_of("set")
    scenario["with"]["command"] = scenario.pop("groups")[0]["command"]
    return {**scenario, "nodes": 2}


def flaw(name):
    return f"with.env.FLAW={name}"


RESTART = "chaos=[{at: 1500ms, sigkill: api, for: 100ms}]"
LATE_RESTART = "chaos=[{at: 3s, sigkill: api-2, for: 100ms}]"  # Both instances have served by then.
OUTAGE = "chaos=[{at: 2s, sigkill: api, for: 2500ms}]"

# --- Systems. The first must pass, and no other may.

SYSTEMS = {
    "correct": [RESTART, "promise={recovery: 1s, serving: all}"],
    "dead": [RESTART, flaw("dead")],
    "one-broken": [RESTART, flaw("one-broken"), "promise.serving=all"],
    "slow-recovery": [RESTART, flaw("slow-recovery"), "promise.recovery=1s"],
    "one-broken-unpromised": [LATE_RESTART, flaw("one-broken"), "with.recovery=4s"],
    "one-broken-at-last": ["chaos=[{at: 5900ms, sigkill: api-2}]", flaw("one-broken"), "with.recovery=4s"],
    "one-deaf": [LATE_RESTART, flaw("one-deaf"), "with.recovery=4s"],
    "one-slow": [LATE_RESTART, flaw("one-slow"), "promise.recovery=1s"],
    "one-deaf-at-once": ["chaos=[{at: 400ms, rolling_restart: api}]", flaw("one-deaf"), "with.recovery=4s"],
    "erratic": [LATE_RESTART, flaw("erratic"), "promise.recovery=1s", "workload.think_time=100ms"],
    "loses-last-write": [flaw("loses-last-write")],
    "never-reached": [flaw("never-reached")],
}
#: `tools/test --all` runs these variants of "one-broken" only with CLIENTS.
VARIANTS = ("one-broken-unpromised", "one-broken-at-last", "one-deaf", "one-deaf-at-once", "one-slow",
            "erratic")
#: These systems fail once without any fault, so that any excuse would make them pass.
UNPROVOKED = {
    "error": ("http", [flaw("fails-once"), "with.server_errors=forbid"]),
    "hang": ("commands", [flaw("hangs-once"), "workload.folder=patient", "workload.timeout=1s"]),
}


def is_correct(workload, system):
    """An echo stores nothing, so that flaw leaves its system intact."""
    return system == "correct" or (workload, system) == ("echo", "loses-last-write")

# --- Keys. Each has settings under which the system keeps it, and a change with which it does not.


TOLERATED = [OUTAGE, "progress={within: 1200ms, from: 5s}", "availability=20%",
             "slo={success_rate: 20%, throughput: 1/s, p50: 100ms, p99: 100ms, outage: 4s}"]
KEYS = {
    "availability": (TOLERATED, ["availability=90%"]),
    "progress.from": (TOLERATED, ["progress.from=1s"]),
    "progress.within": ([OUTAGE, "progress.within=4s"], ["progress.within=1s"]),
    "slo.amplification": (["chaos=[{at: 2s, sigkill: api-1, for: 2500ms}]", "slo.amplification=20"],
                          [flaw("storms")]),
    "slo.outage": (TOLERATED, ["slo.outage=1s"]),
    "slo.p50": (TOLERATED, [flaw("sluggish"), "slo={p50: 100ms}"]),
    "slo.p99": (TOLERATED, [flaw("sluggish"), "slo={p99: 100ms}"]),
    "slo.recovery": (["workload.think_time=20ms", "duration=14s", "chaos=[{at: 3s, sigkill: api, for: 1s}]",
                      "slo.recovery=3s"], ["slo.recovery=500ms"]),
    "slo.route": ([OUTAGE, "slo={route: POST /orders, success_rate: 20%}"], ["slo.success_rate=90%"]),
    "slo.success_rate": (TOLERATED, ["slo.success_rate=90%"]),
    "slo.throughput": (TOLERATED, ["slo.throughput=6/s"]),
    "promise.recovery": ([RESTART, flaw("slow-recovery"), "duration=16s", "promise.recovery=7s"],
                         ["promise.recovery=3s"]),
    "promise.serving": ([RESTART, flaw("one-broken"), "promise.serving=any"], ["promise.serving=all"]),
    "promise.survives": (["promise={survives: 1, recovery: 1s}", "duration=12s",
                          "chaos=[{at: 2s, fail_permanently: api-2}]"], ["chaos[0].kill=api-1"]),
    "promise.serves_through": (["promise={survives: 1, recovery: 1s, serves_through: [isolate]}",
                                "chaos=[{at: 2s, isolate: api-2, persists: true}]"],
                               ["chaos[0].isolate=api-1"]),
}
#: Only a cluster has these keys. All of its members need n1.
CLUSTER_KEYS = {
    "promise.interruption": (["nodes=3", "promise.interruption=500ms",
                              "chaos=[{at: 2s, pause: n3, for: 2s}]"], ["chaos[0].pause=n1"]),
    "promise.changes_at_once": (["nodes=3", "promise.changes_at_once=2", "with.remove_member=sleep 3",
                                 "chaos=[{at: 1s, remove_member: [n2, n3]}]"], ["promise.changes_at_once=1"]),
}
#: These keys steer a swarm. Each has its settings, and a condition on the names of the injected faults.
SWARM_KEYS = {
    "promise.faults": (["promise.faults=deployments"], lambda names: names == {"sigterm", "rolling_restart"}),
    "promise.repair": (["promise.repair=fix", "with.actions.fix=echo"], lambda names: "action" in names),
}

# --- Checks. Each row has a workload, the checks that it fails or leaves unknown, and its settings.

SHORT = "duration=3s"
HISTORY_CHECKS = [
    ("bank", "bank", [flaw("invents")]),
    ("broadcast", "delivery no_duplication no_creation", [flaw("invents")]),
    ("broadcast", "agreement", [flaw("diverges")]),
    ("counter", "sum", [flaw("invents")]),
    ("echo", "echoed", [flaw("invents")]),
    ("kv", "linearizable sequential causal causal-convergence weak-causal pram eventual read-your-writes "
           "monotonic-reads monotonic-writes writes-follow-reads", [flaw("invents")]),
    ("lock", "fencing mutual-exclusion", [flaw("diverges")]),
    ("log", "log", [flaw("invents")]),
    ("queue", "exactly-once at-least-once total-queue fifo", [flaw("invents")]),
    ("set", "elements", [flaw("invents")]),
    ("txn", "serializable strict-serializable snapshot-isolation read-atomic read-committed read-uncommitted "
            "monotonic-atomic-view monotonic-snapshot-read monotonic-view cursor-stability consistent-view "
            "forward-consistent-view update-serializable update-atomic causal-cerone prefix "
            "parallel-snapshot-isolation repeatable-read conflict-serializable strong-serializable "
            "strong-session-read-uncommitted strong-session-read-committed strong-session-snapshot-isolation "
            "strong-session-serializable strong-read-uncommitted strong-read-committed "
            "strong-snapshot-isolation", [flaw("invents")]),
    ("unique-ids", "unique", [flaw("invents")]),
    ("watch", "events", [flaw("invents")]),
]
#: Only the order of `last-request` follows the restart, and is lost.
LAST_ORDER_IS_LOST = [RESTART, flaw("forgets"), "workload.operations=2"]
RUN_CHECKS = [
    ("http", "first-request", [flaw("never-reached"), "workload.within=1s"]),
    ("http", "request", ["workload.folder=spoiled"]),
    ("http", "last-request", [RESTART, flaw("dead"), "workload.within=1s"]),
    ("http", "exactly-once", LAST_ORDER_IS_LOST),
    ("http", "at-least-once", [*LAST_ORDER_IS_LOST, "workload.exactly_once=[]",
                               "workload.at_least_once=pay"]),
    ("http", "read-back", [flaw("loses-last-write"), "workload.verify=GET http://api:7000/orders",
                           "workload.exactly_once=[]"]),
    ("http", "recovery", SYSTEMS["slow-recovery"]),
    ("http", "progress", [OUTAGE, "progress.within=300ms"]),
    ("http", "slo", [OUTAGE, "slo.success_rate=99%"]),
    ("http", "availability", [OUTAGE, "availability=99%"]),
    ("http", "server_errors", [flaw("fails-once"), "with.server_errors=forbid"]),
    ("http", "leaks", [flaw("leaks"), "with.leaks=forbid", "with.audits_episodes=true",
                       "workload.think_time=2s",
                       "chaos=[{episode: 1, lose_request: POST /charges, times: 10, confirm: 20}]"]),
    ("http", "interleavings", [flaw("races"), "workload.serializable=all", "groups[0].count=1",
                               "workload.clients=1", "with.audits_episodes=true",
                               "chaos=[{episode: 1, interleave: POST /orders, before: POST}]"]),
    ("http", "no_deadlock", [flaw("deadlocks")]),
    ("commands", "eventually_kept.sh", [RESTART, flaw("forgets")]),
    ("commands", "recovery", SYSTEMS["slow-recovery"]),
    ("commands", "no_crash", [RESTART, flaw("aborts"), "groups[0].restart=no"]),
    ("commands", "running", [RESTART, flaw("exits"), "groups[0].restart=no"]),
    ("commands", "healthy", [RESTART, "with.recovery=1s",
                             "groups[0].healthcheck=test $(grep -c null /data/log) = 1"]),
    ("set", "durability", [RESTART, flaw("forgets"), "check=[durability]"]),
    ("set", "serving", [RESTART, flaw("one-hangs"), "duration=8s", "with.recovery=1s",
                        "promise.recovery=none"]),
    ("set", "replicas", [flaw("diverges"), "with.recovery=2s"]),
    ("cluster", "views", ["with.view=printenv NODE", "with.recovery=2s"]),
    ("set", "assert", ["with.client=sed -u s/.*/nonsense/"]),
]
#: These checks never fail.
DOUBTS = [
    ("broadcast", "no_resurrection", ["check=[no_resurrection]"]),  # Adapters cannot retract a value.
    ("cluster", "member_changes", ["with.remove_member=test -z a", "chaos=[{at: 1s, remove_member: n2}]"]),
    ("txn", "replicas", ["check=[replicas]"]),
    ("set", "views", ["check=[views]"]),
    ("set", "member_changes", ["check=[member_changes]"]),
    ("commands", "commands", [flaw("never-reached")]),
    ("commands", "requests", ["chaos=[{at: 1s, lose_reply: PUT}]"]),
    ("commands", "actions", ["with.actions.a=test -z a", "chaos=[{at: 1s, action: a, on: api}]"]),
    ("commands", "upgrades", ["chaos=[{at: 2990ms, rolling_restart: api, env: {A: b}}]"]),
    ("commands", "assertions", ["groups[0].install=echo no >$ANTITHESIS_SDK_LOCAL_OUTPUT"]),
    ("commands", "containment", ["groups[0].install=touch /project/outside"]),
]
