// A fast path for the simplest YAML: one line of unquoted words, lists and maps. A swarm sweep
// reads dozens of such values for every seed, and yaml-cpp is slow to start.
//
//   parse_simple_flow("[{ from: 0s, rate: 200/s }]", source);   // the same tree as parse_yaml's
//   parse_simple_flow("'quoted'", source);                      // nothing: use parse_yaml
#pragma once

#include <optional>
#include <string_view>

#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed {

/// Returns a tree only if `parse_yaml` would return the same one without an error.
std::optional<YamlNode> parse_simple_flow(std::string_view text, int source);

}  // namespace seedbed
