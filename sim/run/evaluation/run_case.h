// The promise and the evidence of a run that is over. They are collected once, and the rules of
// sim/verdict decide every check from them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/evaluation/evidence.h"
#include "sim/run/evaluation/workload_checks.h"

namespace seedbed::detail {

class RunCase {
 public:
  /// `operations` include those of an extension, and must outlive this.
  RunCase(const Run& run, const std::vector<Operation>& operations);
  RunCase(const RunCase&) = delete;  // Its members refer to each other.
  RunCase& operator=(const RunCase&) = delete;

  /// Decides a check of the whole run, such as `recovery`.
  CheckOutcome outcome_of(std::string_view check);
  CheckOutcome outcome_of(const InvariantInfo& invariant);
  CheckOutcome outcome_of(const WorkloadCheck& check);
  /// The earlier checks may already have verified a write, or explain the loss of one.
  CheckOutcome durability_after(const std::vector<CheckOutcome>& earlier);

  const verdict::Ending& ending() const { return evidence_.ending; }

 private:
  void add_progress();
  void add_objectives();
  CheckOutcome recovery();

  const Run& run_;
  const Scenario& scenario_;
  const std::vector<Operation>& operations_;
  std::vector<Operation> planned_operations_;  // They are copied only if the run was extended.
  verdict::Promise promise_;
  bool is_audited_ = false;  // It is part of the promise only for `recovery`.
  /// Its operations are those of the run as planned, except while `recovery` is being decided.
  verdict::Evidence evidence_;
  std::optional<verdict::Case> case_;  // It has no duties, which only `recovery` needs.
  std::optional<WorkloadChecks> history_;
  std::optional<std::string> why_not_settled_;
};

/// Returns the violations of this check that were found during the run.
std::vector<Violation> violations_of(const Run& run, std::string_view check);

}  // namespace seedbed::detail
