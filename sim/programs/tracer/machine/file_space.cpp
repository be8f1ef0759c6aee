#include "sim/programs/tracer/machine/file_space.h"

#include <algorithm>

namespace seedbed::tracer {

void FileSpace::add(os::Extent bytes) {
  if (bytes.from >= bytes.to) return;
  auto [from, to] = os::rounded_out(bytes, kBlock);
  auto run = runs_.upper_bound(from);
  if (run != runs_.begin() && std::prev(run)->second >= from) from = (--run)->first;
  for (; run != runs_.end() && run->first <= to; run = runs_.erase(run)) {
    to = std::max(to, run->second);
  }
  runs_.emplace_hint(run, from, to);
}

void FileSpace::reserve(os::Extent bytes) {
  add(bytes);
  reserved_end_ = std::max(reserved_end_, bytes.to);
}

void FileSpace::remove(os::Extent bytes) {
  const std::uint64_t from = os::rounded_out({0, bytes.from}, kBlock).to;
  const std::uint64_t to = bytes.to / kBlock * kBlock;
  if (from >= to) return;
  if (to >= reserved_end_) reserved_end_ = std::min(reserved_end_, from);
  auto run = runs_.upper_bound(from);
  if (run != runs_.begin() && std::prev(run)->second > from) --run;
  while (run != runs_.end() && run->first < to) {
    const auto [start, end] = *run;
    run = runs_.erase(run);
    if (start < from) runs_.emplace(start, from);
    if (end > to) runs_.emplace(to, end);
  }
}

void FileSpace::trim(std::uint64_t size) { remove({std::max(size, reserved_end_), UINT64_MAX}); }

std::uint64_t FileSpace::allocated_prefix(os::Extent bytes) const {
  const auto next = runs_.upper_bound(bytes.from);
  if (next == runs_.begin()) return 0;
  return std::clamp(std::prev(next)->second, bytes.from, bytes.to) - bytes.from;
}

std::uint64_t FileSpace::allocated_bytes() const {
  std::uint64_t bytes = 0;
  for (const auto& [from, to] : runs_) bytes += to - from;
  return bytes;
}

}  // namespace seedbed::tracer
