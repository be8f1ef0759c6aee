// SWIM's entry in the registry.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/swim/invariants.h"
#include "protocols/swim/measures.h"
#include "protocols/swim/mutants.h"
#include "protocols/swim/notes.h"
#include "protocols/swim/rule_invariants.h"
#include "protocols/swim/server.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::swim {

namespace {

constexpr auto kInvariants = invariants_of<Server>(
    Invariant<OwnIncarnations>{
        "no membership list contains an incarnation that the member never reached",
        "Das, Gupta and Motivala 2002, section 4.2"},
    Invariant<NoResurrection>{
        "a member that was declared dead rejoins only with a higher incarnation",
        "Das, Gupta and Motivala 2002, section 4.2"},
    Invariant<Refutation>{
        "a member that learns that it is suspected or declared dead increases its "
        "incarnation number",
        "Das, Gupta and Motivala 2002, section 4.2"},
    Invariant<SuspectedFirst>{
        "with suspicion enabled, a member is suspected before it is declared dead",
        "Das, Gupta and Motivala 2002, section 4.2"},
    Invariant<SuspicionsExpire>{"every suspicion ends within its timeout",
                                "Das, Gupta and Motivala 2002, section 4.2"},
    Invariant<RoundRobin>{"fewer than two rounds pass between two probes of the same member",
                          "Das, Gupta and Motivala 2002, section 4.3"},
    Invariant<RetransmissionBound>{"a member sends each update at most lambda log n times",
                                   "Das, Gupta and Motivala 2002, sections 4.1 and 5"},
    rule<ProbesAreTrue>("a member suspects a target, or declares the target dead, if and only if "
                        "the probe was not acknowledged",
                        "Das, Gupta and Motivala 2002, section 3.1"),
    rule<UpdatesAreApplied>(
        "a member accepts exactly the updates that override its current entries",
        "Das, Gupta and Motivala 2002, sections 4.1 and 4.2"));

constexpr std::array kMutants = {
    MutantInfo{"no-refutation", "does not refute suspicions about itself", Refutation::kName,
               kMake<NoRefutation>, "Ping"},
    MutantInfo{"suspects-for-ever", "never lets a suspicion expire", SuspicionsExpire::kName,
               kMake<SuspectsForEver>, "ProtocolPeriod"},
    MutantInfo{"revives-the-dead", "lets a stale update revive a dead member",
               NoResurrection::kName, kMake<RevivesTheDead>, "Sync"},
    MutantInfo{"accuses-ahead",
               "reports a member as failed in an incarnation that the member has not reached",
               OwnIncarnations::kName, kMake<AccusesAhead>, "ProtocolPeriod"},
    MutantInfo{"kills-at-once", "declares an unresponsive member dead without suspecting it first",
               SuspectedFirst::kName, kMake<KillsAtOnce>, "ProtocolPeriod"},
    MutantInfo{"probes-at-random", "chooses each probe target at random", RoundRobin::kName,
               kMake<ProbesAtRandom>, "ProtocolPeriod"},
    MutantInfo{"tells-for-ever", "retransmits updates indefinitely", RetransmissionBound::kName,
               kMake<TellsForEver>, "ProtocolPeriod"},
};

constexpr std::array kMetrics = {
    MetricInfo{"probes", "periods in which a member sent a probe"},
    MetricInfo{"failed_probes", "probes with no direct or indirect acknowledgement"},
    MetricInfo{"suspicions", "suspicions raised"},
    MetricInfo{"refutations", "accusations refuted"},
    MetricInfo{"declared_dead", "suspicions that expired"},
};

constexpr std::string_view kLifeguardPaper = "Dadgar, Phillips and Currey 2017, section V";
constexpr std::string_view kDasGupta = "Das, Gupta and Motivala 2002, section 3.1";
constexpr std::array kMeasures = {
    measure<FirstDetection<State::kSuspect>>(
        "first_detection",
        "mean time from a crash until the member is first suspected or declared dead", kDasGupta,
        MeasureKind::kTime),
    measure<FirstDetection<State::kDead>>(
        "first_death", "mean time from a crash until the member is first declared dead",
        kLifeguardPaper, MeasureKind::kTime),
    measure<Load>("load", "messages sent per member per protocol period", kDasGupta),
    measure<FailedProbes>("failed_probes", "fraction of probes that fail", kDasGupta),
    measure<FalsePositives>(
        "false_positives",
        "number of times that a healthy member considered another healthy member dead",
        kLifeguardPaper),
};

constexpr std::array kBasic = {setting("suspicion", 0), setting("round_robin", false)};
constexpr std::array kLhaProbe = {setting("lha_probe", true)};
constexpr std::array kLhaSuspicion = {setting("lha_suspicion", true)};
constexpr std::array kBuddy = {setting("buddy", true)};
constexpr std::array kLifeguard = {setting("lha_probe", true), setting("lha_suspicion", true),
                                   setting("buddy", true)};
constexpr std::array kVariants = {
    VariantInfo{"basic", "no suspicion, and random probe targets (SWIM, section 3)", kBasic},
    VariantInfo{"lha-probe", "Lifeguard's local-health-aware probes", kLhaProbe},
    VariantInfo{"lha-suspicion", "Lifeguard's dynamic suspicion timeouts", kLhaSuspicion},
    VariantInfo{"buddy", "Lifeguard's Buddy System", kBuddy},
    VariantInfo{"lifeguard", "all three Lifeguard extensions", kLifeguard},
};

std::string_view validate(std::span<const Value> values, std::uint32_t /*nodes*/) {
  const auto p = bind_parameters<Parameters>(values);
  if (p.ping_timeout * 2 > p.period) return "period must be at least twice ping_timeout";
  return "";
}

/// A member replies at once, but its view contains a lost member until a probe has failed and the
/// suspicion has expired. The time covers both for a small group.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  constexpr std::uint32_t kMembers = 10;
  constexpr std::int64_t kProbes = 4;
  const auto p = bind_parameters<Parameters>(values);
  const Duration slowest_probe = p.period * (p.lha_probe ? p.most_health + 1 : 1);
  return world.disk.restart + slowest_message(world) + slowest_probe * kProbes +
         longest_suspicion(p, kMembers);
}

constexpr std::array kTopics = {
    TopicInfo{"SWIM", "gossip membership", "",
              "scenarios/swim/crashes.yaml: all members detect every crash within a bounded time"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "swim",
    .title = "SWIM",
    .paper =
        "Abhinandan Das, Indranil Gupta, Ashish Motivala: SWIM: Scalable Weakly-consistent "
        "Infection-style Process Group Membership Protocol (DSN 2002); Armon Dadgar, James "
        "Phillips, Jon Currey: Lifeguard: Local Health Awareness for More Accurate Failure "
        "Detection (2017)",
    .about =
        "A group membership protocol. In each period, a member pings one other member, and probes "
        "that member indirectly if there is no response. An unresponsive member is suspected, and "
        "is declared dead unless it refutes the suspicion. Updates are piggybacked on pings and "
        "acks.",
    .workload = "membership",
    .min_nodes = 1,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .invariants = kInvariants.infos,
    .watches = kInvariants.watches,
    .mutants = kMutants,
    .metrics = kMetrics,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Server>,
    .topics = kTopics,
    .notes = notes,
    .hooks = {.not_explorable = "its guarantees depend on its random choice of peers, and the "
                                "search follows only those of one seed"},
};

}  // namespace seedbed::swim
