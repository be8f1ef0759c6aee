#include "sim/run/own_names.h"

#include <algorithm>
#include <variant>

#include "sim/workload/workload.h"

namespace seedbed::detail {

namespace {

bool has_invariant(const Scenario& scenario, std::string_view name) {
  return std::ranges::count(scenario.protocol->invariants, name, &InvariantInfo::name) > 0;
}

bool has_workload_check(const Scenario& scenario, std::string_view name) {
  return scenario.workload && scenario.workload->kind != nullptr &&
         std::ranges::count(scenario.workload->kind->checks, name, &WorkloadCheck::name) > 0;
}

/// A name belongs to the first of these that has it: a property, an invariant, a check of the
/// workload, and a check of the run. `kind` is that of CheckResult.
bool is_name_taken(const Scenario& scenario, std::string_view name, std::string_view kind) {
  if (kind == "always") return has_property(scenario, name);
  if (kind == "history") return has_property(scenario, name) || has_invariant(scenario, name);
  return kind == "run" &&
         (is_name_taken(scenario, name, "history") || has_workload_check(scenario, name));
}

}  // namespace

bool has_property(const Scenario& scenario, std::string_view name) {
  return std::ranges::count(scenario.properties, name, &temporal::Property::name) > 0;
}

std::string built_in_name(const Scenario& scenario, std::string_view check) {
  return std::string(is_name_taken(scenario, check, "run") ? kBuiltInPrefix : "").append(check);
}

bool expects_built_in(const Scenario& scenario, std::string_view check) {
  return scenario.expects_violation_of(built_in_name(scenario, check));
}

bool asks_for_built_in(const Scenario& scenario, std::string_view check) {
  return scenario.names(built_in_name(scenario, check)) || expects_built_in(scenario, check);
}

void yield_name(const Scenario& scenario, CheckOutcome& outcome) {
  std::visit(
      [&](auto& check) {
        if (is_name_taken(scenario, check.name, check.kind)) check.name.insert(0, kBuiltInPrefix);
      },
      outcome);
  if (CheckResult* const check = std::get_if<CheckResult>(&outcome)) {
    for (Violation& violation : check->violations) violation.check = check->name;
  }
}

}  // namespace seedbed::detail
