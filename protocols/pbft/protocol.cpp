// PBFT's entry in the registry.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/pbft/forger.h"
#include "protocols/pbft/invariants.h"
#include "protocols/pbft/mutants.h"
#include "protocols/pbft/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::pbft {

namespace {

constexpr std::string_view kPaper = "Castro and Liskov 1999, Practical Byzantine Fault Tolerance";

constexpr std::array kRoles = {RoleInfo{"primary", "primaries", "leader", "leaders"},
                               RoleInfo{"backup", "backups", "follower", "followers"},
                               RoleInfo{"changing", "replicas in a view change"}};

constexpr std::array kTraitors = {
    TraitorInfo{
        "lies",
        "sends incorrect results to clients, and forges client requests when it is the primary",
        kMake<Liar>},
    TraitorInfo{"false-proofs", "sends views, commits, states and requests with invalid proofs",
                kMake<Forger>},
};

std::string_view validate(std::span<const Value> values, std::uint32_t /*nodes*/) {
  const auto p = bind_parameters<Parameters>(values);
  return p.window < 2 * p.checkpoint ? "window must be at least twice checkpoint; otherwise the "
                                       "log fills before a checkpoint is stable"
                                     : "";
}

/// There is no guarantee if a request's five message delays and their fsyncs can exceed the
/// timeout.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const Duration timeout = bind_parameters<Parameters>(values).timeout;
  if (slowest_message(world) * 5 + world.disk.sync.max * 4 >= timeout) return std::nullopt;
  return timeout * 20 + world.disk.restart + after_stalled_streams(world);
}

std::uint32_t believes(std::uint32_t nodes) { return Quorum::max_faulty(nodes) + 1; }

constexpr std::array kTopics = {
    TopicInfo{
        "PBFT", "practical Byzantine fault tolerance, Byzantine state machine replication", "",
        "scenarios/pbft/lying-primary.yaml: a Byzantine primary is replaced by a view change"},
};

constexpr Protocol kDescription = {
    .name = "pbft",
    .title = "PBFT: a Byzantine fault tolerant replicated log",
    .paper = "Miguel Castro, Barbara Liskov: Practical Byzantine Fault Tolerance (OSDI 1999)",
    .about =
        "Up to f of 3f + 1 replicas may be Byzantine. The primary proposes an order for batches of "
        "requests, and a batch is executed after two all-to-all rounds of votes, each with a "
        "quorum of more than two thirds. Clients wait for f + 1 matching replies.",
    .workload = "kv",
    .min_nodes = 4,
    .max_nodes = ServerSet::kMost,
    .roles = kRoles,
    .validate = validate,
    .recovery = recovery,
    .topics = kTopics,
    .traitors = kTraitors,
    .believes = believes,
    .draws_may_repeat = true,
};

constexpr auto kDefinition =
    define_protocol<Replica>(kDescription)
        // A replica depends on its disk to remember its votes.
        .exclude(faults::kDataLoss)
        .invariants(
            Invariant<Agreement>{"no two honest replicas execute different batches at the same "
                                 "sequence number, and no honest replica prepares a different "
                                 "batch for that sequence number in a later view",
                                 kPaper},
            Invariant<OnlyAsked>{"every executed request was signed by its client", kPaper},
            rule<ProofsAreValid>("every proposal, commit, checkpoint and view that an honest "
                                 "replica accepts has a valid proof",
                                 kPaper),
            rule<PromisesAreDurable>("a replica's memory and disk hold the same votes, and no vote "
                                     "is sent before it is durable",
                                     kPaper),
            Invariant<CaughtUp>{
                "a replica with pending requests eventually catches up with the other replicas",
                kPaper, true, InvariantKind::kLiveness})
        .mutant<HalfIsEnough>("half-is-enough", "accepts half of the replicas as a quorum",
                              Agreement::kName, "PrePrepare")
        .mutant<ExecutesWhenPrepared>("executes-when-prepared",
                                      "executes a request before a quorum has prepared it",
                                      Agreement::kName, "Prepare")
        .mutant<StartsAlone>("starts-alone",
                             "a new primary starts its view using only its own certificates",
                             Agreement::kName, "Impatient")
        .mutant<TrustsThePrimary>("trusts-the-primary",
                                  "accepts a request that no client has signed", OnlyAsked::kName,
                                  "PrePrepare")
        .mutant<ForgetsItsPromises>("forgets-its-promises", "restarts without reading its disk",
                                    PromisesAreDurable::kName, "boot")
        .mutant<IgnoresLaggards>("ignores-laggards", "sends no proofs to a lagging replica",
                                 CaughtUp::kName, "Behind")
        .metric("view_changes", "number of times that a replica started a view change")
        .metric("views", "number of views that a new primary started")
        .metric("batches", "number of batches that primaries proposed")
        .metric("retransmissions", "number of times that a replica retransmitted its messages");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::pbft
