// Wraps text at word boundaries to the width of the terminal.
//
//   print_wrapped(result_stream(), text);        // unchanged if stdout is not a terminal
//   wrapped("  loss  fraction of messages ...", 80)
#pragma once

#include <cstddef>
#include <cstdio>
#include <string>
#include <string_view>

namespace seedbed::cli {

inline constexpr std::size_t kUsualWidth = 80;  // Assumed if no terminal reports its width.

/// Returns the terminal's width in columns, or 0 if `file` is not a terminal.
std::size_t screen_width(std::FILE* file);

/// Wraps lines longer than `width`; 0 means unlimited. Continuation lines align with the last
/// column of a list entry, and are otherwise indented slightly more than the first line.
std::string wrapped(std::string_view text, std::size_t width);

/// Returns how many rows `text` takes on a terminal of the usual width, once it is wrapped.
std::size_t screen_rows(std::string_view text);

void print_wrapped(std::FILE* file, std::string_view text);

}  // namespace seedbed::cli
