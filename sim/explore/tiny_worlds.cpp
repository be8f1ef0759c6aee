#include "sim/explore/tiny_worlds.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/explore/runtime_search.h"
#include "sim/run/adversary/moves.h"
#include "sim/run/run.h"
#include "sim/workload/workload.h"

namespace seedbed::detail {

namespace {

constexpr std::uint64_t kMostPerSeed = 1'000'000;
constexpr Probability kUsualShare = Probability::percent(15);
/// Reading a scenario, and starting and checking its run, cost about as much as this many events.
constexpr std::int64_t kOverhead = 1'000;

/// Only a history of `kv` operations can be checked as soon as they have ended. Other checks assume
/// that the clients have gone on after the faults.
bool needs_recovery_phase(const Scenario& scenario) {
  const bool is_kv = scenario.workload && scenario.workload->kind == &kKvWorkload;
  return !is_kv || !judges_clients_by(scenario, "linearizable") ||
         judges_clients_by(scenario, "eventual") || !scenario.properties.empty() ||
         std::ranges::any_of(scenario.protocol->invariants, [](const InvariantInfo& info) {
           return info.at_end && info.kind != InvariantKind::kLiveness;
         });
}

std::int64_t among(std::initializer_list<std::int64_t> values, Rng& rng) {
  return values.begin()[rng.below(values.size())];
}

/// The few operations start almost at once, or are spread over a part of the fault phase.
void add_load(const WorkloadConfig& workload, Duration duration, bool recovers, Rng& rng,
              std::vector<Setting>& settings) {
  const std::int64_t operations = among({2, 4, 8, 8}, rng);
  const std::int64_t clients = std::min(operations, among({2, 3}, rng));
  const Duration busy = duration / among({2, 20, 1'000, 1'000, 1'000}, rng);
  const auto rate = [](std::int64_t millihertz) { return to_text(ValueKind::kRate, {millihertz}); };
  const std::string at_first = rate(operations * (1'000_s).count() / busy.count() + 1);
  if (workload.groups.empty()) settings.push_back({"workload.clients", fmt::to_string(clients)});
  if (std::ranges::count(workload.kind->fields, "keys", &WorkloadField::name) > 0)
    settings.push_back({"workload.keys", "1"});
  if (!recovers) settings.push_back({"workload.operations", fmt::to_string(operations)});
  if (!workload.rate_millihertz) return;
  if (!recovers) return settings.push_back({"workload.rate", at_first});
  const std::uint64_t usual =
      workload.rates.empty() ? *workload.rate_millihertz : workload.rates.back().millihertz;
  settings.push_back(
      {"workload.rate",
       fmt::format("[{{ from: 0s, rate: {} }}, {{ from: {}, rate: {} }}, {{ from: {}, rate: {} }}]",
                   at_first, to_text(busy), rate(1), to_text(duration),
                   rate(static_cast<std::int64_t>(usual)))});
}

}  // namespace

bool allows_tiny_worlds(const Scenario& scenario, std::span<const Setting> pinned) {
  const auto chooses_faults = [](const Setting& setting) {
    return setting.path.starts_with("chaos") || setting.path.starts_with("adversary");
  };
  return detail::runtime_search(scenario).percent_of_episodes(scenario) > 0 &&
         std::ranges::none_of(pinned, chooses_faults) &&
         (adversary::may_inject(scenario, faults::kLoss) ||
          adversary::may_inject(scenario, faults::kDelay));
}

TinyWorlds::TinyWorlds(const Scenario& scenario, std::span<const Setting> pinned,
                       std::uint64_t seed, std::uint64_t events)
    : first_(kFirstTinySeed + seed % (kTinySeeds / kMostPerSeed) * kMostPerSeed) {
  if (is_tiny_seed(seed) || !allows_tiny_worlds(scenario, pinned)) return;
  const Probability share =
      std::min(scenario.tiny_worlds.value_or(kUsualShare), Probability::percent(99));
  const Int128 due = (Int128{events} + kOverhead) * share.ppb / (Probability::kOne - share.ppb);
  // A seed whose share pays for only a fraction of a world gets one with that probability. With a
  // recovery phase, a world may cost as much as the seed itself.
  const std::uint64_t cost = kOverhead + (needs_recovery_phase(scenario) ? events : 0);
  const std::uint64_t part = SwarmDraws(seed).of("tiny worlds").below(cost);
  // The last world exceeds the share, so a random part of the least cost is deducted.
  if (part < due) events_left_ = static_cast<std::int64_t>(due - part % kOverhead);
}

std::optional<std::uint64_t> TinyWorlds::next() {
  if (events_left_ <= 0 || count_ == kMostPerSeed) return std::nullopt;
  return first_ + count_++;
}

void TinyWorlds::spend(std::uint64_t events) {
  events_left_ -= static_cast<std::int64_t>(events) + kOverhead;
}

std::uint32_t fewest_nodes(const Protocol& protocol) {
  // With fewer, no quorum can leave a server out.
  const std::uint32_t least = std::max(protocol.min_nodes, protocol.expects_traitors() ? 4U : 3U);
  return protocol.max_nodes == 0 ? least : std::min(least, protocol.max_nodes);
}

std::vector<Setting> draw_tiny_world(const Scenario& scenario, const SwarmDraws& draws) {
  Rng rng = draws.of("tiny world");
  std::vector<Setting> settings;
  if (scenario.adversary) settings.push_back({"adversary", "false"});
  const auto& workload = scenario.workload;
  if (workload && !workload->listed.empty()) return settings;
  const Duration duration = std::max(scenario.duration / among({1, 1, 1, 2}, rng), 1_ms);
  const bool recovers = needs_recovery_phase(scenario);
  settings.push_back({"duration", to_text(duration)});
  settings.push_back({"calm", recovers ? "auto" : "0s"});
  if (!recovers) {
    settings.push_back({"settle", to_text(std::min(scenario.settle, 1_s))});
    if (!scenario.names("recovery")) settings.push_back({"promise.recovery", "none"});
  }
  if (workload) add_load(*workload, duration, recovers, rng, settings);
  return settings;
}

std::string draw_small_limit(const Parameter& parameter, Value present, const SwarmDraws& draws) {
  if (parameter.kind != ValueKind::kInteger || !parameter.swarm.empty()) return "";
  Rng rng = draws.of(fmt::format("limit {}", parameter.name));
  const auto limit = std::max(parameter.bounds.lo, static_cast<std::int64_t>(1 + rng.below(3)));
  return limit < present.lo && rng.chance(Probability::percent(50)) ? fmt::format("{}", limit) : "";
}

/// A handler that ignores the sender looks the same for a message as for a timer. Only a run could
/// tell them apart, but the settings of a seed must not depend on how the protocol behaves.
std::vector<std::string_view> draw_victim_types(const Protocol& protocol,
                                                std::span<const Value> parameters, Rng rng) {
  std::map<std::string_view, bool> left;  // Whether each type is certainly a message.
  for (const auto& process : protocol.make_each(parameters)) {
    for (std::size_t i = 0; !process->handled(i).empty(); ++i)
      left[process->handled(i)] |= process->has_sender(i);
  }
  const std::size_t wanted = rng.chance(Probability::percent(80)) ? 2 : 1;
  // Timers would use up the choices, so the drawing goes on until a certain message is among them.
  bool lacks_message = std::ranges::any_of(left, [](const auto& type) { return type.second; });
  std::vector<std::string_view> types;
  while (!left.empty() && (types.size() < wanted || lacks_message)) {
    const auto type = std::next(left.begin(), static_cast<std::ptrdiff_t>(rng.below(left.size())));
    types.push_back(type->first);
    lacks_message &= !type->second;
    left.erase(type);
  }
  return types;
}

}  // namespace seedbed::detail
