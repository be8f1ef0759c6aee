#include "sim/programs/tracer/ptrace/spin.h"

#include <algorithm>
#include <string_view>

#include "sim/base/hash.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/ptrace/registers.h"
#include "sim/programs/tracer/ptrace/stepper.h"
#include "sim/programs/tracer/ptrace/thread_state.h"

namespace seedbed::tracer {

namespace {

constexpr std::size_t kLongestCycle = 500;  // In instructions.
constexpr std::uint64_t kTrapFlag = 0x100, kResumeFlag = 0x10000;

}  // namespace

Spin::Spin(const Tracee& tracee, std::uint64_t earlier_holds) : tracee_(&tracee) {
  const Registers registers = get_registers(tracee.id());
  if (static_cast<std::int64_t>(registers.orig_rax) >= 0) return;  // A call may have to restart.
  // The steps would take a trap that is meant for the program, or stop it from ignoring them.
  const SignalSets signals = signals_of(tracee.id());
  if (((signals.pending | signals.ignored) & kTrapSignal) != 0) return;
  if ((registers.eflags & kTrapFlag) != 0) return;

  const TrapUnblocked unblocked(tracee.id());
  std::vector<State> cycle = find_cycle();
  if (cycle.empty()) return;
  const auto least = static_cast<std::size_t>(std::ranges::min_element(cycle) - cycle.begin());
  const std::size_t point = (least + hash_of(earlier_holds) % cycle.size()) % cycle.size();
  if (!follows(cycle, cycle.size() + point)) return;
  std::rotate(cycle.begin(), cycle.begin() + static_cast<std::ptrdiff_t>(point), cycle.end());
  // The registers also repeat in a finite loop that keeps its counter in memory.
  const std::uint64_t data = hash_of_data(tracee.id());
  if (follows(cycle, cycle.size()) && hash_of_data(tracee.id()) == data) cycle_ = std::move(cycle);
}

bool Spin::continues() {
  const TrapUnblocked unblocked(tracee_->id());
  return follows(cycle_, cycle_.size());
}

std::vector<Spin::State> Spin::find_cycle() {
  std::vector<State> states = {state()};
  while (states.size() <= kLongestCycle && step()) {
    const State next = state();
    if (next == states.front()) return states;
    states.push_back(next);
  }
  return {};
}

bool Spin::follows(const std::vector<State>& states, std::size_t steps) {
  for (std::size_t i = 1; i <= steps; ++i) {
    if (!step() || state() != states[i % states.size()]) return false;
  }
  return true;
}

/// Returns false unless the thread has executed one instruction.
bool Spin::step() {
  const pid_t thread = tracee_->id();
  const Instruction next = instruction_at(thread, get_registers(thread).rip);
  if (!next.is_safe) return false;
  has_paused_ |= next.is_pause;
  ptrace(PTRACE_SINGLESTEP, thread, nullptr, nullptr);
  const Stop stop = tracee_->wait();
  const int cause = stop.signal == SIGTRAP ? tracee_->signal_info().si_code : 0;
  if (cause == TRAP_TRACE || cause == TRAP_BRKPT) return true;
  interruption_ = stop;
  return false;
}

Spin::State Spin::state() const {
  Registers general = get_registers(tracee_->id());
  general.eflags &= ~(kTrapFlag | kResumeFlag);
  general.orig_rax = kNoCall;
  user_fpregs_struct floating = {};
  ptrace(PTRACE_GETFPREGS, tracee_->id(), nullptr, &floating);
  const auto hash = [](const auto& value) {
    return hash_text(std::string_view(reinterpret_cast<const char*>(&value), sizeof value));
  };
  return {general.rip, hash_of(hash(general), hash(floating.st_space), hash(floating.xmm_space))};
}

}  // namespace seedbed::tracer
