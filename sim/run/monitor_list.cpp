// Decides which monitors a run has.
#include "sim/run/cost_meter.h"
#include "sim/run/extension.h"
#include "sim/run/history_notes.h"
#include "sim/run/link_mover.h"
#include "sim/run/measures.h"
#include "sim/run/ping_pong.h"
#include "sim/run/protocol_meter.h"
#include "sim/run/replica_lag.h"
#include "sim/run/run.h"
#include "sim/run/runtime.h"
#include "sim/run/storm.h"
#include "sim/workload/witnesses.h"
#include "sim/workload/workload.h"

namespace seedbed::detail {

void add_monitors(Run& run) {
  const Scenario& scenario = run.scenario();
  Monitors& monitors = run.monitors();
  const bool has_witnesses = needs_witnesses(scenario);
  if (has_witnesses) run.world().history().witnesses() = Witnesses(scenario.workload->keys);
  if (has_witnesses || (scenario.workload && scenario.workload->kind->of_members))
    monitors.add<HistoryNotes>();
  runtime_of(scenario).add_monitors(run);
  monitors.add<StormMonitor>();
  monitors.add<CostMeter>();
  if (may_extend_recovery(scenario)) monitors.add<PingPong>();
  if (scenario.workload && !scenario.schedule) monitors.add<LagMonitor>();
  if (!scenario.moving_links.empty()) monitors.add<LinkMover>();
  if (const auto make = scenario.protocol->meter)
    monitors.add<ProtocolMeter>(make(scenario.clients_stop()));
  if (!scenario.published) return;
  for (const PublishedMeasure& p : scenario.published->measures)
    add_measure(run, *p.measure, Time{} + p.from, p.until ? Time{} + *p.until : Time::never());
}

}  // namespace seedbed::detail
