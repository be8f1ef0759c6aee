// The unwind and line tables of an ELF file. libdw reads them, and is loaded on demand.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>

namespace seedbed::tracer {

/// How to get from a frame to its caller's. The frame ends just above its return address.
struct FrameRule {
  bool uses_frame_pointer = false;  // Otherwise `size` counts from the stack pointer.
  std::uint64_t size = 0;
  /// Where the caller's frame pointer is, from the end of the frame. Unset if it is unchanged.
  std::optional<std::uint64_t> saved_frame_pointer;
};

class UnwindTables {
 public:
  /// The bytes of the file must outlive the tables.
  explicit UnwindTables(std::span<char> file);

  /// Returns nothing for an outermost frame, a signal's frame, and code without a table.
  std::optional<FrameRule> rule_at(std::uint64_t address) const;
  /// Returns "log.c:12", or "" without debugging information.
  std::string line_at(std::uint64_t address);

 private:
  std::shared_ptr<void> elf_, tables_, lines_;
};

}  // namespace seedbed::tracer
