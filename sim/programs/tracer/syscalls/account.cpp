// The user and the group of a process. Only a process that an image has started as root can change
// them. They do not affect what it may do with files.
#include <algorithm>

#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

namespace {

constexpr int kUnchanged = -1;

/// A process has one id of each kind, which is the effective one.
SyscallResult change_id(bool is_allowed, std::uint32_t& id, int real, int effective, int saved) {
  const auto is_same = [&](int other) {
    return other == kUnchanged || static_cast<std::uint32_t>(other) == id;
  };
  if (!is_allowed && !std::ranges::all_of(std::array{real, effective, saved}, is_same)) {
    return Errno{EPERM};
  }
  if (effective != kUnchanged) id = static_cast<std::uint32_t>(effective);
  return 0;
}

/// Tools such as setpriv retain their capabilities, and change the group after the user.
bool may_change_groups(const Task& task) {
  return task.machine().options().root.account.may_switch;
}

SyscallResult write_ids(Task& task, std::uint32_t id, std::initializer_list<UserPtr<uid_t>> outs) {
  for (const UserPtr<uid_t> out : outs) task.write(out, id);
  return 0;
}

}  // namespace

SyscallResult sys_getuid(Task& task) { return task.process.account.user; }
SyscallResult sys_getgid(Task& task) { return task.process.account.group; }

SyscallResult sys_getresuid(Task& task, UserPtr<uid_t> real, UserPtr<uid_t> effective,
                            UserPtr<uid_t> saved) {
  return write_ids(task, task.process.account.user, {real, effective, saved});
}
SyscallResult sys_getresgid(Task& task, UserPtr<uid_t> real, UserPtr<uid_t> effective,
                            UserPtr<uid_t> saved) {
  return write_ids(task, task.process.account.group, {real, effective, saved});
}

SyscallResult sys_setresuid(Task& task, int real, int effective, int saved) {
  Account& account = task.process.account;
  SyscallResult result = change_id(account.may_switch, account.user, real, effective, saved);
  if (real > 0 && saved > 0 && account.user != 0) account.may_switch = false;
  return result;
}
SyscallResult sys_setresgid(Task& task, int real, int effective, int saved) {
  return change_id(may_change_groups(task), task.process.account.group, real, effective, saved);
}

SyscallResult sys_setreuid(Task& task, int real, int effective) {
  return sys_setresuid(task, real, effective, effective);
}
SyscallResult sys_setregid(Task& task, int real, int effective) {
  return sys_setresgid(task, real, effective, effective);
}

SyscallResult sys_setuid(Task& task, int id) {
  return id == kUnchanged ? Errno{EINVAL} : sys_setresuid(task, id, id, id);
}
SyscallResult sys_setgid(Task& task, int id) {
  return id == kUnchanged ? Errno{EINVAL} : sys_setresgid(task, id, id, id);
}

SyscallResult sys_getgroups(Task&, int room) { return room < 0 ? -EINVAL : 0; }
SyscallResult sys_setgroups(Task& task) { return may_change_groups(task) ? 0 : -EPERM; }

}  // namespace seedbed::tracer
