#include "sim/run/adversary/chosen_fault.h"

#include <algorithm>

#include "sim/base/assert.h"

namespace seedbed::adversary {

namespace {

void select(Selector& selector, const Nodes& nodes) {
  selector.kind = Selector::Kind::kNodes;
  selector.nodes.assign(nodes.begin(), nodes.end());
  std::ranges::sort(selector.nodes);
}

void split(PartitionShape& shape, const Nodes& groups) {
  shape.kind = PartitionShape::Kind::kGroups;
  shape.groups.resize(static_cast<std::size_t>(std::ranges::count(groups, kNobody)));
  auto begin = groups.begin();
  for (std::vector<NodeId>& group : shape.groups) {
    const auto end = std::find(begin, groups.end(), kNobody);
    group.assign(begin, end);
    begin = end + 1;
  }
}

Link& link_of(Fault& fault) {
  if (fault.info == &faults::kOneWay || fault.info == &faults::kRedeliver) return fault.link;
  return fault.on.link ? *fault.on.link : fault.on.link.emplace();
}

}  // namespace

bool ChosenFault::matches(NodeId from, NodeId to, std::string_view type) const {
  return std::ranges::count(links.value().from, from) > 0 &&
         std::ranges::count(links.value().to, to) > 0 && (only.empty() || only == type);
}

void ChosenFault::write_to(Fault& fault) const {
  SEEDBED_ASSERT(fault.info == nullptr || fault.info == info, "other kinds use other members");
  fault.info = info;
  fault.action = action;
  if (!who) fault.who = {};
  else if (info == &faults::kPartition) split(fault.partition, *who);
  else select(fault.who, *who);
  if (links) {
    select(link_of(fault).from, links->from);
    select(link_of(fault).to, links->to);
  } else {
    fault.on.link.reset();
  }
  fault.only = only;
  fault.own = own;
  fault.persists = persists;
}

ChosenFault against(const FaultInfo& kind, const Nodes& who) { return {.info = &kind, .who = who}; }

ChosenFault on_links(const FaultInfo& kind, const Links& links, std::uint64_t count) {
  ChosenFault fault = {.info = &kind, .links = links};
  if (count > 0) fault.own.edit(&detail::CountOptions::count) = count;
  return fault;
}

ChosenFault partition_of(std::span<const Nodes> groups) {
  Nodes all;
  for (const Nodes& group : groups) {
    all.insert(all.end(), group.begin(), group.end());
    all.push_back(kNobody);
  }
  return against(faults::kPartition, all);
}

}  // namespace seedbed::adversary
