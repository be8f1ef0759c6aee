#include "sim/host/crashes/checker.h"

#include <fmt/format.h>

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

std::pair<crash::CommandResult, std::shared_ptr<const crash::Model>> CrashChecker::record(
    crash::Command command, const external::DiskImage& disk) const {
  command.is_recorded = true;
  crash::CommandResult result = crash::run_command(command, disk);
  auto model = std::make_shared<const crash::Model>(
      std::make_shared<const crash::Recording>(std::move(result.recording)),
      crash::rules_of(options_.file_system));
  return {std::move(result), std::move(model)};
}

std::string CrashChecker::check(const external::DiskImage& disk, std::string_view input) const {
  crash::Command checking = command(options_.check);
  checking.input = input;
  const crash::CommandResult result = crash::run_command(checking, disk);
  return result.failure.empty() ? "" : failure_text("the check", result);
}

bool CrashChecker::passes(const external::DiskImage& disk, std::string_view input) {
  const std::uint64_t key = hash_of(crash::hash_of_image(disk), hash_text(input)) >> 1;
  std::optional<bool> passed;
  for (std::size_t slot = key % kSlots; states() < kSlots / 2; slot = (slot + 1) % kSlots) {
    std::uint64_t entry = known_[slot];
    if (entry == 0) {
      if (!passed) passed = check(disk, input).empty();
      if (known_[slot].compare_exchange_strong(entry, key << 1 | (*passed ? 1 : 0)))
        return ++states_[0], *passed;
    }
    if (entry >> 1 == key) return (entry & 1) != 0;
  }
  return check(disk, input).empty();
}

bool CrashChecker::passes(const CrashCase& crashed) {
  const State state = state_of(crashed);
  return state.failure.empty() && passes(state.disk, state.input);
}

CrashChecker::State CrashChecker::state_of(const CrashCase& crashed) const {
  State state = {crashed.model->image(crashed.crash), std::string(crashed.printed())};
  if (crashed.stage != CrashStage::kRerun) return state;
  crash::Command again = command(options_.run);
  ++again.seed;
  const auto [result, model] = record(again, state.disk);
  if (!result.failure.empty()) {
    state.failure = failure_text("the second run", result);
    return state;
  }
  state.input.resize(state.input.rfind('\n') + 1);  // The crash may have cut a line.
  state.input += result.output;
  state.disk = model->image(
      model->losing(model->end(), [&](crash::EffectId) { return crashed.has_second_crash; }));
  return state;
}

}  // namespace seedbed::host
