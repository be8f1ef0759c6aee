// The broadcast trees' entry in the registry.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/plumtree/fault_points.h"
#include "protocols/plumtree/invariants.h"
#include "protocols/plumtree/mutants.h"
#include "protocols/plumtree/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::plumtree {

namespace {

constexpr auto kInvariants = invariants_of<Peer>(
    Invariant<DeliveredOnce>{"a node delivers each value to its application at most once",
                             "Leitao, Pereira and Rodrigues, SRDS 2007, section 4"},
    Invariant<PartialViews>{
        "a node's active and passive views are bounded and disjoint, and neither view "
        "contains the node itself",
        "Leitao, Pereira and Rodrigues, DSN 2007, section 4"},
    rule<TreeIsMaintained>("a node pushes values on eager links, announces values on lazy links, "
                           "and prunes and grafts links as specified",
                           "Leitao, Pereira and Rodrigues, SRDS 2007, section 4"),
    liveness<OverlayIsRepaired>("at the end of the run, every node has live neighbours and has "
                                "received every announced value",
                                "Leitao, Pereira and Rodrigues, DSN 2007, section 4.3"));

constexpr std::array kMutants = {
    MutantInfo{"never-grafts", "never requests an announced value that does not arrive",
               "agreement", kMake<NeverGrafts>, "Missing"},
    MutantInfo{"prunes-for-good", "sends no announcements on pruned links", "agreement",
               kMake<PrunesForGood>, "Gossip"},
    MutantInfo{"delivers-again", "delivers a value again when it receives a duplicate",
               DeliveredOnce::kName, kMake<DeliversAgain>, "Gossip"},
    MutantInfo{"remembers-neighbours", "also stores its active neighbours in the passive view",
               PartialViews::kName, kMake<RemembersNeighbours>, "Join"},
};

constexpr std::array kMetrics = {
    MetricInfo{"values_sent", "values sent to other nodes"},
    MetricInfo{"announcements_sent", "announcements sent on lazy links"},
    MetricInfo{"duplicates", "duplicate values that caused a link to be pruned"},
    MetricInfo{"grafts", "requests for announced values"},
    MetricInfo{"failures_suspected", "neighbours that timed out"},
    MetricInfo{"comparisons", "full comparisons after a checksum mismatch"},
};

/// A node replies without waiting for another one, so it only has to restart.
std::optional<Duration> recovery(std::span<const seedbed::Value>, const WorldConfig& world, bool) {
  return world.disk.restart + slowest_message(world);
}

constexpr std::array kTopics = {
    TopicInfo{"Plumtree", "epidemic broadcast tree", "",
              "scenarios/plumtree/crashes.yaml: a quarter of the nodes fail at once, and the tree "
              "is repaired"},
    TopicInfo{
        "HyParView", "",
        "Each node has links to a few neighbours and maintains a list of replacement neighbours. "
        "When nodes fail, the remaining nodes must stay connected.",
        "scenarios/plumtree/churn.yaml: every value reaches every node while nodes join and leave"},
};

faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  using namespace faults;
  const auto p = bind_parameters<Parameters>(d.parameters);
  return p.durable ? Tolerance{} : Tolerance{.copies = Copies{.are_in_memory = true}};
}

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "plumtree",
    .title = "Plumtree over HyParView: epidemic broadcast trees",
    .paper =
        "Joao Leitao, Jose Pereira, Luis Rodrigues: HyParView: a membership protocol for reliable "
        "gossip-based broadcast (DSN 2007); Epidemic broadcast trees (SRDS 2007)",
    .about =
        "Each node has a few neighbours and a list of replacement neighbours. Values are pushed on "
        "eager links. A link that delivers a duplicate is pruned, so the eager links form a tree. "
        "Lazy links carry announcements, which are used to repair the tree. Values cannot be "
        "retracted.",
    .workload = "broadcast",
    .min_nodes = 2,
    .parameters = kParametersOf<Parameters>,
    .invariants = kInvariants.infos,
    .watches = kInvariants.watches,
    .mutants = kMutants,
    // A node trusts its disk.
    .beyond_its_model = faults::kDataLoss,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .recovery = recovery,
    .make = kMake<Peer>,
    .topics = kTopics,
    .promise = {.tolerance = tolerance},
    .hooks = {.not_explorable = "its guarantees depend on its random choice of peers, and the "
                                "search follows only those of one seed"},
};

}  // namespace seedbed::plumtree
