// A client's operations in flight, by sequence number. Sequence numbers are consecutive and most
// operations end roughly in order, so they are stored contiguously. Finding or ending one takes
// amortized constant time, however large the backlog.
//
//   OpenOperations<Open> open;
//   open.begin(sequence).give_up = timer;
//   if (Open* o = open.find(sequence)) ...
//   const Open ended = open.take(sequence);
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/time.h"

namespace seedbed {

template <class Open>
class OpenOperations {
 public:
  /// `sequence` must be higher than all previous ones.
  Open& begin(std::uint64_t sequence) {
    if (items_.empty()) first_ = sequence;
    items_.resize(sequence - first_);
    return items_.emplace_back(std::in_place).value();
  }
  Open* find(std::uint64_t sequence) {
    const std::uint64_t at = sequence - first_;
    if (at < items_.size() && items_[at]) return &*items_[at];
    if (sequence < late_from_.size() && late_from_[sequence] <= now_) {
      late_from_[sequence] = Time::never();
      ++late_;
    }
    return nullptr;
  }
  /// Marks an operation that has timed out. From `late_from` on, a search for it is a late
  /// response.
  void note_timeout(std::uint64_t sequence, Time late_from) {
    if (sequence >= late_from_.size()) late_from_.resize(sequence + 1, Time::never());
    late_from_[sequence] = late_from;
  }
  /// Returns the number of late responses since the last call, which also tells it the time.
  std::uint64_t take_late_responses(Time now) {
    now_ = now;
    return std::exchange(late_, 0);
  }
  /// Returns an operation, which must be open.
  Open& at(std::uint64_t sequence) {
    Open* const open = find(sequence);
    SEEDBED_ASSERT(open != nullptr, "operation {} is not open", sequence);
    return *open;
  }
  /// Removes and returns an operation, which must be open.
  Open take(std::uint64_t sequence) {
    Open open = std::move(at(sequence));
    items_[sequence - first_].reset();
    while (ended_ < items_.size() && !items_[ended_]) ++ended_;
    const bool all = ended_ == items_.size();
    if (all || (ended_ >= kSlack && ended_ > items_.size() / 2)) forget_ended();
    return open;
  }
  /// Returns the lowest open sequence number. At least one operation must be open.
  std::uint64_t lowest() const { return first_ + ended_; }
  /// Calls `visit(sequence, open)` for each open operation, in sequence order.
  template <class Visit>
  void each(Visit visit) {
    for (std::size_t i = ended_; i < items_.size(); ++i) {
      if (items_[i]) visit(first_ + i, *items_[i]);
    }
  }
  void identity(auto& h) const { h(items_, items_.empty() ? 0 : first_); }

 private:
  static constexpr std::size_t kSlack = 64;
  void forget_ended() {
    items_.erase(items_.begin(), items_.begin() + static_cast<std::ptrdiff_t>(ended_));
    first_ += std::exchange(ended_, 0);
  }

  std::vector<std::optional<Open>> items_;
  std::uint64_t first_ = 0;      // The sequence number of the first item.
  std::size_t ended_ = 0;        // The number of leading items that have ended.
  std::vector<Time> late_from_;  // Indexed by sequence number.
  Time now_;
  std::uint64_t late_ = 0;
};

}  // namespace seedbed
