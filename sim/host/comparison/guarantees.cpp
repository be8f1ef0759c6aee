#include "sim/host/comparison/guarantees.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "sim/base/list_text.h"
#include "sim/host/format.h"
#include "sim/protocol/tolerance.h"
#include "sim/run/evaluation/fault_history.h"
#include "sim/run/runtime.h"
#include "sim/workload/workload.h"

namespace seedbed::host {

namespace {

using Phrases = std::vector<std::string>;

/// Whether the clients may rely on what this check of a workload demands.
bool promises(const Scenario& scenario, std::string_view check) {
  return scenario.workload && detail::runtime_of(scenario).promises(scenario, check);
}

void compare_consistency(const Scenario& own, const Scenario& rival, Phrases& out) {
  if (!rival.workload || promises(own, "linearizable")) return;
  std::vector<std::string_view> lacking;
  for (const WorkloadCheck& check : rival.workload->kind->checks) {
    const bool is_implied = check.name != "linearizable" && promises(own, "sequential");
    if (promises(rival, check.name) && !promises(own, check.name) && !is_implied)
      lacking.push_back(check.name);
  }
  if (!lacking.empty())
    out.push_back(fmt::format("does not promise `{}`", fmt::join(lacking, "`, `")));
}

/// Returns how many servers may be lost permanently: of each part that the service needs, and of
/// all servers under the name "". It is empty if nothing is declared.
std::map<std::string, std::size_t> survivable_losses(const Scenario& scenario,
                                                     const faults::Tolerance& tolerance) {
  if (scenario.promise.survives) return {{"", *scenario.promise.survives}};
  if (!detail::runtime_of(scenario).declares_losses(*scenario.protocol)) return {};
  if (scenario.protocol->needs_every_server) return {{"", 0}};
  const auto spare = [](std::size_t all, std::size_t needed) {
    return all - std::min(all, needed);
  };
  const std::size_t members =
      tolerance.first_members > 0 ? tolerance.first_members : scenario.nodes;
  if (tolerance.needs.empty()) return {{"", spare(members, tolerance.quorum(members))}};
  std::map<std::string, std::size_t> losses = {{"", members}};
  for (const faults::Need& need : tolerance.needs) {
    losses[need.what] = spare(need.servers.size(), need.count);
    losses[""] = std::min(losses[""], losses[need.what]);
  }
  return losses;
}

void compare_losses(const std::map<std::string, std::size_t>& own,
                    const std::map<std::string, std::size_t>& rival, Phrases& out) {
  for (const auto& [part, losses] : own) {
    const auto other = rival.find(part);
    if (other == rival.end() || other->second <= losses) continue;
    return out.push_back(
        fmt::format("keeps serving after the loss of fewer servers{}{} ({} against {})",
                    part.empty() ? "" : " of ", part, losses, other->second));
  }
}

bool relies_on_memory(const faults::Tolerance& tolerance) {
  return (tolerance.copies && tolerance.copies->are_in_memory) ||
         std::ranges::count(tolerance.needs, faults::Need::Survivor::kWithMemory,
                            &faults::Need::survivor) > 0;
}

void compare_durability(const faults::Tolerance& own, const faults::Tolerance& rival,
                        Phrases& out) {
  if (!rival.loses_writes.empty()) return;
  if (!own.loses_writes.empty())
    out.push_back(fmt::format("may lose acknowledged writes ({})", own.loses_writes));
  if (relies_on_memory(own) && !relies_on_memory(rival))
    out.emplace_back("keeps its state in memory, so a crash of several servers can lose it");
  if (own.copies && rival.copies && own.copies->at_first < rival.copies->at_first) {
    out.push_back(fmt::format("acknowledges a write that {} stored, not {}",
                              count_of(own.copies->at_first, "server"), rival.copies->at_first));
  }
}

void compare_fault_models(const Protocol& own, const Protocol& rival, Phrases& out) {
  if (rival.expects_traitors() && !own.expects_traitors())
    out.emplace_back("tolerates no Byzantine server");
  std::vector<std::string_view> excluded;
  for (const FaultInfo* fault : own.beyond_its_model) {
    if (rival.tolerates(*fault)) excluded.push_back(fault->name);
  }
  for (const std::string_view condition : own.weather_beyond_its_model) {
    if (std::ranges::count(rival.weather_beyond_its_model, condition) == 0)
      excluded.push_back(condition);
  }
  if (!excluded.empty())
    out.push_back(fmt::format("excludes `{}` from its fault model", fmt::join(excluded, "`, `")));
}

}  // namespace

std::vector<std::string> weaker_guarantees(const Scenario& own, const Scenario& rival) {
  const faults::Tolerance ours = detail::tolerance_of(own), theirs = detail::tolerance_of(rival);
  Phrases found;
  compare_consistency(own, rival, found);
  compare_durability(ours, theirs, found);
  compare_losses(survivable_losses(own, ours), survivable_losses(rival, theirs), found);
  if (ours.is_fragile && !theirs.is_fragile) found.emplace_back("may not recover from any fault");
  if (!ours.assumes.empty() && ours.assumes != theirs.assumes)
    found.push_back("assumes " + ours.assumes);
  compare_fault_models(*own.protocol, *rival.protocol, found);
  return found;
}

}  // namespace seedbed::host
