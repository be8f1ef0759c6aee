#include "sim/explore/swarm_programs.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/chaos/server_faults.h"
#include "sim/protocol/declared_actions.h"
#include "sim/workload/workload.h"

namespace seedbed::detail {

std::vector<std::pair<std::string_view, std::string>> program_workload_draws(
    const WorkloadConfig& workload, const SwarmDraws& draws) {
  const WorkloadConfig usual;
  std::vector<std::pair<std::string_view, std::string>> keys;
  const auto vary = [&](std::string_view key, bool is_usual, std::string values) {
    if (is_usual) keys.emplace_back(key, std::move(values));
  };
  // Transactions conflict more if they follow each other closely.
  if (workload.kind->service == kTxnWorkload.service) {
    vary("think", !workload.rate_millihertz && workload.think >= 10_ms,
         " | " + to_text(workload.think / 5));
  }
  if (workload.kind == &kBankWorkload) {
    vary("reads", workload.bank.reads == usual.bank.reads, " | 5% | 50%");
  }
  if (workload.kind != &kTxnWorkload) return keys;
  vary("max_length", workload.txn.most == usual.txn.most, " | | 2 | 8");
  vary("reads", workload.txn.reads == usual.txn.reads, " | 30% | 70%");
  if (workload.maelstrom.is_used) return keys;
  vary("keys", workload.keys == usual.keys, " | 2 | 8");
  // The first write of a key is an insert, which takes other paths than an update.
  const bool has_fresh_keys =
      workload.txn.key_life == usual.txn.key_life && draws.happens("fresh keys", 60);
  vary("key_life", has_fresh_keys, "4 | 8 | 16");
  vary("shared_lifetime", has_fresh_keys, "true");
  return keys;
}

std::vector<std::string> draw_action_names(const Scenario& scenario,
                                           std::span<const std::string> without,
                                           const SwarmDraws& draws) {
  if (std::ranges::count(without, kRunAction.name) > 0) return {};
  std::vector<std::string> names = action_names(scenario.protocol->parameters, scenario.parameters);
  std::erase_if(names, [&](const std::string& name) { return !draws.happens("runs " + name, 60); });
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

}  // namespace seedbed::detail
