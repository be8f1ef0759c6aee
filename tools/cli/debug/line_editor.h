// Reads lines from a terminal, with the editing keys and the history of libedit. The program loads
// that library on demand, and reads plain lines where it is not installed.
#pragma once

#include <optional>
#include <string>

namespace seedbed::cli {

/// Returns nothing at the end of the input, and an empty line after Ctrl-C.
std::optional<std::string> read_edited_line(const std::string& prompt);

}  // namespace seedbed::cli
