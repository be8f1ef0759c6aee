"""The tasks that simulate: `run` with faults, failures and outputs, and the commands built on it."""
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import partial

from task import Command, Outcome, Task

# The usual sizes.
SECONDS = 10
SHORT_SECONDS = 3  # For the tasks that cost many times their plain run.
SEEDS = 10
CLIENTS = 60
MEMORY = ("--memory", "2GiB")
ONE_WORKER = ("--jobs", "1")

# Limits on the work relative to the plain run.
RUN_LIMIT = 3.0
DIFF_LIMIT = 2.0
API_LIMIT = 1.1

WORKLOADS = {
    "raft": "{kind: kv, clients: 8, rate: 100/s, keys: 10}",
    "two_phase_commit": "{kind: txn, clients: 8, rate: 50/s, keys: 100}",
    "saga": "{kind: workflow, clients: 8, rate: 50/s, items: 50}",
}
RESTARTS = "{every: 1s, crash: random, for: 100ms}"


@dataclass(frozen=True)
class Scenario:
    protocol: str
    name: str
    keys: Callable[[int], dict[str, str]] = lambda _: {}  # Those that differ at the given size.
    violates: str = ""
    seconds: int = SECONDS

    def file(self, size: int) -> str:
        return f"{self.protocol}-{self.name.replace(' ', '-')}-{size}x.yaml"

    def text(self, size: int, seed: int) -> str:
        keys = {"protocol": self.protocol, "seed": str(seed), "nodes": "5",
                "duration": f"{self.seconds * size}s", "settle": f"{self.seconds}s",
                "network": "{latency: 1ms..5ms}", "workload": WORKLOADS[self.protocol]}
        return "".join(f"{key}: {value}\n" for key, value in (keys | self.keys(size)).items())

    @property
    def outcome(self) -> Outcome:
        return Outcome(1, rf"^FAIL\b.*\b{self.violates}\b") if self.violates else Outcome(0, r"^PASS\b")


SHORT = Scenario("raft", "short", seconds=SHORT_SECONDS)
SLOW_NETWORK = Scenario("raft", "slow network", lambda _: {
    "network": "{latency: 1ms..5ms, bandwidth: 50kbps}"}, "progress")
MANY_CLIENTS = Scenario("raft", "many clients", lambda size: {
    "duration": "1s", "settle": "3s", "workload": f"{{kind: kv, keys: 1, clients: {CLIENTS * size}}}"})
MISSED_SLO = Scenario("raft", "slo", lambda _: {"slo": "{p99: 1ms}"}, "slo", SHORT_SECONDS)
# These fail or diverge near the end, so that the way there grows with the size.
LATE_CRASH = Scenario("raft", "property", lambda size: {
    "chaos": f"[{RESTARTS}, {{at: {SHORT_SECONDS * size - 0.5}s, crash: [n1, n2, n3], for: 200ms}}]",
    "workload": "{kind: kv, clients: 8, rate: 20/s, keys: 10}",
    "check": "[{name: majority, always: time < 1s or up >= 3}]"}, "majority", SHORT_SECONDS)
STALE_READ = Scenario("raft", "history", lambda size: {
    "mutant": "reads-locally", "with": "{read_index: true}",
    "workload": "{kind: kv, clients: 8, rate: 60/s, keys: 1}",
    "chaos": f"[{{every: 700ms, from: {SHORT_SECONDS * size - 3}s, isolate: leader, for: 650ms}}]"},
    "linearizable", SHORT_SECONDS)
LATE_DIVERGENCE = Scenario("raft", "late divergence", lambda size: {
    "chaos": f"[{{at: {SHORT_SECONDS * size - 0.5}s, crash: n1, for: 100ms}}]"}, seconds=SHORT_SECONDS)

STARTUP = Command(("validate", "startup.yaml"), Outcome(0, ""), {"startup.yaml": partial(SHORT.text, 1, 1)})
API_STARTUP = Command((), Outcome(2, "^Usage"), uses_api=True)


@dataclass(frozen=True)
class RunTasks:
    seed: int

    def __iter__(self) -> Iterator[Task]:
        plain = {protocol: self.run(f"run {protocol}", "plain", Scenario(protocol, "plain"), "--quiet")
                 for protocol in WORKLOADS}
        for protocol, task in plain.items():
            yield from self.faults(protocol, task)
        short = self.run("output", "--quiet", SHORT, "--quiet")
        yield from self.outputs(short)
        overload = self.run("overload", "slow network --quiet", SLOW_NETWORK, "--quiet")
        yield replace(overload, plain=(plain["raft"],))
        yield self.run("overload", "slow network", SLOW_NETWORK, plain=overload, limit=RUN_LIMIT)
        yield self.why(SLOW_NETWORK, overload)
        yield self.run("overload", "many clients", MANY_CLIENTS, "--quiet")
        yield from self.failures()
        yield self.diff(short)
        yield from self.sweeps()

    def command(self, verb: str, scenarios: list[Scenario], options: tuple[str, ...], outcome: Outcome,
                size: int) -> Command:
        inputs = {scenario.file(size): partial(scenario.text, size, self.seed) for scenario in scenarios}
        files = [f"{file}@{self.seed}" if verb == "diff" else file for file in inputs]
        return Command((verb, *files, *options, *MEMORY), outcome, inputs)

    def run(self, group: str, name: str, scenario: Scenario, *options: str, plain: Task | None = None,
            limit: float | None = None) -> Task:
        outcome = replace(scenario.outcome, file=options[1] if len(options) > 1 else "")
        if "--json" in options:
            outcome = replace(outcome, pattern=f'^  "verdict": "{"fail" if scenario.violates else "pass"}"')
        return Task(group, name, partial(self.command, "run", [scenario], options, outcome), STARTUP,
                    (plain,) if plain else (), limit)

    def why(self, scenario: Scenario, plain: Task, *options: str) -> Task:
        outcome = Outcome(0, rf"\b{scenario.violates}\b")
        command = partial(self.command, "why", [scenario], (*options, *ONE_WORKER), outcome)
        return Task(plain.group, " ".join(("why", *options)), command, STARTUP, (plain,))

    def shrink(self, scenario: Scenario, plain: Task) -> Task:
        command = partial(self.command, "shrink", [scenario], ONE_WORKER, Outcome(0, "^protocol: "))
        return Task(plain.group, "shrink", command, STARTUP, (plain,))

    def faults(self, protocol: str, plain: Task) -> Iterator[Task]:
        yield plain
        for scenario in (Scenario(protocol, "restarts", lambda _: {"chaos": f"[{RESTARTS}]"}),
                         Scenario(protocol, "lost node", lambda _: {"chaos": "[{at: 1s, crash: n3}]"})):
            yield self.run(plain.group, scenario.name, scenario, "--quiet", plain=plain)

    def outputs(self, plain: Task) -> Iterator[Task]:
        yield plain
        for options, limit in ((("--trace", "out.txt"), RUN_LIMIT), (("--spans", "out.json"), RUN_LIMIT),
                               (("--history", "out.edn"), None), (("--report", "out.html"), None),
                               (("--json",), None)):
            yield self.run("output", options[0], SHORT, *options, plain=plain, limit=limit)

    def failures(self) -> Iterator[Task]:
        for scenario in MISSED_SLO, LATE_CRASH, STALE_READ:
            group = f"failing {scenario.name}"
            quiet = self.run(group, "run --quiet", scenario, "--quiet")
            yield quiet
            yield self.run(group, "run", scenario, plain=quiet, limit=RUN_LIMIT)
            if scenario is not STALE_READ:
                yield self.why(scenario, quiet)
                continue
            yield self.run(group, "run --json", scenario, "--json", plain=quiet, limit=RUN_LIMIT)
            yield self.run(group, "run --report", scenario, "--report", "out.html", plain=quiet)
            yield self.why(scenario, quiet, "--no-shrink")
            yield self.shrink(scenario, quiet)

    def diff(self, plain: Task) -> Task:
        other = self.run("diff", "second run", LATE_DIVERGENCE, "--quiet")
        outcome = Outcome(1, r"diverge after event [1-9]\d{3}")
        command = partial(self.command, "diff", [SHORT, LATE_DIVERGENCE], (), outcome)
        return Task("diff", "late divergence", command, STARTUP, (plain, other), DIFF_LIMIT)

    def sweeps(self) -> Iterator[Task]:
        for options in (), ("--swarm",):
            sweep = Task("api", " ".join(("sweep", *options)), partial(self.seeds, False, options), STARTUP)
            yield sweep
            yield Task("api", " ".join(("holds", *options)), partial(self.seeds, True, options), API_STARTUP,
                       (sweep,), API_LIMIT)

    def seeds(self, uses_api: bool, options: tuple[str, ...], size: int) -> Command:
        scenario = Scenario("raft", "seeds", lambda _: {"settle": "3s"}, seconds=1)
        file, count = scenario.file(1), SEEDS * size
        inputs = {file: partial(scenario.text, 1, self.seed)}
        first, last = str(self.seed), str(self.seed + count - 1)
        if uses_api:
            outcome = Outcome(0, f"^{count} seeds")
            return Command((file, first, last, *options), outcome, inputs, uses_api=True)
        return Command(("sweep", file, "--seeds", f"{first}..{last}", *options, *ONE_WORKER, *MEMORY),
                       Outcome(0, rf"\b({count}|{count:,}) passed"), inputs)
