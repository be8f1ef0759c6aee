#include "sim/host/crashes/checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <sstream>

#include "sim/base/hash.h"
#include "sim/external/environment.h"

namespace seedbed::host {

std::string failure_text(std::string_view who, const crash::CommandResult& result) {
  constexpr std::size_t kMostLines = 30, kLongestLine = 400;
  std::deque<std::string> lines;
  std::istringstream text(result.output + "\n" + result.errors);
  for (std::string line; std::getline(text, line);) {
    if (line.find_first_not_of(" \t\r") == line.npos || external::is_from_us(line)) continue;
    lines.push_back(line.substr(0, kLongestLine));
    if (lines.size() > kMostLines) lines.pop_front();
  }
  std::string message = fmt::format("{} {}", who, result.failure);
  for (const std::string& line : lines) message += "\n" + line;
  return message;
}

std::string CrashCase::printed_at(std::size_t point) const {
  std::string text = earlier ? earlier->printed() : "";
  if (stage == CrashStage::kRecovery) return text;
  text.resize(text.rfind('\n') + 1);  // The earlier crash may have cut a line.
  return text.append(model->recording().printed_at(point));
}

crash::Workbench& CrashChecker::workbench() {
  return workbench_ ? *workbench_
                    : workbench_.emplace(options_.folder, options_.disk, options_.seed);
}

crash::Command CrashChecker::command(CrashRole role, external::Nanoseconds after) const {
  using external::kSecond;
  constexpr const char* kNames[] = {"the setup", "the run", "the second run", "the check",
                                    "the check"};
  constexpr external::Nanoseconds kReboot = 30 * kSecond;
  const auto index = static_cast<std::uint32_t>(role);
  // With whole seconds, runs of nearly the same length lead to the same times, and so to fewer
  // states.
  const external::Nanoseconds start = after / kSecond * kSecond + kReboot;
  return {.name = kNames[index],
          .text = role == CrashRole::kSetup     ? options_.setup
                  : role < CrashRole::kRecovery ? options_.run
                                                : options_.check,
          .seed = hash_of(options_.seed, index),
          .boot = index + 1,
          .booted_at = start,
          .starts_at = start,
          .seconds_left = seconds_left};
}

crash::CommandResult CrashChecker::run(const crash::Command& command,
                                       const crash::DiskState& disk) {
  crash::CommandResult result = workbench().run(command, disk);
  used_paths.merge(result.used_paths), outside_paths.merge(result.outside_paths),
      gaps.merge(result.gaps);
  return result;
}

SharedModel CrashChecker::model_of(crash::Recording recording) const {
  return std::make_shared<const crash::Model>(
      std::make_shared<const crash::Recording>(std::move(recording)),
      crash::rules_of(options_.file_system));
}

RecordedRun CrashChecker::record(crash::Command command, const crash::DiskState& disk) {
  command.is_recorded = true;
  crash::CommandResult result = run(command, disk);
  SharedModel model = model_of(std::move(result.recording));
  return {std::move(result), std::move(model)};
}

std::string CrashChecker::check(const State& state) {
  crash::Command checking = command(CrashRole::kCheck, state.time);
  checking.input = state.input;
  const crash::CommandResult result = run(checking, state.disk);
  return result.failure.empty() ? "" : failure_text(checking.name, result);
}

bool CrashChecker::accepts(const State& state) {
  const std::uint64_t key = hash_of(crash::hash_of_disk(state.disk), hash_text(state.input)) >> 1;
  std::optional<bool> passed;
  for (std::size_t slot = key % kSlots; states() < kSlots / 2; slot = (slot + 1) % kSlots) {
    std::uint64_t entry = known_[slot];
    if (entry == 0) {
      if (!passed) passed = check(state).empty();
      if (known_[slot].compare_exchange_strong(entry, key << 1 | (*passed ? 1 : 0)))
        return ++states_[0], *passed;
    }
    if (entry >> 1 == key) return (entry & 1) != 0;
  }
  return check(state).empty();
}

/// A check allows for one operation whose outcome is open, but two faults leave two. So the later
/// one may also count as complete.
std::vector<std::string> CrashChecker::inputs_of(const CrashCase& crashed) const {
  std::vector<std::string> inputs = {crashed.printed()};
  if (crashed.stage == CrashStage::kPower || crashed.stage == CrashStage::kRecovery) return inputs;
  const auto& calls = crashed.model->recording().calls;
  std::size_t next = crashed.crash.point;
  while (next < calls.size() && calls[next].printed == calls[crashed.crash.point].printed) ++next;
  inputs.push_back(crashed.printed_at(next));
  if (!starts_over || crashed.stage < CrashStage::kRerun) return inputs;

  const auto restart =
      std::ranges::find(calls, crash::DiskCall::Kind::kRestart, &crash::DiskCall::kind);
  const std::size_t start = restart == calls.end() ? 0 : restart->printed;
  for (const std::size_t point : {crashed.crash.point, next})
    inputs.emplace_back(crashed.model->recording().printed_at(point).substr(start));
  return inputs;
}

bool CrashChecker::passes(const CrashCase& crashed) {
  State state = state_of(crashed);
  if (crashed.precedes_second_run()) return state.failure.empty() && accepts(state);
  return std::ranges::any_of(inputs_of(crashed), [&](const std::string& input) {
    state.input = input;
    return accepts(state);
  });
}

CrashChecker::State CrashChecker::state_of(const CrashCase& crashed) {
  State state = {crashed.model->state(crashed.crash), crashed.printed(),
                 crashed.model->recording().ended_at};
  if (!crashed.precedes_second_run()) return state;
  const auto [result, model] = record(command(CrashRole::kSecondRun, state.time), state.disk);
  const bool loses = crashed.has_second_crash && result.failure.empty();
  const crash::Crash second = model->losing(model->end(), [&](crash::EffectId) { return loses; });
  state.second_run = {CrashStage::kPower, model, second};
  if (!result.failure.empty()) {
    state.failure = failure_text("the second run", result);
    return state;
  }
  state.input.resize(state.input.rfind('\n') + 1);  // The crash may have cut a line.
  state.input += result.output;
  state.disk = model->state(second);
  state.time = model->recording().ended_at;
  return state;
}

}  // namespace seedbed::host
