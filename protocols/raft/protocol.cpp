// Raft's entry in the registry.
#include "protocols/raft/service_form.h"
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/raft/administrator.h"
#include "protocols/raft/definition.h"
#include "protocols/raft/fault_points.h"
#include "protocols/raft/invariants.h"
#include "protocols/raft/measures.h"
#include "protocols/raft/mutants.h"
#include "protocols/raft/rule_invariants.h"
#include "protocols/raft/server.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::raft {

namespace {

constexpr auto kInvariants = invariants_of<Server>(
    kElectionSafety, kLeaderAppendOnly, kLogMatching, kLeaderCompleteness, kStateMachineSafety,
    rule<MemoryMatchesDisk>("once its writes are synced, a server's disk matches its memory",
                            "Ongaro 2014, sections 3.8 and 5.1"),
    rule<ElectionRules>("terms, votes and pre-votes follow Raft's election rules",
                        "Ongaro 2014, sections 3.4, 3.6.1, 4.2.3 and 9.6"),
    rule<FollowerRules>("a follower stores, commits and acknowledges what its leader has sent",
                        "Ongaro 2014, sections 3.5 and 5.1"),
    rule<ReplicationRules>(
        "a leader's match indexes are accurate, and determine what it commits",
        "Ongaro 2014, sections 3.5 and 3.6.2"),
    rule<LeadershipRules>(
        "reads and leases rely only on heartbeat rounds acknowledged by a majority",
        "Ongaro 2014, section 6.4"),
    rule<MembershipRules>("each server uses the latest configuration in its log, and membership "
                          "changes are safe",
                          "Ongaro 2014, chapter 4"),
    rule<StateMatchesLog>(
        "state machines and snapshots match the result of replaying the log",
        "Ongaro 2014, sections 5.1 and 6.3"),
    rule<ClientRules>("only a leader that is not transferring its leadership accepts requests",
                      "Ongaro 2014, sections 3.10 and 6.2"),
    liveness<CaughtUp>("after the recovery phase, every live member has applied the leader's log, "
                       "and no membership change or transfer is pending",
                       "Ongaro 2014, sections 3.5, 3.10 and 4.2"));

constexpr std::string_view kElection = ElectionSafety::kName;
constexpr std::string_view kComplete = LeaderCompleteness::kName;
constexpr std::string_view kSafe = StateMachineSafety::kName;
constexpr std::string_view kLinearizable = "linearizable";
constexpr std::string_view kProgress = "progress";

constexpr std::array kMutants = {
    MutantInfo{"votes-twice", "votes for every candidate in a term", kElection, kMake<VotesTwice>,
               "RequestVote"},
    MutantInfo{"forgets-vote", "forgets its vote on restart", kElection, kMake<ForgetsVote>,
               "boot"},
    MutantInfo{"clears-vote", "forgets its vote when it steps down in the same term", kElection,
               kMake<ClearsVote>, "AppendEntries"},
    MutantInfo{"counts-old-votes", "counts votes from an earlier term", kElection,
               kMake<CountsOldVotes>, "RequestVoteReply"},
    MutantInfo{"counts-votes-twice", "counts a duplicated vote twice", kElection,
               kMake<CountsVotesTwice>, "RequestVoteReply"},
    MutantInfo{"trusts-lost-tail", "does not detect that its disk lost the tail of the log",
               kComplete, kMake<TrustsLostTail>, "boot"},
    MutantInfo{"trusts-damage", "restarts from a damaged disk and ignores the damage", kComplete,
               kMake<TrustsDamage>, "boot"},
    MutantInfo{"commits-old-terms", "commits entries of earlier terms by counting replicas",
               kComplete, kMake<CommitsOldTerms>, "AppendEntriesReply"},
    MutantInfo{"acknowledges-early", "commits an entry before a majority has stored it", kComplete,
               kMake<AcknowledgesEarly>, "LogSynced"},
    MutantInfo{"commits-the-mode",
               "sets the commit index to the most frequent match index instead of the median",
               kComplete, kMake<CommitsTheMode>, "LogSynced"},
    MutantInfo{"counts-learners", "counts learners towards the commit quorum", kComplete,
               kMake<CountsLearners>, "AppendEntriesReply"},
    MutantInfo{"counts-unsynced", "responds before the leader's own disk has synced", kComplete,
               kMake<CountsUnsynced>, "LogSynced"},
    MutantInfo{"truncates-always", "truncates its log on a stale AppendEntries", kComplete,
               kMake<TruncatesAlways>, "AppendEntries"},
    MutantInfo{"commits-unverified",
               "advances its commit index past the entries that the leader's message has verified",
               kSafe, kMake<CommitsUnverified>, "AppendEntries"},
    MutantInfo{"leads-on", "remains leader after it adopts a higher term from a heartbeat",
               kElection, kMake<LeadsOn>, "AppendEntries"},
    MutantInfo{"accepts-during-transfer", "accepts requests while it transfers its leadership",
               ClientRules::kName, kMake<AcceptsDuringTransfer>, "Request"},
    MutantInfo{"applies-twice", "applies a duplicated command again", kLinearizable,
               kMake<AppliesTwice>, "Request"},
    MutantInfo{"reads-locally", "serves reads without confirming that it is still the leader",
               kLinearizable, kMake<ReadsLocally>, "Request"},
    MutantInfo{"echoes-old-round",
               "echoes the round number when it rejects a heartbeat from an old term",
               kLinearizable, kMake<EchoesOldRound>, "AppendEntries"},
    MutantInfo{"lease-without-drift", "ignores clock drift when it computes its lease",
               kLinearizable, kMake<LeaseWithoutDrift>, "Request"},
    MutantInfo{"changes-before-no-op",
               "changes the membership before an entry from its own term is committed", kComplete,
               kMake<ChangesBeforeNoOp>, "ChangeServer"},
    MutantInfo{"snapshot-drops-sessions", "omits client sessions from its snapshots", kLinearizable,
               kMake<SnapshotDropsSessions>, "TakeSnapshot"},
    MutantInfo{"snapshot-loses-term", "forgets the term of a snapshot's last entry", kComplete,
               kMake<SnapshotLosesTerm>, "TakeSnapshot"},
    MutantInfo{"stands-at-once", "starts an election without a pre-vote", kProgress,
               kMake<StandsAtOnce>, "ElectionTimeout"},
    MutantInfo{"leads-alone", "remains leader when no majority responds", kProgress,
               kMake<LeadsAlone>, "HeartbeatTimeout"},
    MutantInfo{"ignores-old-pre-votes", "does not respond to pre-vote requests from an older term",
               kProgress, kMake<IgnoresOldPreVotes>, "RequestVote"},
    MutantInfo{"stands-aside",
               "stops starting elections once a membership change removes it, even if the change "
               "is not committed",
               "recovery", kMake<StandsAside>, "ElectionTimeout"},
    MutantInfo{"follower-reads-early",
               "serves a read at a follower before it applies the read index", kLinearizable,
               kMake<FollowerReadsEarly>, "ReadIndexReply"},
    MutantInfo{"witness-leads", "lets a witness become the leader", kLinearizable,
               kMake<WitnessLeads>, "ElectionTimeout"},
    MutantInfo{"trails-for-all",
               "sends no snapshot to a follower that is behind its trailing entries",
               CaughtUp::kName, kMake<TrailsForAll>, "AppendEntriesReply"},
};

constexpr VariantInfo::Setting kPreVote = setting("pre_vote", true);
constexpr VariantInfo::Setting kCheckQuorum = setting("check_quorum", true);
constexpr VariantInfo::Setting kReadIndex = setting("read_index", true);
constexpr VariantInfo::Setting kLeaseReads = setting("lease_reads", true);

constexpr std::array kPreVoteOnly = {kPreVote};
constexpr std::array kCheckQuorumOnly = {kCheckQuorum};
constexpr std::array kStable = {kPreVote, kCheckQuorum};
constexpr std::array kReadIndexOnly = {kReadIndex};
constexpr std::array kLeases = {kPreVote, kCheckQuorum, kLeaseReads};
constexpr std::array kAll = {kPreVote,
                             kCheckQuorum,
                             kReadIndex,
                             setting("snapshot_entries", 200),
                             setting("session_timeout", 60_s),
                             setting("disk_stall_timeout", 2_s)};

constexpr std::array kVariants = {
    VariantInfo{"pre-vote", "servers run a pre-vote before each election (section 9.6)",
                kPreVoteOnly},
    VariantInfo{"check-quorum",
                "a leader without a majority steps down, and servers with a live leader refuse to "
                "vote (sections 4.2.3, 6.2)",
                kCheckQuorumOnly},
    VariantInfo{"stable", "pre-vote and check-quorum, as recommended for production", kStable,
                true},
    VariantInfo{"read-index", "reads bypass the log (section 6.4)", kReadIndexOnly},
    VariantInfo{"lease", "the variant `stable` with lease-based reads (section 6.4.1)", kLeases},
    VariantInfo{"full",
                "the variant `stable` with ReadIndex, snapshots, session expiry, and step-down on "
                "a stalled disk",
                kAll},
};

constexpr std::array kMeasures = {
    measure<TimeToElect>("time_to_elect",
                         "time from the leader's crash until all other servers have received a "
                         "message from a new leader",
                         "Ongaro and Ousterhout 2014, section 9.3", MeasureKind::kTime),
    measure<NoElection>("no_election", "whether the run ended without a leader being elected",
                        "Ongaro and Ousterhout 2014, section 9.3", MeasureKind::kYesOrNo),
    measure<SplitVote>("split_vote", "whether the first election needed more than one term",
                       "Ongaro 2014, section 9.2", MeasureKind::kYesOrNo),
};

/// Elections are rounds of one timeout each at the most; one fails where votes split or messages
/// are lost, and twenty in a row do not. That is, if a round is long enough for two messages and
/// two disk writes at their slowest, and no follower stands because one heartbeat was slower than
/// the one before: "broadcast time << election timeout" (section 3.9). Eight rounds are enough if
/// no message is lost and the timeouts are spread so widely that votes rarely split (section 9.2).
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world,
                                 bool /*asked*/) {
  const auto parameters = bind_parameters<Parameters>(values);
  const Range<Duration> timeout = parameters.election_timeout;
  // The leader's clock may be slow while a follower's is fast.
  const std::int64_t drift = world.clocks.drift_ppb / 1'000'000;  // in thousandths
  const Duration heartbeat = parameters.heartbeat * (1'000 + drift) / (1'000 - drift);
  const auto bound = leader_within(timeout, heartbeat, world);
  const NetworkConfig& network = world.network;
  const bool is_reliable = !network.loss && !network.corrupt && network.links.empty() &&
                           !network.streams && !world.fault_points.chance;
  const Duration vote = slowest_message(world) + world.disk.sync.max;
  if (!bound || !is_reliable || vote * 6 > timeout.max - timeout.min) return bound;
  return timeout.max * kFewElections + world.disk.restart;
}

/// A server that reaches only some others, or only in one direction, can block elections or depose
/// leaders. Pre-vote and check-quorum together prevent that (sections 6.2 and 9.6).
std::optional<Duration> serves_through(std::span<const Value> values, const FaultInfo& kind) {
  using namespace faults;
  const auto parameters = bind_parameters<Parameters>(values);
  if (&kind == &kIsolate || &kind == &kPause) return Duration{};
  if (&kind == &kDiskSlow && parameters.disk_stall > Duration{}) return parameters.disk_stall;
  if (kind.cuts && parameters.pre_vote && parameters.check_quorum && parameters.witnesses == 0) {
    return parameters.election_timeout.max;
  }
  return std::nullopt;
}

/// Of any configuration that somebody knows.
ServerSet members(const World& world) {
  ServerSet all;
  const Servers<Server> servers(world);
  for (std::uint32_t i = 1; i <= servers.count(); ++i) {
    if (const Server* s = servers[{i}]) all = all | s->configuration().members();
  }
  return all;
}

/// Section 4.2.3: a removed server receives no heartbeats, so it stands again and again.
faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  const auto p = bind_parameters<Parameters>(d.parameters);
  using faults::Need;
  std::vector<Need> needs;
  if (p.witnesses > 0) {  // A witness votes only for a server that has kept up with it.
    needs = {Need::majority("the cluster", faults::server_range(1, d.nodes)),
             {"the group with the data", faults::server_range(1, d.nodes - p.witnesses), 1,
              Need::Survivor::kInSync}};
  }
  return {.needs = needs,
          .first_members = p.voters,
          .removed_members_disrupt = !p.pre_vote && !p.check_quorum,
          .needs_all_to_start = p.witnesses > 0,
          .assumes = p.lease_reads ? "bounded clock drift" : ""};
}

constexpr std::array kTopics = {
    TopicInfo{"Raft", "", "",
              "scenarios/raft/isolated-leader.yaml: the leader is isolated, the other servers "
              "elect a new leader, and no acknowledged write is lost"},
    TopicInfo{"leader election", "",
              "The servers elect one leader, and elect another when it fails. There must be at "
              "most one leader per term.",
              "scenarios/raft/rolling-crashes.yaml: leaders crash, and new ones are elected"},
};

}  // namespace

constinit const Protocol kProtocol = {
    .name = "raft",
    .title = "Raft",
    .paper =
        "Diego Ongaro and John Ousterhout: In Search of an Understandable Consensus Algorithm "
        "(USENIX ATC 2014); Diego Ongaro: Consensus: Bridging Theory and Practice (2014)",
    .about =
        "A replicated log with a strong leader. Randomised timeouts trigger elections. The leader "
        "replicates entries with AppendEntries, and commits an entry from its own term once a "
        "majority has stored the entry.",
    .workload = "kv",
    .min_nodes = 1,
    .max_nodes = ServerSet::kMost,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants.infos,
    .watches = kInvariants.watches,
    .mutants = kMutants,
    .actions = kAdministratorActions,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .validate = validate_parameters,
    .recovery = recovery,
    .make = kMake<Server>,
    .members = members,
    .topics = kTopics,
    .draws_may_repeat = true,
    .promise = {.serves_through = serves_through, .tolerance = tolerance},
    .replicate = make_service_form,
    .shown_first = "voted_for, commit_index",
};

}  // namespace seedbed::raft
