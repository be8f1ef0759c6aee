// The registry's entry of two-phase commit over Raft groups.
#include "sim/protocol/protocol.h"

#include <algorithm>
#include <array>

#include "protocols/commit_over_raft/invariants.h"
#include "protocols/commit_over_raft/mutants.h"
#include "protocols/raft/fault_points.h"
#include "protocols/raft/service_form.h"
#include "protocols/two_phase_commit/fault_points.h"
#include "sim/protocol/design/builder.h"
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

template <class I>
constexpr Invariant<I> like(const InvariantInfo& info) {
  return {info.about, info.source, info.at_end, info.kind};
}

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

/// Those of both protocols, except the one about Raft's own clients.
constexpr std::array kFaultPoints = [] {
  std::array<FaultPointInfo, tpc::fault_points::kAll.size() + raft::fault_points::kAll.size() - 1>
      points{};
  std::ranges::copy_if(
      raft::fault_points::kAll, std::ranges::copy(tpc::fault_points::kAll, points.begin()).out,
      [](const FaultPointInfo& point) { return point.name != raft::fault_points::kNoHint; });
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

constexpr std::array kTopics = {
    TopicInfo{"two-phase commit over Raft", "", "",
              "scenarios/commit_over_raft/not-blocked.yaml: a coordinator is killed, and the next "
              "leader of its group finishes its transactions"},
};

constexpr Protocol kDescription = {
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
    .variants = kVariants,
    .roles = kRoles,
    .metrics = kMetrics,
    .fault_points = kFaultPoints,
    .validate = validate,
    .recovery = recovery,
    .topics = kTopics,
    .shown_first = "site.in_doubt, site.open, site.locks",
};

constexpr auto kDesign =
    define_design<Parameters>(kDescription)
        .component<Member>("site", "runs two-phase commit while its server leads the group",
                           {.needs = Needs::kOne})
        .group_service<Journal>("journal", "stores the records of a group", raft::kProtocol)
        .invariants<Member>(
            Invariant<Agreement>{"no two groups reach different outcomes for a transaction, even "
                                 "across leader changes",
                                 "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC1, AC2)"},
            Invariant<VotesSurvive>{"a group that voted yes retains a committed transaction until "
                                    "the group has committed it locally",
                                    "Corbett et al. 2012, section 4.2.1"},
            Invariant<Unanimity>{"a transaction commits only if every participant voted yes",
                                 "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC3)"},
            Invariant<LocksHeld>{
                "the keys written by an in-doubt transaction stay locked until the decision",
                "Bernstein, Hadzilacos, Goodman 1987, section 3.4 (strict two-phase locking)"},
            Invariant<OneJournal>{
                "the members of a group read the same records in the same order",
                "Corbett et al. 2012, section 2.1; Ongaro and Ousterhout 2014, section 5.4.3"},
            like<OfGroups<tpc::TwoPhaseLocking<Member>>>(tpc::kTwoPhaseLocking),
            like<TransactionsFinish>(tpc::kTransactionsFinish))
        .mutant<VotesEarly>("votes-early",
                            "votes yes before its group has replicated the prepare record",
                            VotesSurvive::kName, "Prepare")
        .mutant<DecidesEarly>(
            "decides-early", "sends a decision before its group has replicated the decision record",
            Agreement::kName, "Vote")
        .mutant<SpeaksAtOnce>(
            "speaks-at-once",
            "serves requests as soon as it is elected, before it has read the whole journal",
            Agreement::kName, "LeaderChange")
        .mutant<ReadsAhead>("reads-ahead", "keeps its uncommitted records when it is deposed",
                            OneJournal::kName, "LeaderChange")
        .mutant<AnswersAlone>("answers-alone",
                              "answers an inquiry about an unknown transaction without confirming "
                              "that it is still the leader",
                              Agreement::kName, "Inquiry")
        .mutant<ReleasesEarly>("releases-early", "releases its locks when it votes",
                               LocksHeld::kName, "Prepare")
        .mutant<CountsMajority>("counts-majority",
                                "commits when a majority of the participants has voted yes",
                                Unanimity::kName, "Vote");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDesign;

}  // namespace seedbed::commit_over_raft
