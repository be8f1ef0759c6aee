// Runs numbered jobs either in worker processes or in this process.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "sim/host/worker.h"

namespace seedbed::host {

struct Pool {
  /// The number of worker processes. With 0, jobs run in this process without limits, and their
  /// exceptions propagate.
  unsigned processes = 0;
  WorkerLimits limits = {};
};

/// A search among jobs whose seeds are 0, 1, 2 and so on.
struct Search {
  std::function<bool(std::uint64_t number)> exists;  // The first false ends the sequence.
  RunOne run;
  std::function<bool(const RunRow&)> matches;  // Called in this process, once per row.
  std::function<bool()> stop = [] { return false; };
};

/// Returns the matching row with the lowest number. Unless `stop` cuts the search short, the result
/// does not depend on the number of processes.
std::optional<RunRow> first_match(const Pool& pool, const Search& search);

/// Runs a single job.
RunRow run_once(const Pool& pool, const RunOne& run);

}  // namespace seedbed::host
