// Merges Compose files, by the rules of the Compose specification.
#pragma once

#include <string_view>

#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::compose {

/// `path` is where both stand, with * for each name: "" for a file, or "services.*".
void merge(YamlNode& base, YamlNode later, const std::string& path = "");
/// Carries out the tags that no merge has met, and drops the items that later ones replace.
void finish_merging(YamlNode& node, const std::string& path = "");
/// Replaces the entry of that name in a map, or adds it.
YamlNode& put_entry(YamlNode& map, YamlNode entry);
void erase_entry(YamlNode& map, std::string_view key);

}  // namespace seedbed::compose
