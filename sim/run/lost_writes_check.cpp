#include "sim/run/lost_writes_check.h"

#include <algorithm>

#include "sim/workload/lost_writes.h"
#include "sim/workload/workload.h"

namespace seedbed {

bool checks_lost_writes(const Scenario& scenario) {
  if (!scenario.always_checks_recovery || !scenario.workload) return false;
  if (scenario.workload->kind->find_lost_write == nullptr) return false;
  if (scenario.names("durability") || scenario.expects_violation_of("durability")) return true;
  return !scenario.checks && !scenario.allows_lost_writes && scenario.expect_violates.empty();
}

CheckOutcome check_lost_writes(const Run& run, const std::vector<Operation>& operations) {
  const auto because = [](std::string_view why) {
    return NotChecked{"durability", "history", std::string(why)};
  };
  if (run.stopped_early()) return because("the run stopped before its end");
  const auto destroys_data = [](const FaultRecord& fault) {
    return fault.info->harm != Harm::kNone && !fault.on.empty();
  };
  if (std::ranges::any_of(run.chaos().records(), destroys_data)) {
    return because("a fault removed a server or its data");
  }
  const WorkloadConfig& workload = *run.scenario().workload;
  // A schedule has no final reads, so its last read stands for them.
  const Time settled = run.scenario().schedule ? Time{} : run.scenario().final_reads_at();
  const auto [has_examined, lost] = workload.kind->find_lost_write(workload, operations, settled);
  if (!has_examined) return because("no read could have shown a lost write");
  CheckResult check{"durability", "history", lost ? Verdict::kFail : Verdict::kPass, "", {}};
  if (lost) {
    const Operation& read = *lost->read;
    check.violations.push_back({check.name,
                                read.returned_at,
                                read.returned_in,
                                {read.client},
                                lost->message,
                                "an acknowledged write was lost",
                                {{read.id}, {}}});
  }
  return check;
}

}  // namespace seedbed
