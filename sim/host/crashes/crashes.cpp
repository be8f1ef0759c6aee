#include "sim/host/crashes/crashes.h"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <thread>
#include <tuple>

#include "sim/base/hash.h"
#include "sim/external/base/errors.h"
#include "sim/external/base/platform.h"
#include "sim/external/base/point_template.h"
#include "sim/external/crash/plans.h"
#include "sim/external/machine/host_paths.h"
#include "sim/host/crashes/controls.h"
#include "sim/host/crashes/diagnosis.h"
#include "sim/host/crashes/steps.h"
#include "sim/host/errors.h"
#include "sim/host/interrupts.h"

namespace seedbed::host {

namespace {

using Clock = std::chrono::steady_clock;
using crash::Plan;

struct Task {
  CrashStage stage = CrashStage::kPower;
  Plan plan = {};
  std::size_t error = 0;  // The number of the sync or the write that fails.
};

struct TaskResult {
  enum class Ending : std::uint8_t { kNone, kPassed, kFailed, kNotSimulated };
  Ending ending;
  std::size_t failing_case;
};

/// The workers are processes, because a fork in one thread would briefly hold the pipes of
/// another's programs open.
class CrashSearch {
 public:
  CrashSearch(const CrashOptions& options, CrashChecker& checker, const CrashControls& controls,
              Clock::time_point began)
      : options_(options),
        checker_(checker),
        controls_(controls),
        began_(began),
        tasks_(plan_tasks()),
        results_(tasks_.size()) {}

  void run(Listener& listener) {
    listener.begin(tasks_.size(), 0, options_.budget);
    std::vector<pid_t> workers;
    while (workers.size() < std::min<std::size_t>(options_.jobs, tasks_.size()))
      workers.push_back(start_worker());
    bool has_lost_worker = false;
    for (const pid_t worker : workers) {
      int status = 0;
      while (waitpid(worker, &status, WNOHANG) == 0) {
        if (should_stop()) counts().stops = true;
        listener.tick(counts().done, counts().failed);
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
      }
      has_lost_worker |= status != 0;
    }
    listener.end();
    if (has_lost_worker) throw std::runtime_error("a worker process has ended unexpectedly");
  }

  /// With `until_failure`, the result must not depend on how far the other workers have come.
  void report(CrashResult& result) {
    std::vector<CrashCase> failing;
    for (std::size_t i = 0; i < tasks_.size(); ++i) {
      const auto [ending, failing_case] = results_[i];
      CrashResult::Tally& tally = result.stages.at(static_cast<std::size_t>(tasks_[i].stage));
      ++tally.planned;
      if (options_.until_failure && !failing.empty()) continue;
      tally.done += ending == Ending::kPassed || ending == Ending::kFailed;
      if (ending == Ending::kFailed) failing.push_back(cases_of(tasks_[i]).at(failing_case));
      if (ending == Ending::kNotSimulated && result.reason.empty())
        result.reason = why_not_simulated(tasks_[i]);
    }
    result.states = checker_.states();
    std::ranges::stable_sort(failing, {}, [](const CrashCase& c) {
      return std::tuple(c.stage, c.crash.lost.size(), c.crash.point);
    });
    result.failures = diagnose(failing, checker_, [this] { return should_stop(1.5); });
  }

 private:
  using Ending = TaskResult::Ending;
  struct Counts {
    std::atomic<std::size_t> taken, done, failed;
    std::atomic<bool> stops;
  };

  Counts& counts() const { return counts_[0]; }
  /// The diagnosis may exceed the budget by half.
  bool should_stop(double budgets = 1) const {
    return interrupted() || (options_.budget && Clock::now() - began_ > *options_.budget * budgets);
  }

  /// The likeliest failures come first, and a budget covers all parts of the run alike.
  std::vector<Task> plan_tasks() const {
    std::vector<Task> tasks;
    const crash::Model& model = *controls_.model;
    std::vector<Plan> plans = crash::plans_of(model);
    std::ranges::stable_sort(plans, {}, [](const Plan& p) {
      return hash_of(p.point, p.effect, static_cast<std::uint64_t>(p.loss));
    });
    // A recovery costs many checks, so each kind of loss at each kind of call gets only one.
    std::set<std::pair<Plan::Loss, std::string>> kinds;
    for (const Plan& plan : plans) {
      tasks.push_back({CrashStage::kPower, plan});
      if (plan.point == 0) continue;
      const crash::DiskCall& call = plan.loss <= Plan::Loss::kEverything
                                        ? model.recording().calls[plan.point - 1]
                                        : model.call_of(plan.effect);
      const bool tears_page = plan.loss == Plan::Loss::kEffect &&
                              model.effects()[plan.effect].bytes.from > call.bytes.from;
      const bool is_growth = plan.loss == Plan::Loss::kEffect &&
                             model.effects()[plan.effect].kind == crash::Effect::Kind::kGrowth;
      if (kinds
              .emplace(plan.loss, external::point_template(call_text(call)) +
                                      (tears_page ? "+" : "") + (is_growth ? ">" : ""))
              .second)
        tasks.insert(tasks.end(), {{CrashStage::kRecovery, plan}, {CrashStage::kRerun, plan}});
    }
    for (std::size_t i = 0; i < controls_.syncs; ++i)
      tasks.push_back({CrashStage::kFailedSync, {}, i});
    for (std::size_t i = 0; i < controls_.allocations; ++i)
      tasks.push_back({CrashStage::kFullDisk, {}, i});
    std::erase_if(tasks, [&](const Task& task) { return controls_.skipped.contains(task.stage); });
    std::ranges::stable_sort(tasks, {}, [](const Task& task) {
      const bool is_basic =
          task.stage == CrashStage::kFailedSync ||
          (task.stage == CrashStage::kPower && task.plan.loss <= Plan::Loss::kFile);
      return std::pair(is_basic                             ? 0
                       : task.stage < CrashStage::kRecovery ? 1
                                                            : 2,
                       hash_of(hash_of(task.plan.point, task.plan.effect, task.error),
                               static_cast<std::uint64_t>(task.plan.loss)));
    });
    return tasks;
  }

  pid_t start_worker() {
    const pid_t worker = fork();
    if (worker < 0) external::fail("fork");
    if (worker > 0) return worker;
    external::die_with_parent();
    try {
      work();
    } catch (const std::exception&) {
      _exit(1);
    }
    _exit(0);
  }

  void work() {
    while (!counts().stops && !(options_.until_failure && counts().failed > 0)) {
      const std::size_t next = counts().taken++;
      if (next >= tasks_.size()) return;
      try {
        results_[next] = perform(tasks_[next]);
      } catch (const external::NotSimulated&) {
        results_[next] = {Ending::kNotSimulated, 0};
      }
      ++counts().done;
      counts().failed += results_[next].ending == Ending::kFailed;
    }
  }

  TaskResult perform(const Task& task) {
    const std::vector<CrashCase> cases = cases_of(task);
    for (std::size_t i = 0; i < cases.size(); ++i) {
      if (counts().stops) return {Ending::kNone, 0};
      if (!checker_.passes(cases[i])) return {Ending::kFailed, i};
    }
    return {Ending::kPassed, 0};
  }

  std::string why_not_simulated(const Task& task) try {
    for (const CrashCase& crashed : cases_of(task)) checker_.passes(crashed);
    return "in some state, a command did something that is not simulated";
  } catch (const external::NotSimulated& gap) {
    return std::string("in some state, a command ") + gap.what();
  }

  std::vector<CrashCase> cases_of(const Task& task) {
    if (task.stage == CrashStage::kFailedSync || task.stage == CrashStage::kFullDisk)
      return cases_after_error(task);
    CrashCase first = {CrashStage::kPower, controls_.model, crash_of(*controls_.model, task.plan)};
    if (task.stage == CrashStage::kPower) return {first};
    const CrashChecker::State state = checker_.state_of(first);
    if (!checker_.passes(state.disk, state.input)) return {};  // Another task reports that.
    if (task.stage == CrashStage::kRerun) return {{task.stage, first.model, first.crash}};
    crash::Command check = checker_.command(options_.check);
    check.input = state.input;
    const auto recovery = checker_.record(check, state.disk).second;
    const auto earlier = std::make_shared<const CrashCase>(std::move(first));
    std::vector<Plan> plans = crash::plans_of(*recovery);
    constexpr std::size_t kMostPlans = 100;
    std::ranges::stable_sort(plans, {}, [&](const Plan& p) {
      return std::pair(p.loss > Plan::Loss::kFile, hash_of(p.point, p.effect, task.plan.point));
    });
    plans.resize(std::min(plans.size(), kMostPlans));
    std::vector<CrashCase> cases;
    cases.reserve(plans.size());
    for (const Plan& plan : plans)
      cases.push_back({task.stage, recovery, crash_of(*recovery, plan), earlier});
    return cases;
  }

  /// The program may stop at the error. Whatever it acknowledges afterwards must still be durable.
  std::vector<CrashCase> cases_after_error(const Task& task) {
    constexpr std::size_t kMostCases = 9;
    crash::Command run = checker_.command(options_.run);
    (task.stage == CrashStage::kFailedSync ? run.failed_sync : run.refused_allocation) = task.error;
    const auto model = checker_.record(run, controls_.start).second;
    const crash::Recording& recording = model->recording();
    const crash::DiskCall* const failed = failed_call(recording);
    std::vector<CrashCase> cases = {{task.stage, model, {model->end()}}};
    const auto add = [&](std::size_t point) {
      cases.push_back({task.stage, model, model->losing(point, [&](crash::EffectId id) {
                         return model->effects()[id].is_dropped;
                       })});
      cases.push_back({task.stage, model, crash_of(*model, {point, Plan::Loss::kEverything})});
    };
    add(model->end());
    for (auto call = failed;
         call != nullptr && call != &recording.calls.back() && cases.size() < kMostCases; ++call) {
      if (call->printed < (call + 1)->printed)
        add(static_cast<std::size_t>(call - recording.calls.data()) + 1);
    }
    return cases;
  }

  const CrashOptions& options_;
  CrashChecker& checker_;
  const CrashControls& controls_;
  Clock::time_point began_;
  std::vector<Task> tasks_;
  SharedArray<TaskResult> results_;
  SharedArray<Counts> counts_{1};
};

}  // namespace

CrashResult check_crashes(const CrashOptions& options, Listener& listener) try {
  const Clock::time_point began = Clock::now();
  external::callers_path();
  CrashChecker checker(options);
  const CrashControls controls = run_controls(options, checker);
  CrashResult result = {
      .reason = controls.no_verdict, .syncs = controls.syncs, .notes = controls.notes};
  if (!result.reason.empty()) return result;
  result.calls = controls.model->end();
  CrashSearch search(options, checker, controls, began);
  search.run(listener);
  search.report(result);
  if (result.reason.empty()) result.reason = controls.no_pass;
  if (result.reason.empty() && result.total().done == 0) result.reason = "no state was checked";
  if (!result.failures.empty()) result.reason.clear();
  if (result.reason.empty())
    result.verdict = result.failures.empty() ? Verdict::kPass : Verdict::kFail;
  return result;
} catch (const external::NotTraceable& refused) {
  throw BadInput(std::string("programs cannot be traced here: ") + refused.what());
} catch (const external::NotSimulated& gap) {
  return {.reason = std::string("a command ") + gap.what()};
}

}  // namespace seedbed::host
