#include "sim/check/orders/instance.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "sim/base/hash.h"
#include "sim/check/orders/stale_reads.h"

namespace seedbed::orders {

namespace {

constexpr std::uint32_t kNobody = ~std::uint32_t{0} - 2;  // reads what nobody wrote

/// The work of trying every reading: operations looked at.
constexpr std::uint64_t kMostWork = 40'000'000;
/// Above this many pairs of a read and a write of its value, a read is matched only with the latest
/// writes. That can prove a pass, but no failure.
constexpr std::uint64_t kMostPairs = 1'000'000;
constexpr std::size_t kLatestWrites = 64;

class Readings {
 public:
  Readings(const History& history, bool whole)
      : history_(history), from_(history.operations.size(), kNone) {
    std::vector<std::vector<std::uint32_t>> writers(history.values);
    const auto& ops = history.operations;
    for (std::uint32_t i = 0; i < ops.size(); ++i) {
      if (ops[i].writes != kNone) writers[ops[i].writes].push_back(i);
    }
    std::uint64_t pairs = 0;
    for (const Operation& op : ops) pairs += op.reads == kNone ? 0 : writers[op.reads].size();
    for (std::uint32_t i = 0; i < ops.size(); ++i) {
      if (ops[i].reads == kNone || (!ops[i].ok && !whole)) continue;
      std::span<const std::uint32_t> likely = writers[ops[i].reads];
      if (pairs > kMostPairs && likely.size() > kLatestWrites) {
        const auto later = std::ranges::upper_bound(
            likely, ops[i].returned, {}, [&](std::uint32_t w) { return ops[w].invoked; });
        const auto end = std::max(static_cast<std::size_t>(later - likely.begin()), kLatestWrites);
        likely = likely.subspan(end - kLatestWrites, kLatestWrites);
        is_complete_ = false;
      }
      std::vector<std::uint32_t> candidates(likely.begin(), likely.end());
      std::erase(candidates, i);
      if (history.initial[ops[i].key] == ops[i].reads) candidates.push_back(kInitially);
      if (candidates.size() > 1) {
        open_.push_back({i, std::move(candidates)});
      } else {
        from_[i] = candidates.empty() ? kNobody : candidates.front();
      }
    }
  }

  bool open() const { return !open_.empty(); }
  /// How many there are, or `most`.
  std::uint64_t count(std::uint64_t most) const {
    if (!is_complete_) return most;
    std::uint64_t count = 1;
    for (const Open& o : open_) {
      count *= o.candidates.size();
      if (count > most) return most;
    }
    return count;
  }
  /// Without those reads of which nobody knows what they read.
  void relax() {
    for (const Open& o : open_) from_[o.operation] = kNone;
  }
  /// Each saw the latest write that had begun, of those that returned if there are any.
  void guess() {
    for (Open& o : open_) {
      const Operation& read = history_.operations[o.operation];
      const auto likely = [&](std::uint32_t w) {
        if (w == kInitially) return std::pair(1, std::uint64_t{0});
        const Operation& write = history_.operations[w];
        if (write.invoked > read.returned) return std::pair(-1, write.invoked);
        return std::pair(write.ok ? 1 : 0, write.invoked);
      };
      std::ranges::stable_sort(o.candidates, std::greater{}, likely);
      set(o, 0);
    }
  }
  /// Like `guess`, but for a system whose reads may be stale.
  void guess_stale() {
    relax();
    StaleReads reads(history_, from_);
    for (Open& o : open_) {
      const auto best = std::ranges::find(o.candidates, reads.match(o.operation, o.candidates));
      std::rotate(o.candidates.begin(), best, best + 1);
      set(o, 0);
    }
  }
  /// Matches one of the reads that `conflict` involves with its next most likely write. Returns
  /// false if it involves none. `attempt` varies the choice of the read.
  bool repair(const std::vector<std::uint32_t>& conflict, std::size_t attempt) {
    constexpr std::size_t kMostLikely = 4;
    std::vector<Open*> suspects;
    for (Open& o : open_) {
      if (std::ranges::binary_search(conflict, o.operation)) suspects.push_back(&o);
    }
    if (suspects.empty()) return false;
    Open& o = *suspects[scramble(attempt) % suspects.size()];
    set(o, (o.at + 1) % std::min(o.candidates.size(), kMostLikely));
    return true;
  }
  void first() {
    for (Open& o : open_) set(o, 0);
  }
  /// False after the last one.
  bool next() {
    for (Open& o : open_) {
      if (o.at + 1 < o.candidates.size()) return set(o, o.at + 1), true;
      set(o, 0);
    }
    return false;
  }
  std::size_t size() const { return from_.size(); }

  /// The operation that read what nobody wrote, if there is one; else `instance` is made.
  std::uint32_t make(Instance& instance) const;

 private:
  struct Open {
    std::uint32_t operation = 0;
    std::vector<std::uint32_t> candidates;
    std::size_t at = 0;
  };
  void set(Open& o, std::size_t at) {
    o.at = at;
    from_[o.operation] = o.candidates[at];
  }
  /// Those that returned, and what was seen of the others.
  std::vector<bool> that_happened() const {
    std::vector<bool> happened(from_.size());
    std::vector<std::uint32_t> seen;
    const auto add = [&](std::uint32_t i) {
      if (i < happened.size() && !happened[i]) happened[i] = true, seen.push_back(i);
    };
    for (std::uint32_t i = 0; i < from_.size(); ++i) {
      if (history_.operations[i].ok) add(i);
    }
    while (!seen.empty()) {
      const std::uint32_t i = seen.back();
      seen.pop_back();
      add(from_[i]);
    }
    return happened;
  }

  const History& history_;
  std::vector<std::uint32_t> from_;
  std::vector<Open> open_;
  bool is_complete_ = true;  // Whether `open_` has all candidates.
};

std::uint32_t Readings::make(Instance& instance) const {
  const std::vector<bool> happened = that_happened();
  instance = {};
  for (const Operation& op : history_.operations) {
    instance.processes = std::max(instance.processes, op.process + 1);
  }
  instance.lanes = instance.processes;
  instance.order.resize(instance.processes);
  std::vector<std::uint32_t> node_of(from_.size(), kNone);
  for (std::uint32_t i = 0; i < from_.size(); ++i) {
    if (!happened[i]) continue;
    if (from_[i] == kNobody) return i;
    const Operation& op = history_.operations[i];
    auto& order = instance.order[op.process];
    Node n{.process = op.process, .key = op.key, .writes = op.writes != kNone, .operation = i};
    if (!order.empty()) n.before = order.back();
    n.lane = op.ok ? op.process : instance.lanes++;
    n.index = op.ok ? static_cast<std::uint32_t>(order.size()) : 0;
    node_of[i] = static_cast<std::uint32_t>(instance.nodes.size());
    if (op.ok) order.push_back(node_of[i]);
    instance.nodes.push_back(n);
  }
  for (Node& n : instance.nodes) {
    const std::uint32_t writer = from_[n.operation];
    n.from = writer < node_of.size() ? node_of[writer] : writer;
    const std::uint64_t returned = history_.operations[n.operation].returned;
    n.due = std::min(n.due, returned);
    if (writer >= node_of.size()) continue;
    instance.nodes[n.from].due = std::min(instance.nodes[n.from].due, returned);
  }
  instance.keys = static_cast<std::uint32_t>(history_.initial.size());
  return kNone;
}

Outcome try_one(const Readings& readings, const Judge& judge, Meter& meter) {
  Instance instance;
  const std::uint32_t alone = readings.make(instance);
  if (alone != kNone) {
    return {Verdict::kFail,
            "ThinAirRead",
            "a read returned a value that was never written",
            alone,
            {alone}};
  }
  Found found = judge(instance, meter);
  Outcome out{found.verdict, std::move(found.anomaly), std::move(found.message)};
  if (found.blamed != kNone) out.blamed = instance.nodes[found.blamed].operation;
  for (const std::uint32_t v : found.nodes) out.core.push_back(instance.nodes[v].operation);
  std::sort(out.core.begin(), out.core.end());
  out.core.erase(std::unique(out.core.begin(), out.core.end()), out.core.end());
  return out;
}

}  // namespace

Outcome judge_readings(const History& history, const Judge& judge, bool whole, Meter& meter) {
  Readings readings(history, whole);
  if (!readings.open()) return try_one(readings, judge, meter);
  readings.relax();
  if (Outcome out = try_one(readings, judge, meter); out.verdict == Verdict::kFail) {
    return out;
  }
  readings.guess();
  Outcome guessed = try_one(readings, judge, meter);
  if (guessed.verdict == Verdict::kPass) return guessed;
  const std::uint64_t most = kMostWork / (readings.size() + 1) + 1;
  if (readings.count(most) == most) {
    // One matching that passes is enough, and it is usually close to the guess.
    constexpr std::uint64_t kMostRepairs = 200;
    for (const bool is_stale : {true, false}) {
      is_stale ? readings.guess_stale() : readings.guess();
      for (std::size_t i = 0; i < std::min(most, kMostRepairs); ++i) {
        if (meter.is_expired()) return {Verdict::kUnknown, "", "the search budget ran out"};
        guessed = try_one(readings, judge, meter);
        if (guessed.verdict == Verdict::kPass) return guessed;
        if (!readings.repair(guessed.core, i)) break;
      }
    }
    return {
        Verdict::kUnknown, "",
        "values were written more than once, and there are too many ways to match reads to writes"};
  }
  Outcome worst;
  readings.first();
  do {
    if (meter.is_expired() || !meter.take())
      return {Verdict::kUnknown, "", "the search budget ran out"};
    Outcome out = try_one(readings, judge, meter);
    if (out.verdict == Verdict::kPass) return out;
    if (worst.verdict != Verdict::kUnknown) worst = std::move(out);
  } while (readings.next());
  if (worst.verdict == Verdict::kFail) {
    // Each way of reading fails, for reasons of its own.
    worst.anomaly = "NoReading";
    worst.message =
        "values were written more than once, and every way of matching reads to writes fails";
    worst.blamed = kNone;
    worst.core.clear();
  }
  return worst;
}

}  // namespace seedbed::orders
