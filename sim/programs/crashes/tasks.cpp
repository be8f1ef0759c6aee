#include "sim/programs/crashes/tasks.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/hash.h"
#include "sim/programs/crashes/steps.h"

namespace seedbed::crashes {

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

/// Each place in the code gets an equal share, so that a loop cannot crowd out the stores around
/// it. The plain recording has most losses already, so the crashes without one come first.
std::vector<Plan> plans_after_stores(const crash::Model& model) {
  constexpr std::size_t kCostOfLoss = 16, kMostPlans = 2'000;
  std::vector<Plan> plans = plans_of(model).all;
  std::ranges::stable_sort(plans, {}, [](const Plan& plan) { return hash_of(plan.point); });
  std::map<std::pair<std::vector<std::string>, Loss>, std::size_t> counts;
  std::multimap<std::size_t, Plan> ranked;
  for (const Plan& plan : std::exchange(plans, {})) {
    if (plan.point == 0) continue;
    const crash::DiskCall& call = model.recording().calls[plan.point - 1];
    if (call.kind != crash::DiskCall::Kind::kStore) continue;
    const std::size_t count = ++counts[{call.stack, plan.loss}];
    ranked.emplace(plan.loss == Loss::kNothing ? count : count * kCostOfLoss, plan);
  }
  for (const auto& [rank, plan] : ranked) plans.push_back(plan);
  plans.resize(std::min(plans.size(), kMostPlans));
  return plans;
}

/// A restart after this point is a second run. A silent program reports its work by ending.
bool has_reported_all(const crash::Model& model, std::size_t point) {
  const std::string& output = model.recording().output;
  return output.empty() ? point == model.end()
                        : model.recording().printed_at(point).size() == output.size();
}

}  // namespace

void keep_sample(std::vector<Plan>& plans, std::size_t most, std::uint64_t salt) {
  std::ranges::stable_sort(plans, {}, [&](const Plan& plan) {
    return std::pair(plan.loss > Loss::kFile, place_of(plan, salt));
  });
  plans.resize(std::min(plans.size(), most));
}

std::vector<CrashTask> plan_tasks(const CrashControls& controls, std::vector<Plan> plans) {
  using enum CrashStage;
  constexpr std::size_t kRestartsAfterErrors = 100, kKills = 100;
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
      if (!controls.repeats_finished_run && has_reported_all(*model, plan.point)) continue;
      const bool has_synced = model->recording().calls[plan.point - 1].is_sync();
      if (plan.loss == (has_synced ? Loss::kNothing : Loss::kEverything) &&
          is_real_moment(*model, plan.point) && (++kills <= kKills || earlier == 0))
        add(3, {kRestart, plan, {}, model});
    }
  };
  if (const SharedModel trapped = controls.stores.model)
    add_plans(trapped, plans_after_stores(*trapped));
  add_plans(controls.model, std::move(plans));
  add(3, {kRerun, {controls.model->end()}, {}, controls.model, true});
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
  if (controls.second.model && !controls.skipped.contains(kRerun)) {
    const crash::CommandResult& second = controls.second.result;
    for (std::size_t i = 0; i < second.syncs; ++i) add(4, {kFailedSync, {}, i, {}, true});
    for (std::size_t i = 0; i < second.allocations; ++i) add(4, {kFullDisk, {}, i, {}, true});
  }
  std::vector<CrashTask> tasks;
  tasks.reserve(ranked.size());
  for (const auto& [rank, task] : ranked) tasks.push_back(task);
  return tasks;
}

}  // namespace seedbed::crashes
