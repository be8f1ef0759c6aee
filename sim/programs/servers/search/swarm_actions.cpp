#include "sim/programs/servers/search/swarm_actions.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/protocol/declared_actions.h"

namespace seedbed::servers {

std::vector<std::string> draw_action_names(const Scenario& scenario,
                                           std::span<const std::string> without,
                                           const SwarmDraws& draws) {
  if (std::ranges::count(without, kRunAction.name) > 0) return {};
  std::vector<std::string> names =
      detail::action_names(scenario.protocol->parameters, scenario.parameters);
  std::erase_if(names, [&](const std::string& name) {
    return name == scenario.promise.repair || !draws.happens("runs " + name, 60);
  });
  return names;
}

std::string draw_action_entry(const Scenario& scenario, Duration duration, const std::string& name,
                              const SwarmDraws& draws) {
  constexpr std::int64_t kCounts[] = {3, 8, 20};
  const Protocol& protocol = *scenario.protocol;
  const Duration from = protocol.network_servers->warmup(scenario.parameters);
  Rng rng = draws.of("action " + name);
  const std::int64_t count = kCounts[rng.below(std::size(kCounts))];
  const std::int64_t half_gap =
      std::max<std::int64_t>((duration - from).count() / count / (2_ms).count(), 1);
  std::string_view who = draw_value("random | random | leader | all", scenario.nodes, rng);
  // The command may belong to any one of an application's services.
  if (scenario.application) who = "all";
  if (who == "leader" && !protocol.network_servers->knows_role(scenario.parameters, who))
    who = "random";
  return fmt::format("{{ id: swarm-action-{}, every: {}..{}, from: {}, action: \"{}\", on: {} }}",
                     hash_text(name) % 100'000, to_text(1_ms * half_gap), to_text(3_ms * half_gap),
                     to_text(from), name, who);
}

}  // namespace seedbed::servers
