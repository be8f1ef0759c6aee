// Evaluates a workload's checks on the history of a run that reached its end.
//
//   WorkloadChecks checks(run);
//   for (const WorkloadCheck& check : workload.checks) use(checks.evaluate(check));
#pragma once

#include <string>
#include <string_view>

#include "sim/check/history/run_history.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace detail {
/// Returns when the last two rounds of final reads began.
Time final_reads_begin(const Run& run);
}  // namespace detail

class WorkloadChecks {
 public:
  explicit WorkloadChecks(const Run& run);
  CheckOutcome evaluate(const WorkloadCheck& check) const;

 private:
  CheckResult by_own_code(const WorkloadCheck& check) const;
  CheckResult by_history_check(const WorkloadCheck& check, std::string level,
                               std::string& remark) const;
  CheckResult by_kv_order(std::string_view name, std::string_view level) const;
  /// Returns a note if no operation with one of these functions succeeded, or "".
  std::string lack_of(std::string_view functions) const;

  const Run& run_;
  RunHistory history_;
};

}  // namespace seedbed
