#include "sim/programs/tracer/kernel/deadlocks.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/ptrace/memory.h"

namespace seedbed::tracer {

namespace {

struct LockWait {
  Task* waiter = nullptr;
  Task* holder = nullptr;
  LockUse use = {};  // Its lock is 0 for a join.
};

const Blocked::Futex* endless_wait_of(const Task& task) {
  const auto* const futex = task.waits_for<Blocked::Futex>();
  return futex != nullptr && task.blocked->deadline.time == os::kNever ? futex : nullptr;
}

Task* sibling_with_id(const Task& task, std::uint32_t id) {
  Task* const found = task.kernel.find_task(id);
  const bool is_real = found != nullptr && static_cast<std::uint32_t>(found->id()) == id;
  return is_real && &found->process == &task.process ? found : nullptr;
}

std::vector<LockWait> waits_of(Task& task) {
  constexpr std::uint64_t kLargestLock = 56;
  constexpr std::uint32_t kContended = 2;
  const Blocked::Futex* const futex = endless_wait_of(task);
  if (futex == nullptr) return {};
  std::vector<LockWait> waits;
  if (const auto& call = task.locks.call; call && futex->address - call->lock < kLargestLock) {
    for (const auto& [number, other] : task.kernel.tasks()) {
      // A thread takes a semaphore twice in order to wait for a signal.
      if (other.get() == &task && call->kind == LockUse::Kind::kSemaphore) continue;
      if (&other->process == &task.process &&
          std::ranges::count(other->locks.held, call->lock, &LockUse::lock) > 0)
        waits.push_back({&task, other.get(), *call});
    }
    if (!waits.empty()) return waits;
  }
  if (futex->value == kContended) {
    struct {
      std::uint32_t lock, count, owner, users;
    } mutex = {};
    read_memory(task.id(), futex->address, &mutex, sizeof mutex);
    if (Task* const owner = sibling_with_id(task, mutex.owner); owner && mutex.users > 0)
      waits.push_back({&task, owner, {.lock = futex->address}});
  } else if (!futex->is_private) {
    Task* const joined = sibling_with_id(task, futex->value);
    if (joined != nullptr && joined != &task) waits.push_back({&task, joined});
  }
  return waits;
}

bool closes_cycle(Task& from, std::vector<LockWait>& path, std::set<int>& visited) {
  for (const LockWait& wait : waits_of(from)) {
    path.push_back(wait);
    if (wait.holder == path.front().waiter) return true;
    if (visited.insert(wait.holder->number).second && closes_cycle(*wait.holder, path, visited))
      return true;
    path.pop_back();
  }
  return false;
}

/// Whether the semaphore is not known to guard a critical section, so that a timer may post it.
bool may_be_signal(const LockWait& wait) {
  const std::vector<LockUse>& held = wait.holder->locks.held;
  const auto taken = std::ranges::find(held, wait.use.lock, &LockUse::lock);
  return taken != held.end() && taken->kind == LockUse::Kind::kSemaphore &&
         !wait.holder->process.locks.critical_sections.contains(taken->context);
}

Deadlock describe_cycle(const std::vector<LockWait>& cycle) {
  constexpr std::size_t kMostFrames = 8;
  const LockCode code(cycle.front().waiter->id());
  const auto name_of = [&](std::size_t i) {
    constexpr const char* kKinds[] = {"mutex", "read-write lock", "semaphore"};
    const LockUse& use = cycle[i].use;
    if (use.lock == 0) return fmt::format("the end of thread {}", cycle[i].holder->number);
    const char* const kind = code.python ? "lock" : kKinds[static_cast<int>(use.kind)];
    for (const LoadedFile& file : code.files) {
      const std::string variable = file.symbols.variable_at(use.lock - file.bias);
      if (!variable.empty()) return fmt::format("{} `{}`", kind, variable);
    }
    return fmt::format("{} {}", kind, i + 1);
  };
  Deadlock deadlock;
  for (std::size_t i = 0; i < cycle.size(); ++i) {
    Task& task = *cycle[i].waiter;
    const auto frame = task.locks.call ? task.locks.caller : task.tracee.frame_of_call();
    const std::vector<std::string> frames = frames_of(task, code, frame, kMostFrames);
    deadlock.push_back({task.number, name_of(i), "", place_in(frames), frames});
    const std::size_t previous = (i + cycle.size() - 1) % cycle.size();
    if (cycle[previous].use.lock != 0) deadlock.back().holds = name_of(previous);
    const auto held = std::ranges::find(task.locks.held, cycle[previous].use.lock, &LockUse::lock);
    if (held != task.locks.held.end()) deadlock.back().holds += " (taken in " + held->place + ")";
  }
  return deadlock;
}

}  // namespace

void DeadlockWatch::on_wait(Task& task) {
  if (task.process.is_go || task.process.job || endless_wait_of(task) == nullptr) return;
  const auto has_it = [&](const Suspect& s) { return s.futexes.contains(task.number); };
  std::vector<LockWait> cycle;
  std::set<int> visited;
  if (std::ranges::any_of(suspects_, has_it) || !closes_cycle(task, cycle, visited)) return;
  const os::Nanoseconds patience =
      (std::ranges::any_of(cycle, may_be_signal) ? 30 : 1) * os::kSecond;
  suspects_.push_back({describe_cycle(cycle), {}, task.clocks().after(patience)});
  for (const LockWait& wait : cycle)
    suspects_.back().futexes[wait.waiter->number] = endless_wait_of(*wait.waiter)->address;
  std::ranges::stable_sort(suspects_, {}, [](const Suspect& s) { return s.deadline.time; });
}

void DeadlockWatch::on_wake(const Task& task) {
  std::erase_if(suspects_, [&](const Suspect& s) { return s.futexes.contains(task.number); });
}

std::optional<Deadlock> DeadlockWatch::take_confirmed(Kernel& kernel) {
  const auto still_waits = [&](const auto& entry) {
    const auto task = kernel.tasks().find(entry.first);
    const auto* futex = task != kernel.tasks().end() ? endless_wait_of(*task->second) : nullptr;
    return futex != nullptr && futex->address == entry.second;
  };
  std::erase_if(suspects_,
                [&](const Suspect& s) { return !std::ranges::all_of(s.futexes, still_waits); });
  if (suspects_.empty() || !kernel.clocks().has_passed(deadline())) return std::nullopt;
  return std::exchange(suspects_, {}).front().description;
}

}  // namespace seedbed::tracer
