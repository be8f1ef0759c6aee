#include "sim/programs/crashes/checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <sstream>

#include "sim/base/hash.h"
#include "sim/programs/crashes/check_inputs.h"
#include "sim/programs/tracer/environment.h"

namespace seedbed::crashes {

std::string failure_text(std::string_view who, const crash::CommandResult& result) {
  constexpr std::size_t kMostLines = 30, kLongestLine = 400;
  std::deque<std::string> lines;
  std::istringstream text(result.output + "\n" + result.errors);
  for (std::string line; std::getline(text, line);) {
    if (line.find_first_not_of(" \t\r") == line.npos || tracer::is_from_us(line)) continue;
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

crash::Command CrashChecker::command(CrashRole role, os::Nanoseconds after) const {
  using os::kSecond;
  constexpr const char* kNames[] = {"the setup", "the run", "the second run", "the check",
                                    "the check"};
  constexpr os::Nanoseconds kReboot = 30 * kSecond;
  const auto index = static_cast<std::uint32_t>(role);
  // With whole seconds, runs of nearly the same length lead to the same times, and so to fewer
  // states.
  const os::Nanoseconds start = after / kSecond * kSecond + kReboot;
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
  used_paths.merge(result.used_paths), gaps.merge(result.gaps);
  outside_paths.insert(result.outside_paths.begin(), result.outside_paths.end());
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

bool CrashChecker::passes(const CrashCase& crashed) {
  State state = state_of(crashed);
  if (!state.failure.empty()) return false;
  const CrashCase& last = state.second_run ? *state.second_run : crashed;
  return std::ranges::any_of(check_inputs_of(last, traits), [&](const std::string& input) {
    state.input = input;
    return accepts(state);
  });
}

CrashChecker::State CrashChecker::state_of(const CrashCase& crashed) {
  State state = {crashed.model->state(crashed.crash), crashed.printed(),
                 crashed.model->recording().ended_at};
  if (!crashed.precedes_second_run()) return state;
  const auto [result, model] = record(command(CrashRole::kSecondRun, state.time), state.disk);
  CrashCase& second = state.second_run.emplace(crashed);
  second.earlier = std::make_shared<const CrashCase>(crashed);
  second.model = model, second.crash = {model->end()};
  if (!result.failure.empty() && result.failure != traits.refusal) {
    state.failure = failure_text("the second run", result);
    return state;
  }
  return {model->state({model->end()}), second.printed(), model->recording().ended_at, "",
          state.second_run};
}

}  // namespace seedbed::crashes
