#include "sim/check/orders/eventual.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "sim/check/orders/shrink.h"
#include "sim/check/orders/staleness.h"

namespace seedbed::orders {

namespace {

bool is_read(const Operation& op) { return op.reads != kNone && op.writes == kNone; }

class LateReads {
 public:
  LateReads(const History& history, std::uint64_t from)
      : history_(history),
        since_(from == 0 ? "after all writes had completed"
                         : "after the last write and the time allowed for convergence"),
        writes_(history.initial.size()),
        reads_(history.initial.size()),
        written_(history.values, false),
        last_(history.values, false) {
    find_last_writes();
    std::uint64_t over = 0;
    for (const Operation& op : history.operations) {
      if (op.writes != kNone) over = std::max(over, op.ok ? op.returned : op.invoked);
    }
    for (std::uint32_t i = 0; i < history.operations.size(); ++i) {
      const Operation& op = history.operations[i];
      const bool counts =
          op.invoked > over && (from == 0 || op.invoked_ns >= static_cast<std::int64_t>(from));
      if (is_read(op) && counts) reads_[op.key].push_back(i);
    }
  }

  Outcome judge(Meter& meter) const {
    for (std::uint32_t i = 0; i < history_.operations.size(); ++i) {
      const Operation& op = history_.operations[i];
      if (!op.ok || op.reads == kNone || written_[op.reads]) continue;
      return {
          Verdict::kFail, "ThinAirRead", "a read returned a value that was never written", i, {i}};
    }
    Outcome worst;
    std::size_t unread = 0, changed = 0, all = 0;
    for (std::uint32_t key = 0; key < reads_.size(); ++key) {
      const bool changes = !writes_[key].empty();
      changed += std::size_t{changes};
      unread += std::size_t{changes && reads_[key].empty()};
      all += reads_[key].size();
      Outcome found = judge_key(key, meter);
      if (found.verdict == Verdict::kFail) return found;
      if (found.verdict == Verdict::kUnknown) worst = std::move(found);
    }
    if (all == 0) {
      return {Verdict::kUnknown, "", fmt::format("no successful read began {}", since_)};
    }
    if (unread == 0) return worst;
    return {Verdict::kUnknown, "",
            fmt::format("{} of the {} written keys had no successful read {}", unread, changed,
                        since_)};
  }

 private:
  /// A write is not final if another write follows it in real time. The initial value counts as a
  /// write before all others.
  void find_last_writes() {
    // Per key, the latest start of a write that took effect.
    std::vector<std::uint64_t> begun(writes_.size(), 0);
    for (std::uint32_t i = 0; i < history_.operations.size(); ++i) {
      const Operation& op = history_.operations[i];
      if (op.writes == kNone) continue;
      writes_[op.key].push_back(i);
      written_[op.writes] = true;
      if (op.ok) begun[op.key] = std::max(begun[op.key], op.invoked + 1);
    }
    for (std::size_t key = 0; key < writes_.size(); ++key) {
      written_[history_.initial[key]] = true;
      if (begun[key] == 0) last_[history_.initial[key]] = true;
      for (const std::uint32_t w : writes_[key]) {
        const Operation& op = history_.operations[w];
        if (!op.ok || op.returned >= begun[key]) last_[op.writes] = true;
      }
    }
  }

  Outcome judge_key(std::uint32_t key, Meter& meter) const {
    const std::vector<std::uint32_t>& reads = reads_[key];
    const auto value = [&](std::uint32_t r) { return history_.operations[r].reads; };
    const auto old =
        std::find_if(reads.begin(), reads.end(), [&](std::uint32_t r) { return !last_[value(r)]; });
    const auto other = std::find_if(reads.begin(), reads.end(), [&](std::uint32_t r) {
      return value(r) != value(reads.front());
    });
    if (old == reads.end() && other == reads.end()) return {};
    std::vector<std::uint32_t> core = writes_[key];
    core.insert(core.end(), reads.begin(), reads.end());
    std::sort(core.begin(), core.end());
    if (old == reads.end()) return judge_disagreement(std::move(core), *other, meter);
    return {Verdict::kFail, "old value",
            "a read that began after all writes had completed returned an overwritten value", *old,
            std::move(core)};
  }

  /// An indeterminate write may have taken effect between the reads, in which case they are
  /// consistent with a single copy.
  Outcome judge_disagreement(std::vector<std::uint32_t> core, std::uint32_t read,
                             Meter& meter) const {
    History part = part_of(history_, core);
    for (Operation& op : part.operations) {
      if (op.writes != kNone) op.reads = kNone;
    }
    if (judge_atomic(part, 1, false, meter).verdict != Verdict::kFail) {
      return {
          Verdict::kUnknown, "",
          "reads disagree, but a write with an unknown outcome may have taken effect between them"};
    }
    return {Verdict::kFail, "no agreement",
            "after all writes had completed, reads of the same key returned different values", read,
            std::move(core)};
  }

  const History& history_;
  std::string_view since_;                          // Describes when the relevant reads begin.
  std::vector<std::vector<std::uint32_t>> writes_;  // Indexed by key.
  std::vector<std::vector<std::uint32_t>> reads_;   // The relevant reads, indexed by key.
  std::vector<bool> written_;                       // Indexed by value.
  std::vector<bool> last_;                          // Per value, whether a final write wrote it.
};

}  // namespace

Outcome judge_eventual(const History& history, std::uint64_t from, Meter& meter) {
  return LateReads(history, from).judge(meter);
}

}  // namespace seedbed::orders
