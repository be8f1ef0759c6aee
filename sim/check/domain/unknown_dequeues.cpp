#include "sim/check/domain/unknown_dequeues.h"

#include <algorithm>
#include <limits>
#include <set>

namespace seedbed::domain {

namespace {

using history::RecordedOp;

constexpr std::int64_t kEndOfTime = std::numeric_limits<std::int64_t>::max();

/// An outage is a series of operations that did not succeed, whose gaps are shorter than they are.
/// Returns its end for each of them.
std::vector<std::int64_t> ends_of_outages(const std::vector<const RecordedOp*>& unserved) {
  std::vector<std::int64_t> ends(unserved.size());
  for (std::size_t i = unserved.size(); i-- > 0;) {
    const RecordedOp& op = *unserved[i];
    const bool has_end = op.invoked_time >= 0 && op.returned_time >= op.invoked_time;
    ends[i] = has_end ? op.returned_time : kEndOfTime;
    if (!has_end || i + 1 == unserved.size()) continue;
    if (unserved[i + 1]->invoked_time - op.returned_time <= op.returned_time - op.invoked_time)
      ends[i] = std::max(ends[i], ends[i + 1]);
  }
  return ends;
}

}  // namespace

UnknownDequeues::UnknownDequeues(const history::Recorded& recorded,
                                 std::span<const QueueDelivery> deliveries)
    : recorded_(recorded) {
  const std::vector<RecordedOp>& ops = recorded.operations;
  std::vector<const RecordedOp*> unserved;
  for (const RecordedOp& op : ops) {
    if (!op.ok()) unserved.push_back(&op);
    if (op.is("dequeue") && op.ok() && op.value.is_nil())
      overtaken_.emplace_back(op.invoked, op.returned);
  }
  const std::vector<std::int64_t> ends = ends_of_outages(unserved);
  for (std::size_t i = 0; i < unserved.size(); ++i) {
    if (!unserved[i]->is("dequeue") || unserved[i]->failed()) continue;
    const std::int64_t end =
        ends[i] > kEndOfTime / 2 ? kEndOfTime : 2 * ends[i] - unserved[i]->invoked_time;
    begins_.push_back(unserved[i]->invoked);
    ends_.push_back(std::max(end, ends_.empty() ? end : ends_.back()));
  }
  for (const auto [enqueue, dequeue] : deliveries) {
    cleared_.emplace_back(ops[enqueue].returned, ops[dequeue].invoked_time);
    overtaken_.emplace_back(ops[enqueue].invoked, ops[dequeue].returned);
  }
  std::ranges::sort(cleared_);
  std::ranges::sort(overtaken_);
  for (std::size_t i = 1; i < cleared_.size(); ++i)
    cleared_[i].second = std::max(cleared_[i].second, cleared_[i - 1].second);
  for (std::size_t i = overtaken_.size(); i-- > 1;)
    overtaken_[i - 1].second = std::min(overtaken_[i - 1].second, overtaken_[i].second);
}

/// Each message can be taken by a range of the dequeues, so a greedy matching is a maximal one.
std::vector<std::uint32_t> UnknownDequeues::cannot_take(std::span<const std::uint32_t> enqueues,
                                                        Assumptions assumptions) const {
  struct Takers {
    std::ptrdiff_t first = 0, end = 0;
    std::uint32_t enqueue = 0;
  };
  std::vector<Takers> messages;
  for (const std::uint32_t i : enqueues) {
    const RecordedOp& enqueue = recorded_.operations[i];
    std::int64_t from = enqueue.invoked_time;
    std::uint64_t until = RecordedOp::kNever;
    if (assumptions.is_ordered) {
      const auto earlier =
          std::ranges::lower_bound(cleared_, std::pair{enqueue.invoked, kEndOfTime});
      const auto later = std::ranges::lower_bound(overtaken_, std::pair{enqueue.returned, until});
      if (earlier != cleared_.begin()) from = std::max(from, std::prev(earlier)->second);
      if (later != overtaken_.end()) until = later->second;
    }
    messages.push_back(
        {assumptions.is_prompt ? std::ranges::lower_bound(ends_, from) - ends_.begin() : 0,
         std::ranges::lower_bound(begins_, until) - begins_.begin(), i});
  }
  std::ranges::stable_sort(messages, {}, &Takers::end);
  std::set<std::ptrdiff_t> unused;
  for (std::ptrdiff_t i = 0; i < std::ssize(begins_); ++i) unused.insert(unused.end(), i);
  std::vector<std::uint32_t> unexplained;
  for (const Takers& message : messages) {
    const auto taker = unused.lower_bound(message.first);
    if (taker != unused.end() && *taker < message.end) unused.erase(taker);
    else unexplained.push_back(message.enqueue);
  }
  std::ranges::sort(unexplained);
  return unexplained;
}

}  // namespace seedbed::domain
