// Carries out the extensions that sim/verdict/next_step.h decides on.
#include <algorithm>
#include <memory>
#include <utility>

#include "sim/run/evidence.h"
#include "sim/run/extension.h"
#include "sim/run/liveness.h"
#include "sim/run/measured.h"
#include "sim/run/overload.h"
#include "sim/run/own_names.h"
#include "sim/run/recovery.h"
#include "sim/run/run.h"
#include "sim/workload/client_timers.h"

namespace seedbed {

/// How much longer the run waits for an invariant about the final state that does not hold yet.
static Duration extra_settling(const Run& run) {
  using verdict::kWaitForSuccess;
  const Scenario& scenario = run.scenario();
  if (!run.violations().empty() || scenario.schedule) return {};
  const bool had_backlog = run.world().backlog_until() > scenario.clients_stop();
  if (run.as_planned().scenario().calm == Duration{} && !had_backlog) return {};
  const Duration so_far = run.extension().settle;
  const bool drains = had_backlog && so_far < kWaitForSuccess * 16 &&
                      run.world().backlog_until() + kWaitForSuccess > run.world().now();
  return drains || so_far <= longest_drain(run) ? std::max(1_s, so_far) : Duration{};
}

/// Further operations could hide such a violation, for example by repairing a replica.
static bool shows_another_violation(const Run& planned) {
  if (detail::expects_built_in(planned.scenario(), "recovery")) return false;
  return std::ranges::any_of(judge(planned).checks, [](const CheckResult& check) {
    return check.verdict == Verdict::kFail &&
           (check.kind != "run" || check.name.ends_with("durability"));
  });
}

bool may_extend_recovery(const Scenario& scenario) {
  if (!checks_recovery(scenario) || scenario.schedule) return false;
  if (!scenario.workload->listed.empty() || scenario.workload->operations) return false;
  // `shrink` adds `expect` to the scenario of a real program, which must not change its history.
  if (scenario.calm > Duration{} || scenario.protocol->traits().costly_runs) return true;
  return is_audited(scenario) && !scenario.published;
}

bool can_extend(const Run& run) {
  const NodeId client{run.world().servers() + 1};
  return may_extend_recovery(run.scenario()) &&
         run.world().prototype(client).handles(kPayloadType<detail::Extend>);
}

void Run::stop_or_extend_clients() {
  if (!can_extend(*this) || !violations_.empty()) return;
  const std::vector<Operation> operations = workload_operations(*this);
  const verdict::Promise promise = promise_of(*this);
  verdict::Evidence evidence = evidence_of(*this, operations);
  evidence.conditions.longest_drain = longest_drain(*this);
  evidence.conditions.recovery_time_if_relieved = recovery_time_if_relieved(*this);
  const verdict::Case c(promise, evidence);
  detail::Extension next = verdict::next_step(c, [&] { return diagnose_overload(*this, c); });
  if (next.calm == extension_.calm) return;

  if (!planned_) {
    const auto planned = std::make_shared<Run>(*this);
    if (!scenario_->protocol->traits().costly_runs) planned->to_end();
    if (planned->over() && scenario_->calm == Duration{}) {
      if (shows_another_violation(*planned)) return;
      // The scenario's properties are about the run that it describes, and that has kept them.
      if (temporal_ && !scenario_->breakdown) {
        world_.observers().remove(*temporal_);
        temporal_.reset();
      }
    }
    planned_ = planned;
  }
  const detail::Extension before = std::exchange(extension_, std::move(next));
  detail::Extend extend{extension_.calm - before.calm,
                        extension_.unloaded_at != before.unloaded_at};
  const auto longer = std::make_shared<Scenario>(*scenario_);
  longer->calm += extend.by;
  scenario_ = longer;
  if (extension_.relieved_at != before.relieved_at) world_.lift_capacity_limits();
  std::size_t tried = before.tried.size();
  for (std::uint32_t i = 1; i <= scenario_->workload->clients; ++i) {
    const NodeId client{world_.servers() + i};
    if (!world_.is_up(client)) continue;
    extend.try_server = tried < extension_.tried.size() ? extension_.tried[tried++] : kNobody;
    world_.tell(client, extend);
  }
  extension_.tried.resize(tried);
  world_.schedule_action(scenario_->clients_stop(), kClientsStop);
  world_.schedule_action(scenario_->end(), kEnd);
}

/// Actions cannot be cancelled, so the end that was scheduled before an extension still comes.
bool Run::is_stale_end() const {
  return world_.now() < std::min(scenario_->end() + extension_.settle, cut_off_at_);
}

bool Run::extends_settling() {
  const Duration more = world_.now() >= cut_off_at_ ? Duration{} : extra_settling(*this);
  if (more == Duration{}) return false;
  std::vector<Cloned<WatchBase>> trial = watches_;
  Report report;
  check_final_state(trial, report);
  if (report.empty()) return false;
  extension_.settle += more;
  world_.schedule_action(world_.now() + more, kEnd);
  return true;
}

void Run::check_final_state(std::vector<Cloned<WatchBase>>& watches, Report& report) const {
  if (!scenario_->schedule || is_at_rest(world_)) {
    for (Cloned<WatchBase>& watch : watches) watch->end(world_, report);
  }
  if (scenario_->calm > Duration{} && why_not_settled(*this).empty()) {
    for (Cloned<WatchBase>& watch : watches) watch->settled(world_, report);
  }
}

}  // namespace seedbed
