// PBFT's entry in the registry.
#include "protocols/protocol.h"

#include <array>

#include "protocols/pbft/forger.h"
#include "protocols/pbft/invariants.h"
#include "protocols/pbft/mutants.h"
#include "protocols/pbft/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::pbft {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::string_view kPaper = "Castro and Liskov 1999, Practical Byzantine Fault Tolerance";

constexpr std::array kRoles = {RoleInfo{"primary", "primaries", "leader", "leaders"},
                               RoleInfo{"backup", "backups", "follower", "followers"},
                               RoleInfo{"changing", "those that ask for another view"}};

constexpr std::array kInvariants = {
    InvariantInfo{Agreement::kName,
                  "no two loyal replicas execute different requests under one number, nor prepare "
                  "in a later view what differs from it",
                  kPaper},
    InvariantInfo{OnlyAsked::kName, "nothing is executed that no client has asked for", kPaper},
    InvariantInfo{ProofsAreValid::kName,
                  "every proposal, commit, checkpoint and view that an honest replica accepts has "
                  "a valid proof",
                  kPaper, false, InvariantKind::kRule},
    InvariantInfo{PromisesAreDurable::kName,
                  "a replica's memory and disk hold the same promises, and no vote leaves before "
                  "it is durable",
                  kPaper, false, InvariantKind::kRule},
    InvariantInfo{CaughtUp::kName, "a replica with unfinished work does not stay behind the others",
                  kPaper, true, InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Replica, Agreement, OnlyAsked, ProofsAreValid, PromisesAreDurable, CaughtUp>};

constexpr std::array kMutants = {
    MutantInfo{"half-is-enough", "takes half of the replicas for a quorum", Agreement::kName,
               kMake<HalfIsEnough>, "PrePrepare"},
    MutantInfo{"executes-when-prepared", "executes a request before a quorum has prepared it",
               Agreement::kName, kMake<ExecutesWhenPrepared>, "Prepare"},
    MutantInfo{"starts-alone", "begins a view with what its primary knows, whatever others do",
               Agreement::kName, kMake<StartsAlone>, "Impatient"},
    MutantInfo{"trusts-the-primary", "accepts a request that no client has signed",
               OnlyAsked::kName, kMake<TrustsThePrimary>, "PrePrepare"},
    MutantInfo{"forgets-its-promises", "restarts without reading its disk",
               PromisesAreDurable::kName, kMake<ForgetsItsPromises>, "boot"},
    MutantInfo{"ignores-laggards", "sends no proofs to a replica that is behind", CaughtUp::kName,
               kMake<IgnoresLaggards>, "Behind"},
};

constexpr std::array kTraitors = {
    TraitorInfo{"lies",
                "answers clients what is not so, and as primary makes up requests in their names",
                kMake<Liar>},
    TraitorInfo{"false-proofs", "sends views, commits, states and requests whose proofs are false",
                kMake<Forger>},
};

constexpr std::array kMetrics = {
    MetricInfo{"view_changes", "times that a replica asked for another view"},
    MetricInfo{"views", "views that began with a new primary"},
};

/// A replica keeps on its disk what it has promised.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe, &faults::kSyncLies, &faults::kLoseTail, &faults::kBitRot, &faults::kMisdirect};

std::string_view validate(std::span<const Value> values, std::uint32_t /*nodes*/) {
  const auto p = bind_parameters<Parameters>(values);
  return p.window < 2 * p.checkpoint
             ? "window must be at least twice checkpoint, or the log is full "
               "before a checkpoint is agreed on"
             : "";
}

/// No promise where a request's five messages and their syncs may outlast the timeout.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const Duration timeout = bind_parameters<Parameters>(values).timeout;
  if (slowest_message(world) * 5 + world.disk.sync.max * 4 >= timeout) return std::nullopt;
  return timeout * 20 + world.disk.restart + after_stalled_streams(world);
}

std::uint32_t believes(std::uint32_t nodes) { return Quorum::traitors(nodes) + 1; }

constexpr std::array kTopics = {
    TopicInfo{"PBFT",
              "practical Byzantine fault tolerance, state machine replication with traitors", "",
              "scenarios/pbft/lying-primary.yaml: the primary lies, and is replaced"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "pbft",
    .title = "PBFT: a replicated log among traitors",
    .paper = "Miguel Castro, Barbara Liskov: Practical Byzantine Fault Tolerance (OSDI 1999)",
    .about =
        "Of 3f + 1 replicas f may say what they like. The primary proposes an order, the others "
        "tell "
        "each other what they heard, and a request is executed once two thirds know that two "
        "thirds "
        "know it. Clients believe what f + 1 say alike.",
    .workload = "kv",
    .min_nodes = 4,
    .max_nodes = ServerSet::kMost,
    .parameters = kParametersOf<Parameters>,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Replica>,
    .topics = kTopics,
    .traitors = kTraitors,
    .believes = believes,
};

}  // namespace seedbed::pbft
