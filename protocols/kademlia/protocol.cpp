// The entry of Kademlia in the registry.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/kademlia/fault_points.h"
#include "protocols/kademlia/invariants.h"
#include "protocols/kademlia/mutants.h"
#include "protocols/kademlia/node.h"
#include "protocols/kademlia/rule_invariants.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::kademlia {

namespace {

constexpr auto kInvariants = invariants_of<Node>(
    Invariant<RightBucket>{"each contact is in the bucket for its distance",
                           "Maymounkov and Mazieres 2002, section 2.2"},
    Invariant<LeastRecentFirst>{
        "a bucket has at most k contacts, ordered from least to most recently seen",
        "Maymounkov and Mazieres 2002, section 2.2"},
    Invariant<EvictedIfSilent>{"only unresponsive contacts are evicted",
                               "Maymounkov and Mazieres 2002, section 2.2"},
    Invariant<ClosestFirst>{
        "a lookup returns the k closest nodes that it discovered, all of which have responded",
        "Maymounkov and Mazieres 2002, section 2.3"},
    Invariant<Findable>{
        "at the end of the run, every surviving block is stored on at least one of the k "
        "nodes closest to its key",
        "Maymounkov and Mazieres 2002, section 2.5", true},
    rule<RequestsAreServed>("a node records the sender of each message as a contact, and answers "
                            "requests from its routing table",
                            "Maymounkov and Mazieres 2002, sections 2.2 and 2.3"),
    liveness<Converged>("at the end of the run, each node has its closest neighbour as a contact, "
                        "and each block has k replicas",
                        "Maymounkov and Mazieres 2002, sections 2.3 and 2.5"));

constexpr std::array kMutants = {
    MutantInfo{"signed-distance", "compares distances as signed numbers", ClosestFirst::kName,
               kMake<SignedDistance>, "Found"},
    MutantInfo{"wrong-bucket", "chooses the bucket by counting the leading bits that differ",
               RightBucket::kName, kMake<WrongBucket>, "FindNode"},
    MutantInfo{"keeps-order",
               "does not move a contact to the tail of its bucket when the contact is seen again",
               LeastRecentFirst::kName, kMake<KeepsOrder>, "Found"},
    MutantInfo{"evicts-unasked", "evicts a contact without pinging it", EvictedIfSilent::kName,
               kMake<EvictsUnasked>, "FindNode"},
    MutantInfo{"ignores-requesters", "learns of contacts only from responses, not from requests",
               "lookup", kMake<IgnoresRequesters>, "FindNode"},
    MutantInfo{"stops-early", "ends a lookup as soon as the closest node has responded",
               ClosestFirst::kName, kMake<StopsEarly>, "boot"},
    MutantInfo{"never-republishes", "never republishes or hands over blocks", Findable::kName,
               kMake<NeverRepublishes>, "FindNode"},
};

constexpr std::array kMetrics = {
    MetricInfo{"lookups", "lookups that ended without finding a block, including refreshes"},
};

constexpr std::array kDeployed = {setting("deployed", true)};
constexpr std::array kVariants = {
    VariantInfo{"deployed", "nodes start with full routing tables", kDeployed},
};

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto p = bind_parameters<Parameters>(values);
  if (p.id_bits < 32 && nodes >= 1U << p.id_bits)
    return "id_bits is too small for this number of nodes";
  return "";
}

/// A lookup waits for a failed contact until it counts as silent. The requests that were pending
/// when the faults ended take that long, and a restarted node repeats its join after two timeouts.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  if (slowest_message(world) * 2 >= p.rpc_timeout * p.tries) return std::nullopt;
  return p.rpc_timeout * (p.tries + 2);
}

void deploy(ProcessBase& process, const Deployment& deployment) {
  auto& node = static_cast<Node&>(process);
  const Parameters& p = node.parameters();
  node.deploy(std::make_shared<const Deployed>(
      Deployed::make(deployment.seed, p.id_bits, deployment.nodes, p.deployed)));
}

/// The closest of those that are up.
NodeId owner(const World& world, std::uint64_t key) {
  NodeId closest;
  Id least = 0;
  for (std::uint32_t id = 1; id <= world.servers(); ++id) {
    const auto* node = static_cast<const Node*>(world.process({id}));
    if (node == nullptr) continue;
    const Id distance = node->id() ^ node->space().id_of_key(key);
    if (closest && distance >= least) continue;
    closest = {id};
    least = distance;
  }
  return closest;
}

constexpr std::array kTopics = {
    TopicInfo{"Kademlia", "", "",
              "scenarios/kademlia/churn.yaml: keys and blocks are eventually found while nodes "
              "crash and join"},
};

/// One copy in memory is enough to acknowledge a put.
faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  const auto p = bind_parameters<Parameters>(d.parameters);
  return {.copies = faults::Copies{.in_the_end = std::min(p.k, d.nodes),
                                   .are_in_memory = true,
                                   .expire_after = p.expire,
                                   .spread_in = p.rpc_timeout}};
}

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "kademlia",
    .title = "Kademlia",
    .paper =
        "Petar Maymounkov and David Mazieres: Kademlia: A Peer-to-peer Information System Based on "
        "the XOR Metric (IPTPS 2002)",
    .about =
        "A distributed hash table based on XOR distance. Each node's routing table covers nearby "
        "identifiers more densely than distant ones. Nodes discover contacts from every message, "
        "and look up keys with several concurrent requests.",
    .workload = "lookup",
    .min_nodes = 1,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .invariants = kInvariants.infos,
    .watches = kInvariants.watches,
    .mutants = kMutants,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Node>,
    .deploy = deploy,
    .owner = owner,
    .topics = kTopics,
    .promise = {.tolerance = tolerance},
    .hooks = {.not_explorable = "its guarantees hold only after many rounds of periodic repair"},
};

}  // namespace seedbed::kademlia
