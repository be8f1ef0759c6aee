// YAML with the two tags of Compose files.
#pragma once

#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::detail {

inline constexpr std::string_view kResetTag = "!reset", kOverrideTag = "!override";

/// Like parse_yaml, but a value with one of these tags becomes a map with the tag as its only key.
/// The source -N stands for the Nth one of `errors`, as a further file whose errors have lines.
std::optional<YamlNode> parse_tagged_yaml(std::string_view text, int source, Errors& errors);

}  // namespace seedbed::detail
