// The blocks that a file occupies on the simulated disk, which stay writable when that is full.
// They are tracked here because the host's file systems differ in what they allocate and report.
#pragma once

#include <cstdint>
#include <map>

#include "sim/base/os/descriptor.h"

namespace seedbed::tracer {

class FileSpace {
 public:
  static constexpr std::uint64_t kBlock = 4096;

  /// Allocates every block that these bytes touch.
  void add(os::Extent bytes);
  /// Like `add`, but the blocks also survive `trim`.
  void reserve(os::Extent bytes);
  /// Frees the blocks that lie wholly within these bytes.
  void remove(os::Extent bytes);
  /// Frees the blocks beyond this size that are not reserved.
  void trim(std::uint64_t size);
  /// Returns how many of these bytes precede the first block that is not allocated.
  std::uint64_t allocated_prefix(os::Extent bytes) const;
  std::uint64_t allocated_bytes() const;
  std::uint64_t reserved_end() const { return reserved_end_; }

 private:
  std::map<std::uint64_t, std::uint64_t> runs_;  // From start to end, in bytes. No two touch.
  std::uint64_t reserved_end_ = 0;
};

}  // namespace seedbed::tracer
