// The keys that earlier releases have had, and that stored scenarios and commands may still hold.
#pragma once

#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed {

struct Protocol;

namespace detail {
/// Removes them from a scenario, or replaces them with their successors. `protocol` may be null.
void drop_retired_keys(YamlNode& root, const Protocol* protocol);
}  // namespace detail

}  // namespace seedbed
