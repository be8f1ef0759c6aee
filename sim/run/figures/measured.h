// What the metrics of a run are taken from. Seedbed may extend a run, and change its network and
// its load, to decide `recovery`. None of that is measured.
#pragma once

#include <algorithm>
#include <vector>

#include "sim/run/run.h"
#include "sim/run/runtime.h"
#include "sim/workload/metrics/measurement.h"

namespace seedbed {

/// Real programs do not run twice, so only their extended run shows how things ended.
inline const Run& ended_as_planned(const Run& run) {
  return run.as_planned().over() ? run.as_planned() : run;
}

/// These include the operations of an extension.
inline std::vector<Operation> workload_operations(const Run& run) {
  std::vector<Operation> operations = run.world().history().operations();
  detail::runtime_of(run.scenario()).keep_workload_operations(run.scenario(), operations);
  return operations;
}

inline std::vector<Operation> measured_operations(const Run& run) {
  std::vector<Operation> operations = workload_operations(ended_as_planned(run));
  const OperationId end = run.as_planned().world().history().invocations();
  operations.erase(std::ranges::lower_bound(operations, end, {}, &Operation::id), operations.end());
  return operations;
}

namespace detail {

/// Returns the operations that the scenario asks for, given the result of `measured_operations`.
inline std::span<const Operation> load_of(const Run& run, std::span<const Operation> operations) {
  const Time end = run.as_planned().scenario().own_operations_end();
  return {operations.begin(),
          std::ranges::lower_bound(operations, end, {}, &Operation::invoked_at)};
}

inline metrics::LoadPeriod load_period_of(const Run& run) {
  const Scenario& scenario = run.scenario();
  const auto& faults = run.chaos().records();
  const Time start = Time{} + runtime_of(scenario).warmup(scenario);
  // A fault that is there from the start is part of the setting, such as a server that is down.
  const auto first =
      std::ranges::find_if(faults, [&](const auto& f) { return !f.on.empty() && f.at > start; });
  return {.start = start,
          // A run that has stopped early includes its last instant.
          .end = std::min(run.world().now() + 1_ns, Time{} + scenario.duration),
          .first_fault = first == faults.end() ? Time::never() : first->at,
          .observed_until = ended_as_planned(run).world().now(),
          .timeout = scenario.workload ? scenario.workload->timeout : Duration{},
          .has_queues = scenario.world.cpu.charges_messages()};
}

inline metrics::Measurement measure(const Run& run, std::span<const Operation> operations) {
  return {operations, load_period_of(run)};
}

}  // namespace detail
}  // namespace seedbed
