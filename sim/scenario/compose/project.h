// Translates a Compose file or a Procfile into the `groups` of a scenario. Each key of the file is
// translated, refused with its name, or listed in a note as having no effect.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::compose {

struct Project {
  YamlNode groups;  // A list. The paths of the host's files are absolute.
  std::set<std::pair<std::string, int>> ports;  // The TCP ports that each group declares.
  std::set<std::string> notes;                  // What a user should know about the translation.
  std::vector<std::string> files;               // Those that were read.
  std::vector<ScenarioError> errors;            // With any of these, the rest is incomplete.
};

/// A service whose name `is_reserved` gets another one, and keeps its own as an alias.
Project read_project(const std::string& file,
                     const std::function<bool(std::string_view)>& is_reserved);

}  // namespace seedbed::compose
