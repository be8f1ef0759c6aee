// Keeps one bug from being reported by two checks.
#pragma once

#include <fmt/format.h>

#include <vector>

#include "sim/run/own_names.h"
#include "sim/run/result.h"
#include "sim/run/scenario.h"

namespace seedbed {

/// One bug often fails a second check. That is omitted unless the scenario asks for it, so that a
/// scenario that expects the first violation does not have to list its consequences.
CheckOutcome unless_implied(const Scenario& scenario, CheckOutcome outcome,
                            const std::vector<CheckOutcome>& others, auto implies) {
  const CheckResult* const check = std::get_if<CheckResult>(&outcome);
  if (check == nullptr || check->verdict != Verdict::kFail) return outcome;
  if (detail::asks_for_built_in(scenario, check->name)) return outcome;
  for (const CheckOutcome& other : others) {
    const CheckResult* const cause = std::get_if<CheckResult>(&other);
    if (cause == nullptr || cause->verdict != Verdict::kFail || !implies(*cause)) continue;
    return NotChecked{check->name, check->kind,
                      fmt::format("`{}` has already failed", cause->name)};
  }
  return outcome;
}

}  // namespace seedbed
