// The entry of single-decree Paxos in the registry.
#include "sim/protocol/builder.h"

#include <algorithm>
#include <array>

#include "protocols/synod/fault_points.h"
#include "protocols/synod/invariants.h"
#include "protocols/synod/mutants.h"
#include "protocols/synod/replica.h"
#include "protocols/synod/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::synod {

namespace {

constexpr std::array kRoles = {RoleInfo{"leader", "leaders"}, RoleInfo{"follower", "followers"},
                               RoleInfo{"observer", "observers"}};

constexpr auto kInvariants = invariants_of<Replica>(
    Invariant<Agreement>{"no two replicas learn different values for the same slot",
                         "Lamport 2001, section 2.1"},
    Invariant<Validity>{"every chosen value is a no-op or was requested by a client",
                        "Lamport 2001, section 2.1"},
    Invariant<PromisesKept>{
        "an acceptor never accepts a proposal from a round lower than the round it has "
        "promised, even after a crash",
        "Lamport 2001, section 2.2 (P1a)"},
    Invariant<OneValueARound>{"a classic round proposes at most one value per slot",
                              "Lamport 2001, section 2.2; Lamport 2006, section 3.1"},
    Invariant<ChosenByAQuorum>{"a chosen value was accepted by a quorum in one round",
                               "Lamport 2001, section 2.1; Lamport 2006, section 3.3"},
    rule<MemoryMatchesDisk>("an acceptor's state matches its journal, and promises and votes are "
                            "durable before they are sent",
                            "Lamport 2001, section 2.5"),
    rule<ProposerFollowsReplies>("a proposer proposes and decides only when it has the required "
                                 "replies to its current round",
                                 "Lamport 2001, section 2.2; Lamport 2006, section 3.2"),
    liveness<CaughtUp>(
        "after the faults end, there is one leader, and all live members have executed every slot",
        "Lamport 2001, section 2.4"));

constexpr std::array kMutants = {
    MutantInfo{"forgets-promise", "forgets its promises on restart", PromisesKept::kName,
               kMake<ForgetsPromise>, "boot"},
    MutantInfo{"accepts-below-promise", "accepts proposals of any round", PromisesKept::kName,
               kMake<AcceptsBelowPromise>, "Accept"},
    MutantInfo{"reuses-round", "retries with a round number that it has already used",
               OneValueARound::kName, kMake<ReusesRound>, "HeartbeatTimeout"},
    MutantInfo{"proposes-unsynced", "starts collision recovery before the new round is durable",
               OneValueARound::kName, kMake<ProposesUnsynced>, "Accepted"},
    MutantInfo{"ignores-accepted", "proposes its own value and ignores accepted values",
               Agreement::kName, kMake<IgnoresAccepted>, "VoteSynced"},
    MutantInfo{"fills-with-command", "fills slots with a command that no client requested",
               Validity::kName, kMake<FillsWithCommand>, "Promise"},
    MutantInfo{"small-quorum", "treats a value as chosen with one acceptance fewer than a quorum",
               ChosenByAQuorum::kName, kMake<SmallQuorum>, "VoteSynced"},
    MutantInfo{"small-fast-quorum", "treats a simple majority as a fast quorum",
               ChosenByAQuorum::kName, kMake<SmallFastQuorum>, "VoteSynced"},
    MutantInfo{"uses-members-at-once",
               "applies a membership change at the next slot instead of alpha slots later",
               ChosenByAQuorum::kName, kMake<UsesMembersAtOnce>, "Request"},
    MutantInfo{"picks-first-vote",
               "proposes the first reported vote of a fast round, even if another value may have "
               "been chosen",
               Agreement::kName, kMake<PicksFirstVote>, "Promise"},
    MutantInfo{"stays-behind", "never requests the values that it missed", CaughtUp::kName,
               kMake<StaysBehind>, "Alive"},
};

constexpr std::array kMetrics = {
    MetricInfo{"leaders", "number of times that a replica took over as the distinguished proposer"},
    MetricInfo{"rounds", "rounds that began with phase 1"},
    MetricInfo{"changes", "membership changes proposed by a leader"},
    MetricInfo{"changes_refused", "membership change requests that were rejected"},
    MetricInfo{"collisions", "fast rounds in which no value could reach a quorum"},
};

constexpr std::array kFastRounds = {setting("fast", true)};
constexpr std::array kAlpha = {setting("alpha", 16)};
constexpr std::array kVariants = {
    VariantInfo{"reconfigurable",
                "allows membership changes, with at most 16 open slots (Lamport 2001, section 3)",
                kAlpha},
    VariantInfo{"fast", "Fast Paxos: proposals go directly to the acceptors (Lamport 2006)",
                kFastRounds},
};

std::vector<NodeId> campaign(World& world, const std::vector<NodeId>& who) {
  std::vector<NodeId> asked;
  for (const NodeId n : who) {
    if (n.value > world.servers() || !world.is_up(n)) continue;
    world.inject(n, {}, ElectionTimeout{});
    asked.push_back(n);
  }
  return asked;
}
/// Asks the leader that knows most.
template <ChangeKind Kind>
std::vector<NodeId> change_members(World& world, const std::vector<NodeId>& who) {
  ServerSet members;
  for (const NodeId n : who) {
    if (n.value <= world.servers()) members.insert(n);
  }
  NodeId leader;
  Slot most = 0;
  for (std::uint32_t id = 1; id <= world.servers(); ++id) {
    const auto* r = static_cast<const Replica*>(world.process({id}));
    if (r == nullptr || r->role() != "leader" || (leader && r->chosen() <= most)) continue;
    leader = {id};
    most = r->chosen();
  }
  if (!leader || members.empty()) return {};
  world.inject(leader, {}, ChangeMembers{Kind, members.bits});
  return {leader};
}

constexpr std::array kActions = {
    ProtocolAction{"add_server", "Asks the leader to add acceptors.", "Lamport 2001, section 3",
                   "the acceptors to add", &change_members<ChangeKind::kAdd>, nullptr,
                   ProtocolAction::Members::kAdded},
    ProtocolAction{"remove_server", "Asks the leader to remove acceptors.",
                   "Lamport 2001, section 3", "the acceptors to remove",
                   &change_members<ChangeKind::kRemove>, nullptr,
                   ProtocolAction::Members::kRemoved},
    ProtocolAction{"change_membership", "Asks the leader to replace the set of acceptors.",
                   "Lamport 2001, section 3", "the new set of acceptors",
                   &change_members<ChangeKind::kReplace>, nullptr,
                   ProtocolAction::Members::kReplaced},
    ProtocolAction{"campaign", "Makes replicas take over as the distinguished proposer.",
                   "Lamport 2001, section 2.4", "the replicas that take over", &campaign},
};

std::string_view validate(std::span<const Value> values, std::uint32_t /*nodes*/) {
  return complaint(bind_parameters<Parameters>(values));
}

/// As long as it takes that one distinguished proposer is left, and has tried
/// again what is open: if a timeout is long enough for both phases at their
/// slowest, and no follower takes itself for it because one heartbeat was
/// slower than the one before.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world,
                                 bool /*asked*/) {
  const auto parameters = bind_parameters<Parameters>(values);
  const auto bound = leader_within(parameters.election_timeout, parameters.heartbeat, world);
  const NetworkConfig& network = world.network;
  const bool is_lossy = network.loss || network.corrupt || !network.links.empty();
  if (!bound || is_lossy || world.fault_points.chance) return bound;
  // One timeout may be left from a fault point that tripled it. An open slot may wait 16 heartbeats
  // for each of its phases, and a request as long for a new slot.
  return parameters.election_timeout.max * 5 + parameters.heartbeat * 48 + world.disk.restart;
}

/// A replica that lags behind may need a majority of any configuration.
faults::Tolerance tolerance(const Deployment&, const WorldConfig&) { return {}; }

/// An acceptor cannot know that its disk is a new one, or that a sync lied.
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kWipe, &faults::kSyncLies};

constexpr std::array kTopics = {
    TopicInfo{
        "synod", "", "",
        "scenarios/synod/rivals.yaml: competing proposers slow progress but do not affect safety"},
    TopicInfo{"Fast Paxos", "",
              "Requests go directly to the acceptors, bypassing the leader. When two requests "
              "collide, a coordinator resolves the conflict, and all replicas must still learn the "
              "same value. Use the variant fast.",
              "scenarios/synod/fast-rounds.yaml: requests collide, and exactly one is chosen for "
              "each slot"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "synod",
    .title = "Single-decree Paxos, and Fast Paxos",
    .paper =
        "Leslie Lamport: Paxos Made Simple (2001), section 2; Leslie Lamport: Fast Paxos "
        "(Distributed Computing 19, 2006)",
    .about =
        "A replicated log in which each slot runs both phases of single-decree Paxos. With Fast "
        "Paxos, each slot starts with a fast round in which acceptors accept proposals from any "
        "node.",
    .workload = "kv",
    .min_nodes = 1,
    .max_nodes = ServerSet::kMost,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants.infos,
    .watches = kInvariants.watches,
    .mutants = kMutants,
    .actions = kActions,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Replica>,
    .topics = kTopics,
    .draws_may_repeat = true,
    .promise = {.tolerance = tolerance},
};

}  // namespace seedbed::synod
