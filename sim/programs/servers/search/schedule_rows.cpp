#include "sim/programs/servers/search/schedule_rows.h"

#include <algorithm>
#include <map>

#include "sim/chaos/touched.h"
#include "sim/scenario/yaml/scenario_lines.h"

namespace seedbed::servers {

namespace {

constexpr std::string_view kScheduleTrigger = "random schedule";

/// Other experiments follow in the same boot, so the fault must leave no lasting harm.
bool suits_an_experiment(const FaultRecord& fault) {
  return fault.exact && fault.info != &faults::kHeal && fault.info->harm == Harm::kNone &&
         !fault.info->is_implicit && (fault.info->end == nullptr || fault.until);
}

ExperimentStep step_of(const FaultRecord& record, const NodeNames& names) {
  Fault fault = *record.exact;
  fault.lasts_law.reset();
  fault.persists = false;
  const auto step = ExperimentStep::parse(line_of(record.at, fault, names)).at(0).without("at");
  if (record.info->end == nullptr || !record.until) return step;
  return step.with("for", std::max(*record.until - record.at, 1_ms));
}

/// Returns the last of these faults that had an effect, after those that overlap it in a chain.
std::vector<const FaultRecord*> last_burst(std::span<const FaultRecord* const> faults) {
  constexpr std::size_t kMostFaults = 3;
  std::vector<const FaultRecord*> burst;
  for (auto at = faults.rbegin(); at != faults.rend() && burst.size() < kMostFaults; ++at) {
    const FaultRecord& fault = **at;
    if (had_no_effect(fault) || (!burst.empty() && fault.until <= burst.front()->at)) continue;
    if (!suits_an_experiment(fault)) break;
    burst.insert(burst.begin(), &fault);
  }
  return burst;
}

}  // namespace

std::vector<ExperimentRecord> records_of_schedule(const Run& run, std::vector<Discovery> points) {
  std::vector<const FaultRecord*> faults;
  for (const FaultRecord& fault : run.chaos().records()) {
    if (!fault.on.empty()) faults.push_back(&fault);
  }
  const NodeNames names = run.scenario().node_names();
  std::map<std::string, ExperimentRecord> by_fault;
  for (Discovery& point : points) {
    SEEDBED_ASSERT(point.faults <= faults.size(), "a point follows only faults of its own run");
    // A point that needs no fault is stored with the first one.
    const std::size_t known = std::min(std::max<std::size_t>(point.faults, 1), faults.size());
    const std::vector<const FaultRecord*> burst = last_burst(std::span(faults).first(known));
    if (burst.empty()) continue;
    std::vector<ExperimentStep> steps = {step_of(*burst[0], names)};
    for (std::size_t i = 1; i < burst.size(); ++i)
      steps.push_back(step_of(*burst[i], names).at(burst[i]->at - burst[i - 1]->at));
    point.last += faults[known - 1]->at - burst.back()->at;
    if (point.faults > 0) point.faults = steps.size();
    const std::string text = ExperimentStep::text_of(steps);
    ExperimentRecord& record = by_fault[text];
    record.trigger = kScheduleTrigger;
    record.fault = text;
    record.discoveries.push_back(point.encode());
  }
  std::vector<ExperimentRecord> records;
  records.reserve(by_fault.size());
  for (auto& [steps, record] : by_fault) records.push_back(std::move(record));
  return records;
}

std::optional<Experiment> experiment_of_schedule(const ExperimentRecord& record) try {
  if (record.trigger != kScheduleTrigger) return std::nullopt;
  return Experiment{.trigger = record.trigger,
                    .fault = record.fault,
                    .steps = ExperimentStep::parse(record.fault),
                    .kind = record.trigger};
} catch (const CannotRun&) {
  return std::nullopt;  // The database is damaged.
}

}  // namespace seedbed::servers
