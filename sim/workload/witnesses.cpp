#include "sim/workload/witnesses.h"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>
#include <vector>

namespace seedbed::detail {

bool Witnesses::Register::is_stale(kv::Value value) const {
  const auto written = written_until.find(value);
  return (written == written_until.end() ? Time{} : written->second) < last_write;
}

void Witnesses::catch_up(const History& history) {
  for (; !history.of_texts() && completions_ < history.completions(); ++completions_) {
    const History::Completed op = history.completed(completions_);
    Register& target = registers_[op.command.key];
    if (op.command.function == kv::Function::kRead) {
      const auto witness = witnesses_.find(op.command.key);
      if (witness == witnesses_.end() || op.completion != Completion::kOk) continue;
      if (op.invoked_at > witness->second && !target.is_stale(op.result)) witnesses_.erase(witness);
      continue;
    }
    if (target.pending > 0) --target.pending;
    if (op.completion == Completion::kFail) continue;
    const bool is_acknowledged = op.completion == Completion::kOk;
    Time& until = target.written_until[op.command.value];
    until = std::max(until, is_acknowledged ? op.returned_at : Time::never());
    if (!is_acknowledged) continue;
    target.last_write = std::max(target.last_write, op.invoked_at);
    std::erase_if(target.written_until,
                  [&](const auto& written) { return written.second < target.last_write; });
  }
}

void Witnesses::note_crash(const History& history, Time now) {
  if (std::exchange(last_crash_, now) == now) return;
  ++crashes_;
  catch_up(history);
  // A write in flight may be retried after the restart, so its register is a poor witness.
  std::vector<std::tuple<bool, Time, kv::Key>> candidates;
  for (const auto& [key, state] : registers_) {
    if (state.last_write > Time{}) {
      candidates.emplace_back(state.pending == 0, state.last_write, key);
    }
  }
  std::ranges::sort(candidates, std::greater{});
  for (auto& [key, since] : witnesses_) since = now;
  // Half of the keys remain writable, so that the workload still tests writes during a failover.
  const std::size_t limit = std::clamp(keys_ / 2, 1U, 16U);
  for (const auto& [is_idle, written, key] : candidates) {
    if (witnesses_.size() < limit) witnesses_.emplace(key, now);
  }
}

kv::Command Witnesses::admit(const History& history, const kv::Command& command) {
  if (command.function == kv::Function::kRead) return command;
  catch_up(history);
  if (witnesses_.contains(command.key)) return {.key = command.key};
  ++registers_[command.key].pending;
  return command;
}

bool Witnesses::is_stale(const History& history, kv::Key key, kv::Value value) {
  catch_up(history);
  return registers_[key].is_stale(value);
}

bool Witnesses::resumes_write(const History& history, kv::Key key, kv::Value value) {
  if (keys_ > 1 || is_stale(history, key, value)) return false;
  witnesses_.erase(key);
  return true;
}

}  // namespace seedbed::detail
