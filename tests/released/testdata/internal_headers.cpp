// Headers and functions that earlier releases installed, and that have moved since.
#include "sim/run/availability_check.h"
#include "sim/run/checks.h"
#include "sim/run/durability.h"
#include "sim/run/evidence.h"
#include "sim/run/figures.h"
#include "sim/run/impact.h"
#include "sim/run/implied.h"
#include "sim/run/liveness.h"
#include "sim/run/lookups.h"
#include "sim/run/measured.h"
#include "sim/run/notes.h"
#include "sim/run/overload.h"
#include "sim/run/persistent_faults.h"
#include "sim/run/recovery.h"
#include "sim/run/run_measures.h"
#include "sim/run/run_summary.h"
#include "sim/run/slo_check.h"
#include "sim/run/workload_checks.h"
#include "sim/run/write_audit.h"
#include "sim/run/write_ledger.h"

using namespace seedbed;

std::vector<CheckOutcome> some_checks(const Run& run) {
  const std::vector<Operation> operations = measured_operations(run);
  std::vector<CheckOutcome> outcomes = {check_progress(run, operations), check_slo(run),
                                        check_availability(run, operations)};
  if (checks_recovery(run.scenario()) && why_not_settled(run).empty())
    outcomes.push_back(check_recovery(run, operations));
  if (needs_witnesses(run.scenario())) add_durability(run, operations, outcomes);
  return outcomes;
}
