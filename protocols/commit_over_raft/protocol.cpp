// The registry's entry of two-phase commit over Raft groups.
#include "sim/protocol/protocol.h"

#include <array>

#include "protocols/commit_over_raft/invariants.h"
#include "protocols/commit_over_raft/mutants.h"
#include "protocols/raft/fault_points.h"
#include "protocols/two_phase_commit/fault_points.h"
#include "sim/chaos/fault.h"
#include "sim/protocol/tolerance.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::commit_over_raft {

namespace {

constexpr std::array kRoles = {RoleInfo{"coordinator", "coordinators"},
                               RoleInfo{"participant", "participants"},
                               RoleInfo{"backup", "backups"}};

using Agreement = OfGroups<tpc::Agreement<Member>>;
using Unanimity = OfGroups<tpc::Unanimity<Member>>;
using VotesSurvive = OfGroups<tpc::VotesSurvive<Member>>;
using LocksHeld = OfGroups<tpc::LocksHeld<Member>>;

constexpr std::array kInvariants = {
    InvariantInfo{
        Agreement::kName,
        "no two groups reach different outcomes for a transaction, even across leader changes",
        "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC1, AC2)"},
    InvariantInfo{Unanimity::kName, "a transaction commits only if every participant voted yes",
                  "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC3)"},
    InvariantInfo{VotesSurvive::kName,
                  "a group that voted yes retains a committed transaction until the group has "
                  "committed it locally",
                  "Corbett et al. 2012, section 4.2.1"},
    InvariantInfo{LocksHeld::kName,
                  "the keys written by an in-doubt transaction stay locked until the decision",
                  "Bernstein, Hadzilacos, Goodman 1987, section 3.4 (strict two-phase locking)"},
    InvariantInfo{OneJournal::kName,
                  "the members of a group read the same records in the same order",
                  "Corbett et al. 2012, section 2.1; Ongaro and Ousterhout 2014, section 5.4.3"},
    tpc::kTwoPhaseLocking,
    tpc::kTransactionsFinish,
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Member, Agreement, VotesSurvive, Unanimity, LocksHeld, OneJournal,
                OfGroups<tpc::TwoPhaseLocking<Member>>, TransactionsFinish>};

constexpr std::array kMutants = {
    MutantInfo{"votes-early", "votes yes before its group has replicated the prepare record",
               VotesSurvive::kName, kMake<VotesEarly>, "Prepare"},
    MutantInfo{"decides-early",
               "sends a decision before its group has replicated the decision record",
               Agreement::kName, kMake<DecidesEarly>, "Vote"},
    MutantInfo{"speaks-at-once",
               "serves requests as soon as it is elected, before it has read the whole journal",
               Agreement::kName, kMake<SpeaksAtOnce>, "AppendEntriesReply"},
    MutantInfo{"reads-ahead", "reads uncommitted log entries as a follower", OneJournal::kName,
               kMake<ReadsAhead>, "AppendEntries"},
    MutantInfo{"answers-alone",
               "answers an inquiry about an unknown transaction without confirming that it is "
               "still the leader",
               Agreement::kName, kMake<AnswersAlone>, "Inquiry"},
    MutantInfo{"releases-early", "releases its locks when it votes", LocksHeld::kName,
               kMake<ReleasesEarly>, "Prepare"},
    MutantInfo{"counts-majority", "commits when a majority of the participants has voted yes",
               Unanimity::kName, kMake<CountsMajority>, "Vote"},
};

constexpr std::array kMetrics = {
    MetricInfo{"commits", "transactions that a coordinator decided to commit"},
    MetricInfo{"aborts", "transactions that a coordinator decided to abort"},
    MetricInfo{"no_votes", "votes to abort, for example because a precondition failed"},
    MetricInfo{"deaths",
               "transactions aborted because an older transaction held the lock (wait-die)"},
    MetricInfo{"vote_timeouts", "coordinator timeouts while waiting for work or votes"},
    MetricInfo{"inquiries", "inquiries by in-doubt participants"},
    MetricInfo{"forced_writes", "log records that were forced before the protocol continued"},
    MetricInfo{"lazy_writes", "log records that were written without being forced"},
    MetricInfo{"marks", "markers that a leader replicated to confirm its leadership"},
    MetricInfo{"takeovers", "times a member took over as its group's active leader"},
    MetricInfo{"elections", "elections started"},
};

constexpr std::array kPresumedAbort = {setting("presumed_abort", true)};
constexpr std::array kVariants = {
    VariantInfo{"presumed-abort", "aborts are neither forced to the log nor acknowledged",
                kPresumedAbort},
};

/// Raft's, but for those about snapshots: there are none.
constexpr std::array kFaultPoints = [] {
  namespace commit = tpc::fault_points;
  std::array<FaultPointInfo, commit::kAll.size() + 5> points{};
  std::size_t count = 0;
  for (const FaultPointInfo& point : commit::kAll) points[count++] = point;
  for (const FaultPointInfo& point : raft::fault_points::kAll) {
    const bool ours = point.name == raft::fault_points::kLongTimeout ||
                      point.name == raft::fault_points::kShortTimeout ||
                      point.name == raft::fault_points::kEarlyHeartbeat ||
                      point.name == raft::fault_points::kOneEntry ||
                      point.name == raft::fault_points::kNoFollowUp;
    if (ours) points[count++] = point;
  }
  return points;
}();

std::string_view validate(std::span<const Value> values, std::uint32_t groups) {
  const auto parameters = bind_parameters<Parameters>(values);
  if (parameters.coordinators >= groups) {
    return "coordinators must be less than the number of groups, so that at least one group holds "
           "data";
  }
  return raft::complaint(parameters.replication());
}

/// The groups elect their leaders at the same time, and then two-phase commit recovers.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto parameters = bind_parameters<Parameters>(values);
  const auto leader = leader_within(parameters.election_timeout, parameters.heartbeat, world);
  const auto locks = tpc::locks_released_within(parameters.commit(), world);
  return leader && locks ? std::optional(*leader + *locks) : std::nullopt;
}

faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  using namespace faults;
  std::vector<Need> needs;
  for (std::uint32_t last = 0; const std::uint32_t size : d.groups) {
    needs.push_back(Need::majority("a group", server_range(last + 1, last + size)));
    last += size;
  }
  return {.needs = needs};
}

void use_groups(ProcessBase& process, std::span<const std::uint32_t> sizes) {
  static_cast<Member&>(process).use_groups(std::make_shared<const Groups>(sizes));
}

/// What Raft rules out: a server cannot know that its disk is a new one, or that a sync lied.
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kWipe, &faults::kSyncLies};

constexpr std::array kTopics = {
    TopicInfo{"two-phase commit over Raft", "", "",
              "scenarios/commit_over_raft/not-blocked.yaml: a coordinator is killed, and the next "
              "leader of its group finishes its transactions"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "commit_over_raft",
    .title = "Two-phase commit over Raft groups",
    .paper =
        "James Corbett et al.: Spanner: Google's Globally-Distributed Database (OSDI 2012); "
        "C. Mohan, Bruce Lindsay, Ron Obermarck: Transaction Management in the R* Distributed "
        "Database Management System (ACM TODS 1986); Diego Ongaro, John Ousterhout: In Search of "
        "an Understandable Consensus Algorithm (USENIX ATC 2014)",
    .about =
        "Two-phase commit in which each coordinator and each participant is a Raft group (see "
        "`groups`). Each leader acts on behalf of its group and is replaced if it fails, so a "
        "crash leaves a transaction in doubt only until the next election.",
    .workload = "txn",
    .min_nodes = 2,
    .max_nodes = ServerSet::kMost,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .actions = {},
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = kFaultPoints,
    .measures = {},
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Member>,
    .use_groups = use_groups,
    .topics = kTopics,
    .promise = {.tolerance = tolerance},
};

}  // namespace seedbed::commit_over_raft
