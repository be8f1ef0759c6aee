#include "sim/run/cost_meter.h"

#include <algorithm>

#include "sim/run/figures/figures.h"
#include "sim/run/figures/measured.h"

namespace seedbed::detail {

static WindowCosts costs_so_far(const Run& run) {
  const World& world = run.world();
  return {world.messages().sent, world.messages().bytes, world.syncs()};
}

void CostMeter::open_if_due(const Run& run) {
  if (!run.scenario().workload) return void(opened_ = started_ = WindowCosts{});
  if (!started_) {
    if (run.world().now() < clients_start(run.scenario())) return;
    started_ = run.world().now() == Time{} ? WindowCosts{} : costs_so_far(run);
  }
  const std::size_t completions = run.world().history().completions();
  const auto has_ended = [](const Operation& op) { return op.returned_at != Time::never(); };
  bool is_due = std::exchange(completions_, completions) != completions &&
                std::ranges::any_of(workload_operations(run), has_ended);
  for (const auto& records = run.chaos().records(); faults_ < records.size(); ++faults_)
    is_due |= !records[faults_].on.empty() && records[faults_].at > clients_start(run.scenario());
  if (is_due) opened_ = costs_so_far(run);
}

const CostMeter& CostMeter::of(const Run& run) { return *run.monitors().find<CostMeter>(); }

bool CostMeter::after_event(Run& run, const Step& /*step*/) {
  if (!opened_) open_if_due(run);
  return !opened_;
}

void CostMeter::on_milestone(Run& run, Milestone milestone) {
  if (milestone == Milestone::kFaultsEnd) closed_ = costs_so_far(run);
}

WindowCosts CostMeter::since(Time from, const Run& run) const {
  const bool is_closed = closed_ && run.world().now() >= Time{} + run.scenario().duration;
  const WindowCosts last = is_closed ? *closed_ : costs_so_far(run);
  const WindowCosts first =
      (from > clients_start(run.scenario()) ? opened_ : started_).value_or(last);
  if (first.messages > last.messages || first.syncs > last.syncs)
    return {};  // The load never began.
  return {last.messages - first.messages, last.bytes - first.bytes, last.syncs - first.syncs};
}

}  // namespace seedbed::detail
