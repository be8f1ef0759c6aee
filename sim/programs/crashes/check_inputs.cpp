#include "sim/programs/crashes/check_inputs.h"

#include <algorithm>

#include "sim/base/assert.h"

namespace seedbed::crashes {

namespace {

std::size_t size_of_whole_lines(std::string_view text) { return text.rfind('\n') + 1; }

/// Several lines may stand for several operations, of which only the first ones have happened.
std::vector<std::string> beginnings_of(const std::string& report) {
  constexpr std::size_t kMostParts = 4;
  std::vector<std::string> beginnings = {""};
  for (std::size_t size = 1; size <= report.size(); ++size) {
    if (size == report.size() || (report[size - 1] == '\n' && beginnings.size() < kMostParts))
      beginnings.push_back(report.substr(0, size));
  }
  return beginnings;
}

/// Returns the size of the first run's part of the output, or 0 if there is only one run.
std::size_t start_of_second_run(const CrashCase& crashed) {
  if (crashed.earlier) return size_of_whole_lines(crashed.earlier->printed());
  const auto& calls = crashed.model->recording().calls;
  const auto restart =
      std::ranges::find(calls, crash::DiskCall::Kind::kRestart, &crash::DiskCall::kind);
  return restart == calls.end() ? 0 : restart->printed;
}

}  // namespace

std::string next_report(const crash::Recording& recording, std::size_t point) {
  const std::size_t start = size_of_whole_lines(recording.printed_at(point));
  const std::size_t end_of_line = recording.output.find('\n', start);
  while (point < recording.calls.size() && recording.calls[point].printed <= end_of_line) ++point;
  return std::string(recording.printed_at(point).substr(start));
}

std::vector<std::string> check_inputs_of(const CrashCase& crashed, const SecondRunTraits& traits) {
  const std::string printed = crashed.printed();
  if (crashed.stage == CrashStage::kPower || crashed.stage == CrashStage::kRecovery)
    return {printed};
  const std::size_t start = start_of_second_run(crashed);
  SEEDBED_ASSERT(start <= printed.size(), "the last crash follows the restart");

  const auto next_report_of = [](const CrashCase& c) {
    return next_report(c.model->recording(), c.crash.point);
  };
  std::string skipped = crashed.earlier ? next_report_of(*crashed.earlier) : crashed.unreported;
  skipped.resize(size_of_whole_lines(skipped));
  std::string next = next_report_of(crashed);
  const bool follows_error = crashed.stage < CrashStage::kRecovery;
  if (follows_error && next.empty()) next = crashed.unreported;
  // At the end only one operation is open. Allowing for two would hide that it was applied twice.
  const bool has_ended = !follows_error && crashed.crash.point == crashed.model->end();
  if (has_ended && !traits.needs_all_reports) skipped.clear();

  std::vector<std::string> heads = beginnings_of(skipped);
  for (std::string& head : heads) head.insert(0, printed, 0, start);
  if (traits.starts_over && !has_ended) heads.emplace_back();
  const std::string own = printed.substr(start);
  const std::string completed = own.substr(0, size_of_whole_lines(own)) + next;
  std::vector<std::string> inputs;
  for (const std::string& head : heads) inputs.insert(inputs.end(), {head + own, head + completed});
  return inputs;
}

}  // namespace seedbed::crashes
