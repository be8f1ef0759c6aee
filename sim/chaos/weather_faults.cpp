#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/chaos/common_fields.h"
#include "sim/chaos/selector.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr FaultField kOn = {"on", &Fault::on, false,
                            "nodes whose incoming and outgoing messages are affected, or a link "
                            "such as { from: n1, to: n2 } (default: all nodes)",
                            " | random | 3+ minority | { from: random, to: all }"};
constexpr FaultField kOnly = {"only", &Fault::only, false, "name of the only message type affected",
                              ""};

constexpr std::string_view kLateMessages =
    "Lamport 2001, Paxos Made Simple, section 2.1: the asynchronous model";

constexpr std::string_view kChances = "1% | 5% | 20% | 50%";
constexpr FaultField kLossFields[] = {{"loss", detail::kOwnOption<&detail::ChanceOptions::chance>,
                                       true, "probability that a message is lost", kChances},
                                      kOn,
                                      kOnly,
                                      kFor};
constexpr FaultField kDelayFields[] = {
    {"delay", detail::kOwnOption<&detail::TimeOptions::time>, true, "extra delay of each message",
     "1ms..20ms | 10ms..200ms | 100ms..1s"},
    kOn,
    kOnly,
    kFor};
constexpr FaultField kDuplicateFields[] = {
    {"duplicate", detail::kOwnOption<&detail::ChanceOptions::chance>, true,
     "probability that a message is delivered twice", kChances},
    kOn,
    kOnly,
    kFor};
constexpr FaultField kReorderFields[] = {
    {"reorder", detail::kOwnOption<&detail::ReorderOptions::held>, true,
     "probability that a message is delayed, and the extra delay",
     "{ chance: 5%, by: 50ms } | { chance: 20%, by: 1ms..500ms }"},
    kOn,
    kOnly,
    kFor};

constexpr FaultField kCorruptFields[] = {
    {"corrupt", detail::kOwnOption<&detail::ChanceOptions::chance>, true,
     "probability that a bit of a message is flipped", kChances},
    kOn,
    kOnly,
    kFor};
constexpr FaultField kBandwidthFields[] = {
    {"bandwidth", detail::kOwnOption<&detail::BandwidthOptions::rate>, true,
     "maximum bandwidth of each uplink", "100kbps | 1Mbps"},
    {"on", &Fault::who, false, "nodes whose uplinks are limited (default: all nodes)",
     " | random | 3+ minority"},
    kFor};

constexpr std::string_view kCounts = "1 | 3 | 20";
constexpr FaultField kHoldFields[] = {
    {"hold", detail::kOwnOption<&detail::CountOptions::count>, true,
     "number of matching messages to hold", kCounts, 1, 1'000'000},
    kOn,
    kOnly,
    kFor};
constexpr FaultField kReplayFields[] = {
    {"replay", detail::kOwnOption<&detail::CountOptions::count>, true,
     "number of matching messages to replay", kCounts, 1, 1'000'000},
    kOn,
    kOnly,
    kFor};

std::vector<bool> set_of(const std::vector<NodeId>& nodes) {
  std::vector<bool> set;
  for (const NodeId n : nodes) {
    if (set.size() <= n.value) set.resize(n.value + 1, false);
    set[n.value] = true;
  }
  return set;
}

/// Adds the weather to messages from and to whom `on:` means.
void begin_weather(World& world, Firing& firing, Overlay overlay, std::string detail) {
  const Fault& fault = firing.fault;
  const auto names_a_client = [&](const std::vector<NodeId>& nodes) {
    return std::any_of(nodes.begin(), nodes.end(),
                       [&](NodeId n) { return n.value > world.servers(); });
  };
  // The detail of a fault that takes a number of messages already names their type.
  if (!fault.only.empty() && overlay.left == 0) detail += " of " + fault.only;
  std::vector<NodeId> on;
  if (const std::optional<Link>& link = fault.on.link) {
    on = resolve(link->from, world, firing.rng);
    const std::vector<NodeId> to = resolve(link->to, world, firing.rng);
    if (to.empty()) return;
    overlay.to = set_of(to);
    overlay.spares_clients = !names_a_client(to);
    detail += " to " + text_of(to);
    firing.exact.on.link = {Selector::of(on), Selector::of(to)};
  } else {
    on = resolve(fault.on.who, world, firing.rng);
    firing.exact.on.who = Selector::of(on);
  }
  if (on.empty()) return;
  overlay.stream = firing.rng.next();
  if (!fault.only.empty()) overlay.only = hash_text(fault.only);
  overlay.direction = fault.direction;
  overlay.nodes = set_of(on);
  overlay.spares_clients = overlay.spares_clients && !names_a_client(on);
  firing.under_way.id = world.network().add_overlay(std::move(overlay));
  firing.record.on = on;
  firing.record.detail = std::move(detail);
}

void begin_loss(World& world, Firing& firing) {
  const Probability chance = firing.fault.own.get<detail::ChanceOptions>().chance;
  begin_weather(world, firing, {.kind = Overlay::Kind::kLoss, .chance = chance}, to_text(chance));
}

void begin_delay(World& world, Firing& firing) {
  const Range<Duration> by = firing.fault.own.get<detail::TimeOptions>().time;
  begin_weather(world, firing, {.kind = Overlay::Kind::kDelay, .by = by}, text_of(by));
}

void begin_duplicate(World& world, Firing& firing) {
  const Probability chance = firing.fault.own.get<detail::ChanceOptions>().chance;
  begin_weather(world, firing, {.kind = Overlay::Kind::kDuplicate, .chance = chance},
                to_text(chance));
}

void begin_reorder(World& world, Firing& firing) {
  const auto [chance, by] = firing.fault.own.get<detail::ReorderOptions>().held;
  begin_weather(world, firing, {.kind = Overlay::Kind::kReorder, .chance = chance, .by = by},
                to_text(chance));
}

void begin_corrupt(World& world, Firing& firing) {
  const Probability chance = firing.fault.own.get<detail::ChanceOptions>().chance;
  begin_weather(world, firing, {.kind = Overlay::Kind::kCorrupt, .chance = chance},
                to_text(chance));
}

/// A stream delivers in order and once, so the fault finds nothing to do there.
template <Overlay::Kind kind>
void begin_keeping(World& world, Firing& firing) {
  if (world.network().streams()) return;
  const Fault& fault = firing.fault;
  const std::uint64_t count = fault.own.get<detail::CountOptions>().count;
  const std::string_view what = count == 1 ? "message" : "messages";
  // After a longer hold, the sender has long taken the message for lost.
  const Duration longest = fault.lasts && fault.lasts->max < 1_s ? fault.lasts->max : Duration{};
  begin_weather(world, firing, {.kind = kind, .by = {longest, longest}, .left = count},
                fmt::format("{} {}", count, fault.only.empty() ? what : fault.only));
}

void end_keeping(World& world, const UnderWay& under_way) { world.release_messages(under_way.id); }

void begin_bandwidth(World& world, Firing& firing) {
  const std::uint64_t rate = firing.fault.own.get<detail::BandwidthOptions>().rate.bits;
  firing.record.on = resolve(firing.fault.who, world, firing.rng);
  if (firing.record.on.empty()) return;
  Overlay overlay{.kind = Overlay::Kind::kBandwidth};
  overlay.nodes = set_of(firing.record.on);
  overlay.rate = rate;
  firing.under_way.id = world.network().add_overlay(std::move(overlay));
  firing.record.detail = fmt::format("{}bps", rate);
}

}  // namespace

constinit const FaultInfo faults::kLoss = {
    .name = "loss",
    .about = "Messages are lost.",
    .source = kNetem,
    .fields = kLossFields,
    .begin = begin_loss,
    .end = remove_weather,
    .weather = true,
};

constinit const FaultInfo faults::kDelay = {
    .name = "delay",
    .about = "Messages are delayed.",
    .source = kNetem,
    .fields = kDelayFields,
    .begin = begin_delay,
    .end = remove_weather,
    .weather = true,
};

constinit const FaultInfo faults::kDuplicate = {
    .name = "duplicate",
    .about = "Messages are delivered twice.",
    .source = kNetem,
    .fields = kDuplicateFields,
    .begin = begin_duplicate,
    .end = remove_weather,
    .weather = true,
};

constinit const FaultInfo faults::kReorder = {
    .name = "reorder",
    .about = "Some messages are delayed, so that later ones overtake them.",
    .source = kNetem,
    .fields = kReorderFields,
    .begin = begin_reorder,
    .end = remove_weather,
    .weather = true,
};

constinit const FaultInfo faults::kCorrupt = {
    .name = "corrupt",
    .about =
        "A bit of a message is flipped. If the message has a checksum, the corruption is detected.",
    .source = "Stone, Partridge, SIGCOMM 2000, When the CRC and TCP Checksum Disagree",
    .fields = kCorruptFields,
    .begin = begin_corrupt,
    .end = remove_weather,
    .weather = true,
};

constinit const FaultInfo faults::kHold = {
    .name = "hold",
    .about =
        "The next few messages are held back until the fault ends, while later ones pass. With "
        "`ends_after` they arrive just after a restart or an election. It does not affect streams.",
    .source = kLateMessages,
    .fields = kHoldFields,
    .begin = begin_keeping<Overlay::Kind::kHold>,
    .end = end_keeping,
};

constinit const FaultInfo faults::kReplay = {
    .name = "replay",
    .about =
        "The next few messages arrive as usual, and once more when the fault ends: a late "
        "duplicate. It does not affect streams.",
    .source = kLateMessages,
    .fields = kReplayFields,
    .begin = begin_keeping<Overlay::Kind::kReplay>,
    .end = end_keeping,
};

constinit const FaultInfo faults::kBandwidth = {
    .name = "bandwidth",
    .about = "Uplink bandwidth is reduced, so messages queue at the sender.",
    .source = "Linux tc-tbf(8)",
    .fields = kBandwidthFields,
    .begin = begin_bandwidth,
    .end = remove_weather,
};

}  // namespace seedbed
