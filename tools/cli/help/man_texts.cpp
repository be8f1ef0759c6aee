#include "tools/cli/help/man_texts.h"

#include <stdexcept>
#include <string>

namespace seedbed::cli {

namespace {

constexpr ManText kManTexts[] = {
    {"seedbed",
     "Seedbed runs distributed protocols and real programs on simulated nodes, clocks, disks and "
     "networks. It injects faults and checks invariants and client histories. A scenario file "
     "describes the simulation, and a seed determines every random choice, so each failure replays "
     "exactly.\n"
     "The manual starts at share/seedbed/tools/guides/README.md under the installation prefix. A "
     "path that begins with scenarios/ and does not exist in the current directory refers to the "
     "installed "
     "scenarios.",
     {{{"Run a scenario", "run scenarios/raft/isolated-leader.yaml"},
       {"Search for a deliberate bug", "sweep scenarios/raft/chaos.yaml --mutant applies-twice"},
       {"Look up a term", "explain swarm"}}}},
    {"run",
     "Simulates a scenario with one seed. Prints a timeline of faults and role changes, the "
     "verdict of each check, and metrics such as throughput and latency. If a check fails, it also "
     "prints the last events of the causal trace and the commands that explain, shrink and replay "
     "the failure.",
     {{{"Run with a given seed", "run scenarios/raft/chaos.yaml --seed 7"},
       {"Override a setting and write an HTML report",
        "run scenarios/raft/chaos.yaml --set nodes=7 --report run.html"}}}},
    {"bench",
     "Runs each combination of settings with the same seeds, and recommends a setting that is "
     "significantly better, by the scenario's slo: if it has one. If a varied key is a number, "
     "--measure gives a curve. --find-limit searches a key for the limit at which the slo: is "
     "still "
     "met. --verbose adds the median of "
     "each metric, its confidence interval and its worst seed. For a "
     "scenario with a published: key, it compares the measurements with the published results "
     "instead.",
     {{{"Compare cluster sizes", "bench scenarios/raft/isolated-leader.yaml --vary nodes=3,5,7"},
       {"Run the comparison that a scenario defines",
        "bench scenarios/compare/consensus.yaml --report out.html"}}}},
    {"sweep",
     "Runs scenarios with many seeds in parallel and groups the failures by fingerprint. For "
     "each group it prints the command that replays the shortest failing run. With --swarm, each "
     "seed also chooses the faults, parameters and sizes. With --out, results are stored in a "
     "database so that the sweep can be resumed or merged with other shards.",
     {{{"Run 1,000 seeds", "sweep scenarios/raft/chaos.yaml --seeds 1..1000"},
       {"Search for ten minutes and store the results",
        "sweep scenarios/raft/chaos.yaml --swarm --budget 10min --out runs.db"}}}},
    {"exhaust",
     "Explores every order of deliveries, losses, duplicates, timers, disk syncs and crashes "
     "within "
     "the bounds under the scenario's key exhaust, which the options override. The search is "
     "breadth first, so a counterexample is as short as possible; --out saves it as a scenario.\n"
     "The result lists what was and was not covered. If a limit stops the search first, the "
     "verdict is unknown.",
     {{{"Check a small world", "exhaust scenarios/raft/small-world.yaml"},
       {"Find the shortest schedule for a bug",
        "exhaust scenarios/raft/small-world.yaml --mutant forgets-vote -o bug.yaml"}}}},
    {"shrink",
     "Removes faults, operations, clients and nodes from a failing run, and shortens it, for as "
     "long as the fingerprint stays the same. The result is an ordinary scenario that can "
     "serve as a regression test. For external programs and real servers, it tries 100 smaller "
     "scenarios unless --runs says otherwise.",
     {{{"Find a failing seed", "sweep scenarios/raft/chaos.yaml --mutant applies-twice"},
       {"Shrink one of the failing seeds",
        "shrink scenarios/raft/chaos.yaml --mutant applies-twice --seed 20"}}}},
    {"bundle",
     "Writes a failing run of real programs as a folder: the scenario with all options applied, "
     "the files that its programs read, the logs, the report, the output of why, and the packages "
     "and hashes of the binaries. It then runs the copy, to confirm that it fails the same check.",
     {{{"Write the folder for a failing seed",
        "bundle scenarios/servers/etcd/serializable-reads.yaml --seed 1 -o stale-read"}}}},
    {"crashes",
     "Runs a program once on a simulated disk, which begins as a copy of the current folder, and "
     "runs the check on each state that a power failure could have left. It also repeats the run "
     "with each sync failing and with a full disk, crashes the recovery, and runs the program "
     "again after a crash or a kill. A failure shows the calls that were lost, and the sync that "
     "would prevent it.",
     {{{"Check that a file is replaced atomically",
        "crashes --setup 'echo old >f' --run 'echo new >t; mv t f' --check 'test -s f' --fs "
        "xfs"}}}},
    {"test",
     "Runs a test command on one simulated machine for each seed, and holds its threads at random "
     "stops. The exit code of the command is the verdict. A failure prints the test's output and "
     "the command that replays it.",
     {{{"Look for a flaky failure for a minute", "test --budget 1min -- pytest tests/test_pool.py"},
       {"Count the failures of 500 seeds", "test --seeds 1..500 --keep-going -- ./unit_tests"}}}},
    {"hunt",
     "Sweeps the safe scenarios of the included real systems with --swarm, and lists the failures "
     "of each system by fingerprint. A system that is not installed is skipped, with the command "
     "that installs it. The time for the pilot runs comes on top of the budget.",
     {{{"Hunt in all installed systems for an hour", "hunt --budget 1h --out hunt.db"},
       {"Hunt in two of them", "hunt etcd redis --budget 5min"}}}},
    {"experiments",
     "Lists the faults that a swarm tries on real servers, by their triggers. For a scenario, it "
     "records a pilot run and lists the first experiments. For the database of a sweep, it also "
     "lists the "
     "ones that the runs have added, and what became of each.",
     {{{"List the experiments for etcd",
        "experiments scenarios/servers/etcd/linearizable-reads.yaml"}}}},
    {"merge",
     "Combines the databases written by the shards of a sweep or comparison into a new database, "
     "and reports the results as sweep does. The report names any missing shards or seeds.",
     {{{"Run the first of two shards", "sweep scenarios/raft/chaos.yaml --shard 1/2 --out a.db"},
       {"Run the second", "sweep scenarios/raft/chaos.yaml --shard 2/2 --out b.db"},
       {"Merge them", "merge all.db a.db b.db --junit all.xml"}}}},
    {"trace",
     "Runs a scenario and writes its events and messages in the chosen format. Use --from, --until "
     "and --nodes to limit the output. The run stops once everything that began in the window has "
     "finished.",
     {{{"Print one second of a run", "trace scenarios/raft/chaos.yaml --from 5s --until 6s"},
       {"Export a run for Perfetto",
        "trace scenarios/raft/chaos.yaml --export perfetto -o trace.json"}}}},
    {"why",
     "Shrinks a long failing run, replays it, and explains the violation: its cause where that is "
     "known, the events that concern its operations and fields, and the state that each one "
     "changed. An event marked ! is necessary for the failure, + marks a lost message that would "
     "have prevented it, * marks a step that keeps repeating, and > marks the violation.\n"
     "It also replays the run from earlier events with different random choices, to find the "
     "critical event: the one after which the failure became much more likely.",
     {{{"Explain a failure", "why scenarios/regressions/raft-forgets-vote.yaml"},
       {"Explain any event", "why scenarios/raft/chaos.yaml --event 500"}}}},
    {"debug",
     "Replays a run to its failure, or to the moment of --at, and gives a prompt. There you can "
     "run commands on the nodes, read the logs, move in time, find the moment at which a result "
     "changed, see stacks, and omit or add faults. Looking never changes the run. The command help "
     "lists all others.\n"
     "With --command, or with commands on stdin, there is no prompt. The exit code is then 1 if a "
     "command on a node has failed.",
     {{{"Show a model's state at its violation",
        "debug scenarios/regressions/raft-forgets-vote.yaml -c 'state n1'"},
       {"Find when a field got its value",
        "debug scenarios/regressions/raft-forgets-vote.yaml -c 'when n1 current_term'"}}}},
    {"diff",
     "Compares two runs event by event, and prints the first event that differs together with its "
     "causes. Each run is either a trace file or a scenario with a seed.",
     {{{"Compare two seeds", "diff scenarios/raft/chaos.yaml@1 scenarios/raft/chaos.yaml@2"},
       {"Compare traces from before and after a code change", "diff before.trace after.trace"}}}},
    {"check",
     "Checks a history of client operations against a consistency model. The history can come from "
     "run --history or from a real system, such as a Jepsen test, and may be compressed with gzip. "
     "If the check fails, it prints the operations involved, and --report draws them.",
     {{{"Record a history", "run scenarios/raft/chaos.yaml --history history.edn"},
       {"Check it", "check history.edn"},
       {"Check a Jepsen list-append history", "check jepsen.edn --model list-append"}}}},
    {"maelstrom",
     "Accepts the command line of Maelstrom, the workbench for the Gossip Glomers challenges. Only "
     "its test command exists: in place of serve, use --report.",
     {{{"Test an echo server", "maelstrom test -w echo --bin scenarios/maelstrom/nodes/echo.py"}}}},
    {"maelstrom test",
     "Takes the options and defaults of maelstrom test, and runs the program in simulated time. "
     "The result includes Maelstrom's messages per operation, stable latencies and fraction of "
     "successful operations.\n"
     "It writes an ordinary scenario, for run, sweep, shrink and why, and the standard error of "
     "each node to a directory under store/, to which store/latest points.\n"
     "The exit status is Maelstrom's: 0 if the test passed, 1 if it failed, 2 if the verdict is "
     "unknown, 254 for invalid arguments and 255 for an internal error.",
     {{{"Test a broadcast under partitions",
        "maelstrom test -w broadcast --bin scenarios/maelstrom/nodes/broadcast.py --time-limit 20 "
        "--nemesis partition"},
       {"Try 100 seeds",
        "maelstrom test -w unique-ids --bin scenarios/maelstrom/nodes/unique_ids.py --seeds "
        "1..100"}}}},
    {"new",
     "Creates working starter files for a C++ protocol, a program in another language or a "
     "network server, and prints the commands to run next. It never overwrites a file.",
     {{{"Create a C++ protocol", "new protocol relay"},
       {"Create a Python program", "new node --language python"}}}},
    {"new protocol",
     "Creates a CMake project with a small key-value protocol, a mutant, a scenario, tests and CI "
     "configuration. The project builds a plugin for --plugin. Inside a Seedbed checkout, it adds "
     "a built-in protocol instead.",
     {{{"Create the project in ./relay", "new protocol relay"},
       {"Run it after building it with CMake",
        "run relay/relay.yaml --plugin relay/build/librelay.so"}}}},
    {"new design",
     "Creates a CMake project with transactions on a shared log, written as sequential code, with "
     "a "
     "mutant, a scenario, tests and CI configuration. The scenario chooses whether the log is one "
     "ideal object or a Raft group.",
     {{{"Create the project in ./ledger", "new design ledger"},
       {"Test it after building it with CMake",
        "sweep ledger/ledger.yaml --plugin ledger/build/libledger.so --swarm"}}}},
    {"new library",
     "Creates a CMake project with a small Raft library in C, the adapter that runs it in the "
     "simulator, a scenario, tests and CI configuration. Replace the library with your own.",
     {{{"Create the project in ./mylib", "new library mylib"},
       {"Test it after building it with CMake",
        "sweep mylib/mylib.yaml --plugin mylib/build/libmylib.so --swarm"}}}},
    {"new node",
     "Creates a program that exchanges Maelstrom's JSON messages over stdin and stdout, and a "
     "scenario that runs three copies of it under faults. The program has a deliberate bug for a "
     "sweep to find.",
     {{{"Create the program in ./node-python", "new node --language python"},
       {"Find its bug", "sweep node-python/node.yaml --seeds 1..30"}}}},
    {"new app",
     "Translates a Compose file or a Procfile into a scenario, and adds a starter test. Without "
     "such a file, it writes an example: a shop of two Python services, with its Compose file, a "
     "scenario, test commands, a pytest test and CI jobs.",
     {{{"Test the services of a Compose file", "new app compose.yaml"},
       {"Create the example in ./shop", "new app shop"}}}},
    {"new server",
     "Creates a script that starts a network server, an adapter through which clients use it, and "
     "a scenario with crashes. A small key-value server in Python stands in for yours, so the "
     "scenario runs as it is. With --like, it copies the test of an included system instead.",
     {{{"Create the files in ./mydb", "new server mydb"},
       {"Run the scenario", "run mydb/scenario.yaml"}}}},
    {"help",
     "Prints the options of a command, or the list of commands if none is given.",
     {{{"Show the options of sweep", "help sweep"}}}},
    {"verify",
     "Runs each seed twice in separate processes and compares the digests. If they differ, it "
     "prints the first event at which the runs diverge. With a plugin, it also detects state that "
     "leaks from one run to the next.",
     {{{"Verify 100 seeds", "verify scenarios/raft/chaos.yaml --seeds 1..100"}}}},
    {"list",
     "Prints the names in a category with a short description of each. Use explain for the details "
     "of one name.",
     {{{"List the protocols", "list protocols"},
       {"List the faults as JSON", "list faults --json"}}}},
    {"explain",
     "Prints the reference entry for a protocol, mutant, fault, check, workload, metric, scenario "
     "key or command, or defines a term. Case, hyphens, underscores and plurals are ignored. Given "
     "a scenario file, it describes that scenario's network.",
     {{{"Show Raft's parameters, invariants and mutants", "explain raft"},
       {"Show the keys of a fault", "explain crash"},
       {"Define a term", "explain fencing token"}}}},
    {"validate",
     "Reads scenarios and reports each error with its line and column. It does not run them, but "
     "it does load their plugins, which can execute arbitrary code.",
     {{{"Validate a scenario", "validate scenarios/raft/chaos.yaml"}}}},
    {"schema",
     "Prints the JSON Schema for scenario files, which editors use for completion and validation. "
     "With --plugin, the schema includes that plugin's protocol.",
     {{{"Write the schema to a file", "schema > scenario.schema.json"}}}},
};

}  // namespace

const ManText& man_text(std::string_view command) {
  for (const ManText& text : kManTexts) {
    if (text.command == command) return text;
  }
  throw std::logic_error("man_texts.cpp has no entry for the command " + std::string(command));
}

}  // namespace seedbed::cli
