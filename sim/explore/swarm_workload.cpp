#include "sim/explore/swarm_workload.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/explore/runtime_search.h"
#include "sim/explore/swarm_episode.h"
#include "sim/explore/swarm_parameters.h"
#include "sim/workload/workload.h"

namespace seedbed::detail {

namespace {

constexpr std::string_view kMixes =
    " | | { read: 15%, write: 55%, cas: 30% } | { read: 80%, write: 15%, cas: 5% } | "
    "{ read: 40%, write: 25%, cas: 20%, delete: 15% }";
constexpr std::string_view kMixesWithoutCas =
    " | | { read: 20%, write: 80% } | { read: 85%, write: 15% } | "
    "{ read: 50%, write: 30%, delete: 20% }";

/// Whether the scenario gives this key of its workload a share of 0%.
// NOLINTNEXTLINE(performance-unnecessary-value-param): the accessors take a mutable reference.
bool is_zero_share(WorkloadConfig config, std::string_view key) {
  const auto& fields = config.kind->fields;
  const auto field = std::ranges::find(fields, key, &WorkloadField::name);
  if (field == fields.end()) return false;
  const auto* share = std::get_if<WorkloadField::In<Probability>>(&field->member);
  return share != nullptr && !(*share)(config);
}

/// Returns another load for the fault phase, or "". The recovery phase keeps the usual one.
std::string draw_rates(std::uint64_t usual, Duration duration, const SwarmDraws& draws) {
  constexpr std::uint64_t kPercents[] = {20, 100, 100, 100, 100, 100, 300, 300, 300, 1000};
  const std::uint64_t percent = kPercents[draws.of("load").below(std::size(kPercents))];
  return percent == 100 ? "" : rates_during_faults(usual, percent, duration);
}

}  // namespace

std::vector<Setting> draw_workload(const Scenario& scenario, const WorkloadShape& shape,
                                   const SwarmDraws& draws) {
  SEEDBED_ASSERT(scenario.workload.has_value(), "only a scenario with a workload has one drawn");
  const WorkloadConfig& workload = *scenario.workload;
  const RuntimeSearch& runtime = runtime_search(scenario);
  std::vector<Setting> settings;
  const auto draw = [&](std::string_view key, std::string_view values) {
    const std::string path = fmt::format("workload.{}", key);
    Rng rng = draws.of(path);
    values = draw_value(runtime.swarm_values(scenario, path, values), shape.nodes, rng);
    if (!values.empty()) settings.push_back({path, std::string(values)});
  };
  const auto draw_parameters = [&] {
    const std::vector<Value> present = settings_of(workload);
    for (std::size_t i = 0; i < present.size(); ++i) {
      const Parameter& parameter = workload.kind->parameters[i];
      const std::string path = fmt::format("workload.{}", parameter.name);
      std::string value = draw_parameter(parameter, present[i], shape.nodes, draws.of(path));
      if (!value.empty()) settings.push_back({path, std::move(value)});
    }
  };
  if (workload.groups.empty()) draw("clients", shape.is_episode ? " | | 2 | 3" : " | 1 | 3 | 10");
  if (shape.has_pinned_kind) return settings;
  if (const auto own = runtime.workload_values(workload, draws)) {
    for (const auto& [key, values] : *own) draw(key, values);
    draw_parameters();
    return settings;
  }
  if (workload.rate_millihertz && workload.rates.empty() && !shape.is_episode)
    draw("rate", draw_rates(*workload.rate_millihertz, shape.duration, draws));
  // Clients without a backoff cause more duplicates, and more requests during a change of leader.
  if (scenario.clients_retry()) draw("backoff", " | 0s | 0s");
  const bool is_kv = workload.kind == &kKvWorkload;
  for (const auto& [key, values] : workload.kind->swarm) {
    const bool is_focused = shape.is_episode && is_kv && key == "keys";
    if (!is_zero_share(workload, key)) draw(key, is_focused ? episode_keys(draws) : values);
  }
  draw_parameters();
  if (is_kv) draw("mix", workload.mix.cas ? kMixes : kMixesWithoutCas);
  if (is_kv && workload.asks == Asks::kAny && draws.happens("asks each", 35)) {
    draw("routing", "each");
    draw("probe", " | 20% | 100%");
  }
  return settings;
}

}  // namespace seedbed::detail
