#include "sim/programs/crashes/second_run.h"

#include <algorithm>
#include <numeric>

namespace seedbed::crashes {

namespace {

struct TwoRuns {
  const crash::Model &first, &second;
  CrashChecker& checker;
  std::string first_output =
      first.recording().output.substr(0, first.recording().output.rfind('\n') + 1);

  bool accepts(const crash::Model& run, std::size_t point, std::string_view input) const {
    return checker.check({run.state({point}), std::string(input), second.recording().ended_at})
        .empty();
  }

  /// The second run completes nothing new, and when it reports its first operation, the files agree
  /// only with its own output. A line that the check ignores reports no operation.
  bool starts_over() const {
    if (!accepts(first, first.end(), first_output + second.recording().output)) return false;
    std::vector<std::size_t> points(second.end());
    std::iota(points.begin(), points.end(), 0);
    const auto report = std::ranges::partition_point(points, [&](std::size_t point) {
      return accepts(first, 0, second.recording().printed_at(point));
    });
    if (report == points.end()) return false;
    const std::string own(second.recording().printed_at(*report));
    if (!accepts(second, *report, own)) return false;
    if (!accepts(second, *report, first_output + own)) return true;
    if (accepts(second, *report, first_output)) return false;
    // A check that reads only the last line can notice the reset only before that report.
    constexpr std::size_t kMostPoints = 32;
    for (std::size_t point = 1; point < *report; point += 1 + *report / kMostPoints) {
      if (!accepts(second, point, first_output) && !accepts(second, point, first_output + own))
        return true;
    }
    return false;
  }

  /// A check that is merely not meant for two runs does not tell their reports apart like this.
  bool loses_first_run() const {
    const std::string& own = second.recording().output;
    return !first_output.empty() && !accepts(second, second.end(), first_output) &&
           (accepts(second, second.end(), own) || accepts(first, 0, own));
  }

  /// Withholds as many of the last lines of the first run as the check tolerates after one run.
  bool needs_all_reports() const {
    constexpr int kMostLines = 4;
    std::string input = first_output;
    for (int lines = 0; lines < kMostLines && !input.empty(); ++lines) {
      input.pop_back();
      input.resize(input.rfind('\n') + 1);
      if (!accepts(first, first.end(), input)) break;
      if (!accepts(second, second.end(), input + second.recording().output)) return true;
    }
    return false;
  }
};

}  // namespace

void examine_second_run(CrashControls& controls, CrashChecker& checker) {
  const crash::Model& first = *controls.model;
  RecordedRun run =
      checker.record(checker.command(CrashRole::kSecondRun, first.recording().ended_at),
                     first.state({first.end()}));
  const crash::Model& second = *run.model;
  const TwoRuns runs = {first, second, checker};
  controls.accepts_second_run =
      runs.accepts(second, second.end(), runs.first_output + second.recording().output);
  if (!controls.skipped.contains(CrashStage::kRerun) && !controls.accepts_second_run) {
    controls.skipped.insert(CrashStage::kRerun);
    controls.no_pass.emplace_back(
        runs.loses_first_run()
            ? "even without a fault, a second run destroys what the first has reported; if that is "
              "intended, add --skip rerun"
            : "even without a fault, the check fails after two runs; correct the program or the "
              "check, or add --skip rerun if the program is meant to run only once");
  }
  if (!controls.skipped.contains(CrashStage::kRerun) && !run.result.failure.empty()) {
    controls.no_pass.push_back("even without a fault, a second run " + run.result.failure +
                               ", which would hide the same failure after a crash; let it exit "
                               "with 0 if it has nothing to do, or add --skip rerun");
  }
  checker.traits = {run.result.failure, runs.starts_over(), runs.needs_all_reports()};
  if (has_new_situation(second, controls.situations)) controls.second = std::move(run);
}

}  // namespace seedbed::crashes
