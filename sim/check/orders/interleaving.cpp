#include "sim/check/orders/interleaving.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/hash.h"

namespace seedbed::orders {

namespace {

/// For each operation, the value that its process reads next from the same key, if the operation
/// leaves another one there. Otherwise kNone.
std::vector<std::uint32_t> delayed_values(const std::vector<Operation>& ops) {
  std::vector<std::uint32_t> delayed(ops.size(), kNone);
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> next_read;
  for (std::size_t i = ops.size(); i-- > 0;) {
    const Operation& op = ops[i];
    if (!op.ok) continue;
    std::uint32_t& next = next_read.try_emplace({op.process, op.key}, kNone).first->second;
    if (next != (op.writes == kNone ? op.reads : op.writes)) delayed[i] = next;
    next = op.reads;
  }
  return delayed;
}

/// A depth-first search that tries the writes in the order of real time. Two rules lose no order:
/// an operation that no other can notice happens as soon as it can, and an indeterminate write only
/// when its value is awaited.
class Interleaving {
 public:
  explicit Interleaving(const History& history)
      : ops_(history.operations),
        values_(history.initial),
        demand_(history.values),
        indeterminate_(history.values),
        is_done_(ops_.size()),
        delays_(delayed_values(ops_)) {
    for (std::uint32_t i = 0; i < ops_.size(); ++i) {
      const Operation& op = ops_[i];
      if (op.process >= pending_.size()) pending_.resize(op.process + 1);
      if (op.ok) pending_[op.process].push_back(i);
      else if (op.writes != kNone) indeterminate_[op.writes].push_back(i);
      count(i, 1);
    }
    for (auto& of_process : pending_) std::ranges::reverse(of_process);
  }

  bool search(Meter& meter) {
    constexpr std::size_t kMostStates = 200'000;
    std::set<std::uint64_t> seen;  // A collision can only hide an order.
    std::vector<std::pair<std::size_t, std::uint32_t>>
        choices;  // A length of `trail_`, and a write.
    while (seen.size() < kMostStates + ops_.size() && meter.take()) {
      take_unnoticed();
      if (std::ranges::all_of(pending_, [](const auto& ops) { return ops.empty(); })) return true;
      if (seen.insert(state_).second) {
        for (const auto& write : possible_writes())
          choices.emplace_back(trail_.size(), write.second);
      }
      if (choices.empty()) break;
      while (trail_.size() > choices.back().first) undo();
      apply(choices.back().second);
      choices.pop_back();
    }
    return false;
  }

 private:
  /// The operations on one value that are not done.
  struct Demand {
    int writers = 0;
    int readers = 0;           // Those that returned.
    int possible_readers = 0;  // Also the indeterminate ones.
    int delayed_readers = 0;   // Those whose process must first see or write another value.
  };
  /// Each write has the time by which it is due. The latest comes first.
  using Writes = std::set<std::pair<std::uint64_t, std::uint32_t>, std::greater<>>;

  bool finds_its_value(const Operation& op) const {
    return op.reads == kNone || op.reads == values_[op.key];
  }
  /// Whether the write would remove the last copy of a value that another operation has to read,
  /// or provide the last copy of one whose reader has to see or write another value first.
  bool strands_reader(const Operation& op) const {
    const std::uint32_t value = values_[op.key];
    const Demand &removed = demand_[value], &provided = demand_[op.writes];
    return (removed.writers == 0 && removed.readers > (op.ok && op.reads == value ? 1 : 0)) ||
           (provided.writers == 1 && provided.delayed_readers > 0);
  }
  /// A read is unnoticed, and so is a write that replaces one unread value with another.
  bool is_unnoticed(const Operation& op) const {
    if (op.reads != kNone) return op.writes == kNone && finds_its_value(op);
    return demand_[values_[op.key]].possible_readers + demand_[op.writes].possible_readers == 0;
  }

  void take_unnoticed() {
    for (bool took = true; std::exchange(took, false);) {
      for (const auto& ops : pending_) {
        for (; !ops.empty() && is_unnoticed(ops_[ops.back()]); took = true) apply(ops.back());
      }
    }
  }

  Writes possible_writes() const {
    Writes writes, open;
    for (const auto& ops : pending_) {
      if (!ops.empty()) open.emplace(ops_[ops.back()].returned, ops.back());
    }
    for (std::set<std::uint32_t> awaited; !open.empty();) {
      const auto [due, i] = open.extract(std::prev(open.end())).value();
      if (finds_its_value(ops_[i])) {
        if (!strands_reader(ops_[i])) writes.emplace(due, i);
      } else if (awaited.insert(ops_[i].reads).second) {
        add_indeterminate(ops_[i].reads, due, open);
      }
    }
    return writes;
  }

  /// Those that expect the same value are interchangeable, so one of them is enough.
  void add_indeterminate(std::uint32_t value, std::uint64_t due, Writes& writes) const {
    std::set<std::uint32_t> expected;
    for (const std::uint32_t w : indeterminate_[value]) {
      const auto& own = pending_[ops_[w].process];
      if (!is_done_[w] && (own.empty() || own.back() > w) && expected.insert(ops_[w].reads).second)
        writes.emplace(due, w);
    }
  }

  void apply(std::uint32_t i) {
    const Operation& op = ops_[i];
    SEEDBED_ASSERT(!is_done_[i] && finds_its_value(op), "the order explains each operation once");
    trail_.emplace_back(i, values_[op.key]);
    if (op.ok) pending_[op.process].pop_back();
    toggle(i, op.writes == kNone ? values_[op.key] : op.writes);
  }
  void undo() {
    const auto [i, before] = trail_.back();
    trail_.pop_back();
    if (ops_[i].ok) pending_[ops_[i].process].push_back(i);
    toggle(i, before);
  }
  void toggle(std::uint32_t i, std::uint32_t value) {
    is_done_[i] = !is_done_[i];
    count(i, is_done_[i] ? -1 : 1);
    const std::uint32_t before = std::exchange(values_[ops_[i].key], value);
    state_ ^= hash_of(0U, i) ^ hash_of(1U, before) ^ hash_of(1U, value);
  }
  void count(std::uint32_t i, int change) {
    const Operation& op = ops_[i];
    if (op.reads != kNone) demand_[op.reads].possible_readers += change;
    if (op.reads != kNone && op.ok) demand_[op.reads].readers += change;
    if (op.writes != kNone) demand_[op.writes].writers += change;
    if (delays_[i] != kNone) demand_[delays_[i]].delayed_readers += change;
  }

  const std::vector<Operation>& ops_;
  std::vector<std::uint32_t> values_;                      // By key.
  std::vector<Demand> demand_;                             // By value.
  std::vector<std::vector<std::uint32_t>> indeterminate_;  // By the value that they write.
  std::vector<bool> is_done_;
  std::vector<std::uint32_t> delays_;  // See `delayed_values`.
  /// By process: the operations that returned and are not done. The next one is at the back.
  std::vector<std::vector<std::uint32_t>> pending_;
  std::vector<std::pair<std::uint32_t, std::uint32_t>> trail_;  // Operations, and what they found.
  std::uint64_t state_ = 0;  // A hash of `is_done_` and `values_`.
};

}  // namespace

bool finds_interleaving(const History& history, Meter& meter) {
  return Interleaving(history).search(meter);
}

}  // namespace seedbed::orders
