// The run metadata stored in a history, which lets `seedbed check` repeat the run's checks.
//
//   history.summary = summary_of(scenario, history.operations);
#pragma once

#include <optional>
#include <span>

#include "sim/check/history/run_history.h"
#include "sim/run/scenario.h"

namespace seedbed {

struct HistoryCheck;
struct WorkloadCheck;

namespace detail {
/// Returns the check's `level`, or one that only demands agreement if the scenario allows losses.
std::string_view fixed_level(const Scenario& scenario, const WorkloadCheck& check);
}  // namespace detail

/// Returns the level of `model` that a check of the scenario's workload stands for, or "".
std::string level_checked(const Scenario& scenario, const WorkloadCheck& check,
                          const HistoryCheck& model, std::optional<Time> final_reads = {});

/// Returns nothing if the scenario has no workload, or if no check reads the workload's history.
std::optional<RunSummary> summary_of(const Scenario& scenario,
                                     std::span<const Operation> operations,
                                     std::optional<Time> final_reads = {});

}  // namespace seedbed
