// Calls that the C library tries in almost every program, and can do without. A refusal is a gap
// only if it may matter to the program.
#include <fcntl.h>
#include <sys/syscall.h>

#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

SyscallResult sys_faccessat(Task& task, int folder, UserString name, Flags mode);

/// Linux would tell the program on which real processor it runs.
SyscallResult sys_rseq(Task& task) {
  const bool is_probe = std::exchange(task.process.may_probe_rseq, false);
  return is_probe ? Errno{ENOSYS} : decline(task, "rseq", ENOSYS);
}

/// Many containers refuse it, so passing it on would make a run depend on the host. If the thread's
/// next stop is another call instead of a new thread or process, `dispatch` records the gap.
SyscallResult sys_clone3(Task& task) {
  task.owes_clone = true;
  return Errno{ENOSYS};
}

/// A program's real and effective ids on the host are the same, so AT_EACCESS changes nothing.
SyscallResult sys_faccessat2(Task& task, int folder, UserString name, Flags mode, Flags flags) {
  if ((flags & ~Flags{AT_EACCESS | AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH}) != 0) return Errno{EINVAL};
  if ((flags & ~Flags{AT_EACCESS}) != 0) return decline(task, "faccessat2 with flags", ENOSYS);
  const SyscallResult result = sys_faccessat(task, folder, name, mode);
  if (!std::holds_alternative<Native>(result)) return result;
  return task.execute(SYS_faccessat, folder, name, mode);  // The host may lack the newer call.
}

}  // namespace seedbed::tracer
