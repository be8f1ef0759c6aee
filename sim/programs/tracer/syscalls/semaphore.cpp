// System V semaphores, with the default limits of Linux.
#include <sys/sem.h>

#include <algorithm>

#include "sim/programs/tracer/syscalls/ipc.h"

namespace seedbed::tracer {

namespace {

constexpr int kLargestSemaphoreValue = 32767;

struct Semaphore {
  int value = 0;
  int last_process = 0;
  std::map<int, int> adjustments;  // What SEM_UNDO adds when a process exits, by its number.
};

struct SemaphoreSet : IpcObject {
  Semaphore& at(int index) {
    if (index < 0 || index >= std::ssize(semaphores)) throw Errno{EINVAL};
    return semaphores[static_cast<std::size_t>(index)];
  }

  std::vector<Semaphore> semaphores;
  std::vector<int> adjusting;  // The processes that have used SEM_UNDO.
  time_t operated = 0;
};

IpcTable<SemaphoreSet>& semaphore_sets(const Task& task) {
  return task.kernel.state<IpcTable<SemaphoreSet>>();
}

/// Identifies a wait for a semaphore to become zero, or to increase.
int semaphore_obstacle(int index, bool is_for_zero) { return 2 * index + (is_for_zero ? 1 : 0); }

/// The adjustments of a process are applied when the set is first needed after its exit.
void undo_exited_processes(Kernel& kernel, SemaphoreSet& set) {
  std::erase_if(set.adjusting, [&](int process) {
    if (kernel.processes().contains(process)) return false;
    for (Semaphore& semaphore : set.semaphores) {
      const auto adjustment = semaphore.adjustments.extract(process);
      if (!adjustment || adjustment.mapped() == 0) continue;
      semaphore.value =
          std::clamp(semaphore.value + adjustment.mapped(), 0, kLargestSemaphoreValue);
      semaphore.last_process = kernel.visible_id(process);
    }
    return true;
  });
}

SemaphoreSet& semaphore_set(const Task& task, int id) {
  SemaphoreSet& set = semaphore_sets(task).at(id);
  undo_exited_processes(task.kernel, set);
  if (!task.progress.is_retry) set.serve();  // A call that is retried is the oldest waiting one.
  return set;
}

/// Performs all operations, or none.
std::optional<std::int64_t> operate_on(SemaphoreSet& set, const std::vector<sembuf>& operations,
                                       IpcCall& call) {
  const int process = call.task->process.number;
  std::map<int, Semaphore> changed;
  for (const sembuf& operation : operations) {
    const int index = operation.sem_num;
    Semaphore& semaphore = changed.try_emplace(index, set.at(index)).first->second;
    semaphore.value += operation.sem_op;
    if (operation.sem_op == 0 ? semaphore.value != 0 : semaphore.value < 0) {
      if ((operation.sem_flg & IPC_NOWAIT) != 0) return -EAGAIN;
      call.obstacle = semaphore_obstacle(index, operation.sem_op == 0);
      return std::nullopt;
    }
    if (semaphore.value > kLargestSemaphoreValue) return -ERANGE;
    semaphore.last_process = call.task->kernel.visible_id(process);
    if ((operation.sem_flg & SEM_UNDO) == 0) continue;
    const int adjustment = semaphore.adjustments[process] -= operation.sem_op;
    if (adjustment < -kLargestSemaphoreValue - 1 || adjustment > kLargestSemaphoreValue) {
      return -ERANGE;
    }
    if (std::ranges::count(set.adjusting, process) == 0) set.adjusting.push_back(process);
  }
  for (auto& [index, semaphore] : changed) set.at(index) = std::move(semaphore);
  set.operated = ipc_time(*call.task);
  return 0;
}

SyscallResult set_semaphores(const Task& task, SemaphoreSet& set, int first,
                             const std::vector<int>& values) {
  for (const int value : values) {
    if (value < 0 || value > kLargestSemaphoreValue) return Errno{ERANGE};
  }
  set.at(first);
  set.require(IpcObject::kWrite);
  for (const int value : values) {
    set.at(first++) = {value, task.kernel.visible_id(task.process.number), {}};
  }
  set.changed = ipc_time(task);
  set.serve();
  return 0;
}

SyscallResult query_semaphores(const Task& task, SemaphoreSet& set, int index, int command,
                               std::uintptr_t out) {
  set.require(IpcObject::kRead);
  if (command == IPC_STAT) {
    semid_ds status = {};
    status.sem_perm = set.permissions, status.sem_nsems = set.semaphores.size();
    status.sem_otime = set.operated, status.sem_ctime = set.changed;
    return task.write(UserPtr<semid_ds>{out}, status), 0;
  }
  if (command == GETALL) {
    std::vector<std::uint16_t> values(set.semaphores.size());
    std::ranges::transform(set.semaphores, values.begin(), [](const Semaphore& semaphore) {
      return static_cast<std::uint16_t>(semaphore.value);
    });
    return task.copy_to(out, values.data(), values.size() * sizeof values[0]), 0;
  }
  const Semaphore& semaphore = set.at(index);
  if (command == GETVAL) return semaphore.value;
  if (command == GETPID) return semaphore.last_process;
  return set.count_waiting_for(semaphore_obstacle(index, command == GETZCNT));
}

}  // namespace

SyscallResult sys_semget(Task& task, int key, int count, Flags flags) {
  constexpr int kMostSemaphores = 32000;
  if (count < 0 || count > kMostSemaphores) return Errno{EINVAL};
  return semaphore_sets(task).get(task, key, flags, [&](SemaphoreSet& set, bool is_new) {
    if (is_new ? count == 0 : count > std::ssize(set.semaphores)) throw Errno{EINVAL};
    if (is_new) set.semaphores.resize(static_cast<std::size_t>(count));
  });
}

SyscallResult sys_semtimedop(Task& task, int id, UserPtr<sembuf> given, Flags count,
                             UserPtr<timespec> timeout) {
  constexpr unsigned kMostOperations = 500;
  if (count == 0 || count > kMostOperations) return Errno{count == 0 ? EINVAL : E2BIG};
  const std::vector<sembuf> operations = task.read(given, count);
  const Deadline deadline = task.deadline_after(timeout ? read_time(task, timeout) : os::kNever);
  SemaphoreSet& set = semaphore_set(task, id);
  bool alters = false;
  for (const sembuf& operation : operations) {
    if (operation.sem_num >= set.semaphores.size()) return Errno{EFBIG};
    alters |= operation.sem_op != 0;
  }
  set.require(alters ? IpcObject::kWrite : IpcObject::kRead);
  const auto has_exit_to_undo = [&kernel = task.kernel, &set] {
    return std::ranges::any_of(set.adjusting,
                               [&](int process) { return !kernel.processes().contains(process); });
  };
  return set.perform(
      {&task, [&set, operations](IpcCall& call) { return operate_on(set, operations, call); }},
      {.deadline = deadline, .result = -EAGAIN, .is_ready = has_exit_to_undo});
}

SyscallResult sys_semop(Task& task, int id, UserPtr<sembuf> given, Flags count) {
  return sys_semtimedop(task, id, given, count, {});
}

SyscallResult sys_semctl(Task& task, int id, int index, int command, std::size_t argument) {
  if (command == IPC_INFO || command == SEM_INFO || command == SEM_STAT) {
    return decline(task, "listing System V semaphores", EINVAL);
  }
  SemaphoreSet& set = semaphore_set(task, id);
  switch (command) {
    case IPC_RMID: return semaphore_sets(task).remove(id), 0;
    case IPC_SET:
      return set.set_permissions(task, task.read(UserPtr<semid_ds>{argument}).sem_perm), 0;
    case SETVAL: return set_semaphores(task, set, index, {static_cast<int>(argument)});
    case SETALL: {
      const auto values = task.read(UserPtr<std::uint16_t>{argument}, set.semaphores.size());
      return set_semaphores(task, set, 0, {values.begin(), values.end()});
    }
    case IPC_STAT:
    case GETALL:
    case GETVAL:
    case GETPID:
    case GETNCNT:
    case GETZCNT: return query_semaphores(task, set, index, command, argument);
    default: return Errno{EINVAL};
  }
}

}  // namespace seedbed::tracer
