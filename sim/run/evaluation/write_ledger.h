// The data types with which write_audit.cpp compares acknowledged writes and later reads.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/text.h"
#include "sim/run/evaluation/write_audit.h"

namespace seedbed::detail::writes {

using history::RecordedOp;
using Edn = history::Value;

struct ValueOrder {
  bool operator()(const Edn& a, const Edn& b) const { return compare(a, b) < 0; }
};
template <class T>
using ByValue = std::map<Edn, T, ValueOrder>;

/// Collects the fate of each acknowledged write.
class WriteLedger {
 public:
  /// `sources` are the run's operations, or none. `crash` is the time of its last crash.
  explicit WriteLedger(std::span<const Operation> sources = {}, std::optional<Time> crash = {})
      : sources_(sources), crash_(crash) {
    audit.had_crash = crash.has_value();
  }

  bool precedes_crash(const RecordedOp& op) const {
    return crash_ && op.returned_time <= crash_->count();
  }
  bool follows_crash(const RecordedOp& op) const {
    return crash_ && op.invoked_time > crash_->count();
  }
  /// Whether both are known to have gone to different servers.
  bool are_at_different_servers(const RecordedOp& a, const RecordedOp& b) const {
    if (sources_.empty()) return false;
    const Operation &first = sources_[a.offset()], &second = sources_[b.offset()];
    return first.server != second.server || first.failed_over || second.failed_over;
  }

  /// Records that `read` shows the effect of `write`.
  void witness(const RecordedOp& write, const RecordedOp& read) {
    audit.has_survivor |= !crash_ || (precedes_crash(write) && follows_crash(read));
  }
  void present(const RecordedOp& write, const RecordedOp& read) {
    ++audit.counts.acknowledged;
    witness(write, read);
  }
  /// The write is lost if there is a read that should have shown it, and otherwise unverified.
  void missing(const RecordedOp& write, const RecordedOp* read) {
    ++audit.counts.acknowledged;
    const bool is_lost = read != nullptr && write.returned < read->invoked;
    ++(is_lost ? audit.counts.lost : audit.counts.unverified);
    if (!is_lost) return;
    audit.losses.push_back({static_cast<OperationId>(read->offset()),
                            static_cast<OperationId>(write.offset()),
                            fmt::format("`{}` lacks `{}` from {}", brief(*read), brief(write),
                                        to_text(Time{} + Duration(write.returned_time)))});
    if (!audit.example.empty()) return;
    audit.example = {read->offset(), write.offset()};
    audit.example_text = audit.losses.back().text;
  }
  /// Records that the result of `read` lacks at least this many of the unverified writes.
  void falls_short(const RecordedOp& read, std::uint64_t writes) {
    audit.counts.lost = std::min(writes, audit.counts.unverified);
    audit.counts.unverified -= audit.counts.lost;
    audit.example = {read.offset()};
    audit.example_text = fmt::format("`{}` does not follow from the writes", brief(read));
  }

  AuditedWrites audit;

 private:
  static std::string brief(const RecordedOp& op) {
    const std::string key = op.key.is_nil() ? "" : fmt::format("key {} = ", to_text(op.key, 20));
    return fmt::format("{} {}{}", op.function.text(), key, to_text(op.value, 60));
  }

  std::span<const Operation> sources_;
  std::optional<Time> crash_;
};

/// A set, a list or a queue, whose reads return every element.
class AuditedCollection {
 public:
  void add(const RecordedOp& op, const Edn& element) { added_[element].push_back(&op); }
  void forget(const Edn& element) { added_.erase(element); }
  void read(const RecordedOp& op, std::span<const Edn> elements) {
    last_read_ = &op;
    ++reads_;
    for (const Edn& element : elements) {
      Seen& seen = seen_[element];
      seen.copies = seen.by == reads_ ? seen.copies + 1 : 1;
      seen.most_copies = std::max(seen.most_copies, seen.copies);
      seen.by = reads_;
      seen.read = &op;
    }
  }

  /// `is_covered(write)` says whether the reads reached the servers that may hold the write.
  void count(WriteLedger& ledger, auto is_covered) const {
    for (const auto& [element, writes] : added_) {
      const auto seen = seen_.find(element);
      if (seen == seen_.end()) {
        for (const auto* op : writes) ledger.missing(*op, is_covered(*op) ? last_read_ : nullptr);
        continue;
      }
      for (const RecordedOp* op : writes) ledger.present(*op, *seen->second.read);
      if (seen->second.most_copies > writes.size()) ++ledger.audit.counts.duplicated;
    }
  }
  void count(WriteLedger& ledger) const {
    count(ledger, [](const RecordedOp&) { return true; });
  }

 private:
  struct Seen {
    const RecordedOp* read = nullptr;  // The last operation that returned the element.
    std::uint64_t by = 0;              // The number of that read; a transaction may have several.
    std::uint64_t copies = 0, most_copies = 0;  // In that read, and in any one read.
  };
  ByValue<std::vector<const RecordedOp*>> added_;
  ByValue<Seen> seen_;
  const RecordedOp* last_read_ = nullptr;
  std::uint64_t reads_ = 0;
};

/// A read shows only the last write. A write is lost if the value that survives was acknowledged
/// before that write began; the older write may also have been applied again, which looks the same.
/// Operations are added in the order of their invocations.
class AuditedRegister {
 public:
  void write(const RecordedOp& op, const Edn& value) {
    if (op.failed()) return;
    writes_.emplace_back(&op, value);
    Writers& writers = writers_[value];
    writers = {&op, std::max(writers.until, op.returned)};
  }
  /// Any read can show that a write has survived a crash, but only a final one can show a loss.
  void read(const RecordedOp& op, const Edn& value, bool is_conclusive, WriteLedger& ledger) {
    if (is_conclusive) reads_.emplace_back(&op, value);
    const RecordedOp* const writer = writers_of(value).last;
    if (writer != nullptr && writer->ok() && !value.is_nil()) ledger.witness(*writer, op);
  }

  /// In a linearizable history, each write that precedes a final read took effect.
  void count(WriteLedger& ledger, bool is_linearizable = false) const {
    std::set<Edn, ValueOrder> survivors;
    Writers newest;
    for (const auto& [op, value] : reads_) {
      survivors.insert(value);
      if (writers_of(value).until > newest.until) newest = writers_of(value);
    }
    const RecordedOp* const read = reads_.empty() ? nullptr : reads_.back().first;
    for (const auto& [op, value] : writes_) {
      if (!op->ok()) continue;
      const bool was_due = read != nullptr && op->returned < read->invoked;
      if (survivors.contains(value) || (is_linearizable && was_due)) {
        ++ledger.audit.counts.acknowledged;
        continue;
      }
      const bool is_lost = was_due && newest.until < op->invoked;
      ledger.missing(*op, is_lost ? read : nullptr);
      if (is_lost && is_conflict(*op, ledger)) ++ledger.audit.conflicts;
    }
  }

 private:
  struct Writers {
    const RecordedOp* last = nullptr;
    std::uint64_t until = 0;  // No write of the value took effect after this position.
  };
  Writers writers_of(const Edn& value) const {
    const auto found = writers_.find(value);
    return found == writers_.end() ? Writers{} : found->second;
  }
  bool is_conflict(const RecordedOp& lost, const WriteLedger& ledger) const {
    return !ledger.precedes_crash(lost) && std::ranges::any_of(reads_, [&](const auto& read) {
      const RecordedOp* const winner = writers_of(read.second).last;
      return winner != nullptr && ledger.are_at_different_servers(*winner, lost);
    });
  }

  std::vector<std::pair<const RecordedOp*, Edn>> writes_, reads_;
  ByValue<Writers> writers_;
};

/// A counter or an account. Its total gives a lower bound on the changes that are missing.
class AuditedSum {
 public:
  /// `read` may or may not see a change that overlaps it, or whose outcome is unknown.
  void add(const RecordedOp& op, std::int64_t amount, const RecordedOp& read) {
    if (op.failed() || op.invoked > read.returned) return;
    const bool is_certain = op.ok() && op.returned < read.invoked;
    largest_ = std::max(largest_, std::abs(amount));
    if (is_certain || amount < 0) lowest_ += amount;
    if (is_certain || amount > 0) highest_ += amount;
  }
  /// Returns the fewest changes that explain a total below (negative) or above what is possible.
  std::int64_t error(std::int64_t total) const {
    const std::int64_t excess = total - std::clamp(total, lowest_, highest_);
    return (excess + (excess < 0 ? 1 - largest_ : largest_ - 1)) / largest_;
  }

 private:
  std::int64_t lowest_ = 0, highest_ = 0, largest_ = 1;
};

}  // namespace seedbed::detail::writes
