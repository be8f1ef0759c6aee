// Applies hold_rule.h at the stops of a thread: before a system call, after one, at a lock of the C
// library, and at Go's locks and channels. preemption.cpp adds the stops between instructions.
//
// A held thread is runnable, but does not get the processor. So it stays queued, and signals and
// deadlines wait for it. SIGSTOP is a hold without a deadline. The faults and `shuffle` differ only
// in the options that they give to the rule.
#include <fmt/format.h>

#include <algorithm>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/ptrace/stepper.h"

namespace seedbed::tracer {

namespace {

/// Whether the thread is about to take one of two locks that were nested in both orders. The outer
/// one counts too, because CPython lets another thread run only after the lock at which it waited.
bool inverts_lock_order(Task& task, const LockUse& use) {
  ProcessLocks& locks = task.process.locks;
  if (use.releases || use.is_internal) return false;
  for (const LockUse& held : task.locks.held) {
    if (held.lock == use.lock || held.is_internal) continue;
    locks.nestings.emplace(held.lock, use.lock);
    if (locks.nestings.contains({use.lock, held.lock}))
      locks.inverted.insert({use.lock, held.lock});
  }
  return locks.inverted.contains(use.lock);
}

/// Those of a virtual machine are busy, and guard only its own data.
bool shares_its_locks(const TracedProcess& process) {
  return process.interpreter.empty() || process.interpreter == "python";
}

bool asks_for_locks(const SwitchOptions& options) {
  const auto is_lock = [](const std::string& name) {
    return name.starts_with("lock in ") || name.starts_with("unlock in ");
  };
  return !options.is_everywhere || (options.names && std::ranges::any_of(*options.names, is_lock));
}

}  // namespace

// --- Beginning and end

void Kernel::switch_threads(const SwitchOptions& options) {
  if (options.hold == 0) {
    // The threads that still wait may run into a deadlock, which only their calls can show.
    if (!holding_) return;
    const os::Nanoseconds hold =
        std::max(holding_->rule.options().hold, clocks_.left_until(holding_->inversion));
    holding_->ends = clocks_.after(hold + 50 * os::kMillisecond);
    return;
  }
  const std::uint64_t seed =
      hash_of(options_.seed, static_cast<std::uint64_t>(clocks_.monotonic()));
  holding_.emplace(Holding{{options, seed}});
  for (const auto& [number, task] : tasks_) set_breakpoints(*task);
  machine().network().local_delay = [this]() -> os::Nanoseconds {
    auto hold = holds_everywhere()
                    ? holding_->rule.decide({.site = "a local packet", .is_packet = true})
                    : std::nullopt;
    if (!hold) return 0;
    hold->thread = ThreadSwitch::kNoThread;
    return incidents_.switches.emplace_back(std::move(*hold)).hold;
  };
}

void Kernel::set_breakpoints(Task& task) {
  if (!holding_ || holding_->traps > Holding::kMostTraps || !may_hold(task)) return;
  if (task.process.is_go) arm_go_stops(task, holding_->rule);
  else if (shares_its_locks(task.process) || asks_for_locks(holding_->rule.options()))
    follow_locks(task);
}

void Kernel::remove_breakpoints() {
  for (const auto& [number, task] : tasks_) stop_following_locks(*task);
}

void Kernel::on_new_thread(Task& parent) {
  TracedProcess& process = parent.process;
  if (!std::exchange(process.locks.has_threads, true)) {
    const std::string stem = stem_of_module(link_of(fmt::format("/proc/{}/exe", parent.id())));
    if (is_interpreter(stem)) process.interpreter = stem;
    incidents_.has_threads |= !process.job && shares_its_locks(process);
  }
  if (!process.is_go) set_breakpoints(parent);
}

// --- The stops

bool Kernel::may_hold(const Task& task) const {
  return !task.process.job || holding_->rule.options().includes_jobs;
}

bool Kernel::holds_everywhere() const {
  return holding_ && holding_->rule.options().is_everywhere && holding_->ends.time == os::kNever;
}

void Kernel::hold(Task& task, ThreadSwitch made, const std::function<Tracee::Frame()>& frame) {
  SEEDBED_ASSERT(made.hold > 0, "a hold that is recorded has a length");
  made.thread = task.number;
  if (std::exchange(task.has_passed_call, false)) task.tracee.run_to_end_of_call();
  explain_hold(task, made, frame);
  task.held_until = clocks_.after(made.hold);
  incidents_.switches.push_back(std::move(made));
  syscalls_.on_long_call(task);
  enqueue(task);
}

bool Kernel::holds_at_call(Task& task, std::string_view side) {
  constexpr std::uint64_t kRarityOfStepsInGo = 32;  // Its locks and channels are cheaper stops.
  task.stretch.reset();
  const bool has_cloned = std::exchange(task.has_cloned, false);
  if (!holds_everywhere() || !may_hold(task)) return false;
  // A new thread has made no call, and has yet to return from that of its parent.
  const std::string call = has_cloned        ? "clone returns"
                           : task.has_called ? syscalls_.name_of(task.call.number)
                                             : "clone";
  HoldRule& rule = holding_->rule;
  HoldRule::Stop stop = {.site = fmt::format("{} {}", side, call),
                         .context = static_cast<std::uint64_t>(task.number),
                         .thread = task.number,
                         .is_in_interpreter = !task.process.interpreter.empty(),
                         .has_rival = has_runnable_task() || !held_.empty()};
  const auto made = rule.decide(stop);
  if (side == "after" && (tasks_.size() > 1 || rule.options().names)) {
    stop.rarity = task.process.is_go ? kRarityOfStepsInGo : 1;
    task.stretch = rule.stretch_after(stop);
  }
  if (made) hold(task, *made, [&] { return present_frame(task.id()); });
  return made.has_value();
}

/// The stop counts for `shuffle` in any case, so that removing a hold does not move those.
bool Kernel::is_late_at_call(Task& task, std::string_view side) {
  if (!holds_at_call(task, side)) return shuffles_at(task);
  if (task.shuffle) task.shuffle->pass(kAnyCall, 1);
  return true;
}

bool Kernel::holds_at_go_stop(Task& task) {
  if (!holding_ || holding_->ends.time != os::kNever || !task.process.locks.go_stops) return false;
  const Tracee::Frame frame = frame_before_trap(task.id());
  const std::string site = on_go_breakpoint(task, frame.next_instruction, holding_->rule);
  const auto made = site.empty() ? std::nullopt : holding_->rule.decide({site});
  if (made) hold(task, *made, [&] { return frame; });
  return made.has_value();
}

bool Kernel::on_breakpoint(Task& task, const Breakpoints::Hit& hit) {
  constexpr std::uint64_t kRarityOfInternalLock = 6;
  if (hit.interruption) return on_stop(task, *hit.interruption);
  if (hit.has_passed && task.stretch) ++task.stretch->steps;
  if (!hit.has_passed || !holding_) return true;
  if (++holding_->traps > Holding::kMostTraps) return remove_breakpoints(), true;
  HoldRule& rule = holding_->rule;
  const std::optional<LockUse> use = on_lock_breakpoint(task, hit);
  if (!use || holding_->ends.time != os::kNever) return true;
  const bool inverts = inverts_lock_order(task, *use);
  std::optional<ThreadSwitch> made =
      rule.decide({(use->releases ? "unlock in " : "lock in ") + use->place, use->context,
                   inverts            ? 0
                   : use->is_internal ? kRarityOfInternalLock
                                      : 1});
  // Further holds would keep the other thread of an inversion from arriving in time.
  if (!made || (!inverts && !rule.options().names && !clocks_.has_passed(holding_->inversion)))
    return true;
  if (inverts) {
    made->hold = std::max(made->hold, rule.options().at_inversion);
    holding_->inversion = clocks_.after(made->hold);
  }
  made->is_at_followed_lock = true;
  hold(task, *made, [&] { return task.locks.caller; });
  task.demoted_until = task.held_until.time;
  return false;
}

// --- Shuffling

/// The holds are so short that they amount to the cost of the calls: about 1 µs for each one.
std::optional<HoldRule> Kernel::rule_of_shuffle(int thread) const {
  constexpr os::Nanoseconds kLongestPerCall = 8 * os::kMicrosecond;
  if (!options_.shuffle) return std::nullopt;
  const std::uint64_t odds = std::uint64_t{2} << scramble(options_.seed) % 4;
  return HoldRule({.hold = kLongestPerCall * static_cast<os::Nanoseconds>(odds),
                   .odds = odds,
                   .is_everywhere = true,
                   .is_steady = true},
                  hash_of(options_.seed, static_cast<std::uint64_t>(thread)));
}

bool Kernel::shuffles_at(Task& task) {
  const auto made = task.shuffle ? task.shuffle->decide({kAnyCall}) : std::nullopt;
  if (made) task.held_until = clocks_.after(made->hold), enqueue(task);
  return made.has_value();
}

// --- The queue

/// A thread that was held at a lock stays behind all that were held earlier or never, as in PCT
/// (Burckhardt et al., ASPLOS 2010). Otherwise it would take back CPython's global lock before the
/// other thread has reached its own critical section.
int Kernel::take_next_task() {
  const auto rank = [this](int number) {
    const auto task = tasks_.find(number);
    return task == tasks_.end() ? 0 : task->second->demoted_until;
  };
  const auto next = holding_ ? std::ranges::min_element(queue_, {}, rank) : queue_.begin();
  const int number = *next;
  queue_.erase(next);
  return number;
}

bool Kernel::is_held(const Task& task) const {
  return task.process.is_stopped || !clocks_.has_passed(task.held_until);
}

/// Ending a turn costs more than a call. So if the next thing to happen is the end of a hold, the
/// node's clocks may run slightly ahead of the world instead. Returns whether they have.
bool Kernel::ends_short_hold() {
  constexpr os::Nanoseconds kLargestLead = 100 * os::kMicrosecond;
  os::Nanoseconds end = os::kNever;
  for (const int number : held_) {
    const auto task = tasks_.find(number);
    if (task != tasks_.end() && !task->second->process.is_stopped)
      end = std::min(end, task->second->held_until.time);
  }
  if (end > clocks_.world() + kLargestLead ||
      NodeClocks::for_world(end) > std::min(wakes(), machine().network().wakes()))
    return false;
  clocks_.charge(clocks_.left_until({end}));
  release_held_tasks();
  SEEDBED_ASSERT(has_runnable_task(), "the earliest hold must have ended");
  return true;
}

void Kernel::release_held_tasks() {
  std::vector<std::pair<os::Nanoseconds, int>> due;
  std::erase_if(held_, [&](int number) {
    const auto task = tasks_.find(number);
    if (task == tasks_.end()) return true;
    if (is_held(*task->second)) return false;
    return due.emplace_back(task->second->held_until.time, number), true;
  });
  std::ranges::sort(due);
  for (const auto& [time, number] : due) queue_.push_back(number);
}

void Kernel::set_stopped(TracedProcess& process, bool is_stopped) {
  if (std::exchange(process.is_stopped, is_stopped) == is_stopped) return;
  process.has_unreported_change = true;
  if (processes_.contains(process.parent)) ++processes_.at(process.parent).children_ended;
  ++generation_;
  release_held_tasks();
}

}  // namespace seedbed::tracer
