// Two-phase commit's entry in the registry.
#include "sim/protocol/protocol.h"

#include <array>

#include "protocols/two_phase_commit/coordinator_invariants.h"
#include "protocols/two_phase_commit/fault_points.h"
#include "protocols/two_phase_commit/invariants.h"
#include "protocols/two_phase_commit/liveness_invariants.h"
#include "protocols/two_phase_commit/lock_invariants.h"
#include "protocols/two_phase_commit/log_invariants.h"
#include "protocols/two_phase_commit/mutants.h"
#include "protocols/two_phase_commit/participant_invariants.h"
#include "protocols/two_phase_commit/site.h"
#include "sim/chaos/fault.h"

namespace seedbed::two_phase_commit {

namespace {

constexpr std::array kRoles = {RoleInfo{"coordinator", "coordinators"},
                               RoleInfo{"participant", "participants"}};

constexpr std::array kInvariants = {
    InvariantInfo{Agreement<Site>::kName,
                  "no two nodes reach different outcomes for a transaction, even across crashes",
                  "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC1, AC2)"},
    InvariantInfo{Unanimity<Site>::kName,
                  "a transaction commits only if every participant voted yes",
                  "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC3)"},
    InvariantInfo{VotesSurvive<Site>::kName,
                  "a participant that voted yes retains a committed transaction until the local "
                  "commit is complete",
                  "Mohan, Lindsay, Obermarck 1986, section 2"},
    InvariantInfo{LocksHeld<Site>::kName,
                  "the keys written by an in-doubt transaction stay locked until the decision",
                  "Bernstein, Hadzilacos, Goodman 1987, section 3.4 (strict two-phase locking)"},
    InvariantInfo{
        .name = CoordinatorRules::kName,
        .about = "a coordinator decides according to the votes, and remembers the decision "
                 "until all required acknowledgements have arrived",
        .source = "Mohan, Lindsay, Obermarck 1986, sections 2 and 3",
        .kind = InvariantKind::kRule},
    InvariantInfo{
        .name = ParticipantRules::kName,
        .about = "a participant's votes, acknowledgements and responses to peers follow from its "
                 "phase",
        .source = "Mohan, Lindsay, Obermarck 1986, sections 2 and 3",
        .kind = InvariantKind::kRule},
    kTwoPhaseLocking,
    kWriteAheadLog,
    kTransactionsFinish,
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Site, Agreement<Site>, VotesSurvive<Site>, Unanimity<Site>, LocksHeld<Site>,
                CoordinatorRules, ParticipantRules, TwoPhaseLocking<Site>,
                WriteAheadLog<Site, DecisionLog::kAtCoordinator>, TransactionsFinish<Site>>};

constexpr std::string_view kAgree = Agreement<Site>::kName;

constexpr std::array kMutants = {
    MutantInfo{"votes-unforced", "votes yes before its prepare record is durable",
               VotesSurvive<Site>::kName, kMake<VotesUnforced>, "Prepare"},
    MutantInfo{"commits-lazily", "acknowledges a commit without forcing its commit record", kAgree,
               kMake<CommitsLazily>, "Decision"},
    MutantInfo{"discards-prepared", "omits in-doubt transactions from its checkpoints",
               VotesSurvive<Site>::kName, kMake<DiscardsPrepared>, "Work"},
    MutantInfo{"presumes-commit", "treats an unknown transaction as committed", kAgree,
               kMake<PresumesCommit>, "Inquiry"},
    MutantInfo{"forgets-decision", "forgets a commit that was not acknowledged", kAgree,
               kMake<ForgetsDecision>, "Recorded"},
    MutantInfo{"commits-on-timeout", "commits unilaterally when it times out in doubt", kAgree,
               kMake<CommitsOnTimeout>, "ParticipantTimeout"},
    MutantInfo{"releases-early", "releases its locks when it votes", LocksHeld<Site>::kName,
               kMake<ReleasesEarly>, "Prepare"},
    MutantInfo{"reader-aborts", "tells a peer to abort after a restart erased its read-only vote",
               kAgree, kMake<ReaderAborts>, "Inquiry"},
    MutantInfo{"counts-majority", "commits when a majority has voted yes", Unanimity<Site>::kName,
               kMake<CountsMajority>, "Vote"},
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
    MetricInfo{"checkpoints", "checkpoints that replaced a node's log"},
};

constexpr std::array kPresumedAbort = {setting("presumed_abort", true), setting("read_only", true)};
constexpr std::array kPresumedCommit = {setting("presumed_commit", true),
                                        setting("read_only", true)};
constexpr std::array kVariants = {
    VariantInfo{"presumed-abort",
                "aborts are neither forced to the log nor acknowledged; read-only participants "
                "skip phase 2",
                kPresumedAbort},
    VariantInfo{"presumed-commit",
                "commits are not acknowledged, and the coordinator forces the participant list to "
                "its log before the vote; read-only participants skip phase 2",
                kPresumedCommit},
};

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto parameters = bind_parameters<Parameters>(values);
  if (parameters.presumed_abort && parameters.presumed_commit) {
    return "presumed_abort and presumed_commit are mutually exclusive";
  }
  if (parameters.coordinators >= nodes)
    return "coordinators must be less than the number of nodes, so that at least one node holds "
           "data";
  return "";
}

std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  return recovers_within(bind_parameters<Parameters>(values), world);
}

/// There is one copy of each log: a disk that forgets what it synced takes commits with it.
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kWipe, &faults::kSyncLies,
                                                &faults::kLoseTail};

constexpr std::array kTopics = {
    TopicInfo{"two-phase commit", "2PC", "",
              "scenarios/two_phase_commit/blocked.yaml: the coordinator is killed, and "
              "participants hold their locks until the end of the run"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "two_phase_commit",
    .title = "Two-phase commit",
    .paper =
        "C. Mohan, Bruce Lindsay, Ron Obermarck: Transaction Management in the R* Distributed "
        "Database Management System (ACM TODS 1986); Jim Gray: Notes on Data Base Operating "
        "Systems (1978); Philip Bernstein, Vassos Hadzilacos, Nathan Goodman: Concurrency Control "
        "and Recovery in Database Systems (1987)",
    .about =
        "Atomic transactions across several nodes. A coordinator collects the participants' votes "
        "and decides whether to commit. A participant that has voted yes is in doubt, and holds "
        "its locks, until it receives the decision.",
    .workload = "txn",
    .min_nodes = 2,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Site>,
    .topics = kTopics,
    .needs_every_server = true,
    .draws_may_repeat = true,
    .shown_first = "state, phase, locks",
};

}  // namespace seedbed::two_phase_commit
