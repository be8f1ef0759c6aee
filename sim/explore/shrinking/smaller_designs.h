// Simpler trees for the scenario of a design. Each list has the simplest first, and is empty if
// `root`, which means `scenario`, cannot become simpler in that way.
#pragma once

#include <vector>

#include "sim/run/scenario.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::shrinking {

/// All services are ideal, first on the same network, and then with fault points that do to calls
/// what a change of leaders does.
std::vector<YamlNode> with_ideal_services(const YamlNode& root, const Scenario& scenario);
/// A design that calls a component without instances fails differently, so none is a candidate too.
std::vector<YamlNode> with_fewer_instances(const YamlNode& root, const Scenario& scenario,
                                           const detail::ComponentInfo& kind);
/// The components take their default places on the servers that are left.
std::vector<YamlNode> with_fewer_machines(const YamlNode& root, const Scenario& scenario);

}  // namespace seedbed::shrinking
