#include "sim/run/write_audit.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/check/history/check_report.h"
#include "sim/run/lookups.h"
#include "sim/workload/tables.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

using history::Recorded;
using history::RecordedOp;
using Edn = history::Value;
using metrics::WriteCounts;

struct ValueOrder {
  bool operator()(const Edn& a, const Edn& b) const { return compare(a, b) < 0; }
};
template <class T>
using ByValue = std::map<Edn, T, ValueOrder>;

/// Returns nil if the list is shorter.
Edn item_at(const Edn& list, std::size_t i) {
  return i < list.items().size() ? list.items()[i] : Edn();
}

bool is_final(const Recorded& recorded, const RecordedOp& op) {
  return op.ok() && op.invoked > recorded.settled;
}

/// A set, a list or a queue, whose reads return every element.
class AuditedCollection {
 public:
  void add(const Edn& element) { ++added_[element]; }
  void forget(const Edn& element) { added_.erase(element); }
  void read(std::span<const Edn> elements) {
    was_read_ = true;
    ByValue<std::uint64_t> copies;
    for (const Edn& element : elements) {
      seen_[element] = std::max(seen_[element], ++copies[element]);
    }
  }
  void discard_reads() { was_read_ = false; }

  void count(WriteCounts& counts) const {
    for (const auto& [element, times] : added_) {
      counts.acknowledged += times;
      const auto seen = seen_.find(element);
      if (seen == seen_.end()) {
        (was_read_ ? counts.lost : counts.unverified) += times;
      } else if (seen->second > times) {
        ++counts.duplicated;
      }
    }
  }

 private:
  ByValue<std::uint64_t> added_;
  ByValue<std::uint64_t> seen_;  // This holds the most copies that any one read returned.
  bool was_read_ = false;
};

/// A read shows only the last write. A write is lost if the value that survives was acknowledged
/// before that write began; the older write may also have been applied again, which looks the same.
class AuditedRegister {
 public:
  void write(const RecordedOp& op, const Edn& value) {
    if (!op.failed()) writes_.emplace_back(&op, value);
  }
  void read(const RecordedOp& op, const Edn& value) { reads_.emplace_back(&op, value); }
  void read_again(const RecordedOp& op, const Edn& value) { reads_ = {{&op, value}}; }

  /// In a linearizable history, each write that precedes a final read took effect.
  void count(WriteCounts& counts, bool is_linearizable = false) const {
    ByValue<std::uint64_t> written_until;
    for (const auto& [op, value] : writes_) {
      written_until[value] = std::max(written_until[value], op->returned);
    }
    std::set<Edn, ValueOrder> survivors;
    std::uint64_t newest = 0;
    std::uint64_t last_read = 0;
    for (const auto& [op, value] : reads_) {
      survivors.insert(value);
      newest = std::max(newest, written_until[value]);
      last_read = std::max(last_read, op->invoked);
    }
    for (const auto& [op, value] : writes_) {
      if (!op->ok()) continue;
      ++counts.acknowledged;
      if (survivors.contains(value) || (is_linearizable && op->returned < last_read)) continue;
      const bool is_lost = newest < op->invoked && op->returned < last_read;
      ++(is_lost ? counts.lost : counts.unverified);
    }
  }

 private:
  std::vector<std::pair<const RecordedOp*, Edn>> writes_, reads_;
};

/// A counter or an account. Its total gives a lower bound on the changes that are missing.
class AuditedSum {
 public:
  void add(const RecordedOp& op, std::int64_t amount) {
    if (op.failed()) return;
    largest_ = std::max(largest_, std::abs(amount));
    if (op.ok() || amount < 0) lowest_ += amount;
    if (op.ok() || amount > 0) highest_ += amount;
  }
  /// Returns the fewest changes that explain a total below (negative) or above what is possible.
  std::int64_t error(std::int64_t total) const {
    const std::int64_t excess = total - std::clamp(total, lowest_, highest_);
    return (excess + (excess < 0 ? 1 - largest_ : largest_ - 1)) / largest_;
  }

 private:
  std::int64_t lowest_ = 0, highest_ = 0, largest_ = 1;
};

WriteCounts count_each(const auto& by_key) {
  WriteCounts counts;
  for (const auto& [key, audited] : by_key) audited.count(counts);
  return counts;
}

WriteCounts audit_kv(const Recorded& recorded, bool is_linearizable = false) {
  ByValue<AuditedRegister> keys;
  for (const RecordedOp& op : recorded.operations) {
    if (op.is("write")) keys[op.key].write(op, op.value);
    if (op.is("cas")) keys[op.key].write(op, item_at(op.value, 1));
    if (op.is("read") && is_final(recorded, op)) keys[op.key].read(op, op.value);
  }
  WriteCounts counts;
  for (const auto& [key, audited] : keys) audited.count(counts, is_linearizable);
  return counts;
}

/// The budget is linear, so that counting never costs as much as a hard search.
bool is_quickly_linearized(const RunHistory& history) {
  constexpr std::uint64_t kStepsPerOperation = 1'000;
  CheckOptions options{.level = "linearizable"};
  options.budget.steps = kStepsPerOperation * history.operations.size();
  const CheckInput input{.text = "", .format = "", .part = "", .run = &history};
  try {
    return find_history_check("kv")->judge(input, options).verdict == Verdict::kPass;
  } catch (const history::BadHistory&) {
    return false;  // An adapter may record operations that this model does not have.
  }
}

WriteCounts audit_transactions(const Recorded& recorded) {
  ByValue<AuditedRegister> registers;
  ByValue<AuditedCollection> lists;
  for (const RecordedOp& op : recorded.operations) {
    for (const Edn& step : op.value.items()) {
      const Edn function = item_at(step, 0), key = item_at(step, 1), value = item_at(step, 2);
      if (function.is("w")) registers[key].write(op, value);
      if (function.is("append") && op.ok()) lists[key].add(value);
      if (!function.is("r") || !is_final(recorded, op)) continue;
      registers[key].read(op, value);
      lists[key].read(value.items());
    }
  }
  const WriteCounts appends = count_each(lists);
  return appends.acknowledged > 0 ? appends : count_each(registers);
}

WriteCounts audit_set(const Recorded& recorded) {
  AuditedCollection set;
  bool is_partly_drained = false;
  for (const RecordedOp& op : recorded.operations) {
    if ((op.is("add") || op.is("enqueue")) && op.ok()) set.add(op.value);
    if ((op.is("read") && is_final(recorded, op)) || (op.is("drain") && op.ok())) {
      set.read(op.value.items());
    }
    is_partly_drained |= op.is("drain") && op.completion == Completion::kInfo;
  }
  if (is_partly_drained) set.discard_reads();
  WriteCounts counts;
  set.count(counts);
  return counts;
}

/// A broadcast is [value server], and a read of all values is [server [values]].
WriteCounts audit_broadcast(const Recorded& recorded) {
  AuditedCollection delivered;
  for (const RecordedOp& op : recorded.operations) {
    if (op.is("broadcast") && op.ok()) delivered.add(item_at(op.value, 0));
    if (op.is("retract") && !op.failed()) delivered.forget(item_at(op.value, 0));
    if (op.is("read") && is_final(recorded, op) && op.value.items().size() == 2) {
      delivered.read(item_at(op.value, 1).items());
    }
  }
  WriteCounts counts;
  delivered.count(counts);
  return counts;
}

/// A put and a get both end as [block true]; a get that finds nothing ends as [block nil].
WriteCounts audit_hash_table(const Recorded& recorded) {
  ByValue<AuditedCollection> blocks;
  for (const RecordedOp& op : recorded.operations) {
    const Edn block = item_at(op.value, 0), found = item_at(op.value, 1);
    if (op.is("put") && op.ok()) blocks[block].add(found);
    if (op.is("get") && is_final(recorded, op)) blocks[block].read({&found, 1});
  }
  return count_each(blocks);
}

/// A record is lost if consumers have passed its offset without receiving it.
WriteCounts audit_log(const Recorded& recorded) {
  struct Partition {
    std::vector<std::pair<std::int64_t, Edn>> sent;
    ByValue<std::set<std::int64_t>> polled_at;
    std::int64_t last_polled = -1;
  };
  ByValue<Partition> partitions;
  for (const RecordedOp& op : recorded.operations) {
    if (!op.ok()) continue;
    const Edn step = item_at(op.value, 0), argument = item_at(step, 1), sent = item_at(step, 2);
    if (op.is("send")) {
      partitions[argument].sent.emplace_back(item_at(sent, 0).integer(), item_at(sent, 1));
    }
    for (std::size_t i = 0; op.is("poll") && i < argument.items().size(); i += 2) {
      Partition& partition = partitions[argument.items()[i]];
      for (const Edn& record : item_at(argument, i + 1).items()) {
        partition.polled_at[item_at(record, 1)].insert(item_at(record, 0).integer());
        partition.last_polled = std::max(partition.last_polled, item_at(record, 0).integer());
      }
    }
  }
  WriteCounts counts;
  for (auto& [key, partition] : partitions) {
    for (const auto& [offset, message] : partition.sent) {
      ++counts.acknowledged;
      const std::size_t copies = partition.polled_at[message].size();
      if (copies == 0) ++(offset <= partition.last_polled ? counts.lost : counts.unverified);
      if (copies > 1) ++counts.duplicated;
    }
  }
  return counts;
}

/// A row has one copy and no final read, so the evidence is the last `get` of it.
WriteCounts audit_tables(const Recorded& recorded, const RunHistory& history) {
  std::map<std::tuple<NodeId, tables::Table, std::uint32_t>, AuditedRegister> rows;
  for (const RecordedOp& op : recorded.operations) {
    const Operation& source = history.operations[op.offset()];
    const tables::Asked asked = *tables::parse(source.function, source.asked);
    AuditedRegister& row = rows[{source.client, asked.table, asked.key}];
    if (op.is("put")) row.write(op, Edn::of(asked.value));
    if (op.is("get") && op.ok()) row.read_again(op, item_at(item_at(op.value, 0), 2));
  }
  return count_each(rows);
}

WriteCounts unverified_writes(const Recorded& recorded) {
  constexpr std::string_view kWrites[] = {"add", "put", "remove", "saga", "transfer", "write"};
  WriteCounts counts;
  for (const RecordedOp& op : recorded.operations) {
    counts.acknowledged +=
        op.ok() && std::ranges::any_of(kWrites, [&](auto name) { return op.is(name); });
  }
  counts.unverified = counts.acknowledged;
  return counts;
}

/// `error` is as AuditedSum returns it. If the totals are right, every write counts as present.
WriteCounts counts_from_totals(const Recorded& recorded, std::optional<std::int64_t> error) {
  WriteCounts counts = unverified_writes(recorded);
  if (!error) return counts;
  const auto wrong = std::min(static_cast<std::uint64_t>(std::abs(*error)), counts.acknowledged);
  (*error < 0 ? counts.lost : counts.duplicated) = wrong;
  counts.unverified = wrong == 0 ? 0 : counts.acknowledged - counts.lost;
  return counts;
}

WriteCounts audit_counter(const Recorded& recorded) {
  AuditedSum sum;
  for (const RecordedOp& op : recorded.operations) {
    if (op.is("add")) sum.add(op, op.value.integer());
  }
  std::optional<std::int64_t> smallest;
  for (const RecordedOp& op : recorded.operations) {
    if (!op.is("read") || !is_final(recorded, op) || !op.value.is_integer()) continue;
    const std::int64_t error = sum.error(op.value.integer());
    if (!smallest || std::abs(error) < std::abs(*smallest)) smallest = error;
  }
  return counts_from_totals(recorded, smallest);
}

/// Accounts start with equal balances. A repeated transfer looks like a lost one in the other
/// direction, so both count as lost.
WriteCounts audit_bank(const Recorded& recorded) {
  ByValue<AuditedSum> accounts;
  std::span<const Edn> balances;  // This holds accounts and their balances in turn.
  for (const RecordedOp& op : recorded.operations) {
    if (op.is("read") && is_final(recorded, op)) balances = op.value.items();
    if (!op.is("transfer")) continue;
    accounts[*op.value.get("from")].add(op, -op.value.get("amount")->integer());
    accounts[*op.value.get("to")].add(op, op.value.get("amount")->integer());
  }
  if (balances.empty()) return unverified_writes(recorded);
  std::int64_t total = 0, worst = 0;
  for (std::size_t i = 1; i < balances.size(); i += 2) total += balances[i].integer();
  const std::int64_t initial = total / (std::ssize(balances) / 2);
  for (std::size_t i = 1; i < balances.size(); i += 2) {
    const std::int64_t error = accounts[balances[i - 1]].error(balances[i].integer() - initial);
    worst = std::max(worst, std::abs(error));
  }
  return counts_from_totals(recorded, -worst);
}

WriteCounts audit_history(const Run& run) {
  const Scenario& scenario = run.scenario();
  const RunHistory history = history_of(run);
  Recorded recorded = history::read_history({.text = "", .run = &history}, nullptr);
  if (scenario.workload->kind == &kTablesWorkload) return audit_tables(recorded, history);
  if (!history.summary) return unverified_writes(recorded);
  if (!history.history->of_texts()) {
    const auto first_final = std::ranges::find_if(history.operations, [&](const Operation& op) {
      return op.invoked_at >= history.summary->settled;
    });
    recorded.settled =
        first_final == history.operations.end() ? RecordedOp::kNever : first_final->invoked - 1;
  }
  const WriteCounts counts = audit_writes(recorded, history.summary->model);
  const bool may_verify =
      history.summary->model == "kv" && counts.lost == 0 && counts.unverified > 0;
  return may_verify && is_quickly_linearized(history) ? audit_kv(recorded, true) : counts;
}

/// A restarted client skips the scripted operations that it missed, and their request ids. The
/// history then does not tell which request in a server's state belongs to which operation.
bool may_skip_request_ids(const Run& run) {
  if (run.scenario().workload->listed.empty()) return false;
  return std::ranges::any_of(run.world().history().operations(),
                             [](const Operation& op) { return op.life > 1; });
}

}  // namespace

WriteCounts audit_writes(const Recorded& recorded, std::string_view model) {
  if (model == "kv") return audit_kv(recorded);
  if (model == "list-append" || model == "rw-register") return audit_transactions(recorded);
  if (model == "set-full" || model == "queue") return audit_set(recorded);
  if (model == "broadcast") return audit_broadcast(recorded);
  if (model == "hash-table") return audit_hash_table(recorded);
  if (model == "kafka") return audit_log(recorded);
  if (model == "counter") return audit_counter(recorded);
  if (model == "bank") return audit_bank(recorded);
  return unverified_writes(recorded);
}

WriteCounts audit_writes(const Run& run) {
  if (!run.scenario().workload) return {};
  WriteCounts counts = audit_history(run);
  const auto refine = run.scenario().protocol->count_writes;
  if (refine != nullptr && !may_skip_request_ids(run)) refine(run.world(), counts);
  if (run.meter() != nullptr) run.meter()->count_writes(counts);
  return counts;
}

}  // namespace seedbed
