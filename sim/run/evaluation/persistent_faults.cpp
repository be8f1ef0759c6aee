#include "sim/run/evaluation/persistent_faults.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

namespace seedbed::detail {

namespace {

std::vector<const FaultRecord*> persistent_records(const Run& run, bool of_actions) {
  std::vector<const FaultRecord*> records;
  for (const FaultRecord& fault : run.chaos().records()) {
    const bool is_action = fault.info == &faults::kAction;
    if (is_action == of_actions && still_persists(fault)) records.push_back(&fault);
  }
  return records;
}

/// A broken link impairs only one of its ends, so the smaller side is blamed.
std::vector<NodeId> impaired_by(const FaultRecord& fault) {
  const Fault& exact = *fault.exact;
  const Link link = exact.on.link.value_or(exact.link);
  if (!link.from.nodes.empty()) {
    return link.to.nodes.size() < link.from.nodes.size() ? link.to.nodes : link.from.nodes;
  }
  std::vector<NodeId> nodes = fault.on;
  if (fault.info == &faults::kCut || fault.info == &faults::kFlap) nodes.pop_back();
  if (exact.partition.kind == PartitionShape::Kind::kGroups) {
    const auto size = [](const std::vector<NodeId>& group) { return group.size(); };
    for (const NodeId n : std::ranges::max(exact.partition.groups, {}, size)) std::erase(nodes, n);
  }
  return nodes;
}

std::string describe_persistent(const Run& run, bool actions) {
  std::vector<std::string> texts;
  for (const FaultRecord* fault : persistent_records(run, actions)) {
    std::vector<std::string> names;
    for (const NodeId n : impaired_by(*fault)) names.push_back(run.world().names()(n));
    texts.push_back(fmt::format("`{}` of {}", fault->name, fmt::join(names, ", ")));
  }
  return fmt::to_string(fmt::join(texts, " and "));
}

}  // namespace

std::set<NodeId> impaired_servers(const Run& run) {
  std::set<NodeId> servers;
  for (const FaultRecord* fault : persistent_records(run, false)) {
    for (const NodeId n : impaired_by(*fault)) {
      if (n.value <= run.world().servers()) servers.insert(n);
    }
  }
  return servers;
}

std::optional<Duration> time_to_notice(const Scenario& scenario, const FaultInfo& kind) {
  const auto declared = scenario.protocol->promise.serves_through;
  const auto time = declared != nullptr ? declared(scenario.parameters, kind) : std::nullopt;
  const auto& listed = scenario.promise.serves_through;
  if (!listed) return time;
  if (std::ranges::count(*listed, &kind) == 0) return std::nullopt;
  return time.value_or(Duration{});
}

Duration time_to_notice(const Run& run) {
  Duration longest;
  for (const FaultRecord* fault : persistent_records(run, false)) {
    longest = std::max(longest, time_to_notice(run.scenario(), *fault->info).value_or(Duration{}));
  }
  return longest;
}

std::string why_not_served(const Run& run) {
  const auto is_client = [&](NodeId n) { return n.value > run.world().servers(); };
  for (const FaultRecord* fault : persistent_records(run, false)) {
    if (std::ranges::any_of(impaired_by(*fault), is_client)) {
      return fmt::format("`{}` persists at a client", fault->name);
    }
    if (time_to_notice(run.scenario(), *fault->info)) continue;
    return fmt::format("`{}` persists, and is not in the promise's `serves_through`", fault->name);
  }
  return "";
}

std::string describe_persistent_faults(const Run& run) { return describe_persistent(run, false); }

std::string describe_open_actions(const Run& run) { return describe_persistent(run, true); }

}  // namespace seedbed::detail
