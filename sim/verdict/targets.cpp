// Compares a run with its scenario's `availability` and `slo`.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/text.h"
#include "sim/verdict/findings.h"
#include "sim/workload/metrics/measurement.h"

namespace seedbed::verdict {

Found no_operation(const Case& c) {
  return c.evidence.operations.empty() ? because("there was no operation") : std::nullopt;
}

Found low_availability(const Case& c) {
  const Selection& selection = c.promise.selection;
  const std::span<const Operation> operations = c.evidence.operations;
  const auto counts = selection.counts_only_successes ? metrics::succeeded : metrics::is_served;
  const auto good = static_cast<std::uint64_t>(std::ranges::count_if(operations, counts));
  if (good * Probability::kOne >= operations.size() * selection.availability.ppb)
    return std::nullopt;
  const Operation& first = *std::ranges::find_if_not(operations, counts);
  return Finding{
      fmt::format("{} of {} operations {}, expected at least {}; the first exception was the "
                  "operation `{}` of {} at {}, which {}",
                  good, operations.size(),
                  selection.counts_only_successes ? "succeeded" : "were served",
                  to_text(selection.availability), first.function, c.evidence.names(first.client),
                  to_text(first.invoked_at), first.timed_out ? "timed out" : "failed"),
      "too few operations succeeded",
      first.returned_at == Time::never() ? first.invoked_at : first.returned_at, first.client};
}

Found no_objective_applies(const Case& c) {
  if (std::ranges::any_of(c.evidence.objectives, &ObjectiveEvidence::applies)) return std::nullopt;
  const auto& objectives = c.evidence.objectives;
  const bool has_reason = !objectives.empty() && !objectives.front().why_unmeasured.empty();
  return Finding{has_reason ? objectives.front().why_unmeasured : "no fault was injected"};
}

Found missed_objective(const Case& c) {
  std::vector<std::string> misses;
  std::vector<std::string_view> names;
  for (const ObjectiveEvidence& objective : c.evidence.objectives) {
    if (!objective.is_missed) continue;
    names.push_back(objective.name);
    misses.push_back(fmt::format("{} was {}, but must be at {} {}", objective.name, objective.value,
                                 objective.is_minimum ? "least" : "most", objective.target));
  }
  if (misses.empty()) return std::nullopt;
  Finding finding{fmt::to_string(fmt::join(misses, "; ")),
                  fmt::format("missed {}", fmt::join(names, ", "))};
  // `why` then explains the slowest operation of the measured window.
  const auto& faults = c.evidence.disturbances.faults;
  const metrics::Window window = metrics::window_of(
      c.evidence.operations, {.end = c.evidence.conditions.audit_begins,
                              .first_fault = faults.empty() ? Time::never() : faults.front().from});
  const auto wait = [&](const Operation& op) {
    const bool is_load = window.from <= op.invoked_at && op.invoked_at < window.until;
    return is_load && metrics::succeeded(op) ? op.returned_at - op.invoked_at : Duration{};
  };
  const auto slowest = std::ranges::max_element(c.evidence.operations, {}, wait);
  if ((names[0] == "p50" || names[0] == "p99") && slowest != c.evidence.operations.end())
    finding.node = slowest->client, finding.operations = {slowest->id};
  return finding;
}

Found unmeasured_objective(const Case& c) {
  const auto is_open = [](const ObjectiveEvidence& o) { return o.applies && o.value.empty(); };
  if (std::ranges::none_of(c.evidence.objectives, is_open)) return std::nullopt;
  return Finding{describe_objectives(c)};
}

std::string describe_objectives(const Case& c) {
  std::vector<std::string> parts;
  parts.reserve(c.evidence.objectives.size());
  for (const ObjectiveEvidence& o : c.evidence.objectives) {
    parts.push_back(o.value.empty()
                        ? fmt::format("{} was not measured: {}", o.name, o.why_unmeasured)
                        : fmt::format("{} {}", o.name, o.value));
  }
  return fmt::to_string(fmt::join(parts, ", "));
}

}  // namespace seedbed::verdict
