// What became of the acknowledged writes, and what the system promises about them.
#pragma once

#include <cstdint>
#include <string>

#include "sim/workload/metrics/write_counts.h"

namespace seedbed::verdict {

struct WriteEvidence {
  metrics::WriteCounts counts = {};
  /// The lost writes that gave way to an older write at another server, with no crash after them.
  std::uint64_t conflicts = 0;
  bool had_crash = false;
  /// A write from before the last crash was found after it. Without a crash, any write was found.
  bool has_survivor = false;
};

struct WritePromise {
  std::string may_lose = {};    // Why the system may lose writes in this run, or "".
  bool forbids_losses = false;  // The scenario accepts no reason for a loss.
};

}  // namespace seedbed::verdict
