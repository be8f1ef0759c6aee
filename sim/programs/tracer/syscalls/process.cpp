// Process ids, groups and sessions, and the exit of threads and processes.
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>

#include "sim/programs/tracer/proc/processes.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

namespace {

/// 0 stands for the caller. A zombie still has its group and session.
pid_t real_process(const Task& task, int id) {
  if (id == 0) return 0;
  if (const Task* const found = task.kernel.find_task(id)) return found->id();
  const std::optional<proc::Process> listed = proc::find_process(task, id);
  if (!listed || !listed->is_zombie()) throw Errno{ESRCH};
  return listed->real_id;
}

std::int64_t visible_result(const Task& task, std::int64_t id) {
  return id > 0 ? task.kernel.visible_id_of(static_cast<pid_t>(id)) : id;
}

/// A negative id is a process group. The kernel only looks at the caller's own children.
int real_child(const Task& task, int id) {
  if (id == -1) return id;  // This means any child, even where a group has the id 1.
  const pid_t real = task.kernel.former_id(std::abs(std::int64_t{id}));
  return real == 0 ? id : id < 0 ? -real : real;
}

Blocked wait_for_child(const Task& task) {
  return {.is_ready =
              [&process = task.process, before = task.process.children_ended] {
                return process.children_ended != before;
              },
          .on_signal = Blocked::OnSignal::kRestart,
          .is_io = true};
}

/// Returns a child whose stop or continuation the options ask for. `real` selects as in waitpid.
TracedProcess* changed_child(Task& task, int real, Flags options) {
  for (auto& [number, child] : task.kernel.processes()) {
    if (child.parent != task.process.number || !child.has_unreported_change ||
        (options & (child.is_stopped ? WSTOPPED : WCONTINUED)) == 0)
      continue;
    if (real > 0 ? real != child.id
                 : real != -1 && getpgid(child.id) != (real == 0 ? getpgid(task.id()) : -real))
      continue;
    child.has_unreported_change = (options & WNOWAIT) != 0;
    return &child;
  }
  return nullptr;
}

}  // namespace

SyscallResult sys_pidfd_open(Task& task, int id, Flags flags) {
  if (id <= 0) return Errno{EINVAL};
  return task.execute(SYS_pidfd_open, real_process(task, id), flags);
}

SyscallResult sys_getpid(Task& task) { return task.kernel.visible_id(task.process.number); }

SyscallResult sys_gettid(Task& task) { return task.kernel.visible_id(task.number); }

SyscallResult sys_getppid(Task& task) {
  const int parent = task.process.parent;
  if (task.kernel.visible_id(task.process.number) == 1) return 0;
  return task.kernel.processes().contains(parent) ? task.kernel.visible_id(parent) : 1;
}

SyscallResult sys_getpgid(Task& task, int id) {
  return visible_result(task, task.execute(SYS_getpgid, real_process(task, id)));
}

SyscallResult sys_getpgrp(Task& task) { return sys_getpgid(task, 0); }

SyscallResult sys_setpgid(Task& task, int id, int group) {
  if (group < 0) return Errno{EINVAL};
  const pid_t process = real_process(task, id);
  const pid_t real_group = task.kernel.former_id(group);
  if (group != 0 && real_group == 0) return Errno{EPERM};
  return task.execute(SYS_setpgid, process, real_group);
}

SyscallResult sys_getsid(Task& task, int id) {
  return visible_result(task, task.execute(SYS_getsid, real_process(task, id)));
}

SyscallResult sys_setsid(Task& task) { return visible_result(task, task.execute()); }

/// The tracer sends the signal of a parent's death itself, because it must know of every signal.
SyscallResult sys_prctl(Task& task, int option, long value) {
  TracedProcess& process = task.process;
  switch (option) {
    case PR_SET_DUMPABLE: return 0;  // The tracer must stay able to read the process.
    case PR_SET_PDEATHSIG:
      if (value < 0 || value >= NSIG) return Errno{EINVAL};
      if (value == SIGSTOP) not_simulated("SIGSTOP for the death of a parent");
      process.death_signal = static_cast<int>(value);
      if (!task.kernel.tasks().contains(process.parent_thread))
        process.parent_thread = process.parent;
      return 0;
    case PR_GET_PDEATHSIG:
      task.write(UserPtr<int>{static_cast<std::uintptr_t>(value)}, process.death_signal);
      return 0;
    case PR_SET_CHILD_SUBREAPER: process.is_subreaper = value != 0; return Native{};
    default: return Native{};
  }
}

SyscallResult sys_wait4(Task& task, int id, UserPtr<int> status, Flags options,
                        UserPtr<rusage> usage) {
  const std::int64_t found =
      task.execute(SYS_wait4, real_child(task, id), status, options | WNOHANG, 0);
  if (const auto* child =
          found == 0 ? changed_child(task, real_child(task, id), options) : nullptr) {
    constexpr int kContinued = 0xffff;
    task.write_if_set(status, child->is_stopped ? W_STOPCODE(SIGSTOP) : kContinued);
    task.write_if_set(usage, {});
    return task.kernel.visible_id(child->number);
  }
  if (found == 0 && (options & WNOHANG) == 0) return wait_for_child(task);
  if (found > 0) task.write_if_set(usage, {});
  return visible_result(task, found);
}

SyscallResult sys_waitid(Task& task, int kind, int id, UserPtr<siginfo_t> out, Flags options,
                         UserPtr<rusage> usage) {
  const UserPtr<siginfo_t> lent = task.lend(siginfo_t{});
  constexpr int kOfPidfd = 3;
  const int real = kind == kOfPidfd ? id : real_child(task, id);
  const std::int64_t result = task.execute(SYS_waitid, kind, real, lent, options | WNOHANG, 0);
  if (result < 0) return result;
  siginfo_t info = task.read(lent);
  const int selector = kind == kOfPidfd ? process_of_pidfd(task.id(), id).value_or(-1)
                       : kind == P_ALL  ? -1
                       : kind == P_PGID ? -real
                                        : real;
  if (const auto* child = info.si_pid == 0 ? changed_child(task, selector, options) : nullptr) {
    info.si_signo = SIGCHLD, info.si_code = child->is_stopped ? CLD_STOPPED : CLD_CONTINUED;
    info.si_pid = child->id, info.si_status = child->is_stopped ? SIGSTOP : SIGCONT;
  }
  if (info.si_pid == 0 && (options & WNOHANG) == 0) return wait_for_child(task);
  if (info.si_pid != 0) task.kernel.describe_signal(task.process, info);
  task.write_if_set(out, info);
  task.write_if_set(usage, {});
  return 0;
}

SyscallResult sys_exit_group(Task& task, int) {
  task.tracee.resume();
  task.kernel.reap_process(task.process.number);
  throw Kernel::TaskGone{};
}

SyscallResult sys_exit(Task& task, int) {
  const bool has_siblings = std::ranges::any_of(task.kernel.tasks(), [&](const auto& other) {
    return &other.second->process == &task.process && other.second.get() != &task;
  });
  if (!task.is_leader() || !has_siblings) return Native{};
  task.kernel.retire_main_thread(task);
  throw Kernel::TaskGone{};
}

}  // namespace seedbed::tracer
