// Finds acknowledged writes that later reads contradict, for the workloads whose own checks would
// accept a service that forgets everything (`Workload::find_lost_write`).
#pragma once

#include <optional>
#include <span>
#include <string>

#include "sim/base/time.h"
#include "sim/workload/config.h"
#include "sim/world/history.h"

namespace seedbed {

struct LostWrite {
  const Operation* read = nullptr;  // The operation that shows the loss.
  std::string message;
};

struct LostWriteSearch {
  bool has_examined = false;  // Some read could have shown a loss.
  std::optional<LostWrite> found = {};
};

// In each of these, the final reads begin at `settled`.

/// The final balance of each account must follow from the transfers.
LostWriteSearch find_lost_transfer(const WorkloadConfig& config,
                                   std::span<const Operation> operations, Time settled);
/// A final document that is a sequence must be as long as the edits leave it.
LostWriteSearch find_lost_edit(const WorkloadConfig& config, std::span<const Operation> operations,
                               Time settled);
/// The final reads must find the blocks that were put.
LostWriteSearch find_lost_block(const WorkloadConfig& config, std::span<const Operation> operations,
                                Time settled);
/// Rows are never deleted, so a row that its client has read must not disappear.
LostWriteSearch find_lost_row(const WorkloadConfig& config, std::span<const Operation> operations,
                              Time settled);

}  // namespace seedbed
