// Three-phase commit's entry in the registry.
#include "sim/protocol/protocol.h"

#include <algorithm>
#include <array>

#include "protocols/three_phase_commit/mutants.h"
#include "protocols/three_phase_commit/terminator.h"
#include "protocols/two_phase_commit/invariants.h"
#include "protocols/two_phase_commit/liveness_invariants.h"
#include "protocols/two_phase_commit/lock_invariants.h"
#include "protocols/two_phase_commit/log_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/protocol/tolerance.h"

namespace seedbed::three_phase_commit {

namespace {

constexpr std::array kRoles = {RoleInfo{"coordinator", "coordinators"},
                               RoleInfo{"participant", "participants"}};

using Agreement = tpc::Agreement<Site>;
using Unanimity = tpc::Unanimity<Site>;
using VotesSurvive = tpc::VotesSurvive<Site>;
using LocksHeld = tpc::LocksHeld<Site>;
using WriteAheadLog = tpc::WriteAheadLog<Site, tpc::DecisionLog::kAtCoordinator, PreCommit,
                                         PreCommitAck, tpc::ParticipantTimeout>;

/// Participants end a transaction without its coordinator: one timeout each to notice, to poll and
/// to precommit the others.
struct ByTermination {
  static constexpr int kRounds = 3;
  /// Section 7.5: after a total failure, all nodes must be back, with participants in one phase.
  static bool may_block(const Servers<Site>& servers, const TxnId& txn, const Site::Local& local) {
    const auto is_in_the_way = [&](NodeId n) {
      if (servers[n] == nullptr) return true;
      const Site::Local* theirs = tpc::entry_of(servers[n]->locals(), txn);
      return theirs != nullptr && tpc::is_in_doubt(theirs->phase) && theirs->phase != local.phase;
    };
    return local.recovered && (servers[txn.coordinator] == nullptr ||
                               std::ranges::any_of(local.participants, is_in_the_way));
  }
};
using TransactionsFinish = tpc::TransactionsFinish<Site, ByTermination>;

/// The protocol is nonblocking only while some node of a transaction has not crashed (Skeen 1981).
faults::Tolerance tolerance(const Deployment&, const WorldConfig&) { return {.most_stops = 1}; }

constexpr std::array kInvariants = {
    InvariantInfo{Agreement::kName,
                  "no two nodes reach different outcomes for a transaction, even across crashes",
                  "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC1, AC2)"},
    InvariantInfo{Unanimity::kName, "a transaction commits only if every participant voted yes",
                  "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC3)"},
    InvariantInfo{VotesSurvive::kName,
                  "a participant that voted yes retains a committed transaction until the local "
                  "commit is complete",
                  "Skeen 1981, section 2"},
    InvariantInfo{LocksHeld::kName,
                  "the keys written by an in-doubt transaction stay locked until the decision",
                  "Bernstein, Hadzilacos, Goodman 1987, section 3.4 (strict two-phase locking)"},
    tpc::kTwoPhaseLocking,
    tpc::kWriteAheadLog,
    tpc::kTransactionsFinish,
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Site, Agreement, VotesSurvive, Unanimity, LocksHeld, tpc::TwoPhaseLocking<Site>,
                WriteAheadLog, TransactionsFinish>};

constexpr std::array kMutants = {
    MutantInfo{"skips-precommit", "commits as soon as all participants have voted yes",
               Agreement::kName, kMake<SkipsPrecommit>, "Vote"},
    MutantInfo{"forgets-commit", "forgets a transaction that was committed without its coordinator",
               Agreement::kName, kMake<ForgetsCommit>, "StateRequest"},
    MutantInfo{"counts-half", "proceeds when half of the participants have voted yes",
               Unanimity::kName, kMake<CountsHalf>, "Vote"},
    MutantInfo{"votes-unforced", "votes yes before its prepare record is durable",
               VotesSurvive::kName, kMake<VotesUnforced>, "Prepare"},
    MutantInfo{"releases-early", "releases its locks when it votes", LocksHeld::kName,
               kMake<ReleasesEarly>, "Prepare"},
};

constexpr std::array kMetrics = {
    MetricInfo{"commits", "transactions that a coordinator decided to commit"},
    MetricInfo{"aborts", "transactions that a coordinator decided to abort"},
    MetricInfo{"no_votes", "votes to abort, for example because a precondition failed"},
    MetricInfo{"terminations",
               "number of times that a participant started the termination protocol"},
    MetricInfo{"deaths",
               "transactions aborted because an older transaction held the lock (wait-die)"},
    MetricInfo{"vote_timeouts", "coordinator timeouts while waiting for work or votes"},
    MetricInfo{"inquiries", "inquiries by in-doubt participants"},
    MetricInfo{"forced_writes", "log records that were forced before the protocol continued"},
    MetricInfo{"lazy_writes", "log records that were written without being forced"},
};

/// It is made for crashes, on a network that loses nothing, and where who does not answer in time
/// has crashed: see the scenario split-3pc for what becomes of it in a partition.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe,        &faults::kSyncLies,   &faults::kLoseTail,  &faults::kPause,
    &faults::kSlow,        &faults::kIsolate,    &faults::kPartition, &faults::kOneWay,
    &faults::kCut,         &faults::kFlap,       &faults::kSwizzle,   &faults::kLoss,
    &faults::kDelay,       &faults::kReorder,    &faults::kCorrupt,   &faults::kBandwidth,
    &faults::kClockFreeze, &faults::kClockDrift, &faults::kDiskSlow,  &faults::kDiskFull,
    &faults::kDiskError,
};

constexpr std::string_view kWeatherBeyondItsModel[] = {
    "network.latency", "network.loss",    "network.order", "network.reorder", "network.corrupt",
    "clocks",          "cpu.per_message", "disk.sync",     "disk.bandwidth",
};

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto parameters = bind_parameters<Parameters>(values);
  if (parameters.coordinators >= nodes)
    return "coordinators must be less than the number of nodes, so that at least one node holds "
           "data";
  if (parameters.termination_timeout < parameters.vote_timeout * 2) {
    return "termination_timeout must be at least twice vote_timeout, or participants mistake a "
           "waiting coordinator for a crashed one";
  }
  return "";
}

/// The termination protocol frees the locks of a crashed coordinator's transactions. Requests for
/// other keys are served meanwhile.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto parameters = bind_parameters<Parameters>(values);
  return tpc::locks_released_within({.vote_timeout = parameters.vote_timeout,
                                     .inquiry_timeout = parameters.termination_timeout * 2},
                                    world);
}

constexpr std::array kTopics = {
    TopicInfo{"three-phase commit", "3PC", "",
              "scenarios/three_phase_commit/not-blocked.yaml: the coordinator is killed, and the "
              "participants finish its transactions"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "three_phase_commit",
    .title = "Three-phase commit",
    .paper =
        "Dale Skeen: Nonblocking Commit Protocols (SIGMOD 1981); Philip Bernstein, Vassos "
        "Hadzilacos, Nathan Goodman: Concurrency Control and Recovery in Database Systems (1987)",
    .about =
        "Two-phase commit with an extra precommit phase, which informs every participant that the "
        "vote was unanimous. The participants can therefore finish a transaction whose coordinator "
        "has crashed. The protocol assumes a reliable network: a partition can cause nodes to "
        "reach different decisions.",
    .workload = "txn",
    .min_nodes = 2,
    .parameters = kParametersOf<Parameters>,
    .variants = {},
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .actions = {},
    .beyond_its_model = kBeyondItsModel,
    .weather_beyond_its_model = kWeatherBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = {},
    .measures = {},
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Site>,
    .topics = kTopics,
    .needs_every_server = true,
    .draws_may_repeat = true,
    .promise = {.tolerance = tolerance},
};

}  // namespace seedbed::three_phase_commit
