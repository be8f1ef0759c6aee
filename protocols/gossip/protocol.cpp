// The epidemics' entry in the registry.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/gossip/fault_points.h"
#include "protocols/gossip/dissemination.h"
#include "protocols/gossip/invariants.h"
#include "protocols/gossip/liveness_invariants.h"
#include "protocols/gossip/measures.h"
#include "protocols/gossip/mutants.h"
#include "protocols/gossip/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::gossip {

namespace {

constexpr auto kInvariants = invariants_of<Gossiper>(
    Invariant<DeliveredOnce>{"a site delivers each value to its application at most once",
                             "Demers et al. 1987, section 1"},
    Invariant<Quiescence>{.about = "every site eventually loses interest in a rumour",
                          .source = "Demers et al. 1987, section 1.4",
                          .at_end = true},
    rule<UpdatesAreApplied>(
        "a site's database holds each update that the site has received, or a newer one",
        "Demers et al. 1987, sections 1.1 and 2"),
    rule<RumourMongering>("a site loses interest in a rumour as configured",
                          "Demers et al. 1987, section 1.4"),
    rule<AntiEntropy>("two sites compare their databases exactly if their true checksums differ",
                      "Demers et al. 1987, section 1.3"),
    liveness<Converged>("at the end of the run, all sites have the same database and their "
                        "periodic timers are still running",
                        "Demers et al. 1987, section 1.3"));

constexpr std::array kMutants = {
    MutantInfo{"resets-wrongly",
               "resets its counter after an unnecessary contact instead of after a useful contact",
               Quiescence::kName, kMake<ResetsWrongly>, "NextCycle"},
    MutantInfo{
        "checksums-no-deaths",
        "omits death certificates from the checksum, so anti-entropy does not propagate deletions",
        "no_resurrection", kMake<ChecksumsNoDeaths>, "BroadcastRequest"},
    MutantInfo{"forgets-deaths", "drops death certificates immediately", "no_resurrection",
               kMake<ForgetsDeaths>, "BroadcastRequest"},
    MutantInfo{"sleeps-on",
               "does not reactivate a dormant certificate when the deleted item reappears",
               "no_resurrection", kMake<SleepsOn>, "Answer"},
    MutantInfo{"keeps-one-neighbour", "always chooses the same one of its neighbours", "delivery",
               kMake<KeepsOneNeighbour>, "NextCycle"},
    MutantInfo{"delivers-again", "delivers a value again when it receives a duplicate",
               DeliveredOnce::kName, kMake<DeliversAgain>, "Contact"},
};

constexpr std::array kMetrics = {
    MetricInfo{"updates_sent", "updates sent by rumour mongering"},
    MetricInfo{"full_comparisons", "full database comparisons after a checksum mismatch"},
    MetricInfo{"certificates_awakened", "dormant death certificates that were reactivated"},
};

constexpr std::string_view kTables = "Demers et al. 1987, tables 1 to 3";
template <class M>
constexpr auto kMeasured = &make_measure<M>;
constexpr std::array kMeasures = {
    MeasureInfo{.name = "residue",
                .about = "fraction of sites that a run's only rumour misses before it dies out",
                .source = kTables,
                .kind = MeasureKind::kNumber,
                .make = kMeasured<Residue>},
    MeasureInfo{.name = "traffic",
                .about = "updates sent per site until a run's only rumour dies out",
                .source = kTables,
                .kind = MeasureKind::kNumber,
                .make = kMeasured<Traffic>},
    MeasureInfo{.name = "last_delay",
                .about = "cycles until the last delivery of a run's only rumour",
                .source = kTables,
                .kind = MeasureKind::kNumber,
                .make = kMeasured<LastDelay>},
    MeasureInfo{.name = "mean_delay",
                .about = "mean number of cycles until a site receives a run's only rumour",
                .source = kTables,
                .kind = MeasureKind::kNumber,
                .make = kMeasured<MeanDelay>},
    MeasureInfo{.name = "rounds",
                .about = "cycles until every site has received a run's only rumour",
                .source = "Pittel 1987, On spreading a rumor",
                .kind = MeasureKind::kNumber,
                .make = kMeasured<Rounds>},
    MeasureInfo{.name = "dissemination",
                .about = "mean time from the first to the last delivery of an update",
                .source = kTables,
                .kind = MeasureKind::kTime,
                .make = kMeasured<Dissemination>},
};

constexpr std::array kPush = {setting("push", true), setting("pull", false)};
constexpr std::array kPull = {setting("push", false), setting("pull", true)};
constexpr std::array kBoth = {setting("push", true), setting("pull", true)};
constexpr std::array kNeither = {setting("push", false), setting("pull", false)};
constexpr std::array kVariants = {
    VariantInfo{"push", "infective sites send rumours to other sites", kPush},
    VariantInfo{"pull", "sites request rumours from other sites", kPull},
    VariantInfo{"push-pull", "push and pull in the same contact", kBoth},
    VariantInfo{"anti-entropy", "sites use only anti-entropy, without rumour mongering", kNeither},
};

std::string_view validate(std::span<const seedbed::Value> parameters, std::uint32_t) {
  const auto p = bind_parameters<Parameters>(parameters);
  if (!p.push && !p.pull && p.anti_entropy.count() == 0) {
    return "at least one of push, pull and anti_entropy must be enabled";
  }
  return "";
}

/// A site replies without waiting for another one, so it only has to restart.
std::optional<Duration> recovery(std::span<const seedbed::Value>, const WorldConfig& world, bool) {
  return world.disk.restart + slowest_message(world);
}

constexpr std::array kTopics = {
    TopicInfo{
        "gossip",
        "gossip protocol, epidemic protocol, epidemic algorithm, rumour mongering, rumor mongering",
        "", "scenarios/gossip/calm.yaml: every value reaches every site within a few cycles"},
};

faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  using namespace faults;
  const auto p = bind_parameters<Parameters>(d.parameters);
  return p.durable ? Tolerance{} : Tolerance{.copies = Copies{.are_in_memory = true}};
}

std::vector<std::string> notes(const World& world) {
  const Servers<Gossiper> servers(world);
  for (NodeId n{1}; n.value <= world.initial_servers(); ++n.value) {
    if (servers[n] == nullptr) continue;
    if (servers[n]->parameters().neighbours_only) break;
    if (world.network().topology().neighbours(n).empty()) break;
    return {
        "sites choose their partners among all sites, whatever `network.topology` links; set "
        "`with.neighbours_only` to gossip along its links"};
  }
  return {};
}

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "gossip",
    .title = "Epidemic protocols: rumour mongering and anti-entropy",
    .paper =
        "Alan Demers, Dan Greene, Carl Hauser, Wes Irish, John Larson, Scott Shenker, Howard "
        "Sturgis, Dan Swinehart, Doug Terry: Epidemic algorithms for replicated database "
        "maintenance (PODC 1987)",
    .about =
        "In each cycle a site exchanges new updates with a random site, until it loses interest in "
        "those updates. The parameters `push`, `pull`, `feedback`, `counter` and `k` select among "
        "the paper's variants. Anti-entropy reconciles two sites by exchanging recent updates, "
        "then checksums, then whole databases. Deleted items leave death certificates, which "
        "become dormant as they age.",
    .workload = "broadcast",
    .min_nodes = 2,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .invariants = kInvariants.infos,
    .watches = kInvariants.watches,
    .mutants = kMutants,
    // A site trusts its disk; without anti-entropy it has no remedy for one that forgot.
    .beyond_its_model = faults::kDataLoss,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Gossiper>,
    .topics = kTopics,
    .promise = {.tolerance = tolerance},
    .shown_first = "rumour_counters, items, hot",
    .notes = notes,
    .hooks = {.not_explorable = "its guarantees depend on its random choice of peers, and the "
                                "search follows only those of one seed"},
};

}  // namespace seedbed::gossip
