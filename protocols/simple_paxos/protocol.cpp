// The protocol's registry entry.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/simple_paxos/invariants.h"
#include "protocols/simple_paxos/mutants.h"
#include "protocols/simple_paxos/rule_invariants.h"
#include "protocols/simple_paxos/server.h"
#include "sim/chaos/fault.h"

namespace seedbed::simple_paxos {

namespace {

constexpr std::array kTopics = {
    TopicInfo{"single-decree Paxos", "basic Paxos", "",
              "scenarios/simple_paxos/duel.yaml: five proposers preempt one another, and all learn "
              "the same value"},
};

constexpr Protocol kDescription = {
    .name = "simple_paxos",
    .title = "Paxos for one value",
    .paper = "Leslie Lamport: Paxos Made Simple (2001), section 2",
    .about =
        "Minimal single-decree Paxos, and the best protocol to read first. Each process proposes "
        "its own name, and all learn the one value that is chosen. It needs no workload.",
    .workload = "",
    .min_nodes = 1,
    .max_nodes = ServerSet::kMost,
    .topics = kTopics,
    .draws_may_repeat = true,
};

constexpr auto kDefinition =
    define_protocol<Server>(kDescription)
        // Stable storage is "preserved during failures" (2.5), and these faults break that
        // assumption.
        .exclude(faults::kDataLoss)
        .invariants(
            Invariant<Validity>{"only a value that was proposed is chosen",
                                "Lamport 2001, section 2.1"},
            Invariant<Agreement>{"only a single value is chosen", "Lamport 2001, section 2.1"},
            Invariant<LearnedIsChosen>{
                "a value that a process has learned was accepted by a majority",
                "Lamport 2001, section 2.1"},
            Invariant<PromisesKept>{"an acceptor keeps its promises, even after a crash",
                                    "Lamport 2001, sections 2.2 (P1a) and 2.5"},
            Invariant<AllLearn>{
                .about = "if a majority is up at the end, every live process has learned the value",
                .source = "Lamport 2001, sections 2.1 and 2.4",
                .at_end = true},
            rule<MemoryMatchesDisk>("a process writes its state to stable storage before sending "
                                    "it, and restores it after a restart",
                                    "Lamport 2001, section 2.5"),
            rule<ProposalsAreSafe>(
                "a proposal has a unique number, the promises of a majority, and the value of the "
                "highest-numbered proposal that they report",
                "Lamport 2001, section 2.2 (P2c)"))
        .mutant<ForgetsPromise>("forgets-promise", "responds without writing to stable storage",
                                PromisesKept::kName, "Propose")
        .mutant<AcceptsAnything>("accepts-anything",
                                 "accepts proposals that it has promised not to accept",
                                 PromisesKept::kName, "Accept")
        .mutant<IgnoresAccepted>("ignores-accepted",
                                 "proposes its own value and ignores accepted values",
                                 Agreement::kName, "Promise")
        .mutant<LastReported>(
            "last-reported",
            "adopts the value in the last promise instead of the highest-numbered one",
            Agreement::kName, "Promise")
        .mutant<ProposesNothing>("proposes-nothing",
                                 "proposes an empty value if none was accepted before",
                                 Validity::kName, "Promise")
        .mutant<HalfIsEnough>("half-is-enough", "treats half of the acceptors as a majority",
                              LearnedIsChosen::kName, "Promise")
        .mutant<TriesOnce>("tries-once", "issues one proposal and never retries", AllLearn::kName,
                           "Propose")
        .metric("proposals", "proposals started with a new number");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::simple_paxos
