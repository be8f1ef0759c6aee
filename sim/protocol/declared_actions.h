// The administrative actions that a scenario declares for its real servers. They are a parameter
// whose keys are their names, and whose values are commands in the form that split_command reads.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/base/parameters.h"

namespace seedbed::detail {

constexpr void declare_actions(auto& p, TextMap& actions) {
  p("actions", actions,
    "commands by name, such as compaction or a backup; the fault `action` runs one on a server, "
    "and "
    "swarms choose among them",
    1, 1, kNotDrawn);
}

/// The bounds of any other map are 0.
constexpr bool holds_actions(const Parameter& parameter) {
  return parameter.kind == ValueKind::kTextMap && parameter.bounds.lo == 1;
}

inline std::vector<std::string> action_names(std::span<const Parameter> parameters,
                                             std::span<const Value> values) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (!holds_actions(parameters[i])) continue;
    for (const auto& [name, command] : TextMap{values[i].lo}.entries()) names.push_back(name);
  }
  return names;
}

}  // namespace seedbed::detail
