// The scenario that `seedbed test` writes for a command.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/programs/tracer/thread_switches.h"

namespace seedbed::cli {

class TestScenario {
 public:
  /// `variables` are the values of --env. Throws BadInput.
  TestScenario(const std::vector<std::string>& command, const std::vector<std::string>& variables);

  /// Returns the text for a run without holds, or for holds among these calls.
  std::string without_holds() const { return text(", holds: none"); }
  std::string with_holds(tracer::CallCounts calls) const;
  /// It depends only on the command, its folder and --env.
  std::uint64_t hash_of_command() const;
  /// Whether the text of a scenario has the same three.
  bool has_command_of(const std::string& text) const { return text.contains(command_); }

 private:
  std::string text(const std::string& keys_of_fault) const;

  std::string command_;       // The keys under `with` that the user has chosen.
  std::string surroundings_;  // The shell's variables and the date.
};

}  // namespace seedbed::cli
