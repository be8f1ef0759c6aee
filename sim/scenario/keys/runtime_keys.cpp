#include "sim/scenario/keys/runtime_keys.h"

#include "sim/chaos/common_fields.h"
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

void RuntimeKeys::list_fields(const Protocol& protocol,
                              const std::shared_ptr<const ProcessBase>& prototype,
                              FieldSink& sink) const {
  World world({}, protocol.min_nodes);
  for (std::uint32_t i = 0; i < protocol.min_nodes; ++i) world.add_node({prototype});
  while (world.process({1}) == nullptr && world.step()) continue;
  if (const ProcessBase* process = world.process({1})) {
    process->fields(sink);
    process->measured_fields(world, sink);
  }
}

const FaultInfo* RuntimeKeys::own_fault(std::string_view key) const {
  return key == faults::kRollingRestartOfModel.name ? &faults::kRollingRestartOfModel : nullptr;
}

}  // namespace seedbed::detail
