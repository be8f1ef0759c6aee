// The entry of Chord in the registry.
#include "sim/protocol/builder.h"

#include <algorithm>
#include <array>

#include "protocols/chord/invariants.h"
#include "protocols/chord/lookup_invariants.h"
#include "protocols/chord/measures.h"
#include "protocols/chord/mutants.h"
#include "protocols/chord/node.h"
#include "protocols/chord/ring_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::chord {

namespace {

constexpr std::array kRoles = {RoleInfo{"joining", ""}};  // members are all others

constexpr std::string_view kZave = "Zave 2012; Zave 2017, section 4";
constexpr auto kInvariants = invariants_of<Node>(
    Invariant<AtLeastOneRing>{"the members' best (first live) successors form at least one ring",
                              kZave},
    Invariant<AtMostOneRing>{"the members' best (first live) successors form at most one ring",
                             kZave},
    Invariant<OrderedRing>{"the ring wraps around the identifier space exactly once", kZave},
    Invariant<ConnectedAppendages>{"every member can reach the ring by following successors",
                                   kZave},
    Invariant<IdealRing>{
        "once faults stop, every live node is on the ring, between its true neighbours",
        "Stoica et al. 2003, Theorem IV.3; Zave 2017, section 6", true},
    rule<RingMaintenance>("stabilization only brings a node's neighbours closer, and a node "
                          "reports its pointers truthfully",
                          "Stoica et al. 2003, Figure 6; Zave 2017, section 4"),
    rule<Routing>("a member routes a lookup to the key's owner, or to a node that precedes the key",
                  "Stoica et al. 2003, Figure 5"),
    rule<LookupsFollowRoutes>("a lookup approaches the key, and ends at an owner on its route",
                              "Stoica et al. 2003, sections IV.C and IV.E.3"),
    rule<BlocksAreReplicated>("a member retains its blocks and replicates them to its neighbours",
                              "Dabek et al. 2001, section 4.2"),
    liveness<Converged>(
        "at the end of the run, all successor lists, finger tables and block replicas are correct",
        "Stoica et al. 2003, section IV.E"));

constexpr std::array kMutants = {
    MutantInfo{"finger-as-owner", "treats the finger that follows a key as the key's owner",
               "lookup", kMake<FingerAsOwner>, "AskNext"},
    MutantInfo{"keeps-the-dead", "never repairs its successor list", AtLeastOneRing::kName,
               kMake<KeepsTheDead>, "StabilizeTimer"},
    MutantInfo{"gives-up-the-base",
               "removes unresponsive members of the stable base from its successor list",
               AtMostOneRing::kName, kMake<GivesUpTheBase>, "StabilizeTimer"},
    MutantInfo{"goes-alone", "forms its own ring after losing all its successors",
               AtMostOneRing::kName, kMake<GoesAlone>, "StabilizeTimer"},
    MutantInfo{"takes-any-candidate",
               "adopts its successor's predecessor as its new successor without checking that this "
               "node lies between the two",
               OrderedRing::kName, kMake<TakesAnyCandidate>, "State"},
    MutantInfo{"joins-unasked",
               "becomes a member without first contacting the node that its lookup returned",
               ConnectedAppendages::kName, kMake<JoinsUnasked>, "Next"},
    MutantInfo{"never-notifies", "never notifies its successor", IdealRing::kName,
               kMake<NeverNotifies>, "State"},
    MutantInfo{"keeps-dead-predecessor", "never clears a dead predecessor", IdealRing::kName,
               kMake<KeepsDeadPredecessor>, "CheckPredecessorTimer"},
    MutantInfo{"keeps-one-copy", "does not replicate its blocks", "stored", kMake<KeepsOneCopy>,
               "Store"},
    MutantInfo{"trusts-its-timeouts", "never contacts a node again that it has dropped as dead",
               AtMostOneRing::kName, kMake<TrustsItsTimeouts>, "StabilizeTimer"},
};

constexpr std::array kMetrics = {
    MetricInfo{"lookups", "lookups that found an owner"},
    MetricInfo{"hops", "nodes visited by lookups, including the owner"},
    MetricInfo{"timeouts", "lookup requests that timed out"},
    MetricInfo{"lost_lookups", "background lookups that found no owner"},
    MetricInfo{"failed_lookups", "lookups for a client that found no owner"},
};

constexpr std::string_view kFigures = "Stoica et al. 2003, section V";
constexpr std::array kMeasures = {
    measure<PathLength>("path_length", "hops per lookup, including the last hop to the owner",
                        kFigures),
    measure<Timeouts>("lookup_timeouts", "timeouts per lookup", kFigures),
    measure<WrongLookups>("wrong_lookups", "fraction of lookups that fail or return the wrong node",
                          kFigures),
    measure<Load<10>>("load_p1",
                      "1st percentile of keys per machine, relative to the mean, for 10^6 keys",
                      kFigures),
    measure<Load<990>>("load_p99",
                       "99th percentile of keys per machine, relative to the mean, for 10^6 keys",
                       kFigures),
};

constexpr std::array kWithPrincipals = {setting("corrected", true), setting("stable_base", false)};
constexpr std::array kWithBase = {setting("corrected", true), setting("stable_base", true)};
constexpr std::array kVariants = {
    VariantInfo{
        "zave",
        "corrected ring maintenance, in which any node may fail while r + 1 principal nodes "
        "remain (Zave 2017)",
        kWithPrincipals},
    VariantInfo{"stable-base",
                "corrected ring maintenance, with r + 1 nodes that never leave (Zave 2015)",
                kWithBase},
};

template <class Timer>
std::vector<NodeId> tell(World& world, const std::vector<NodeId>& who) {
  std::vector<NodeId> told;
  for (const NodeId n : who) {
    if (n.value > world.servers() || !world.is_up(n)) continue;
    world.inject(n, {}, Timer{});
    told.push_back(n);
  }
  return told;
}
constexpr std::array kActions = {
    ProtocolAction{
        "stabilize",
        "Makes each selected node ask its successor for that node's predecessor immediately.",
        "Stoica et al. 2003, Figure 6", "nodes that stabilize", &tell<StabilizeNow>},
    ProtocolAction{
        "notify",
        "Makes each selected node notify its successor that it may be that node's predecessor.",
        "Stoica et al. 2003, Figure 6", "nodes that send the notification", &tell<NotifyNow>},
};

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto p = bind_parameters<Parameters>(values);
  const std::uint32_t founders = p.founders == 0 ? nodes : p.founders;
  if (p.founders > nodes) return "founders must not exceed the number of nodes";
  if (p.corrected && founders < p.successors + 1) {
    return "the corrected protocol requires at least successors + 1 founders";
  }
  return "";
}

/// A node gives up its dead successors one after the other, and then its dead predecessor. A
/// recursive lookup cannot pass a dead finger, so it also needs one round of fix_fingers.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  const Duration shortest_wait = std::min({p.stabilize, p.check_predecessor, p.rpc_timeout});
  if (slowest_message(world) * 2 >= shortest_wait) return std::nullopt;
  if (p.recursive && p.fix_fingers.count() == 0) return std::nullopt;
  const Duration neighbours = (p.stabilize * p.successors + p.check_predecessor) * (p.patience + 1);
  const Duration join = p.rpc_timeout * 4;
  return neighbours + join + (p.recursive ? p.fix_fingers * p.id_bits : Duration{});
}

void deploy(ProcessBase& process, const Deployment& deployment) {
  Node& node = static_cast<Node&>(process);
  const Parameters parameters = node.parameters();
  const std::uint32_t founders = parameters.founders == 0 ? deployment.nodes : parameters.founders;
  node.share(std::make_shared<const FoundedRing>(parameters, deployment.seed, founders,
                                                 deployment.servers));
}

/// The first member at or after the key.
NodeId owner(const World& world, std::uint64_t key) {
  const Picture picture = picture_of(Servers<Node>(world));
  if (picture.members.empty()) return {};
  const Id id = picture.members.front()->circle().hash(key);
  for (const Node* member : picture.members) {
    if (member->id() >= id) return member->self();
  }
  return picture.members.front()->self();
}

constexpr std::array kTopics = {
    TopicInfo{"Chord", "", "",
              "scenarios/chord/churn.yaml: the ring stays connected and ordered while nodes join "
              "and leave"},
};

/// A corrected ring needs its base, or else one member. The original one may break when any node is
/// given up.
faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  using namespace faults;
  const auto p = bind_parameters<Parameters>(d.parameters);
  const Need need =
      p.has_principals()
          ? Need{"the ring", server_range(1, d.servers), 1}
          : Need::all("the stable base", server_range(1, p.corrected ? p.successors + 1 : 0));
  Copies copies{.in_the_end = std::min({p.replicas, p.successors, d.nodes - 1}) + 1,
                .are_in_memory = true,
                .spread_in = p.rpc_timeout};
  copies.are_ready_at_once = p.founders == 0 || p.founders == d.nodes;
  if (p.replicate > Duration{}) copies.repaired_in = p.replicate * (p.replicas + 2);
  return {.needs = {need}, .rebuilds_data = true, .is_fragile = !p.corrected, .copies = copies};
}

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "chord",
    .title = "Chord",
    .paper =
        "Ion Stoica, Robert Morris, David Liben-Nowell, David Karger, Frans Kaashoek, Frank Dabek, "
        "Hari Balakrishnan: Chord (IEEE/ACM ToN 11(1), 2003); Pamela Zave: Reasoning About "
        "Identifier Spaces: How to Make Chord Correct (IEEE TSE 43(12), 2017)",
    .about =
        "A distributed hash table. Nodes form a ring ordered by hashed identifiers, and use "
        "successor lists and finger tables to find the owner of a key in about 0.5 log2 N hops. "
        "The original maintenance protocol can break the ring; the variant zave corrects it.",
    .workload = "lookup",
    .min_nodes = 1,
    .max_nodes = 0,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants.infos,
    .watches = kInvariants.watches,
    .mutants = kMutants,
    .actions = kActions,
    // Zave's base is permanent. Who else leaves, or is killed, is for scenarios to say.
    .beyond_its_model = faults::kServerLoss,
    .metrics = kMetrics,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Node>,
    .deploy = deploy,
    .owner = owner,
    .topics = kTopics,
    .promise = {.tolerance = tolerance},
    .shown_first = "successors, predecessor",
    .hooks = {.not_explorable = "its guarantees hold only after many rounds of periodic repair"},
};

}  // namespace seedbed::chord
