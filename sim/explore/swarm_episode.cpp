#include "sim/explore/swarm_episode.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/explore/runtime_search.h"
#include "sim/scenario/keys/fault_form.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

Duration whole_milliseconds(Duration d) {
  return d < 1_ms ? std::max(d, 1_us) : 1_ms * (d.count() / (1_ms).count());
}

std::int64_t draw_among(std::initializer_list<std::int64_t> values, Rng rng) {
  return values.begin()[rng.below(values.size())];
}

/// Otherwise an episode needs a whole recovery phase, and saves little by being short.
bool can_end_early(const Scenario& scenario) {
  return scenario.workload && scenario.workload->kind == &kKvWorkload;
}

}  // namespace

std::uint32_t detail::RuntimeSearch::percent_of_episodes(const Scenario& scenario) const {
  if (scenario.schedule) return 0;
  return can_end_early(scenario) ? 96 : 80;
}

bool draws_episode(const Scenario& scenario, const SwarmDraws& draws) {
  return draws.happens("episode", detail::runtime_search(scenario).percent_of_episodes(scenario));
}

bool draws_walk(const Scenario& scenario, const SwarmDraws& draws) {
  const Protocol& protocol = *scenario.protocol;
  const auto& workload = scenario.workload;
  if (!protocol.survives_losses() || !workload || !workload->listed.empty()) return false;
  // A meter counts until the planned end of the faults, which a walk moves.
  if (protocol.meter != nullptr || (protocol.roles.empty() && !can_end_early(scenario)))
    return false;
  // Quorums matter most where all servers follow one.
  const bool has_leader =
      !protocol.roles.empty() && list_contains("leader, primary", protocol.roles[0].name);
  return draws.happens("walk", has_leader ? 50 : 10);
}

Probability chance_in_episodes(const SwarmItem& item) {
  constexpr Probability kCommon = Probability::percent(15);
  if (!item.chaos.empty() || item.chance >= kCommon) return item.chance;
  return std::min(Probability{item.chance.ppb * 3}, kCommon);
}

std::optional<MildWeather> draw_mild_weather(const SwarmDraws& draws) {
  constexpr MildWeather kKinds[] = {
      {"", ""}, {"1ms", ""}, {"0.1ms..1ms", "0.1ms..0.5ms"}, {"10us..100us", "10us..100us"}};
  if (!draws.happens("mild", 70)) return std::nullopt;
  return kKinds[draws.of("speed").below(std::size(kKinds))];
}

std::uint32_t draw_episode_nodes(const Protocol& protocol, Rng rng) {
  // Changes of membership are most delicate in a cluster of an even size.
  const std::int64_t more = protocol.members != nullptr ? 4 : 3;
  return static_cast<std::uint32_t>(draw_among({3, 3, 3, 3, 3, more, more, 4, 5, 5}, rng));
}

std::string_view episode_keys(const SwarmDraws& draws) {
  return draws.happens("large state", 10) ? "6 | 12 | 40" : "1 | 1 | 1 | 2 | ";
}

std::string draw_short_lifetime(const Parameter& parameter, Value present, Duration run,
                                const SwarmDraws& draws) {
  if (parameter.kind != ValueKind::kDuration || !parameter.swarm.empty()) return "";
  Rng rng = draws.of(fmt::format("lifetime {}", parameter.name));
  if (present.lo <= run.count() || !rng.chance(Probability::percent(30))) return "";
  const Duration lifetime = whole_milliseconds(run / draw_among({2, 4, 8}, rng));
  return lifetime.count() < parameter.bounds.lo ? "" : to_text(lifetime);
}

std::vector<Setting> draw_episode(const Scenario& scenario, const EpisodeLimits& limits,
                                  const SwarmDraws& draws) {
  std::vector<Setting> settings;
  Duration duration = limits.duration;
  const auto& workload = scenario.workload;
  const bool is_scripted = workload && !workload->listed.empty();
  if (limits.may_change_duration && !is_scripted && (!workload || workload->rates.empty())) {
    const std::int64_t eighths = limits.is_walk ? 160  // It ends the phase when it is done.
                                 : can_end_early(scenario)
                                     ? draw_among({2, 4, 4, 8, 8, 16}, draws.of("duration"))
                                     : draw_among({4, 8, 8}, draws.of("duration"));
    duration = whole_milliseconds(scenario.duration * eighths / 8);
    if (eighths != 8) settings.push_back({"duration", to_text(duration)});
  }
  const bool may_change_load = limits.may_change_load && workload && !is_scripted;
  const bool sends_requests =
      may_change_load &&
      (limits.is_walk || draws.happens("requests", can_end_early(scenario) ? 80 : 50));
  if (may_change_load && workload->rate_millihertz && workload->rates.empty()) {
    const std::int64_t percent = limits.is_walk ? 0
                                 : sends_requests
                                     ? draw_among({2, 2, 10, 25}, draws.of("load"))
                                     : draw_among({25, 50, 100, 100, 300}, draws.of("load"));
    if (percent != 100) {
      settings.push_back({"workload.rate", rates_during_faults(*workload->rate_millihertz,
                                                               std::uint64_t(percent), duration)});
    }
  }
  std::vector<std::string> keys = {"round: " + to_text(whole_milliseconds(scenario.duration / 24))};
  if (limits.is_walk) keys.emplace_back("walk: true");
  if (!sends_requests) keys.emplace_back("requests: false");
  if (can_end_early(scenario) && draws.happens("ends early", 93))
    keys.emplace_back("ends_early: true");
  if (!limits.without.empty()) {
    std::vector<std::string_view> left_out = fault_names(scenario.protocol);
    std::erase_if(left_out,
                  [&](auto name) { return std::ranges::count(limits.without, name) == 0; });
    if (!left_out.empty()) keys.push_back(fmt::format("without: [{}]", fmt::join(left_out, ", ")));
  }
  settings.push_back({"adversary", fmt::format("{{ {} }}", fmt::join(keys, ", "))});
  return settings;
}

std::string rates_during_faults(std::uint64_t usual, std::uint64_t percent, Duration duration) {
  const auto text = [](std::uint64_t millihertz) {
    return to_text(ValueKind::kRate, {std::max<std::int64_t>(std::int64_t(millihertz), 1)});
  };
  return fmt::format("[{{ from: 0s, rate: {} }}, {{ from: {}, rate: {} }}]",
                     text(usual * percent / 100), to_text(duration), text(usual));
}

}  // namespace seedbed
