// What `run` prints for `diff` and `verify`, which read it through sim/host/diff/run_trace.h.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/run/run.h"

namespace seedbed::cli {

/// Prints the digest after a number of events, and each node's state, on lines that begin with
/// `mark`.
void print_states_after(Run& run, std::uint64_t events, std::string_view mark = "");
/// Prints a binary word for each line that the trace would have.
void print_line_hashes(Run& run);
/// Prints the trace from some time before this event, and the states after it.
void print_trace_around(Run& run, std::uint64_t event);

}  // namespace seedbed::cli
