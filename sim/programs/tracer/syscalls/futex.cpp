// Futexes. The tracer keeps the queues, so that it decides the order of the waiters.
#include <fmt/format.h>
#include <linux/futex.h>

#include <algorithm>
#include <vector>

#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

namespace {

using FutexWord = UserPtr<std::uint32_t>;

/// Returns the waiters in FIFO order. Processes share a futex if they map the same memory.
std::vector<Task*> futex_waiters(const Task& waker, const Blocked::Futex& futex) {
  std::optional<Mapping> mapping;
  const auto is_same = [&](const Task& other, const Blocked::Futex& awaited) {
    if (&other.process == &waker.process) return awaited.address == futex.address;
    if (futex.is_private || awaited.is_private) return false;
    if ((awaited.address - futex.address) % kPageSize != 0) return false;
    if (!mapping) mapping = mapping_at(waker.id(), futex.address);
    return mapping->shared && *mapping == mapping_at(other.id(), awaited.address);
  };
  std::vector<Task*> found;
  for (const auto& [number, other] : waker.kernel.tasks()) {
    const auto* awaited = other->waits_for<Blocked::Futex>();
    if (awaited == nullptr) continue;
    if ((awaited->bits & futex.bits) != 0 && is_same(*other, *awaited))
      found.push_back(other.get());
  }
  std::ranges::stable_sort(found, {}, &Task::seen_generation);
  return found;
}

std::size_t wake_futex(const Task& task, const Blocked::Futex& futex, int most) {
  std::vector<Task*> waiters = futex_waiters(task, futex);
  waiters.resize(std::min(waiters.size(), static_cast<std::size_t>(most)));
  for (Task* const waiter : waiters) task.kernel.wake(*waiter, 0);
  return waiters.size();
}

SyscallResult wait_for_futex(Task& task, const Blocked::Futex& futex, Deadline deadline) {
  if (task.read(FutexWord{futex.address}) != futex.value) return Errno{EAGAIN};
  if (task.clocks().has_passed(deadline)) return Errno{ETIMEDOUT};
  return Blocked{.deadline = deadline,
                 .result = -ETIMEDOUT,
                 .on_signal = deadline.time == os::kNever ? Blocked::OnSignal::kRestart
                                                          : Blocked::OnSignal::kFail,
                 .kind = futex};
}

/// Carries out the operation of FUTEX_WAKE_OP, and returns the result of its comparison.
bool change_futex(const Task& task, FutexWord word, std::uint32_t code) {
  auto operand = static_cast<std::uint32_t>(static_cast<std::int32_t>(code << 8) >> 20);
  const std::int32_t compared = static_cast<std::int32_t>(code << 20) >> 20;
  if ((code >> 28 & FUTEX_OP_OPARG_SHIFT) != 0) operand = 1U << (operand & 31);
  const std::uint32_t old = task.read(word);
  switch (code >> 28 & 7) {
    case FUTEX_OP_SET: task.write(word, operand); break;
    case FUTEX_OP_ADD: task.write(word, old + operand); break;
    case FUTEX_OP_OR: task.write(word, old | operand); break;
    case FUTEX_OP_ANDN: task.write(word, old & ~operand); break;
    case FUTEX_OP_XOR: task.write(word, old ^ operand); break;
    default: throw Errno{ENOSYS};
  }
  const auto value = static_cast<std::int32_t>(old);
  switch (code >> 24 & 15) {
    case FUTEX_OP_CMP_EQ: return value == compared;
    case FUTEX_OP_CMP_NE: return value != compared;
    case FUTEX_OP_CMP_LT: return value < compared;
    case FUTEX_OP_CMP_LE: return value <= compared;
    case FUTEX_OP_CMP_GT: return value > compared;
    case FUTEX_OP_CMP_GE: return value >= compared;
    default: throw Errno{ENOSYS};
  }
}

}  // namespace

/// Some operations pass a second count in place of the timeout.
SyscallResult sys_futex(Task& task, FutexWord word, Flags operation, int value,
                        UserPtr<timespec> timeout, FutexWord other_word, Flags value3) {
  const int command = static_cast<int>(operation) & FUTEX_CMD_MASK;
  const bool has_bits = command == FUTEX_WAIT_BITSET || command == FUTEX_WAKE_BITSET;
  const Blocked::Futex futex = {word.address, static_cast<std::uint32_t>(value),
                                has_bits ? value3 : ~0U, (operation & FUTEX_PRIVATE_FLAG) != 0};
  const Blocked::Futex other = {other_word.address, 0, ~0U, futex.is_private};
  const auto count = static_cast<int>(timeout.address);
  if (word.address % sizeof(std::uint32_t) != 0 || futex.bits == 0) return Errno{EINVAL};
  switch (command) {
    case FUTEX_WAIT:
      return wait_for_futex(task, futex,
                            task.clocks().after(timeout ? read_time(task, timeout) : os::kNever));
    case FUTEX_WAIT_BITSET:
      return wait_for_futex(task, futex,
                            {timeout ? read_time(task, timeout) : os::kNever,
                             (operation & FUTEX_CLOCK_REALTIME) != 0});
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET: return wake_futex(task, futex, std::max(value, 1));
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE: {
      if (value < 0 || count < 0) return Errno{EINVAL};
      if (command == FUTEX_CMP_REQUEUE && task.read(word) != value3) return Errno{EAGAIN};
      const std::size_t woken = wake_futex(task, futex, value);
      std::vector<Task*> moved = futex_waiters(task, futex);
      moved.resize(std::min(moved.size(), static_cast<std::size_t>(count)));
      for (Task* const waiter : moved)
        std::get<Blocked::Futex>(waiter->blocked->kind).address = other.address;
      return woken + moved.size();
    }
    case FUTEX_WAKE_OP: {
      const bool wakes_other = change_futex(task, other_word, value3);
      const std::size_t woken = wake_futex(task, futex, std::max(value, 1));
      return woken + (wakes_other ? wake_futex(task, other, std::max(count, 1)) : 0);
    }
    case FUTEX_UNLOCK_PI: return Native{};  // The C library probes for it, and it cannot block.
    case FUTEX_LOCK_PI:
    case FUTEX_LOCK_PI2:
    case FUTEX_TRYLOCK_PI:
    case FUTEX_WAIT_REQUEUE_PI:
    case FUTEX_CMP_REQUEUE_PI: not_simulated("a priority-inheriting futex");
    default: return Errno{ENOSYS};
  }
}

}  // namespace seedbed::tracer
