// What a program with only one protocol says where the complete program might know more.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <string>

#include "sim/host/format.h"
#include "sim/host/scenario_source.h"
#include "sim/protocol/protocol.h"
#include "sim/scenario/yaml/scenario_error.h"

namespace seedbed::host {

/// Returns a line to follow these errors, or "". Only the names of protocols and of faults are
/// looked up among all protocols.
inline std::string partial_build_note(std::span<const ScenarioError> errors) {
  const auto concerns_others = [](const ScenarioError& error) {
    return error.path == "protocol" || error.path.starts_with("chaos");
  };
  if (all_protocols().size() > 1 || std::ranges::none_of(errors, concerns_others)) return "";
  return fmt::format(
      "\nnote: only {} has been built so far; to check names against all protocols, first build "
      "them with: {} --version",
      all_protocols().front()->name, shell_quoted(program_called()));
}

}  // namespace seedbed::host
