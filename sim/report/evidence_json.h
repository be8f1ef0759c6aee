// Converts the evidence of a failed check to the data from which a report draws its picture.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "sim/check/history/evidence.h"
#include "sim/run/result.h"

namespace seedbed::host {

/// Where an operation comes from.
struct Origin {
  std::string client;      // "c2", or "" if the history has only processes.
  std::uint64_t line = 0;  // Its line in a history file, or 0.
};

/// Returns a JSON object with "bars", "prefix", "cycles" and "writes".
std::string evidence_json(const Evidence& evidence,
                          const std::function<Origin(std::uint64_t offset)>& origin_of);

/// Checks the run's history again to find the evidence for one of its violations, since a result
/// keeps none. For a check with its own code, the evidence is the operations near the violation.
std::string evidence_json(const Run& run, const Violation& violation);

}  // namespace seedbed::host
