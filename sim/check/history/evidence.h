// What a failed check of a history found, as data from which a report draws a picture.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/check/history/recorded.h"

namespace seedbed {

/// Each `offset` locates an operation: in the text of a history, or among a run's operations.
struct Evidence {
  /// A point in the history. Positions order all points; not every history has times.
  struct Instant {
    std::uint64_t position = history::RecordedOp::kNever;
    std::int64_t ns = history::RecordedOp::kNoTime;
  };

  enum class Role : std::uint8_t {
    kContext,   // It is shown for orientation only.
    kInvolved,  // It belongs to the smallest part of the history that was found to fail.
    kBlamed,    // The check cannot place or explain it.
  };
  struct Bar {
    std::uint64_t offset = 0;
    std::string process;  // "process 3"
    std::string label;    // "write 20"
    std::string key;      // Empty if the operation has none.
    Completion completion = Completion::kOk;
    Instant begin, end;  // An operation with an unknown outcome has no end.
    Role role = Role::kContext;
    std::uint64_t rank = 0;  // Its place in the longest valid prefix, from 1; 0 if it has none.
  };

  /// A transaction of a cycle, and why it precedes the next one.
  struct Dependency {
    std::uint64_t offset = 0;
    std::string name;                   // "T7"
    std::vector<std::string> accesses;  // "append x 1"
    std::string kind;                   // "rw"
    std::string key;
    std::string reason;
  };

  struct Write {
    Instant acknowledged;
    bool lost = false;
  };

  std::vector<Bar> bars;
  std::uint64_t prefix = 0;  // The length of the longest valid prefix, if the check has one.
  /// One cycle, or two if each order of two writes leads to one.
  std::vector<std::vector<Dependency>> cycles;
  std::vector<Write> writes;  // All acknowledged writes, if any of them was lost.
};

Evidence::Bar bar_of(const history::RecordedOp& op, Evidence::Role role);

/// Returns the acknowledged operations that have the same function as the `lost` ones, which are
/// indices into the history.
std::vector<Evidence::Write> writes_like(const history::Recorded& recorded,
                                         std::span<const std::uint32_t> lost);

}  // namespace seedbed
