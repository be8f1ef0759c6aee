#include "sim/run/operation_kinds.h"

#include <algorithm>
#include <map>

#include "sim/workload/workload.h"

namespace seedbed {

namespace {

/// Fewer unexplained failures than this may be bad luck.
constexpr std::uint64_t kEnoughAttempts = 5;

/// Whether the key certainly held the expected value throughout this compare-and-set: every other
/// write that may have taken effect ended before the write of that value began.
bool expected_the_current_value(const Operation& cas, const std::vector<Operation>& operations) {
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
bool has_unexplained_failures(const WorkloadConfig& config, std::string_view function,
                              const std::vector<Operation>& operations) {
  const Workload& workload = *config.kind;
  // Maelstrom's clients guess the expected value, so few of their attempts can succeed.
  const std::uint64_t enough = config.maelstrom.is_used && function == "cas" ? 1 : kEnoughAttempts;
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

}  // namespace

std::string_view kind_only_malformed(const History& history,
                                     const std::vector<Operation>& operations) {
  for (const auto& entry : history.malformed()) {
    const auto side = history.side_requests().find(entry.first);
    if (side != history.side_requests().end() && side->second.succeeded > 0) continue;
    const auto succeeded = [&](const Operation& op) {
      return op.function == entry.first && op.completion == Completion::kOk;
    };
    if (std::ranges::none_of(operations, succeeded)) return entry.first;
  }
  return {};
}

std::optional<FailingKind> kind_without_success(const Run& run,
                                                const std::vector<Operation>& operations) {
  const Scenario& scenario = run.scenario();
  if (!scenario.workload) return std::nullopt;
  std::map<std::string_view, History::SideRequests> kinds;
  for (const Operation& op : operations) {
    History::SideRequests& kind = kinds[op.function];
    ++kind.sent;
    kind.succeeded += op.completion == Completion::kOk ? 1 : 0;
  }
  std::vector<FailingKind> failing;
  for (const auto& [function, kind] : kinds) {
    if (kind.succeeded > 0 || std::ranges::count(scenario.protocol->unsupported, function) > 0)
      continue;
    failing.push_back(
        {function, kind.sent, has_unexplained_failures(*scenario.workload, function, operations)});
  }
  for (const auto& [function, kind] : run.world().history().side_requests()) {
    if (kind.succeeded == 0) failing.push_back({function, kind.sent, kind.sent >= kEnoughAttempts});
  }
  if (failing.empty()) return std::nullopt;
  return *std::ranges::max_element(failing, {}, &FailingKind::is_broken);
}

}  // namespace seedbed
