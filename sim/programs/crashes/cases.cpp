#include "sim/programs/crashes/cases.h"

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/programs/crashes/check_inputs.h"
#include "sim/programs/crashes/equal_stores.h"
#include "sim/programs/crashes/steps.h"

namespace seedbed::crashes {

namespace {

using crash::Plan;

constexpr std::size_t kNewLosses = 64, kOtherCrashes = 8;  // See CrashSample.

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

class CaseBuilder {
 public:
  /// If it `probes`, it also finds the stores of equal bytes.
  CaseBuilder(const CrashTask& task, const CrashControls& controls, CrashChecker& checker,
              bool probes)
      : task_(task), controls_(controls), checker_(checker), probes_(probes) {}

  TaskCases build() && {
    if (!task_.error && task_.stage == CrashStage::kRestart)
      unreported_ = next_report(task_.model->recording(), task_.plan.point);
    if (task_.error) follow_error();
    else if (task_.stage == CrashStage::kRestart) follow_kill(*task_.model, task_.plan.point);
    else follow_power_failure();
    return std::move(cases_);
  }

 private:
  /// A failure without a loss after a restart is a bug only if the check is meant for two runs.
  void add(const SharedModel& model, crash::Crash crash) {
    if (task_.stage == CrashStage::kRestart && !controls_.accepts_second_run &&
        !checker_.passes({task_.stage, model, {crash.point}, earlier_, unreported_}))
      cases_.is_complete = false;
    else cases_.all.push_back({task_.stage, model, std::move(crash), earlier_, unreported_});
  }

  /// Whatever the program acknowledges after a fault must still be durable.
  void add_acknowledgements(const SharedModel& model, std::size_t fault) {
    const auto is_dropped = [&](crash::EffectId id) { return model->effects()[id].is_dropped; };
    for (const std::size_t point : acknowledgements_after(*model, fault)) {
      add(model, {point});
      add(model, model->losing(point, is_dropped));
      add(model, crash_of(*model, {point, Plan::Loss::kEverything}));
    }
  }

  void add_sample(const SharedModel& model, CrashSample sample) {
    sample.seed = hash_of(task_.plan.point, task_.plan.effect, task_.error.value_or(0),
                          static_cast<std::uint64_t>(task_.plan.loss));
    for (crash::Crash& crash : interruptions_of(*model, controls_.situations, sample))
      add(model, std::move(crash));
  }

  RecordedRun record(const crash::Command& command, const crash::DiskState& disk) {
    RecordedRun run = checker_.record(command, disk);
    if (cases_.gap.empty() && task_.stage != CrashStage::kRecovery)
      cases_.gap = change_outside("after a fault, the program", run.result.outside_paths);
    return run;
  }

  /// Returns null unless the command stores into a mapping.
  SharedModel with_traps(const RecordedRun& run, const crash::Command& command,
                         const crash::DiskState& disk) {
    SingleStores stores = single_stores(run, command, disk, checker_);
    if (cases_.gap.empty()) cases_.gap = std::move(stores.gap);
    return stores.model;
  }

  /// The program may stop at the error, and the code that handles it can be interrupted too.
  void follow_error() {
    constexpr std::size_t kFirstCalls = 8;
    const CrashCase whole_run = {CrashStage::kPower, controls_.model, {controls_.model->end()}};
    if (task_.follows_whole_run) earlier_ = std::make_shared<const CrashCase>(whole_run);
    const CrashChecker::State start = earlier_ ? checker_.state_of(whole_run) : controls_.start;
    const crash::DiskState& disk = start.disk;
    crash::Command command =
        checker_.command(earlier_ ? CrashRole::kSecondRun : CrashRole::kRun, start.time);
    (task_.stage == CrashStage::kFullDisk ? command.refused_allocation : command.failed_sync) =
        task_.error;
    const RecordedRun run = record(command, disk);
    SharedModel model =
        probes_ ? with_equal_stores(run.model, 0, command, disk, checker_) : run.model;
    const SharedModel faultless = earlier_ ? controls_.second.model : controls_.model;
    if (earlier_ || task_.stage == CrashStage::kRestart)
      unreported_ = next_report(faultless->recording(), first_fault(run.model->recording()));
    if (task_.stage == CrashStage::kRestart) return follow_kill(*model, model->end());

    std::size_t fault = first_fault(model->recording());
    add_acknowledgements(model, fault);
    add_sample(model, {fault + 1, kNewLosses});
    // The traps miss stores of equal bytes, so they cannot tell what is lost after an error.
    if (const SharedModel trapped = with_traps(run, command, disk)) {
      model = trapped, fault = first_fault(model->recording());
      add_sample(model, {fault + 1});
    }
    for (std::size_t i = fault + 1; i < model->end() && i <= fault + kFirstCalls; ++i)
      add(model, {i + 1});
  }

  /// The second process may refuse to start. It must not rely on changes that the first one has
  /// left in the cache.
  void follow_kill(const crash::Model& first, std::size_t killed_at) {
    constexpr std::size_t kLossesOfFirstProcess = 20;
    crash::Command command = checker_.command(CrashRole::kRun, controls_.start.time);
    command.starts_at = first.recording().ended_at + os::kSecond;
    ++command.seed;
    const crash::DiskState disk = first.state({killed_at});
    const auto after_first = [&](const SharedModel& second) {
      return checker_.model_of(joined(first.recording(), killed_at, second->recording()));
    };
    const RecordedRun run = record(command, disk);
    SharedModel model = after_first(run.model);
    if (probes_) model = with_equal_stores(model, killed_at + 1, command, disk, checker_);

    add_acknowledgements(model, killed_at);
    std::vector<Plan> plans = plans_of(*model).all;
    std::erase_if(plans, [&](const Plan& plan) {
      return plan.point <= killed_at || plan.loss <= Plan::Loss::kEverything ||
             plan.loss > Plan::Loss::kCall || model->effects()[plan.effect].call >= killed_at;
    });
    keep_sample(plans, kLossesOfFirstProcess, killed_at);
    for (const Plan& plan : plans) add(model, crash_of(*model, plan));
    if (const SharedModel trapped = with_traps(run, command, disk))
      add_sample(after_first(trapped), {killed_at + 1});
    add_sample(model, {killed_at + 1, kNewLosses, kOtherCrashes});
  }

  void follow_power_failure() {
    constexpr std::size_t kCrashesOfRecovery = 100, kThoroughCrashes = 500;
    const CrashCase first = {CrashStage::kPower, task_.model, crash_of(*task_.model, task_.plan)};
    if (task_.stage == CrashStage::kPower) return add(first.model, first.crash);
    const CrashChecker::State state = checker_.state_of(first);
    if (!checker_.accepts(state)) {  // The stage `power` reports that failure.
      cases_.is_complete = !controls_.skipped.contains(CrashStage::kPower);
      return;
    }
    const bool recovers = task_.stage == CrashStage::kRecovery;
    crash::Command command =
        checker_.command(recovers ? CrashRole::kRecovery : CrashRole::kSecondRun, state.time);
    if (recovers) command.input = state.input;
    else add(first.model, first.crash);  // This case stands for the end of the second run.

    earlier_ = std::make_shared<const CrashCase>(first);
    CrashSample sample = {0, kNewLosses, kOtherCrashes};
    if (recovers) sample = {0, kCrashesOfRecovery, kCrashesOfRecovery};
    if (task_.follows_whole_run) sample = {0, kThoroughCrashes, kThoroughCrashes};
    const RecordedRun run = record(command, state.disk);
    if (const SharedModel trapped = with_traps(run, command, state.disk))
      add_sample(trapped, sample);
    add_sample(run.model, sample);
    if (recovers) return;
    add_acknowledgements(run.model, 0);
    if (task_.follows_whole_run || !has_new_situation(*run.model, controls_.situations)) return;
    for (const CrashStage stage : {CrashStage::kFailedSync, CrashStage::kFullDisk}) {
      if (!controls_.skipped.contains(stage)) add_errors_in_repair(stage, run, command, state.disk);
    }
  }

  /// A program repairs its files when it starts, so its first few calls get an error.
  void add_errors_in_repair(CrashStage stage, const RecordedRun& faultless, crash::Command command,
                            const crash::DiskState& disk) {
    constexpr std::size_t kFirstCalls = 4;
    const bool is_sync = stage == CrashStage::kFailedSync;
    const std::size_t calls = is_sync ? faultless.result.syncs : faultless.result.allocations;
    for (std::size_t i = 0; i < std::min(calls, kFirstCalls); ++i) {
      (is_sync ? command.failed_sync : command.refused_allocation) = i;
      SharedModel model = record(command, disk).model;
      const std::string report =
          next_report(faultless.model->recording(), first_fault(model->recording()));
      model = with_equal_stores(model, 0, command, disk, checker_);
      for (const Plan::Loss loss : {Plan::Loss::kNothing, Plan::Loss::kEverything})
        cases_.all.push_back(
            {stage, model, crash_of(*model, {model->end(), loss}), earlier_, report});
    }
  }

  const CrashTask& task_;
  const CrashControls& controls_;
  CrashChecker& checker_;
  bool probes_;
  std::shared_ptr<const CrashCase> earlier_;
  std::string unreported_;
  TaskCases cases_;
};

}  // namespace

TaskCases cases_of(const CrashTask& task, const CrashControls& controls, CrashChecker& checker) {
  TaskCases cases = CaseBuilder(task, controls, checker, /*probes=*/false).build();
  // Further stores only make more pages durable, so they matter only for a failure.
  const auto is_settled = [&](const CrashCase& crashed) {
    return !task.error || crashed.model->recording().mapped.empty() || checker.passes(crashed);
  };
  if (std::ranges::all_of(cases.all, is_settled)) return cases;
  return CaseBuilder(task, controls, checker, /*probes=*/true).build();
}

}  // namespace seedbed::crashes
