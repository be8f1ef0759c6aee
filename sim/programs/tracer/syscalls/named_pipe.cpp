// In Linux, a thread that waits in `open` already counts as a reader or writer. The tracer holds a
// stand-in for that end, and opens the pipe for the thread as soon as the other end arrives.
#include "sim/programs/tracer/syscalls/named_pipe.h"

#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "sim/programs/tracer/syscalls/go_runtime.h"

namespace seedbed::tracer {

namespace {

os::Descriptor pipe_end(const std::string& real, int mode) {
  if (mode == O_RDONLY) return os::open_own(real, O_RDONLY | O_NONBLOCK);
  const os::Descriptor reader = os::open_own(real, O_RDONLY | O_NONBLOCK);  // A writer needs one.
  return os::open_own(real, O_WRONLY | O_NONBLOCK);
}

bool has_other_end(const std::string& real, int end, int mode) {
  pollfd state = {end, 0, 0};
  if (mode == O_RDONLY) {
    int unread = 0;
    ioctl(end, FIONREAD, &unread);
    if (char byte = 0; unread == 0) return read(end, &byte, 1) != 0;
    pipe_end(real, O_WRONLY);  // A reader sees POLLHUP only after a writer has come and gone.
  }
  return poll(&state, 1, 0) == 0;
}

/// The other end must exist, unless the flags say not to wait for it.
std::int64_t open_pipe_now(Task& task, const std::string& real, Flags flags) {
  const std::int64_t result = task.execute(SYS_openat, AT_FDCWD, task.lend_string(real),
                                           flags & ~Flags{O_CREAT | O_TRUNC}, 0);
  go::check_descriptor(task, result);
  return result;
}

void complete_waiting_opens(const Task& task, const std::string& real, std::uint64_t inode,
                            int arrived_mode) {
  for (const auto& [number, other] : task.kernel.tasks()) {
    const std::shared_ptr<File> end = other->progress.file;
    if (!other->blocked || end == nullptr || other->progress.descriptor != -1) continue;
    const int flags = end->flags.value_or(0);
    if (end->inode != inode || (flags & O_ACCMODE) == arrived_mode) continue;
    other->lent = 0;
    task.kernel.wake(*other, open_pipe_now(*other, real, static_cast<Flags>(flags)));
    other->progress.file = nullptr;
  }
}

}  // namespace

std::optional<SyscallResult> open_named_pipe(Task& task, int folder, const NodePath& path,
                                             Flags flags) {
  const bool is_exclusive = (flags & O_CREAT) != 0 && (flags & O_EXCL) != 0;
  if (is_exclusive || (flags & (O_PATH | O_DIRECTORY)) != 0) return std::nullopt;
  const std::string name = path.absolute();
  if (!is_in_node(task, name)) return std::nullopt;
  struct stat status = {};
  const int follow = (flags & O_NOFOLLOW) != 0 ? AT_SYMLINK_NOFOLLOW : 0;
  if (fstatat(AT_FDCWD, name.c_str(), &status, follow) != 0 || !S_ISFIFO(status.st_mode)) {
    return std::nullopt;
  }
  // The path must be valid as it was given, which "pipe/" is not.
  if (task.execute(SYS_faccessat, folder, path.argument(), F_OK) != 0) return std::nullopt;
  const std::string real = path.target();
  if (!is_in_node(task, real)) return std::nullopt;

  const auto mode = static_cast<int>(flags & O_ACCMODE);
  const auto stand_in = std::make_shared<File>();
  if ((flags & O_NONBLOCK) == 0 && (mode == O_RDONLY || mode == O_WRONLY)) {
    const int access = mode == O_RDONLY ? R_OK : W_OK;
    if (const std::int64_t error = task.execute(SYS_access, task.lend_string(real), access)) {
      return error;
    }
    stand_in->inode = status.st_ino, stand_in->flags = static_cast<int>(flags);
    stand_in->duplicate = pipe_end(real, mode);
    if (!has_other_end(real, *stand_in->duplicate, mode)) {
      task.progress.file = stand_in;
      return Blocked{.on_signal = Blocked::OnSignal::kRestart,
                     .on_end = [&task] { task.progress.file = nullptr; },
                     .is_io = true};
    }
  }
  const std::int64_t result = open_pipe_now(task, real, flags);
  if (result >= 0) complete_waiting_opens(task, real, status.st_ino, mode);
  return result;
}

}  // namespace seedbed::tracer
