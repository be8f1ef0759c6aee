// Finds runs in which too little happened for a pass to mean anything.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/verdict/findings.h"

namespace seedbed::verdict {

namespace {

/// The writes of each key that may have taken effect, in the order in which they began.
class WritesByKey {
 public:
  explicit WritesByKey(std::span<const Operation> operations) {
    for (const Operation& op : operations) {
      if (op.command.function == kv::Function::kRead || op.completion == Completion::kFail)
        continue;
      std::vector<Write>& writes = writes_[op.command.key];
      const std::uint64_t others_ended =
          writes.empty() ? 0 : std::max(writes.back().others_ended, writes.back().op->returned);
      writes.push_back({&op, others_ended});
    }
  }

  /// Whether the key certainly held the expected value throughout this compare-and-set: every other
  /// write that may have taken effect ended before the write of that value began.
  bool held_expected_value(const Operation& cas) const {
    const auto found = writes_.find(cas.command.key);
    if (found == writes_.end()) return false;
    const auto later = std::ranges::upper_bound(found->second, cas.returned, {},
                                                [](const Write& w) { return w.op->invoked; });
    if (later == found->second.begin()) return false;
    const auto& [last, others_ended] = *std::prev(later);
    return last->command.value == cas.command.expected && others_ended < last->invoked &&
           last->returned < cas.invoked;
  }

 private:
  struct Write {
    const Operation* op;
    std::uint64_t others_ended;  // When the last of the earlier writes did.
  };
  std::map<kv::Key, std::vector<Write>> writes_;
};

/// An attempt counts against its kind if the operations of other kinds around it succeeded.
bool has_unexplained_failures(const Promise& promise, std::string_view function,
                              std::span<const Operation> operations) {
  const Workload& workload = *promise.workload;
  // Maelstrom's clients wait long for a response and guess what a cas expects, so they make few
  // attempts that could succeed. Maelstrom itself fails a kind without success in any case.
  const std::uint64_t enough = promise.has_maelstrom_clients ? 1 : kFew;
  const bool answers_cas = std::ranges::any_of(operations, [](const Operation& op) {
    return op.command.function == kv::Function::kCas && op.completion == Completion::kFail;
  });
  const WritesByKey writes(operations);
  const auto has_excuse = [&](const Operation& op) {
    const bool rejected = op.completion == Completion::kFail;
    if (op.command.function != kv::Function::kCas) {
      return rejected && function == workload.may_be_rejected;
    }
    // A compare-and-set that timed out might have mismatched, as the completed ones did.
    return rejected ? !writes.held_expected_value(op) : answers_cas;
  };
  std::uint64_t failures = 0;
  std::uint64_t since_success = 0;
  bool service_works = false;
  for (const Operation& op : operations) {
    if (op.function == function) {
      if (service_works && !has_excuse(op)) ++since_success;
      continue;
    }
    service_works = op.completion == Completion::kOk;
    if (service_works) failures += since_success;
    if (failures >= enough) return true;
    since_success = 0;
  }
  return false;
}

struct KindWithoutSuccess {
  std::string_view function;
  std::size_t attempts = 0;
  bool is_broken = false;  // Too many attempts failed for outages or contention to explain.
};

/// Unlike `has_worked`, this does not count a mismatch: a store may reject every compare-and-set.
bool is_progress(const Case& c, const Operation& op) {
  const bool may_ask = c.promise.workload->asks_for_rejection != nullptr;
  return may_ask ? has_worked(c.promise, op) : metrics::succeeded(op);
}

/// Returns a broken kind if there is one, or else any kind that never succeeded.
std::optional<KindWithoutSuccess> kind_without_success(const Case& c) {
  if (c.promise.workload == nullptr) return std::nullopt;
  std::map<std::string_view, History::SideRequests> kinds;
  for (const Operation& op : c.evidence.operations) {
    History::SideRequests& kind = kinds[op.function];
    ++kind.sent;
    kind.succeeded += is_progress(c, op) ? 1U : 0U;
  }
  std::vector<KindWithoutSuccess> failing;
  for (const auto& [function, kind] : kinds) {
    if (kind.succeeded > 0 || std::ranges::count(c.promise.unsupported, function) > 0) continue;
    failing.push_back({function, kind.sent,
                       has_unexplained_failures(c.promise, function, c.evidence.operations)});
  }
  for (const auto& [function, kind] : c.evidence.side_requests) {
    // Under Maelstrom no poll counts without its commit, so this names the cause of a failed run.
    const bool is_needed = c.promise.has_maelstrom_clients && function == "commit_offsets";
    if (kind.succeeded > 0) continue;
    failing.push_back({function, kind.sent, is_needed || kind.sent >= kFew});
  }
  if (failing.empty()) return std::nullopt;
  return *std::ranges::max_element(failing, {}, &KindWithoutSuccess::is_broken);
}

}  // namespace

/// The names of fields are unknown until a message is sent, so only this finds a misspelled one.
Found unused_field(const Case& c) { return because(c.evidence.faults.unused_field); }

Found progress_turned_off(const Case& c) { return because(c.promise.selection.why_no_progress); }

Found only_malformed_responses(const Case& c) {
  for (const auto& entry : c.evidence.malformed) {
    const std::string_view function = entry.first;
    const auto side = c.evidence.side_requests.find(function);
    if (side != c.evidence.side_requests.end() && side->second.succeeded > 0) continue;
    const auto succeeded = [&](const Operation& op) {
      return op.function == function && metrics::succeeded(op);
    };
    if (std::ranges::any_of(c.evidence.operations, succeeded)) continue;
    return Finding{
        fmt::format("no `{}` request got a valid response: {}", function, entry.second.first),
        fmt::format("malformed responses to {}", function)};
  }
  return std::nullopt;
}

Found nothing_acknowledged(const Case& c) {
  const std::span<const Operation> operations = c.evidence.operations;
  const auto counts = [&](const Operation& op) { return is_progress(c, op); };
  if (c.promise.workload == nullptr || std::ranges::any_of(operations, counts)) return std::nullopt;
  if (c.evidence.has_unrecorded_success) return std::nullopt;
  return Finding{fmt::format("no operation was acknowledged ({} attempted)", operations.size()),
                 "nothing was acknowledged"};
}

Found broken_kind(const Case& c) {
  const auto kind = kind_without_success(c);
  if (!kind || !kind->is_broken) return std::nullopt;
  return Finding{
      fmt::format("no `{}` request succeeded ({} attempted)", kind->function, kind->attempts),
      fmt::format("no {} succeeded", kind->function)};
}

Found long_silence(const Case& c) {
  const std::optional<Silence>& silence = c.evidence.longest_silence;
  const std::optional<Duration>& limit = c.promise.longest_silence;
  if (!silence || !limit || silence->length <= *limit) return std::nullopt;
  return Finding{
      fmt::format("no operation was acknowledged for {}, starting at {}; the limit is {}",
                  to_text(silence->length), to_text(silence->from), to_text(*limit)),
      "the service fell silent", silence->from + *limit};
}

Found failure_without_fault(const Case& c) {
  const Evidence& evidence = c.evidence;
  if (c.promise.workload == nullptr || !c.promise.workload->always_succeeds) return std::nullopt;
  if (evidence.conditions.is_lossy) return std::nullopt;
  const Time first_fault = evidence.faults.first.value_or(Time::never());
  const Time last_fault = evidence.faults.lost_a_node ? evidence.now : evidence.faults.end;
  Operations failed;
  for (const Operation& op : evidence.operations) {
    if (metrics::succeeded(op) || op.returned_at == Time::never()) continue;
    if (op.returned_at < first_fault || op.invoked_at > last_fault + c.promise.timeout) {
      failed.push_back(&op);
    }
  }
  if (failed.empty()) return std::nullopt;
  return Finding{fmt::format("{} of {} operations did not succeed, although no fault was active",
                             failed.size(), evidence.operations.size()),
                 "an operation failed without a fault",
                 failed[0]->returned_at,
                 failed[0]->client,
                 {failed[0]->id}};
}

Found idle_faults(const Case& c) {
  if (c.evidence.faults.idle.empty()) return std::nullopt;
  return Finding{c.evidence.faults.idle};
}

Found unlucky_kind(const Case& c) {
  const auto kind = kind_without_success(c);
  if (!kind) return std::nullopt;
  return Finding{fmt::format("0 of {} `{}` operations succeeded, which may be due to chance",
                             kind->attempts, kind->function)};
}

Found nothing_to_do(const Case& c) {
  if (c.promise.workload != nullptr || c.evidence.faults.are_planned) return std::nullopt;
  return Finding{"the scenario has no workload and no faults"};
}

}  // namespace seedbed::verdict
