#include "sim/host/crashes/tasks.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "sim/base/hash.h"
#include "sim/host/crashes/equal_stores.h"
#include "sim/host/crashes/steps.h"

namespace seedbed::host {

namespace {

using crash::Plan;
using Loss = Plan::Loss;

std::uint64_t place_of(const Plan& plan, std::uint64_t salt) {
  return hash_of(hash_of(plan.point, plan.effect, plan.detail), salt,
                 static_cast<std::uint64_t>(plan.loss));
}

/// The damage of a plan, apart from offsets and the numbers in names.
std::pair<Loss, std::string> kind_of(const crash::Model& model, const Plan& plan) {
  if (plan.point == 0 || plan.loss >= Loss::kTimes) return {plan.loss, ""};
  if (plan.loss <= Loss::kEverything)
    return {plan.loss, kind_of_call(model.recording().calls[plan.point - 1])};
  const crash::Effect& effect = model.effects()[plan.effect];
  const crash::DiskCall& call = model.call_of(plan.effect);
  std::string kind = kind_of_call(call);
  if (plan.loss == Loss::kEffect && effect.bytes.from > call.bytes.from) kind += " later";
  if (effect.kind == crash::Effect::Kind::kGrowth) kind += " growth";
  return {plan.loss, kind};
}

/// The stores that were not trapped are in the order of their pages, which no kill would leave.
bool is_real_moment(const crash::Model& model, std::size_t point) {
  const auto is_untrapped = [&calls = model.recording().calls](std::size_t i) {
    return i < calls.size() && calls[i].kind == crash::DiskCall::Kind::kStore &&
           calls[i].stack.empty();
  };
  return !is_untrapped(point - 1) || !is_untrapped(point);
}

/// The simplest losses come first.
void keep_sample(std::vector<Plan>& plans, std::size_t most, std::uint64_t salt) {
  std::ranges::stable_sort(plans, {}, [&](const Plan& plan) {
    return std::pair(plan.loss > Loss::kFile, place_of(plan, salt));
  });
  plans.resize(std::min(plans.size(), most));
}

/// Returns the end, and the first few points after this one at which the program has printed.
std::vector<std::size_t> acknowledgements_after(const crash::Model& model, std::size_t point) {
  constexpr std::size_t kMostPoints = 4;
  const std::vector<crash::DiskCall>& calls = model.recording().calls;
  std::vector<std::size_t> points = {model.end()};
  while (++point < model.end() && points.size() < kMostPoints) {
    if (calls[point - 1].printed < calls[point].printed) points.push_back(point);
  }
  return points;
}

std::vector<Plan> first_plans(std::vector<Plan> plans, std::size_t most) {
  plans.resize(std::min(plans.size(), most));
  return plans;
}

crash::Command command_with_error(const CrashTask& task, const CrashControls& controls,
                                  const CrashChecker& checker) {
  crash::Command run = checker.command(CrashRole::kRun, controls.start.time);
  (task.stage == CrashStage::kFullDisk ? run.refused_allocation : run.failed_sync) = task.error;
  return run;
}

SharedModel run_with_error(const CrashTask& task, const CrashControls& controls,
                           CrashChecker& checker, bool probes) {
  const crash::Command run = command_with_error(task, controls, checker);
  const SharedModel model = checker.record(run, controls.start.disk).second;
  return probes ? with_equal_stores(model, 0, run, controls.start.disk, checker) : model;
}

SharedModel restart(const crash::Model& first, std::size_t killed_at, const CrashControls& controls,
                    CrashChecker& checker, bool probes) {
  crash::Command again = checker.command(CrashRole::kRun, controls.start.time);
  again.starts_at = first.recording().ended_at + external::kSecond;
  ++again.seed;
  const crash::DiskState disk = first.state({killed_at});
  const SharedModel second = checker.record(again, disk).second;
  const SharedModel model =
      checker.model_of(joined(first.recording(), killed_at, second->recording()));
  return probes ? with_equal_stores(model, killed_at + 1, again, disk, checker) : model;
}

void add_plain_losses(CrashStage stage, const SharedModel& model, std::size_t point,
                      std::vector<CrashCase>& cases) {
  const auto is_dropped = [&](crash::EffectId id) { return model->effects()[id].is_dropped; };
  cases.push_back({stage, model, model->losing(point, is_dropped)});
  cases.push_back({stage, model, crash_of(*model, {point, Loss::kEverything})});
}

/// The program may stop at the error. Whatever it acknowledges afterwards must still be durable.
std::vector<CrashCase> cases_after_error(CrashStage stage, const SharedModel& model) {
  std::vector<CrashCase> cases = {{stage, model, {model->end()}}};
  for (const std::size_t point : acknowledgements_after(*model, first_fault(model->recording())))
    add_plain_losses(stage, model, point, cases);
  return cases;
}

/// The code that handles an error can be interrupted too. It makes the next few calls, and those
/// whose stacks the run without errors lacks.
void add_crashes_in_handlers(const CrashTask& task, const CrashControls& controls,
                             CrashChecker& checker, TaskCases& cases) {
  constexpr std::size_t kMostPerPlace = 4, kFirstCalls = 8;
  const SharedModel plain = cases.all.front().model;
  const SingleStores stores = single_stores(*plain, command_with_error(task, controls, checker),
                                            controls.start.disk, checker);
  cases.gap = stores.gap;
  const SharedModel model = stores.model ? stores.model : plain,
                    usual = controls.stores.model ? controls.stores.model : controls.model;
  std::map<std::pair<std::string, std::vector<std::string>>, std::size_t> counts;
  for (const crash::DiskCall& call : usual->recording().calls)
    counts[{kind_of_call(call), call.stack}] = kMostPerPlace;
  const std::size_t fault = first_fault(model->recording());
  for (std::size_t i = fault + 1; i < model->end(); ++i) {
    const crash::DiskCall& call = model->recording().calls[i];
    if (++counts[{kind_of_call(call), call.stack}] <= kMostPerPlace || i <= fault + kFirstCalls)
      cases.all.push_back({task.stage, model, {i + 1}});
  }
}

/// The second process may refuse to start. Whatever it acknowledges must be durable, even if it
/// rests on changes that the first one has left in the cache.
TaskCases cases_after_restart(const SharedModel& model, std::size_t killed_at,
                              const CrashControls& controls, CrashChecker& checker) {
  constexpr std::size_t kMostPlans = 20;
  TaskCases cases;
  // A failure without a loss is a bug only if the check is meant for two runs.
  const auto passes_without_loss = [&](std::size_t point) {
    const CrashCase intact = {CrashStage::kRestart, model, {point}};
    if (checker.passes(intact)) return true;
    if (!controls.accepts_second_run) cases.is_complete = false;
    else cases.all.push_back(intact);
    return false;
  };
  for (const std::size_t point : acknowledgements_after(*model, killed_at)) {
    if (passes_without_loss(point)) add_plain_losses(CrashStage::kRestart, model, point, cases.all);
  }
  std::vector<Plan> plans = plans_of(*model).all;
  std::erase_if(plans, [&](const Plan& plan) {
    return plan.point <= killed_at || plan.loss <= Loss::kEverything || plan.loss > Loss::kCall ||
           model->effects()[plan.effect].call >= killed_at;
  });
  keep_sample(plans, kMostPlans, killed_at);
  for (const Plan& plan : plans) {
    if (passes_without_loss(plan.point))
      cases.all.push_back({CrashStage::kRestart, model, crash_of(*model, plan)});
  }
  return cases;
}

/// If it `probes`, it also finds the stores of equal bytes.
TaskCases cases_after_fault(const CrashTask& task, const CrashControls& controls,
                            CrashChecker& checker, bool probes) {
  const SharedModel first =
      task.error ? run_with_error(task, controls, checker, probes) : task.model;
  if (task.stage != CrashStage::kRestart) return {cases_after_error(task.stage, first)};
  const std::size_t killed_at = task.error ? first->end() : task.plan.point;
  return cases_after_restart(restart(*first, killed_at, controls, checker, probes), killed_at,
                             controls, checker);
}

TaskCases cases_of_recovery(CrashCase first, const CrashChecker::State& state,
                            CrashChecker& checker) {
  constexpr std::size_t kMostPlans = 100;
  const SharedModel recovery = checker.record_recovery(state);
  const auto earlier = std::make_shared<const CrashCase>(std::move(first));
  crash::Command command = checker.command(CrashRole::kRecovery, state.time);
  command.input = state.input;
  std::vector<CrashCase> cases;
  const auto add = [&](const SharedModel& model, std::vector<Plan> plans) {
    keep_sample(plans, kMostPlans, earlier->crash.point);
    for (const Plan& plan : plans)
      cases.push_back({CrashStage::kRecovery, model, crash_of(*model, plan), earlier});
  };
  SingleStores stores = single_stores(*recovery, command, state.disk, checker);
  add(stores.model, first_plans(std::move(stores.plans), kMostPlans));
  add(recovery, plans_of(*recovery).all);
  return {.all = std::move(cases), .gap = stores.gap};
}

}  // namespace

std::vector<CrashTask> plan_tasks(const CrashControls& controls, std::vector<Plan> plans) {
  using enum CrashStage;
  constexpr std::size_t kRestartsAfterErrors = 100, kKills = 100, kPlansOfStores = 2'000;
  std::multimap<std::pair<int, std::uint64_t>, CrashTask> ranked;
  const auto add = [&](int rank, const CrashTask& task) {
    if (!controls.skipped.contains(task.stage))
      ranked.insert({{rank, place_of(task.plan, task.error.value_or(0))}, task});
  };
  const auto add_plans = [&](const SharedModel& model, std::vector<Plan> own) {
    keep_sample(own, own.size(), 0);
    std::map<std::pair<Loss, std::string>, std::size_t> kinds;
    std::size_t kills = 0;
    for (const Plan& plan : own) {
      const std::size_t earlier = kinds[kind_of(*model, plan)]++;
      add(earlier == 0 ? 0 : plan.loss <= Loss::kFile ? 1 : 2, {kPower, plan, {}, model});
      if (plan.point == 0 || plan.loss >= Loss::kTimes) continue;
      // These stages cost many checks, so each kind of damage gets only one.
      if (earlier == 0) add(4, {kRecovery, plan, {}, model}), add(4, {kRerun, plan, {}, model});
      if (plan.loss == Loss::kEverything && is_real_moment(*model, plan.point) &&
          (++kills <= kKills || earlier == 0))
        add(3, {kRestart, plan, {}, model});
    }
  };
  add_plans(controls.stores.model, first_plans(controls.stores.plans, kPlansOfStores));
  add_plans(controls.model, std::move(plans));
  std::vector<std::string> syncs;
  for (const crash::DiskCall& call : controls.model->recording().calls) {
    if (call.is_sync()) syncs.push_back(kind_of_call(call));
  }
  syncs.resize(controls.syncs);
  std::set<std::string> seen;
  for (std::size_t i = 0; i < syncs.size(); ++i) {
    add(1, {kFailedSync, {}, i});
    const bool is_sampled =
        seen.insert(syncs[i]).second || i < kRestartsAfterErrors || i + 1 == syncs.size();
    if (is_sampled && !controls.skipped.contains(kFailedSync)) add(3, {kRestart, {}, i});
  }
  for (std::size_t i = 0; i < controls.allocations; ++i) add(2, {kFullDisk, {}, i});
  std::vector<CrashTask> tasks;
  tasks.reserve(ranked.size());
  for (const auto& [rank, task] : ranked) tasks.push_back(task);
  return tasks;
}

TaskCases cases_of(const CrashTask& task, const CrashControls& controls, CrashChecker& checker) {
  if (task.error || task.stage == CrashStage::kRestart) {
    TaskCases cases = cases_after_fault(task, controls, checker, /*probes=*/false);
    // Further stores only make more pages durable, so they matter only for a failure.
    const auto is_settled = [&](const CrashCase& crashed) {
      return !task.error || crashed.model->recording().mapped.empty() || checker.passes(crashed);
    };
    if (!std::ranges::all_of(cases.all, is_settled))
      cases = cases_after_fault(task, controls, checker, /*probes=*/true);
    if (task.stage != CrashStage::kRestart) add_crashes_in_handlers(task, controls, checker, cases);
    return cases;
  }
  CrashCase first = {CrashStage::kPower, task.model, crash_of(*task.model, task.plan)};
  if (task.stage == CrashStage::kPower) return {{first}};
  const CrashChecker::State state = checker.state_of(first);
  // The stage `power` reports that failure.
  if (!checker.accepts(state)) return {{}, !controls.skipped.contains(CrashStage::kPower)};
  if (task.stage == CrashStage::kRerun) return {{CrashCase{task.stage, first.model, first.crash}}};
  return cases_of_recovery(std::move(first), state, checker);
}

}  // namespace seedbed::host
