#include "sim/verdict/kinds.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

namespace seedbed::verdict {

namespace {

/// Whether the key certainly held the expected value throughout this compare-and-set: every other
/// write that may have taken effect ended before the write of that value began.
bool expected_the_current_value(const Operation& cas, std::span<const Operation> operations) {
  const Operation* last = nullptr;
  std::uint64_t others_ended = 0;
  for (const Operation& op : operations) {
    if (op.invoked > cas.returned) break;
    const bool may_write =
        op.command.function != kv::Function::kRead && op.completion != Completion::kFail;
    if (!may_write || op.command.key != cas.command.key) continue;
    if (last != nullptr) others_ended = std::max(others_ended, last->returned);
    last = &op;
  }
  return last != nullptr && last->command.value == cas.command.expected &&
         others_ended < last->invoked && last->returned < cas.invoked;
}

/// An attempt counts against its kind if the operations of other kinds around it succeeded.
bool has_unexplained_failures(const Promise& promise, std::string_view function,
                              std::span<const Operation> operations) {
  const Workload& workload = *promise.workload;
  // Maelstrom's clients wait long for a response and guess what a cas expects, so they make few
  // attempts that could succeed. Maelstrom itself fails a kind without success in any case.
  const std::uint64_t enough = promise.has_maelstrom_clients ? 1 : kEnoughUnexplained;
  const bool answers_cas = std::ranges::any_of(operations, [](const Operation& op) {
    return op.command.function == kv::Function::kCas && op.completion == Completion::kFail;
  });
  const auto has_excuse = [&](const Operation& op) {
    const bool rejected = op.completion == Completion::kFail;
    if (op.command.function != kv::Function::kCas) {
      return rejected && function == workload.may_be_rejected;
    }
    // A compare-and-set that timed out might have mismatched, as the completed ones did.
    return rejected ? !expected_the_current_value(op, operations) : answers_cas;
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

bool is_supported(const Promise& promise, std::string_view function) {
  return std::ranges::count(promise.unsupported, function) == 0;
}

}  // namespace

std::optional<KindWithoutSuccess> kind_without_success(const Case& c) {
  if (c.promise.workload == nullptr) return std::nullopt;
  std::map<std::string_view, History::SideRequests> kinds;
  for (const Operation& op : c.evidence.operations) {
    History::SideRequests& kind = kinds[op.function];
    ++kind.sent;
    kind.succeeded += metrics::succeeded(op) ? 1U : 0U;
  }
  std::vector<KindWithoutSuccess> failing;
  for (const auto& [function, kind] : kinds) {
    if (kind.succeeded > 0 || !is_supported(c.promise, function)) continue;
    failing.push_back({function, kind.sent,
                       has_unexplained_failures(c.promise, function, c.evidence.operations)});
  }
  for (const auto& [function, kind] : c.evidence.side_requests) {
    // Under Maelstrom no poll counts without its commit, so this names the cause of a failed run.
    const bool is_needed = c.promise.has_maelstrom_clients && function == "commit_offsets";
    if (kind.succeeded > 0) continue;
    failing.push_back({function, kind.sent, is_needed || kind.sent >= kEnoughUnexplained});
  }
  if (failing.empty()) return std::nullopt;
  return *std::ranges::max_element(failing, {}, &KindWithoutSuccess::is_broken);
}

Finding FinalFailures::finding() const {
  return {fmt::format("no {} succeeded in the last {} attempts", kind, attempts),
          fmt::format("no {} succeeds", kind)};
}

FinalFailures final_failures(const Promise& promise, const Operations& operations) {
  struct Attempts {
    std::size_t all = 0;
    std::size_t since_success = 0;
  };
  const Workload& workload = *promise.workload;
  std::map<std::pair<std::string_view, bool>, Attempts> kinds;
  for (const Operation* op : operations) {
    // A mismatch of a compare-and-set is not a failed attempt.
    const bool is_rejected = metrics::outcome_of(*op) == metrics::Outcome::kRejected;
    if (is_rejected && (op->asked.empty() || op->function == workload.may_be_rejected)) continue;
    if (!is_supported(promise, op->function)) continue;
    const bool writes = workload.only_reads != nullptr && !workload.only_reads(*op);
    Attempts& attempts = kinds[{op->function, writes}];
    attempts = {attempts.all + 1, metrics::succeeded(*op) ? 0 : attempts.since_success + 1};
  }
  FinalFailures worst;
  for (const auto& [kind, attempts] : kinds) {
    const std::size_t failures = attempts.since_success;
    if (failures < kTimesEarlierAttempts * (attempts.all - failures)) continue;
    if (failures <= worst.attempts) continue;
    worst = {fmt::format("`{}` request{}", kind.first, kind.second ? " that writes" : ""),
             failures};
  }
  return worst;
}

}  // namespace seedbed::verdict
