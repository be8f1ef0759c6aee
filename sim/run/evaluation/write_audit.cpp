#include "sim/run/evaluation/write_audit.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/check/history/check_report.h"
#include "sim/check/history/run_history.h"
#include "sim/run/evaluation/linearized_writes.h"
#include "sim/run/evaluation/run_summary.h"
#include "sim/run/evaluation/write_ledger.h"
#include "sim/run/protocol_meter.h"
#include "sim/workload/tables.h"
#include "sim/workload/words.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

using detail::writes::AuditedCollection;
using detail::writes::AuditedRegister;
using detail::writes::AuditedSum;
using detail::writes::ByValue;
using detail::writes::Edn;
using detail::writes::ValueOrder;
using detail::writes::WriteLedger;
using history::Recorded;
using history::RecordedOp;
using metrics::WriteCounts;

/// Returns nil if the list is shorter.
Edn item_at(const Edn& list, std::size_t i) {
  return i < list.items().size() ? list.items()[i] : Edn();
}

bool is_final(const Recorded& recorded, const RecordedOp& op) {
  return op.ok() && op.invoked > recorded.settled;
}

void count_each(const auto& by_key, WriteLedger& ledger) {
  for (const auto& [key, audited] : by_key) audited.count(ledger);
}

void audit_kv(const Recorded& recorded, WriteLedger& ledger, bool is_linearizable = false) {
  ByValue<AuditedRegister> keys;
  for (const RecordedOp& op : recorded.operations) {
    AuditedRegister& key = keys[op.key];
    if (op.is("write")) key.write(op, op.value);
    if (op.is("cas") && op.ok()) key.read(op, item_at(op.value, 0), false, ledger);
    if (op.is("cas")) key.write(op, item_at(op.value, 1));
    if (op.is("read") && op.ok()) key.read(op, op.value, is_final(recorded, op), ledger);
  }
  for (const auto& [key, audited] : keys) audited.count(ledger, is_linearizable);
}

bool is_quickly_linearized(const RunHistory& history) {
  CheckOptions options{.level = "linearizable"};
  options.budget.steps = detail::kStepsPerAuditedOperation * history.operations.size();
  const CheckInput input{.text = "", .format = "", .part = "", .run = &history};
  try {
    return find_history_check("kv")->judge(input, options).verdict == Verdict::kPass;
  } catch (const history::BadHistory&) {
    return false;  // An adapter may record operations that this model does not have.
  }
}

void audit_transactions(const Recorded& recorded, WriteLedger& ledger) {
  ByValue<AuditedRegister> registers;
  ByValue<AuditedCollection> lists;
  for (const RecordedOp& op : recorded.operations) {
    for (const Edn& step : op.value.items()) {
      const Edn function = item_at(step, 0), key = item_at(step, 1), value = item_at(step, 2);
      if (function.is("w")) registers[key].write(op, value);
      if (function.is("append") && op.ok()) lists[key].add(op, value);
      if (!function.is("r") || !op.ok()) continue;
      if (!value.is_list()) registers[key].read(op, value, is_final(recorded, op), ledger);
      if (is_final(recorded, op)) lists[key].read(op, value.items());
    }
  }
  count_each(lists, ledger);
  count_each(registers, ledger);
}

void audit_set(const Recorded& recorded, WriteLedger& ledger) {
  AuditedCollection set;
  bool is_partly_drained = false;
  for (const RecordedOp& op : recorded.operations) {
    if ((op.is("add") || op.is("enqueue")) && op.ok()) set.add(op, op.value);
    if ((op.is("read") && is_final(recorded, op)) || (op.is("drain") && op.ok())) {
      set.read(op, op.value.items());
    }
    is_partly_drained |= op.is("drain") && op.completion == Completion::kInfo;
  }
  set.count(ledger, [&](const RecordedOp&) { return !is_partly_drained; });
}

/// For a service that hands each write out by itself. Only its own check can tell a lost write from
/// one that an unknown outcome or a compaction has removed.
void audit_deliveries(const Recorded& recorded, WriteLedger& ledger) {
  ByValue<const RecordedOp*> delivered;
  for (const RecordedOp& op : recorded.operations) {
    if (op.ok() && op.is("dequeue")) delivered[op.value] = &op;
    const Edn* const events = op.ok() ? op.value.get("events") : nullptr;
    if (events == nullptr) continue;
    for (const Edn& event : events->items()) delivered[event] = &op;
  }
  for (const RecordedOp& op : recorded.operations) {
    if (!op.ok() || !is_write_function(op.function.text())) continue;
    const auto read = delivered.find(op.value);
    read == delivered.end() ? ledger.missing(op, nullptr) : ledger.present(op, *read->second);
  }
}

/// A broadcast is [value server], and a read of all values is [server [values]]. Only the server
/// that acknowledged a value is known to have had it, so a loss requires a read of that server.
void audit_broadcast(const Recorded& recorded, WriteLedger& ledger) {
  AuditedCollection delivered;
  std::set<Edn, ValueOrder> servers_read;
  for (const RecordedOp& op : recorded.operations) {
    if (op.is("broadcast") && op.ok()) delivered.add(op, item_at(op.value, 0));
    if (op.is("retract") && !op.failed()) delivered.forget(item_at(op.value, 0));
    if (op.is("read") && is_final(recorded, op) && op.value.items().size() == 2) {
      servers_read.insert(item_at(op.value, 0));
      delivered.read(op, item_at(op.value, 1).items());
    }
  }
  delivered.count(
      ledger, [&](const RecordedOp& op) { return servers_read.contains(item_at(op.value, 1)); });
}

/// A put and a get both end as [block true]; a get that finds nothing ends as [block nil].
void audit_hash_table(const Recorded& recorded, WriteLedger& ledger) {
  ByValue<AuditedCollection> blocks;
  for (const RecordedOp& op : recorded.operations) {
    const Edn block = item_at(op.value, 0), found = item_at(op.value, 1);
    if (op.is("put") && op.ok()) blocks[block].add(op, Edn::of(true));
    if (op.is("get") && is_final(recorded, op)) blocks[block].read(op, {&found, 1});
  }
  count_each(blocks, ledger);
}

/// The keys of a JSON object are strings, so a program's poll spells partition 3 as "3".
Edn partition_of(const Edn& key) {
  const auto number = key.kind() == Edn::Kind::kString ? Words(key.text()).number() : std::nullopt;
  return number ? Edn::of(*number) : key;
}

/// A record is lost if consumers have passed its offset without receiving it.
void audit_log(const Recorded& recorded, WriteLedger& ledger) {
  struct Polled {
    std::set<std::int64_t> offsets;
    const RecordedOp* last = nullptr;
  };
  struct Partition {
    ByValue<Polled> messages;
    std::int64_t end = -1;  // The highest offset that was polled.
    const RecordedOp* last_poll = nullptr;
  };
  ByValue<Partition> partitions;
  for (const RecordedOp& op : recorded.operations) {
    const Edn polled = op.ok() && op.is("poll") ? item_at(item_at(op.value, 0), 1) : Edn();
    for (std::size_t i = 0; i < polled.items().size(); i += 2) {
      Partition& partition = partitions[partition_of(polled.items()[i])];
      partition.last_poll = &op;
      for (const Edn& record : item_at(polled, i + 1).items()) {
        Polled& message = partition.messages[item_at(record, 1)];
        message.offsets.insert(item_at(record, 0).integer());
        message.last = &op;
        partition.end = std::max(partition.end, item_at(record, 0).integer());
      }
    }
  }
  for (const RecordedOp& op : recorded.operations) {
    if (!op.ok() || !op.is("send")) continue;
    const Edn step = item_at(op.value, 0), record = item_at(step, 2);
    Partition& partition = partitions[partition_of(item_at(step, 1))];
    const Polled& polled = partition.messages[item_at(record, 1)];
    const bool was_passed = item_at(record, 0).integer() <= partition.end;
    if (polled.last == nullptr) ledger.missing(op, was_passed ? partition.last_poll : nullptr);
    if (polled.last != nullptr) ledger.present(op, *polled.last);
    if (polled.offsets.size() > 1) ++ledger.audit.counts.duplicated;
  }
}

/// Rows are never deleted, and a client stays with one server. So an acknowledged row that it has
/// read and then no longer finds is lost, even if it is written again before the final reads.
void audit_tables(const Recorded& recorded, std::span<const Operation> sources,
                  WriteLedger& ledger) {
  struct Row : AuditedRegister {
    std::uint64_t stored = RecordedOp::kNever, seen = RecordedOp::kNever;
  };
  std::map<std::tuple<NodeId, tables::Table, std::uint32_t>, Row> rows;
  for (const RecordedOp& op : recorded.operations) {
    const Operation& source = sources[op.offset()];
    const tables::Asked asked = *tables::parse(source.function, source.asked);
    Row& row = rows[{source.client, asked.table, asked.key}];
    if (op.is("put")) row.write(op, Edn::of(asked.value));
    if (op.is("put") && op.ok()) row.stored = std::min(row.stored, op.returned);
    if (!op.is("get") || !op.ok()) continue;
    const Edn value = item_at(item_at(op.value, 0), 2);
    if (!value.is_nil() && row.stored < op.invoked) row.seen = std::min(row.seen, op.returned);
    const bool has_vanished = value.is_nil() && row.seen < op.invoked;
    row.read(op, value, has_vanished || is_final(recorded, op), ledger);
    if (has_vanished) std::exchange(row, {}).count(ledger);
  }
  count_each(rows, ledger);
}

/// Counts all writes at once. `error` is as AuditedSum returns it for the result of `read`. If it
/// is zero, every earlier write counts as present. Without a read, none is verified.
void count_by_total(const Recorded& recorded, WriteLedger& ledger, const RecordedOp* read = nullptr,
                    std::int64_t error = 0) {
  for (const RecordedOp& op : recorded.operations) {
    if (!op.ok() || !is_write_function(op.function.text())) continue;
    const bool is_present = read != nullptr && error == 0 && op.returned < read->invoked;
    is_present ? ledger.present(op, *read) : ledger.missing(op, nullptr);
  }
  WriteCounts& counts = ledger.audit.counts;
  const auto wrong = static_cast<std::uint64_t>(std::abs(error));
  if (read != nullptr && error < 0) ledger.falls_short(*read, wrong);
  if (error > 0) counts.duplicated = std::min(wrong, counts.acknowledged);
}

std::vector<const RecordedOp*> final_reads_in(const Recorded& recorded) {
  std::vector<const RecordedOp*> reads;
  for (const RecordedOp& op : recorded.operations) {
    if (op.is("read") && is_final(recorded, op)) reads.push_back(&op);
  }
  return reads;
}

/// The replica with the smallest error decides.
void audit_counter(const Recorded& recorded, WriteLedger& ledger) {
  const RecordedOp* best = nullptr;
  std::int64_t smallest = 0;
  bool replicas_differ = false;
  for (const RecordedOp* read : final_reads_in(recorded)) {
    if (!read->value.is_integer() || (best != nullptr && smallest == 0)) continue;
    replicas_differ |= best != nullptr && read->value != best->value;
    AuditedSum sum;
    for (const RecordedOp& op : recorded.operations) {
      if (op.is("add")) sum.add(op, op.value.integer(), *read);
    }
    const std::int64_t error = sum.error(read->value.integer());
    if (best == nullptr || std::abs(error) < std::abs(smallest)) best = read, smallest = error;
  }
  // Each replica may have the additions that the others lack.
  if (replicas_differ && smallest != 0) best = nullptr;
  count_by_total(recorded, ledger, best, smallest);
}

/// Accounts start with equal balances. A repeated transfer looks like a lost one in the other
/// direction, so both count as lost.
void audit_bank(const Recorded& recorded, WriteLedger& ledger) {
  const auto reads = final_reads_in(recorded);
  if (reads.empty() || reads.back()->value.items().empty()) return count_by_total(recorded, ledger);
  const RecordedOp& read = *reads.back();
  ByValue<AuditedSum> accounts;
  for (const RecordedOp& op : recorded.operations) {
    if (!op.is("transfer")) continue;
    accounts[*op.value.get("from")].add(op, -op.value.get("amount")->integer(), read);
    accounts[*op.value.get("to")].add(op, op.value.get("amount")->integer(), read);
  }
  const std::span<const Edn> balances = read.value.items();  // Accounts alternate with balances.
  std::int64_t total = 0, worst = 0;
  for (std::size_t i = 1; i < balances.size(); i += 2) total += balances[i].integer();
  const std::int64_t initial = total / (std::ssize(balances) / 2);
  for (std::size_t i = 1; i < balances.size(); i += 2) {
    const std::int64_t error = accounts[balances[i - 1]].error(balances[i].integer() - initial);
    worst = std::max(worst, std::abs(error));
  }
  count_by_total(recorded, ledger, &read, -worst);
}

/// A converged document that is a sequence must be as long as the edits leave it. A short one may
/// instead be a set, which has each value once, or a register, with at most one value per client.
void audit_document(const Recorded& recorded, const WorkloadConfig& config, WriteLedger& ledger) {
  const auto reads = final_reads_in(recorded);
  const auto differs = [&](const RecordedOp* read) { return read->value != reads.back()->value; };
  if (reads.empty() || std::ranges::any_of(reads, differs) ||
      reads.back()->value.items().size() <= std::max(config.documents.values, config.clients)) {
    return count_by_total(recorded, ledger);
  }
  AuditedSum length;
  for (const RecordedOp& op : recorded.operations) {
    if (!op.is("read")) length.add(op, op.is("add") ? 1 : -1, *reads.back());
  }
  // Concurrent removals of the same item leave the document longer.
  const std::int64_t error = length.error(std::ssize(reads.back()->value.items()));
  count_by_total(recorded, ledger, reads.back(), std::min<std::int64_t>(error, 0));
}

void audit_model(const Recorded& recorded, std::string_view model, WriteLedger& ledger) {
  if (model == "kv") return audit_kv(recorded, ledger);
  if (model == "list-append" || model == "rw-register") return audit_transactions(recorded, ledger);
  if (model == "set-full" || model == "queue") return audit_set(recorded, ledger);
  if (model == "work-queue" || model == "watch") return audit_deliveries(recorded, ledger);
  if (model == "broadcast") return audit_broadcast(recorded, ledger);
  if (model == "hash-table") return audit_hash_table(recorded, ledger);
  if (model == "kafka") return audit_log(recorded, ledger);
  if (model == "counter") return audit_counter(recorded, ledger);
  if (model == "bank") return audit_bank(recorded, ledger);
  count_by_total(recorded, ledger);
}

/// No read follows a server that stops after the final reads, so such a stop does not count.
std::optional<Time> last_crash_of(const Run& run) {
  const SharedLog<RoleChange>& changes = run.world().role_changes();
  for (std::uint64_t i = changes.last_index(); i > 0; --i) {
    if (changes[i].role != kDown || changes[i].node.value > run.world().servers()) continue;
    if (changes[i].at < run.scenario().final_reads_at()) return changes[i].at;
  }
  return std::nullopt;
}

/// Returns the position after which a read is final. A client's clock may make it a little early.
std::uint64_t settled_position(const Scenario& scenario, const RunHistory& history,
                               const Recorded& recorded) {
  if (scenario.schedule && can_audit_schedules(scenario)) {
    return scenario.workload->kind == &kTablesWorkload ? RecordedOp::kNever : 0;
  }
  const Time settled = history.summary->settled;
  const Duration early = scenario.workload->listed.empty() ? scenario.settle / 8 : Duration{};
  const auto first = std::ranges::find_if(recorded.operations, [&](const RecordedOp& op) {
    return op.invoked_time >= (settled - early).count();
  });
  return first == recorded.operations.end() ? RecordedOp::kNever : first->invoked - 1;
}

AuditedWrites audit_history(const Run& run, const RunHistory& history, bool may_linearize) {
  const Scenario& scenario = run.scenario();
  const Workload* const kind = scenario.workload->kind;
  WriteLedger ledger(history.operations, last_crash_of(run));
  if (may_linearize && kind == &kKvWorkload && !history.history->of_texts()) {
    const auto all = detail::count_linearized_writes(history.operations, history.summary->settled);
    if (all) return ledger.audit.counts = *all, ledger.audit;
  }
  Recorded recorded = history::read_history({.text = "", .run = &history}, nullptr);
  recorded.settled = settled_position(scenario, history, recorded);
  if (kind == &kTablesWorkload) {
    audit_tables(recorded, history.operations, ledger);
  } else if (kind == &kDocumentsWorkload && scenario.protocol->count_writes == nullptr) {
    audit_document(recorded, *scenario.workload, ledger);
  } else {
    audit_model(recorded, history.summary->model, ledger);
  }
  WriteCounts& counts = ledger.audit.counts;
  ledger.audit.has_survivor &= counts.unverified < counts.acknowledged;
  if (may_linearize && history.summary->model == "kv" && counts.lost == 0 &&
      counts.unverified > 0 && is_quickly_linearized(history)) {
    counts = {};
    audit_kv(recorded, ledger, true);
  }
  return ledger.audit;
}

std::uint64_t writes_acknowledged_after(std::span<const Operation> operations, Time time) {
  return static_cast<std::uint64_t>(std::ranges::count_if(operations, [&](const Operation& op) {
    return op.completion == Completion::kOk && op.returned_at > time &&
           is_write_function(op.function);
  }));
}

/// A restarted client skips the scripted operations that it missed, and their request ids. The
/// history then does not tell which request in a server's state belongs to which operation.
bool may_skip_request_ids(const Run& run) {
  if (run.scenario().workload->listed.empty()) return false;
  return std::ranges::any_of(run.world().history().operations(),
                             [](const Operation& op) { return op.life > 1; });
}

/// Parsing dominates the cost of an audit, so this removes the text that it would ignore: failed
/// operations, and the results of early reads, which matter only for registers.
void remove_ignored_text(const Scenario& scenario, RunHistory& history) {
  if (!history.history->of_texts() || !scenario.workload->listed.empty() || scenario.schedule)
    return;
  const std::string& model = history.summary->model;
  if (model == "kv") return;
  const auto is_early = [&](const Operation& op) {
    return op.invoked_at < scenario.clients_stop();
  };
  std::erase_if(history.operations, [&](const Operation& op) {
    return op.completion == Completion::kFail || (op.function == "read" && is_early(op));
  });
  for (Operation& op : history.operations) {
    if (is_early(op) && model == "list-append") op.answered = {};
  }
}

AuditedWrites audit_run(const Run& run, bool may_linearize) {
  const Scenario& scenario = run.scenario();
  RunHistory history(run.world().history());
  history.summary = summary_of(scenario, history.operations);
  const std::optional<Time> crash = last_crash_of(run);
  AuditedWrites audit;
  audit.had_crash = crash.has_value();
  audit.counts.acknowledged = writes_acknowledged_after(history.operations, Time{});
  audit.counts.unverified = audit.counts.acknowledged;
  // The responses to calls and sagas do not depend on earlier writes.
  const Workload* const kind = scenario.workload->kind;
  if (history.summary && kind != &kCallsWorkload && kind != &kWorkflowWorkload) {
    remove_ignored_text(scenario, history);
    audit = audit_history(run, history, may_linearize);
    for (OperationId& id : audit.example) id = history.operations.at(id).id;
    for (AuditedWrites::Loss& loss : audit.losses) {
      for (OperationId* id : {&loss.read, &loss.write}) *id = history.operations.at(*id).id;
    }
  }
  WriteCounts counts = audit.counts;
  const auto refine = scenario.protocol->count_writes;
  if (refine != nullptr && !may_skip_request_ids(run)) refine(run.world(), counts);
  if (const auto* const meter = detail::ProtocolMeter::of(run)) meter->count_writes(counts);
  if (counts == audit.counts) return audit;
  // The servers' state gives only totals. They prove a survivor if later writes cannot explain
  // them.
  const std::uint64_t later = crash ? writes_acknowledged_after(history.operations, *crash) : 0;
  audit.has_survivor |= counts.acknowledged > counts.lost + counts.unverified + later;
  audit.counts = counts;
  audit.conflicts = 0;
  audit.example.clear();
  audit.losses.clear();
  return audit;
}

}  // namespace

bool is_write_function(std::string_view function) {
  constexpr std::string_view kWrites[] = {"add",      "broadcast", "cas",  "enqueue",
                                          "put",      "remove",    "saga", "send",
                                          "transfer", "txn",       "write"};
  return std::ranges::count(kWrites, function) > 0;
}

bool can_audit_schedules(const Scenario& scenario) {
  const Workload* const kind = scenario.workload->kind;
  return kind == &kBankWorkload || kind == &kLookupWorkload || kind == &kTablesWorkload;
}

WriteCounts audit_writes(const Recorded& recorded, std::string_view model) {
  WriteLedger ledger;
  audit_model(recorded, model, ledger);
  return ledger.audit.counts;
}

WriteCounts audit_writes(const Run& run) {
  return run.scenario().workload ? audit_run(run, true).counts : WriteCounts{};
}

AuditedWrites write_evidence(const Run& run) { return audit_run(run, false); }

bool linearizability_shows_survivor(const Run& run, std::span<const Operation> operations) {
  const Scenario& scenario = run.scenario();
  if (scenario.workload->kind != &kKvWorkload || scenario.protocol->count_writes) return false;
  const std::optional<Time> crash = last_crash_of(run);
  // Without a crash, the read must be a final one, or follow the faults of a run that ended early.
  const bool has_final_reads = run.world().now() >= scenario.final_reads_at();
  const Time from =
      crash.value_or(has_final_reads ? scenario.clients_stop() : Time{} + scenario.duration);
  int tries = 32;
  for (auto read = operations.begin(); read != operations.end() && tries > 0; ++read) {
    if (read->invoked_at <= from || read->completion != Completion::kOk) continue;
    if (read->command.function != kv::Function::kRead || read->result == kv::kNil) continue;
    --tries;
    const auto write =
        std::find_if(std::reverse_iterator(read), operations.rend(), [&](const Operation& op) {
          return op.command.key == read->command.key && op.command.value == read->result &&
                 op.completion != Completion::kFail;
        });
    if (write == operations.rend() || write->completion != Completion::kOk) continue;
    if (!crash || write->returned_at <= *crash) return true;
  }
  return false;
}

}  // namespace seedbed
