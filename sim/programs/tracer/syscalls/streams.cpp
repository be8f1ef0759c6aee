#include "sim/programs/tracer/syscalls/streams.h"

#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <climits>

#include "sim/programs/tracer/syscalls/readiness.h"

namespace seedbed::tracer {

bool may_wait(Task& task, int descriptor, Flags message_flags) {
  if ((message_flags & MSG_DONTWAIT) != 0) return false;
  const bool has_waited = task.progress.is_retry && descriptor == task.progress.descriptor;
  return has_waited || (task.flags_of(descriptor) & O_NONBLOCK) == 0;
}

os::Nanoseconds stream_timeout(Task& task, int descriptor, os::Events direction) {
  if (task.file(descriptor)->kind != File::kSocket) return os::kNever;
  timeval timeout = {};
  socklen_t size = sizeof timeout;
  getsockopt(task.duplicate_of(descriptor), SOL_SOCKET,
             direction == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO, &timeout, &size);
  return os::nanoseconds(timeout) == 0 ? os::kNever : os::nanoseconds(timeout);
}

std::optional<Blocked> wait_unless_ready(Task& task, int descriptor, os::Events events,
                                         Flags message_flags) {
  if (!may_wait(task, descriptor, message_flags)) return std::nullopt;
  const int wrong_mode = events == POLLIN ? O_WRONLY : O_RDONLY;
  if ((task.flags_of(descriptor) & O_ACCMODE) == wrong_mode) return std::nullopt;
  if (WatchedFile(task, descriptor, events).events() != 0) return std::nullopt;
  return wait_for_file(task, descriptor, events, stream_timeout(task, descriptor, events));
}

SyscallResult transfer_after_close(Task& task, int descriptor, const Buffers& buffers,
                                   os::Events direction) {
  constexpr std::size_t kLongestRead = 1 << 20;
  if (auto blocked = wait_unless_ready(task, descriptor, direction, 0)) return *blocked;
  const int file = task.duplicate_of(descriptor);
  std::size_t& done = task.progress.transferred;
  if (direction == POLLIN) {
    std::string bytes(std::min(buffers.size() - done, kLongestRead), '\0');
    const ssize_t size = read(file, bytes.data(), bytes.size());
    if (size < 0) throw Errno{errno};
    return done + buffers.scatter(done, {bytes.data(), static_cast<std::size_t>(size)});
  }
  if (WatchedFile(task, descriptor, 0).events() != 0) throw Errno{EPIPE};
  const std::string bytes = buffers.gather(done, PIPE_BUF);
  const ssize_t size = task.file(descriptor)->kind == File::kSocket
                           ? send(file, bytes.data(), bytes.size(), MSG_NOSIGNAL)
                           : write(file, bytes.data(), bytes.size());
  if (size < 0) throw Errno{errno};
  done += static_cast<std::size_t>(size);
  return done == buffers.size() ? SyscallResult(done) : wait_for_file(task, descriptor, POLLOUT);
}

/// A pipe that is writable has room for PIPE_BUF bytes, so a longer write is split.
SyscallResult write_to_pipe(Task& task, int descriptor, const Buffers& buffers) {
  if (task.has_lost(descriptor)) return transfer_after_close(task, descriptor, buffers, POLLOUT);
  const bool is_output = task.file(descriptor)->inode == task.kernel.streams().output_inode();
  if (is_output || buffers.size() == 0 || !may_wait(task, descriptor, 0)) return Native{};
  if (auto blocked = wait_unless_ready(task, descriptor, POLLOUT, 0)) return *blocked;
  if (buffers.size() <= PIPE_BUF) return Native{};
  std::size_t& done = task.progress.transferred;
  const std::vector<iovec> part = buffers.slice(done, PIPE_BUF);
  const std::int64_t written =
      task.execute(SYS_writev, descriptor, task.lend(part.data(), part.size()), part.size());
  if (written < 0) throw Errno{static_cast<int>(-written)};
  done += static_cast<std::size_t>(written);
  return done == buffers.size() ? SyscallResult(done) : wait_for_file(task, descriptor, POLLOUT);
}

}  // namespace seedbed::tracer
