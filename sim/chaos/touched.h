// Counts the messages or disk operations that a fault applied to. A fault that selects its nodes
// can still touch nothing, for example if they send no message of the type in `only`.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/chaos/fault.h"

namespace seedbed {

/// Whether the fault acts on single messages. Any other fault with a count acts on disk operations.
bool acts_on_messages(const FaultInfo& fault);
/// Whether it cuts links, at once or one after the other.
inline bool cuts_links(const FaultInfo& fault) {
  return fault.cuts || &fault == &faults::kFlap || &fault == &faults::kSwizzle;
}
/// Returns the count so far, or nothing for a fault that acts on whole nodes or links.
std::optional<std::uint64_t> count_touched(const World& world, const UnderWay& under_way);
inline void add_touched(const World& world, const UnderWay& under_way, FaultRecord& record) {
  if (const auto count = count_touched(world, under_way))
    record.touched = record.touched.value_or(0) + *count;
}
/// Whether the fault selected no node, or has ended without having touched anything.
inline bool had_no_effect(const FaultRecord& record) {
  return record.on.empty() || record.touched == std::uint64_t{0};
}

}  // namespace seedbed
