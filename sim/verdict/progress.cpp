// Finds runs in which too little happened for a pass to mean anything.
#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/verdict/findings.h"
#include "sim/verdict/kinds.h"

namespace seedbed::verdict {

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
  if (c.promise.workload == nullptr || std::ranges::any_of(operations, metrics::succeeded)) {
    return std::nullopt;
  }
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
  const Time last_fault = evidence.faults.removed_a_node ? evidence.now : evidence.faults.end;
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
                 "an operation failed without a fault", failed[0]->returned_at, failed[0]->client,
                 failed[0]->id};
}

// Only faults can excuse a kind of operation that stops working, and `recovery` sees to those.
Found kind_that_stopped(const Case& c) {
  if (c.promise.workload == nullptr || c.evidence.faults.first) return std::nullopt;
  // An overload explains the failures until the servers had to have recovered from it.
  const Time from = c.evidence.conditions.overload.empty() ? Time{} - 1_ns : c.window.from;
  Operations owed = Case(c.promise, c.evidence, {{}, from, c.evidence.now}).late;
  if (c.promise.may_collapse) {
    std::stable_partition(owed.begin(), owed.end(),
                          [](const Operation* op) { return !metrics::succeeded(*op); });
  }
  const FinalFailures failures = final_failures(c.promise, owed);
  if (failures.attempts < kEnoughOfOneKind) return std::nullopt;
  return failures.finding();
}

Found idle_faults(const Case& c) {
  if (c.evidence.faults.idle.empty()) return std::nullopt;
  return Finding{c.evidence.faults.idle};
}

Found unlucky_kind(const Case& c) {
  const auto kind = kind_without_success(c);
  if (!kind) return std::nullopt;
  return Finding{
      fmt::format("no `{}` request succeeded ({} attempted), but that may be due to chance",
                  kind->function, kind->attempts)};
}

Found nothing_to_do(const Case& c) {
  if (c.promise.workload != nullptr || c.evidence.faults.are_planned) return std::nullopt;
  return Finding{"the scenario has no workload and no faults"};
}

}  // namespace seedbed::verdict
