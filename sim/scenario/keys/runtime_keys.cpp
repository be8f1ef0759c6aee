#include "sim/scenario/keys/runtime_keys.h"

#include "sim/chaos/common_fields.h"
#include "sim/run/nodes.h"
#include "sim/scenario/keys/draft.h"
#include "sim/workload/workload.h"

namespace seedbed::detail {

void RuntimeKeys::check_key_of_servers(const Cursor& key) const {
  key.key_error("requires `protocol: servers`");
}

std::vector<std::string_view> RuntimeKeys::betrayals() const {
  return {kAsMute, kAsTwins, kAsForger, kAsReplayer};
}

std::span<const std::string_view> RuntimeKeys::replies_of(const Workload& workload) const {
  return workload.replies;
}

void RuntimeKeys::list_fields(const Scenario& scenario, std::size_t node_class,
                              FieldSink& sink) const {
  const Protocol& protocol = *scenario.protocol;
  const std::vector<std::uint32_t> groups = scenario.group_sizes();
  const Deployment deployment = deployment_of(scenario, groups);
  std::vector<std::shared_ptr<const ProcessBase>> prototypes;
  for (auto& process : protocol.make_each(scenario.parameters))
    prototypes.push_back(deployed(std::move(process), protocol, deployment));
  // A process that is told its place may not be able to run in another.
  const bool is_placed = protocol.deploy != nullptr || protocol.use_groups != nullptr;
  World world({}, scenario.nodes);
  NodeId first;
  for (NodeId n{1}; n.value <= scenario.nodes; ++n.value) {
    const std::size_t own = is_placed ? protocol.class_of(n, deployment) : node_class;
    world.add_node({prototypes.at(own)});
    if (!first && own == node_class) first = n;
  }
  while (first && world.process(first) == nullptr && world.step()) continue;
  if (const ProcessBase* process = first ? world.process(first) : nullptr) {
    process->fields(sink);
    process->measured_fields(world, sink);
  }
}

const FaultInfo* RuntimeKeys::own_fault(std::string_view key) const {
  return key == faults::kRollingRestartOfModel.name ? &faults::kRollingRestartOfModel : nullptr;
}

}  // namespace seedbed::detail
