#include "sim/programs/servers/search/promise_filter.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "sim/base/list_text.h"

namespace seedbed::servers {

namespace {

constexpr std::string_view kOnServer = "\" on server ";

/// Returns the key of the step that makes servers fail, or null. The shortest pause only ends a
/// period of load.
const YamlNode* failure_in(const ExperimentStep& step) {
  for (const YamlNode& key : step.node().children) {
    if (list_contains("crash, torn_write, sigkill, sigterm, fail_permanently, rolling_restart, "
                      "pause, stall, isolate, partition, one_way, reset, drop, disk_error, "
                      "disk_full, disk_slow, upgrade_member, walk, truncate_file, corrupt_file",
                      key.key))
      return step.text("for") == "1ms" || list_contains("clients, c1", key.text) ? nullptr : &key;
  }
  return nullptr;
}

bool is_deployment(const Scenario& s, const ExperimentStep& step) {
  const std::string who = step.text("rolling_restart");
  const auto group = std::ranges::find(s.groups, who, &NodeGroup::name);
  if (step.has("upgrade_member")) return s.nodes > 1;
  if (step.has("add_member") || step.has("remove_member")) return true;
  if (who.empty()) return step.has("action") || step.text("sigterm").starts_with("random(1 ");
  return (group == s.groups.end() ? s.nodes : group->count) > 1;
}

/// Adds the servers that the step may strike. One that only the run selects gets a new name.
void add_victims(const Scenario& s, const ExperimentStep& step, std::set<std::string>& victims) {
  const YamlNode& who = *failure_in(step);
  const std::string trigger = step.text("after");
  if (who.text == "it" && !trigger.starts_with("reaches") && !victims.empty()) return;
  bool is_known = false;
  for (NodeId n{1}; n.value <= s.nodes; ++n.value) {
    const std::string name = s.node_names()(n);
    if (who.text == name ||
        (who.text == "all" && !list_contains("rolling_restart, upgrade_member", who.key)) ||
        (who.is_list() && std::ranges::count(who.children, name, &YamlNode::text) > 0) ||
        (who.text == "it" && trigger.ends_with(fmt::format("{}{}", kOnServer, n.value))))
      is_known = true, victims.insert(name);
  }
  if (!is_known) victims.insert(fmt::format("#{}", victims.size()));
}

}  // namespace

std::string_view why_beyond_promise(const Scenario& s, std::span<const ExperimentStep> steps) {
  std::set<std::string> victims;  // Only an audit shows that they have recovered.
  bool awaits_repair = false;
  for (const ExperimentStep& step : steps) {
    if (s.promise.faults == detail::PromisedFaults::kDeployments && !step.is_audit() &&
        !is_deployment(s, step))
      return "all but graceful restarts (they need `promise.faults: minority` or `all`)";
    if (step.is_audit() && awaits_repair) break;
    if (step.is_audit()) victims.clear();
    awaits_repair &= step.text("action") != s.promise.repair;
    if (s.nodes == 1 || failure_in(step) == nullptr) continue;
    add_victims(s, step, victims);
    if (victims.size() > 1 && s.promise.faults != detail::PromisedFaults::kAll)
      return "failures of several servers at once (they need `promise.faults: all`)";
    awaits_repair = victims.size() > 1 && !s.promise.repair.empty();
  }
  return awaits_repair ? "overlapping failures of servers (`promise.repair` rules them out)" : "";
}

void confine_to(NodeId server, const Scenario& scenario, std::span<ExperimentStep> steps) {
  for (ExperimentStep& step : steps) {
    if (const std::string trigger = step.text("after"); trigger.ends_with('"'))
      step = step.with("after", fmt::format("{}{}{}", trigger, kOnServer.substr(1), server.value));
    if (const YamlNode* const who = failure_in(step); who && who->text.starts_with("random"))
      step = step.with(who->key, scenario.node_names()(server));
  }
}

}  // namespace seedbed::servers
