// Strict parsing for all option values: numbers are decimal, and empty values are rejected because
// they usually come from an unset shell variable.
#pragma once

#include <CLI/App.hpp>

namespace seedbed::cli {

/// Applies strict parsing to all options that `command` has so far.
void read_strictly(CLI::App& command);

/// Returns an error for an option like "--seed=", for which CLI11 would take the next word, or "".
std::string empty_value(int argc, const char* const* argv);

inline constexpr char kVerbatim = '\1';
/// Returns the arguments as CLI11 takes them, in reverse. It would split `[a,b]` into two, so each
/// word of the command in `seedbed test -- COMMAND` gets kVerbatim in front.
std::vector<std::string> arguments_to_parse(int argc, const char* const* argv);

}  // namespace seedbed::cli
