// Scenarios that are built in code, for any protocol of the registry.
#pragma once

#include <memory>
#include <vector>

#include "sim/protocol/design/components.h"
#include "tests/support/scenarios.h"

namespace seedbed::testing {

/// The same as `quiet`, but a design also gets its default placement.
inline std::shared_ptr<Scenario> quiet_and_placed(const Protocol& protocol, std::uint32_t nodes) {
  const std::shared_ptr<Scenario> scenario = quiet(protocol, nodes);
  if (protocol.components.empty()) return scenario;
  const std::vector<detail::ComponentPlan> plans(protocol.components.size());
  scenario->placement = std::make_shared<const detail::Placement>(
      detail::place_components(protocol, scenario->nodes, plans));
  return scenario;
}

}  // namespace seedbed::testing
