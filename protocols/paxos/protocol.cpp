// Multi-Paxos' entry in the registry.
#include "sim/protocol/builder.h"

#include <algorithm>
#include <array>

#include "protocols/paxos/fault_points.h"
#include "protocols/paxos/invariants.h"
#include "protocols/paxos/message_invariants.h"
#include "protocols/paxos/mutants.h"
#include "protocols/paxos/replica.h"
#include "protocols/paxos/state_invariants.h"
#include "protocols/paxos/view_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::paxos {

namespace {

constexpr std::array kRoles = {RoleInfo{"leader", "leaders"}, RoleInfo{"follower", "followers"},
                               RoleInfo{"candidate", "candidates"},
                               RoleInfo{"learner", "learners"}};

constexpr auto kInvariants = invariants_of<Replica>(
    Invariant<Agreement>{"no two replicas learn different values for the same slot",
                         "Lamport 2001, section 2.1"},
    Invariant<Validity>{"every chosen value is a no-op or was requested by a client",
                        "Lamport 2001, section 2.1"},
    Invariant<PromisesKept>{
        "an acceptor never accepts a ballot lower than the ballot it has promised, even "
        "after a crash",
        "Lamport 2001, section 2.2 (P1a)"},
    Invariant<OneDecreeABallot>{"a ballot proposes at most one value per slot",
                                "Lamport 2001, section 2.2"},
    Invariant<ChosenByAQuorum>{
        "a chosen value was accepted in one ballot by a set of acceptors that intersects "
        "every phase 1 quorum",
        "Lamport 2001, section 2.2 (P2c); Howard et al. 2016, section 4"},
    Invariant<ViewsNeedAMajority>{
        "with `view_change`, a replica runs phase 1 only after a majority has asked for its view",
        "Kirsch and Amir 2008, section 5.3"},
    rule<MemoryMatchesDisk>("promises, acceptances, snapshots and disk IDs are durable before they "
                            "are sent, and are restored after a restart",
                            "Lamport 2001, section 2.5; Chandra et al. 2007, section 5.1"),
    rule<StateIsConsistent>("a replica's ballot matches its role, and its store and "
                            "membership follow from the chosen values",
                            "Lamport 2001, section 3"),
    rule<MessagesAreTrue>("each message reports the state of its sender",
                          "Lamport 2001, section 2.2"),
    rule<RequestsAreServed>(
        "acceptors respond only within their promises, and a leader sends every proposal",
        "Lamport 2001, sections 2.2 to 3"),
    rule<ProposerFollowsReplies>("a proposer becomes leader, proposes and decides only when it "
                                 "has the required replies to its current ballot",
                                 "Lamport 2001, sections 2.2 and 3"),
    liveness<CaughtUp>("after the faults end, a leader has decided every slot and membership "
                       "change, and all live members have learned those decisions",
                       "Lamport 2001, section 2.4"));

constexpr std::string_view kAgree = Agreement::kName;
constexpr std::string_view kPromise = PromisesKept::kName;

constexpr std::array kMutants = {
    MutantInfo{"forgets-promise", "forgets its promise on restart", kPromise, kMake<ForgetsPromise>,
               "boot"},
    MutantInfo{"accepts-below-promise", "accepts proposals of any ballot", kPromise,
               kMake<AcceptsBelowPromise>, "Accept"},
    MutantInfo{"rejoins-empty", "votes immediately after its disk was wiped", kPromise,
               kMake<RejoinsEmpty>, "boot"},
    MutantInfo{"reuses-ballot", "reuses its old ballot after a restart", OneDecreeABallot::kName,
               kMake<ReusesBallot>, "ElectionTimeout"},
    MutantInfo{"ignores-accepted", "proposes no-ops instead of the values reported in promises",
               kAgree, kMake<IgnoresAccepted>, "PromiseSynced"},
    MutantInfo{"skips-phase-1", "becomes leader without running phase 1", kAgree,
               kMake<SkipsPhase1>, "ElectionTimeout"},
    MutantInfo{
        "fills-over-chosen",
        "fills a slot with a no-op although another replica has learned the slot's chosen value",
        kAgree, kMake<FillsOverChosen>, "Promise"},
    MutantInfo{"learns-old-ballots", "treats a value that it accepted in an old ballot as chosen",
               kAgree, kMake<LearnsOldBallots>, "Accept"},
    MutantInfo{"trusts-lost-tail", "does not detect that its disk lost the tail of the journal",
               kAgree, kMake<TrustsLostTail>, "boot"},
    MutantInfo{"fills-with-command", "fills gaps with a command that no client requested",
               Validity::kName, kMake<FillsWithCommand>, "Promise"},
    MutantInfo{"small-quorums", "treats a value as chosen with one acceptance fewer than a quorum",
               ChosenByAQuorum::kName, kMake<SmallQuorums>, "AcceptSynced"},
    MutantInfo{"uses-members-at-once",
               "applies a membership change at the next slot instead of alpha slots later",
               ChosenByAQuorum::kName, kMake<UsesMembersAtOnce>, "Accepted"},
    MutantInfo{"counts-old-members", "counts acceptances from the previous configuration",
               ChosenByAQuorum::kName, kMake<CountsOldMembers>, "Accepted"},
    MutantInfo{"trusts-newcomers", "sends proposals to new members before receiving their promises",
               kAgree, kMake<TrustsNewcomers>, "Promise"},
    MutantInfo{"stays-behind", "never requests the values that it missed", CaughtUp::kName,
               kMake<StaysBehind>, "Accept"},
    MutantInfo{"changes-view-alone", "begins a view for which no other replica has asked",
               ViewsNeedAMajority::kName, kMake<ChangesViewAlone>, "ElectionTimeout"},
};

constexpr std::array kMetrics = {
    MetricInfo{"elections", "elections started (phase 1)"},
    MetricInfo{"view_changes", "views for which a replica has asked"},
    MetricInfo{"leaders", "elections won"},
    MetricInfo{"gaps_filled", "slots that a new leader filled with no-ops"},
    MetricInfo{"changes", "membership changes proposed by a leader"},
    MetricInfo{"changes_refused", "membership change requests that were rejected"},
    MetricInfo{"snapshots", "snapshots taken"},
    MetricInfo{"snapshots_installed", "snapshots received and installed"},
};

constexpr std::array kFlexible = {setting("phase2_quorum", 2)};
constexpr std::array kCompact = {setting("snapshot_entries", 100)};
constexpr std::array kAlpha = {setting("alpha", 16)};
constexpr std::array kStable = {setting("view_change", true)};
constexpr std::array kVariants = {
    VariantInfo{"flexible",
                "a phase 2 quorum of two acceptors, and a phase 1 quorum of all but one acceptor "
                "(Howard et al. 2016)",
                kFlexible},
    VariantInfo{"compact", "the log is compacted every 100 slots", kCompact},
    VariantInfo{"reconfigurable",
                "allows membership changes, with at most 16 open slots (Lamport 2001, section 3)",
                kAlpha},
    VariantInfo{
        "stable",
        "the election of Kirsch and Amir, in which one replica cannot depose a working leader",
        kStable, true},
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
  const Replica* leader = nullptr;
  NodeId id;
  for (std::uint32_t i = 1; i <= world.servers(); ++i) {
    const auto* r = static_cast<const Replica*>(world.process({i}));
    if (r == nullptr || r->paxos_role() != Role::kLeader) continue;
    if (leader != nullptr && r->ballot() <= leader->ballot()) continue;
    leader = r;
    id = {i};
  }
  if (leader == nullptr || members.empty()) return {};
  world.inject(id, {}, ChangeMembers{Kind, members.bits});
  return {id};
}

/// Whether the change is in force, or is refused because it leaves no member or `alpha` is 0.
template <ChangeKind Kind>
bool has_changed(const World& world, const std::vector<NodeId>& who) {
  ServerSet named;
  for (const NodeId n : who) {
    if (n.value <= world.servers()) named.insert(n);
  }
  const Servers<Replica> replicas(world);
  for (const NodeId n : ServerSet::first(replicas.count())) {
    const Replica* const r = replicas[n];
    if (r == nullptr || r->paxos_role() != Role::kLeader) continue;
    const ServerSet now = r->members_of(r->chosen() + 1);
    ServerSet next = named;
    if (Kind == ChangeKind::kAdd) next = now | named;
    if (Kind == ChangeKind::kRemove) next = now - named;
    if (next == now || next.empty() || r->parameters().alpha == 0) return true;
  }
  return false;
}

constexpr std::array kActions = {
    ProtocolAction{"add_server", "Asks the leader to add acceptors.", "Lamport 2001, section 3",
                   "the acceptors to add", &change_members<ChangeKind::kAdd>,
                   &has_changed<ChangeKind::kAdd>, ProtocolAction::Members::kAdded},
    ProtocolAction{"remove_server", "Asks the leader to remove acceptors.",
                   "Lamport 2001, section 3", "the acceptors to remove",
                   &change_members<ChangeKind::kRemove>, &has_changed<ChangeKind::kRemove>,
                   ProtocolAction::Members::kRemoved},
    ProtocolAction{"change_membership", "Asks the leader to replace the set of acceptors.",
                   "Lamport 2001, section 3", "the new set of acceptors",
                   &change_members<ChangeKind::kReplace>, &has_changed<ChangeKind::kReplace>,
                   ProtocolAction::Members::kReplaced},
    ProtocolAction{"campaign",
                   "Makes replicas start an election, as if their election timeout had expired.",
                   "Lamport 2001, section 3", "the replicas that start an election", &campaign},
};

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  return complaint(bind_parameters<Parameters>(values), nodes);
}

/// As long as a leader needs that is found by timeouts: one fails where two try at once, or
/// messages are lost. That is, if a timeout is long enough for both phases at their slowest, and no
/// follower tries because one heartbeat was slower than the one before.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world,
                                 bool /*asked*/) {
  const auto parameters = bind_parameters<Parameters>(values);
  const auto timeout = parameters.election_timeout;
  const auto bound = leader_within(timeout, parameters.heartbeat, world);
  if (!bound) return std::nullopt;
  const Duration next_repeat = parameters.heartbeat * 16;
  const NetworkConfig& network = world.network;
  // A view whose leader is gone takes a timeout too.
  if (network.loss || network.corrupt || !network.links.empty() || world.fault_points.chance ||
      parameters.view_change) {
    return *bound + next_repeat;
  }
  // Without losses the highest ballot wins, once its candidate has learned what it lacks; it
  // then proposes the open slots again, alpha at a time. One timeout may be left from a fault point
  // that tripled it.
  constexpr std::uint32_t kLongLog = 2000;
  const std::uint32_t lag =
      parameters.snapshot_entries > 0 ? parameters.snapshot_entries : kLongLog;
  const std::uint32_t window = parameters.alpha > 0 ? parameters.alpha : kLongLog;
  const Duration learning = slowest_message(world) * 2 * (lag / parameters.max_entries) +
                            (slowest_message(world) + world.disk.sync.max) * 2 * (lag / window);
  return std::min(*bound, timeout.max * 8 + learning + world.disk.restart) + next_repeat;
}

/// A member that lags behind may need both quorums of any configuration.
faults::Tolerance tolerance(const Deployment& d, const WorldConfig& world) {
  const auto p = bind_parameters<Parameters>(d.parameters);
  const auto quorum = [p](std::size_t members) {
    const Quorums quorums = Quorums::of(p, static_cast<std::uint32_t>(members));
    return std::max(quorums.phase1, quorums.phase2);
  };
  return {.quorum = quorum,
          .needs_all_to_start = true,
          .settles_in = (p.heartbeat + slowest_message(world) + world.disk.sync.max) * 4};
}

/// Of any configuration that somebody knows.
ServerSet members(const World& world) {
  ServerSet all;
  const Servers<Replica> replicas(world);
  for (std::uint32_t i = 1; i <= replicas.count(); ++i) {
    if (const Replica* r = replicas[{i}]) all = all | r->configurations().back().members;
  }
  return all;
}

/// A disk that was emptied is never trusted again, so a swarm that empties one after the other
/// leaves nobody to vote; and nobody can know that a sync lied.
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kWipe, &faults::kSyncLies};

constexpr std::array kTopics = {
    TopicInfo{"Paxos", "Multi-Paxos", "",
              "scenarios/paxos/isolated-leader.yaml: an isolated leader cannot get its proposals "
              "chosen, and another replica takes over"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "paxos",
    .title = "Multi-Paxos",
    .paper =
        "Leslie Lamport: Paxos Made Simple (2001); Jonathan Kirsch and Yair Amir: Paxos for "
        "System Builders (2008); Tushar Chandra, Robert Griesemer, Joshua Redstone: Paxos "
        "Made Live (PODC 2007); Heidi Howard, Dahlia Malkhi, Alexander Spiegelman: Flexible "
        "Paxos (OPODIS 2016)",
    .about =
        "A replicated log in which Paxos decides each slot. A stable leader runs phase 1 once for "
        "all slots, and then only phase 2 for each value. Slots are decided in any order and "
        "executed in log order.",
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
    .members = members,
    .topics = kTopics,
    .draws_may_repeat = true,
    .promise = {.serves_through = faults::only_silence, .tolerance = tolerance},
    .shown_first = "promised, ballot, chosen, last",
};

}  // namespace seedbed::paxos
