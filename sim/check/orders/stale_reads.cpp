#include "sim/check/orders/stale_reads.h"

#include <algorithm>

#include "sim/check/orders/instance.h"

namespace seedbed::orders {

StaleReads::StaleReads(const History& history, std::span<const std::uint32_t> from)
    : history_(history),
      from_(from.begin(), from.end()),
      places_(from.size(), Operation::kNever),
      of_keys_(history.initial.size()) {
  const auto& operations = history.operations;
  for (std::uint32_t i = 0; i < operations.size(); ++i) {
    const Operation& op = operations[i];
    seen_.resize(std::max<std::size_t>(seen_.size(), op.process + 1));
    if (!op.ok) continue;
    if (op.writes != kNone) places_[i] = std::min(places_[i], op.returned);
    if (from[i] < places_.size()) places_[from[i]] = std::min(places_[from[i]], op.returned);
  }
  for (std::uint32_t i = 0; i < operations.size(); ++i) {
    if (places_[i] != Operation::kNever) of_keys_[operations[i].key].push_back(places_[i]);
  }
  for (auto& places : of_keys_) std::ranges::sort(places);
}

std::uint64_t StaleReads::place_of(std::uint32_t write) const {
  return write == kInitially ? 0 : places_[write];
}

void StaleReads::see(std::uint32_t process, std::uint32_t write) {
  if (write >= places_.size() || places_[write] == Operation::kNever) return;
  seen_[process] = std::max(seen_[process], places_[write]);
}

std::uint32_t StaleReads::match(std::uint32_t read, std::span<const std::uint32_t> candidates) {
  const auto& operations = history_.operations;
  for (; next_ < read; ++next_) {
    if (!operations[next_].ok) continue;
    see(operations[next_].process, next_);
    see(operations[next_].process, from_[next_]);
  }
  const Operation& op = operations[read];
  const std::vector<std::uint64_t>& places = of_keys_[op.key];
  std::uint32_t best = kNone;
  for (const std::uint32_t write : candidates) {
    if (write != kInitially && operations[write].invoked > op.returned) continue;
    const auto next = std::ranges::upper_bound(places, place_of(write));
    if (next != places.end() && *next <= seen_[op.process]) continue;
    if (best == kNone || place_of(write) < place_of(best)) best = write;
  }
  return from_[read] = best == kNone ? candidates[0] : best;
}

}  // namespace seedbed::orders
