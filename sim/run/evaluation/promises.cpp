#include "sim/run/evaluation/promises.h"

#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/evidence.h"

namespace seedbed::detail {

std::vector<verdict::DeclaredPromise> declared_promises(const Run& run) {
  const Scenario& s = run.scenario();
  if (!run.over() || !ending_of(run).is_complete() || !s.expect_violates.empty() || !s.workload)
    return {};
  std::vector<verdict::DeclaredPromise> all;
  const ScenarioPromise& promise = s.promise;
  if (promise.keeps_writes)
    all.push_back(
        {"lost_writes", verdict::kDurability,
         "use a workload whose writes are recorded, and let it write before the last crash"});
  const bool names_faults = promise.serves_through && !promise.serves_through->empty();
  if (promise.recovers && (promise.recovery_time || promise.survives > 0U || names_faults)) {
    const verdict::Faults faults = evidence_of(run, {}).faults;
    const char* const where = has_drawn_faults(s) ? "the `chaos` of an item of `swarm`" : "`chaos`";
    const auto add = [&](const char* key, const std::string& fault, bool has_occurred) {
      const bool is_due = has_occurred && faults.beyond_recovery.empty();
      all.push_back({key, verdict::kRecovery,
                     is_due ? "let the clients continue after the last fault"
                            : "add " + fault + " that it covers to " + where,
                     is_due});
    };
    if (promise.recovery_time) add("promise.recovery", "a fault", faults.first.has_value());
    if (promise.survives > 0U) add("promise.survives", "a `fail_permanently`", faults.lost_a_node);
    if (names_faults)
      add("promise.serves_through", "a fault with `persists: true`", !faults.persistent.empty());
  }
  runtime_of(s).add_promises(run, all);
  return all;
}

}  // namespace seedbed::detail
