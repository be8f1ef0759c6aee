// The entry of heartbeats in the registry.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/heartbeat/invariants.h"
#include "protocols/heartbeat/measures.h"
#include "protocols/heartbeat/mutants.h"
#include "protocols/heartbeat/rule_invariants.h"
#include "protocols/heartbeat/server.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::heartbeat {

namespace {

constexpr auto kInvariants = invariants_of<Server>(
    Invariant<LateIsSuspected>{"a member suspects every peer that its detector reports as late",
                               "Chandra and Toueg 1996, strong completeness"},
    Invariant<HeardIsTrusted>{"a member trusts a peer whose heartbeat has just arrived",
                              "Chandra and Toueg 1996, eventual strong accuracy"},
    rule<SuspicionsAreJustified>("a member suspects a peer if and only if the peer's heartbeat is "
                                 "overdue or the peer has left",
                                 "Chandra and Toueg 1996, section 2.2"));

constexpr std::array kMutants = {
    MutantInfo{"never-suspects", "keeps trusting peers whose heartbeats have stopped",
               LateIsSuspected::kName, kMake<NeverSuspects>, "Beat"},
    MutantInfo{"never-forgives", "never trusts a suspected peer again", HeardIsTrusted::kName,
               kMake<NeverForgives>, "Heartbeat"},
};

constexpr std::array kMetrics = {
    MetricInfo{"suspicions", "suspicions raised"},
    MetricInfo{"mistakes", "suspicions withdrawn because a heartbeat arrived"},
};

constexpr std::string_view kChen = "Chen, Toueg and Aguilera 2002, quality of service";
constexpr std::array kMeasures = {
    measure<Detection>("detection",
                       "time from a crash until all other members suspect the crashed member",
                       kChen, MeasureKind::kTime),
    measure<AnyMistake>("mistake",
                        "whether any suspicion was withdrawn because a heartbeat arrived", kChen,
                        MeasureKind::kYesOrNo),
};

constexpr std::array kFixed = {setting("phi", false)};
constexpr std::array kPhi = {setting("phi", true)};
constexpr std::array kVariants = {
    VariantInfo{"fixed", "a fixed timeout", kFixed},
    VariantInfo{"phi", "phi accrual detectors (Hayashibara et al. 2004)", kPhi},
};

std::string_view validate(std::span<const Value> values, std::uint32_t /*nodes*/) {
  const auto p = bind_parameters<Parameters>(values);
  if (!p.phi && p.timeout < p.interval) return "timeout must be at least one interval";
  return "";
}

/// A member replies without waiting for another one, so it only has to restart.
std::optional<Duration> recovery(std::span<const Value>, const WorldConfig& world, bool) {
  return world.disk.restart + slowest_message(world);
}

constexpr std::array kTopics = {
    TopicInfo{"heartbeat", "", "",
              "scenarios/heartbeat/crashes.yaml: every crash is detected within the timeout plus "
              "one interval"},
    TopicInfo{"phi accrual failure detector", "phi accrual, accrual failure detector",
              "Estimates how likely a node is to be down from the distribution of its past "
              "heartbeat intervals. The detector must adapt to a slow network without suspecting "
              "live nodes. See the variant `phi`.",
              "scenarios/heartbeat/jitter-phi.yaml: heartbeats are up to three intervals late, and "
              "no member is suspected"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "heartbeat",
    .title = "Heartbeats",
    .paper =
        "Tushar Chandra, Sam Toueg: Unreliable Failure Detectors for Reliable Distributed Systems "
        "(JACM 1996); Naohiro Hayashibara, Xavier Defago, Rami Yared, Takuya Katayama: The phi "
        "Accrual Failure Detector (SRDS 2004)",
    .about =
        "A failure detector. Each member sends heartbeats to all other members and suspects peers "
        "whose heartbeats are late, using either a fixed timeout or the observed distribution of "
        "intervals.",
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
    .hooks = {.not_explorable = "it detects failures by the clock, which stands still in the "
                                "search"},
};

}  // namespace seedbed::heartbeat
