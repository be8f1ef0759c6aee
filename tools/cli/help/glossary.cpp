#include "tools/cli/help/glossary.h"

#include <fmt/format.h>

#include <cctype>
#include <map>

#include "sim/base/ascii.h"

namespace seedbed::cli {

namespace {

constexpr GlossaryEntry kGlossary[] = {
    {"seed", "random seed",
     "The number that determines every random choice in a run, including latencies, timeouts and "
     "faults. The same scenario and seed always produce the same run."},
    {"scenario", "",
     "A YAML file that describes a simulation: the protocol, nodes, network, disks, workload, "
     "faults and checks. `seedbed list scenarios` lists examples, and `seedbed explain KEY` "
     "describes a key."},
    {"event", "",
     "One step of the simulation, such as a message delivery, a timer, a completed fsync or a "
     "fault. Traces and `seedbed why` identify an event by its number."},
    {"history", "",
     "The clients' operations, with their start times, end times and results. `seedbed run "
     "--history FILE` writes it, and `seedbed check FILE` checks it."},
    {"incarnation", "", "The lifetime of a process, from a boot to the next crash."},
    {"digest", "",
     "A 64-bit hash of all events in a run. Runs with equal digests behaved identically. `seedbed "
     "verify` compares digests to test determinism, and `seedbed diff` finds where two runs "
     "diverge."},
    {"determinism", "deterministic simulation",
     "The guarantee that a scenario and a seed produce the same run, and the same digest, on every "
     "machine. It requires a protocol to get time and randomness only from its Context and to keep "
     "no global state. For real programs it holds only with the same binaries on the same type of "
     "machine. `seedbed verify` tests it."},
    {"check", "",
     "A property that Seedbed evaluates in a run: an invariant, a consistency model such as "
     "linearizability, a liveness condition or a temporal property. `seedbed list checks` lists "
     "them."},
    {"invariant", "",
     "A condition on the servers' state that must hold after every event, such as \"at most one "
     "leader per term\". Each protocol declares its own; `seedbed explain PROTOCOL` lists them."},
    {"rule invariant", "",
     "An invariant about one step of a protocol, such as \"a vote is durable before it is sent\". "
     "It can detect a bug before clients do, but also fails on changes that no client could "
     "observe. The scenario key `rules` enables these invariants."},
    {"measure", "",
     "A quantity that is computed from a run, such as the time to elect a leader. `seedbed explain "
     "PROTOCOL` lists the measures, and `seedbed bench` compares them."},
    {"verdict", "undecided",
     "The result of a check, run or sweep. PASS means that no evaluated check was violated; it is "
     "evidence from the runs tried, not a proof. FAIL means that a check was violated, or that a "
     "run crashed or exceeded a limit. UNKNOWN means that a check could not be decided or that "
     "runs are missing. JSON keys and stored results also call such a run undecided."},
    {"violation", "",
     "A failure of a check, reported with the time, the event number and the nodes involved. "
     "`seedbed why` shows how it happened."},
    {"counterexample", "",
     "A scenario and a seed whose run violates a check. It replays exactly. `seedbed shrink` "
     "minimizes it, and `seedbed why` explains it."},
    {"fingerprint", "failure signature",
     "A hash of the violated check and the kind of violation, without details such as times, "
     "nodes and values. A sweep groups failures by fingerprint, and shrinking preserves it. One "
     "bug can have several fingerprints."},
    {"gap", "unsimulated",
     "A part of Linux that a real program has used and that Seedbed does not simulate: a refused "
     "system call, an ignored option or a missing system file. `run` and `sweep` list the gaps, "
     "because one may explain a failure or hide a bug. They do not change the verdict."},
    {"sweep", "",
     "Runs of one or more scenarios with many seeds, in parallel, with the failures grouped by "
     "fingerprint."},
    {"straggler", "stragglers",
     "A run that is unfinished when its sweep stops, and has already taken ten times as long as "
     "the average finished run and twice as long as the slowest. It may never end, so the sweep "
     "names its seed and reports UNKNOWN until --resume has finished it."},
    {"swarm", "swarm testing",
     "A sweep in which each seed also chooses the configuration: which faults are enabled, their "
     "rates, the protocol's parameters and the sizes. Varying the configuration finds bugs that "
     "one fixed mix of faults hides. Use `seedbed sweep SCENARIO --swarm`."},
    {"adversary run", "",
     "A short swarm run of a model or plugin, in which an adversary starts and ends the faults "
     "at the protocol's own steps, such as right after an election."},
    {"tiny world", "",
     "A very short swarm run of a model or plugin, with the fewest nodes, one key, a few "
     "operations and a lasting, heavy loss of messages. A sweep runs some after each seed."},
    {"quorum walk", "walk",
     "An adversary run that moves from one bare majority to the next, while old messages return "
     "and timers are late. `--set adversary.walk=true` makes every seed one."},
    {"application", "",
     "A set of real services, such as an API, workers and a database, that your own test commands "
     "call. `seedbed new app` starts such a test from a Compose file."},
    {"adapter", "",
     "The code that connects Seedbed to a system. That of a real server is a client program, which "
     "turns each operation of the workload into a request. That of a library passes messages, "
     "timers and disk writes between it and the simulator."},
    {"point", "",
     "A system call of a real server that has an effect outside its process, such as a write, a "
     "sync or a send. The condition `reaches \"TEXT\"` injects a fault right before it."},
    {"pilot", "pilot run",
     "The run with which a swarm of real programs begins. It lists the points that the servers "
     "reach and measures how long they take to recover, so that the seeds can aim their faults."},
    {"experiment", "experiments",
     "A trigger combined with a fault, such as a power failure just before a server syncs its "
     "log. A swarm of real servers derives a list of experiments from its pilot run, and adds "
     "more as it goes. A seed runs several of them, each with a final audit of its own."},
    {"episode", "",
     "A sequence of faults on real servers, written as entries of `chaos` with the same "
     "`episode` number. The next episode begins once the service works again."},
    {"audit", "final audit",
     "The operations that a built-in workload makes after the faults have ended, to check that "
     "the service works again and has kept its data. Runs of test commands have their own final "
     "commands instead."},
    {"recovery time", "",
     "The time after a fault within which the service must work again. The key `promise.recovery` "
     "sets it, and the check `recovery` enforces it."},
    {"disturbance", "",
     "Something that happened in a run and can explain a failed request: a fault that had an "
     "effect, a lost packet or a very late one. A setting alone is no disturbance."},
    {"exemption", "",
     "A reason why a protocol model need not recover or keep its writes in a run, such as the loss "
     "of its majority. The result lists the check as not checked, with that reason."},
    {"journal", "",
     "The record of the experiments that sweeps have tried, and of their outcomes. `sweep --out` "
     "stores it, and `sweep --journal` continues from it after the programs have changed."},
    {"duty", "duties",
     "Something that must be seen to work before a test passes. In the final audit, each kind of "
     "operation must succeed again. In a sweep of real servers, each declared test command, "
     "action and upgrade must complete in at least one run. Otherwise the sweep is UNKNOWN, and "
     "its JSON lists what is missing under `unmet_duties`."},
    {"real program", "",
     "An unmodified Linux program, such as a server, that runs in the simulation. In contrast, a "
     "protocol model is written in C++ for the simulator."},
    {"boot", "warm-up",
     "The start of a run of real servers, before any fault or test. It consists of the warm-up, "
     "which lasts for `with.warmup`, and in an application of any further time until every "
     "service is up. One boot can serve several experiments."},
    {"stub", "stubs",
     "A built-in service that answers in place of an outside API or a mail server, and records "
     "the calls that it receives. A group becomes one with `like: stub` or `like: smtp`."},
    {"HTTP round", "",
     "One pass of a client through the requests of the workload `http`, with a new identifier. It "
     "is accepted if every request gets the expected response."},
    {"HTTP route", "",
     "A group of similar requests, such as `GET /orders/*` or `INSERT orders`. Faults on requests "
     "and objectives name a route, and `run --verbose` lists them."},
    {"conversation", "",
     "Requests of the workload `http` that depend on each other, through a login, cookies or a "
     "value that an earlier response has supplied."},
    {"standby instance", "",
     "An instance of a service that correctly refuses requests while another one serves them. "
     "`workload.standbys` names the services that have such instances."},
    {"thread hold", "",
     "A short delay of one thread of a real program at a system call, a lock or an instruction, "
     "which lets other "
     "threads overtake it. The fault `hold_threads` and `seedbed test` make such holds. The "
     "faults `hold` and `interleave` are different: they delay messages and requests."},
    {"final command", "",
     "A test command that checks the outcome after the faults have ended. Its name begins with "
     "eventually_ or finally_."},
    {"driver", "",
     "A test command that sends requests to an application during the faults. Its name begins "
     "with parallel_driver_, serial_driver_ or singleton_driver_."},
    {"template", "test template",
     "A subfolder of test commands, which is a separate test of an application. Each seed chooses "
     "one template."},
    {"convergence deadline", "settling time",
     "The moment of a run by which the replicas must have converged: `duration` plus `calm` plus "
     "half of `settle`. The final reads begin after it."},
    {"shrink", "shrinking",
     "To minimize a failing run by removing faults, operations and nodes for as long as the "
     "fingerprint stays the same. The result is an ordinary scenario that can serve as a "
     "regression test."},
    {"mutant", "",
     "A version of a protocol with one deliberate bug. A check kills a mutant by failing on it, "
     "which shows that the check can detect that bug. Run one with --mutant NAME; `seedbed list "
     "mutants` lists them."},
    {"fault", "",
     "A failure that Seedbed injects into a run, such as a crash, a partition or a slow disk. A "
     "scenario lists its faults under `chaos`, and `seedbed list faults` lists all kinds."},
    {"persistent fault", "",
     "A fault with `persists: true`, which still lasts during the final audit. The key "
     "`promise.serves_through` lists those under which the service must keep working."},
    {"slight fault", "",
     "A fault that a correct system serves through, such as a duplicated message or a delay of a "
     "few milliseconds. It excuses no failed request."},
    {"trigger", "",
     "The moment at which an experiment injects its fault, such as a system call of a server, a "
     "line of its log or a request."},
    {"protocol action", "action",
     "An operation of an administrator that a scenario schedules under `chaos` like a fault, such "
     "as a transfer of the leadership. A protocol declares its actions in C++, and real servers "
     "have theirs in `with.actions`."},
    {"fault model", "failure model",
     "The faults that a protocol is designed to tolerate. Raft, for example, tolerates crashes, "
     "partitions and message loss, but not Byzantine nodes. A protocol declares the faults outside "
     "its model in `beyond_its_model`, and --swarm does not inject them."},
    {"fault point", "buggify",
     "A place in a protocol's code, marked with ctx.maybe(\"name\"), where the simulator can "
     "trigger rare but legal behaviour, such as an early timeout. It corresponds to BUGGIFY in "
     "FoundationDB. The scenario key `fault_points` enables fault points."},
    {"overload", "",
     "A state in which servers cannot keep up with their work: responses arrive after their "
     "timeouts, or a disk, CPU or uplink has a backlog. The check `recovery` gives an overloaded "
     "system more time, and fails if it stays overloaded, as in a retry storm."},
    {"causal trace", "", "The events that led to a violation, as printed by `seedbed why`."},
    {"critical event", "reseeded replay",
     "The event after which a failure became much more likely. `seedbed why` finds it with "
     "reseeded replays: copies of the run that continue from a given event with different random "
     "choices."},
    {"fencing token", "fencing",
     "A number that increases each time a lock or lease is granted. A resource rejects requests "
     "whose token is lower than the highest it has seen, so a client that lost the lock while "
     "paused cannot corrupt data. `seedbed check FILE --model fenced-lock` checks the tokens in a "
     "recorded history."},
    {"split brain", "",
     "Two nodes act as leader at the same time and accept conflicting writes, typically after a "
     "network partition. Majority quorums or fencing tokens prevent it. Raft's invariant "
     "election_safety detects two leaders in one term: try `seedbed run "
     "scenarios/raft/mutants/votes-twice.yaml`."},
};

}  // namespace

std::span<const GlossaryEntry> glossary() { return kGlossary; }

std::string glossary_page() {
  std::map<std::string, const GlossaryEntry*> sorted;
  for (const GlossaryEntry& entry : kGlossary) sorted[in_lower_case(entry.name)] = &entry;
  std::string page =
      "# Glossary\n\n`seedbed schema --glossary` generates this page, and `seedbed explain TERM` "
      "prints one definition.\n";
  for (const auto& [key, entry] : sorted)
    page += fmt::format("\n## {}\n\n{}\n", entry->name, entry->definition);
  return page;
}

}  // namespace seedbed::cli
