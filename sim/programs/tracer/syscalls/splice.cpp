// sendfile, copy_file_range, splice, tee and vmsplice. The tracer itself moves the bytes from and
// to a simulated connection.
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <climits>

#include "sim/programs/tracer/syscalls/disk.h"
#include "sim/programs/tracer/syscalls/readiness.h"
#include "sim/programs/tracer/syscalls/sockets.h"

namespace seedbed::tracer {

namespace {

/// What a writable AF_UNIX socket takes without blocking, and what one call writes to the disk.
constexpr std::size_t kUnixRoom = 32 << 10, kLongestCopy = 1 << 20;

std::size_t bytes_in_pipe(Task& task, int descriptor) {
  int count = 0;
  ioctl(task.duplicate_of(descriptor), FIONREAD, &count);
  return static_cast<std::size_t>(count);
}

/// Returns how many bytes a writable pipe or socket takes without blocking.
std::size_t room_in(Task& task, int descriptor) {
  if (task.file(descriptor)->kind != File::kPipe) return kUnixRoom;
  if (bytes_in_pipe(task, descriptor) != 0) return PIPE_BUF;
  return static_cast<std::size_t>(fcntl(task.duplicate_of(descriptor), F_GETPIPE_SZ));
}

/// The disk must know the size of a write beforehand, so the rest of the source limits it.
std::size_t bytes_to_copy(Task& task, int from, UserPtr<off_t> offset, std::size_t size) {
  struct stat status = {};
  fstat(task.duplicate_of(from), &status);
  const off_t position = offset ? task.read(offset) : lseek(task.duplicate_of(from), 0, SEEK_CUR);
  if (!S_ISREG(status.st_mode)) return std::min(size, kLongestCopy);
  return std::min({size, kLongestCopy,
                   static_cast<std::size_t>(std::max<off_t>(0, status.st_size - position))});
}

/// Returns a source that reads a real file, at `*offset` if that is given.
ByteSource file_source(Task& task, int descriptor, UserPtr<off_t> offset) {
  return [&task, file = task.duplicate_of(descriptor), offset](std::size_t, std::size_t most) {
    std::string bytes(most, '\0');
    const ssize_t size = offset ? pread(file, bytes.data(), most, task.read(offset))
                                : read(file, bytes.data(), most);
    if (size < 0) throw Errno{errno == EISDIR ? EINVAL : errno};
    if (offset) task.write(offset, task.read(offset) + size);
    bytes.resize(static_cast<std::size_t>(size));
    return bytes;
  };
}

/// Returns the result of a call that cannot proceed before this end has the events, or nothing.
std::optional<SyscallResult> unless_ready(Task& task, int descriptor, os::Events events,
                                          bool waits) {
  if (!task.file(descriptor)->may_block()) return std::nullopt;
  if (WatchedFile(task, descriptor, events).events() != 0) return std::nullopt;
  if (!waits || !may_wait(task, descriptor, 0)) return Errno{EAGAIN};
  return wait_for_file(task, descriptor, events);
}

SyscallResult connection_to_pipe(Task& task, TcpSocket& socket, int pipe, std::size_t size) {
  if ((WatchedFile(task, pipe, POLLOUT).events() & POLLERR) != 0) return broken_pipe(task);
  const std::string_view bytes = socket.received().substr(0, std::min(size, room_in(task, pipe)));
  if (bytes.empty()) return -socket.receive_error();
  const ssize_t written = write(task.duplicate_of(pipe), bytes.data(), bytes.size());
  if (written < 0) return Errno{errno};
  socket.consume(static_cast<std::size_t>(written));
  return written;
}

}  // namespace

SyscallResult sys_sendfile(Task& task, int to, int from, UserPtr<off_t> offset, std::size_t size) {
  const std::shared_ptr<File> source = task.file(from), target = task.file(to);
  if ((task.flags_of(to) & O_ACCMODE) == O_RDONLY) return Errno{EBADF};
  if ((task.flags_of(from) & O_ACCMODE) == O_WRONLY) return Errno{EBADF};
  if (source->may_block()) return Errno{offset ? ESPIPE : EINVAL};
  if (source->kind == File::kRandom) return decline(task, "sendfile from /dev/urandom", EINVAL);
  if (target->reports == Reports::kYes) return Errno{EINVAL};  // The tracer must see the bytes.
  const auto execute = [&](std::size_t most, bool) {
    return task.execute(SYS_sendfile, to, from, offset, std::min(size, most));
  };
  touch_if_volatile(task, to);
  if (target->kind == File::kData)
    return write_to_disk(task, to, {bytes_to_copy(task, from, offset, size)}, execute);
  if (target->as<TcpSocket>() != nullptr) {
    return send_to_connection(task, to, size, 0, file_source(task, from, offset));
  }
  if (target->simulated) return decline(task, "sendfile to a UDP socket", EINVAL);
  if (!target->may_block() || !may_wait(task, to, 0)) return Native{};
  if (auto result = unless_ready(task, to, POLLOUT, true)) return *result;
  return execute(room_in(task, to), true);
}

/// As between two file systems, it fails with EXDEV unless both files are on the node's disk.
SyscallResult sys_copy_file_range(Task& task, int from, UserPtr<off_t> from_offset, int to,
                                  UserPtr<off_t> to_offset, std::size_t size, Flags flags) {
  const auto execute = [&](std::size_t most, bool) {
    return task.execute(SYS_copy_file_range, from, from_offset, to, to_offset, most, flags);
  };
  if (const std::int64_t error = execute(0, true); error != 0 && error != -EXDEV) return error;
  if (task.file(from)->kind != File::kData || task.file(to)->kind != File::kData)
    return Errno{EXDEV};
  DiskWrite write = {bytes_to_copy(task, from, from_offset, size)};
  if (to_offset) write.offset = task.read(to_offset);
  return write_to_disk(task, to, write, execute);
}

SyscallResult sys_splice(Task& task, int from, UserPtr<off_t> from_offset, int to,
                         UserPtr<off_t> to_offset, std::size_t size, Flags flags) {
  if (size == 0) return 0;
  const std::shared_ptr<File> source = task.file(from), target = task.file(to);
  if (source->kind != File::kPipe && target->kind != File::kPipe) return Errno{EINVAL};
  if (target->reports == Reports::kYes) return Errno{EINVAL};
  if ((from_offset && source->kind == File::kPipe) || (to_offset && target->kind == File::kPipe)) {
    return Errno{ESPIPE};
  }
  for (const File* const end : {source.get(), target.get()}) {
    const bool is_other = end->simulated && end->as<TcpSocket>() == nullptr;
    if (is_other || end->kind == File::kRandom) return decline(task, "splice on this file", EINVAL);
  }
  if ((from_offset && source->may_block()) || (to_offset && target->may_block()))
    return Errno{EINVAL};
  const bool waits = (flags & SPLICE_F_NONBLOCK) == 0;
  if (auto result = unless_ready(task, from, POLLIN, waits || source->kind != File::kPipe))
    return *result;
  if (auto result = unless_ready(task, to, POLLOUT, waits || target->kind != File::kPipe))
    return *result;
  if (TcpSocket* const socket = source->as<TcpSocket>())
    return connection_to_pipe(task, *socket, to, size);
  if (source->kind == File::kPipe) size = std::min(size, bytes_in_pipe(task, from));
  if (size == 0) return 0;
  if (target->simulated)
    return send_to_connection(task, to, size, MSG_DONTWAIT, file_source(task, from, {}));
  const auto execute = [&](std::size_t most, bool) {
    return task.execute(SYS_splice, from, from_offset, to, to_offset, std::min(size, most),
                        flags | SPLICE_F_NONBLOCK);
  };
  if (target->kind != File::kData)
    return execute(target->kind == File::kSocket ? kUnixRoom : size, true);
  DiskWrite write = {size};
  if (to_offset) write.offset = task.read(to_offset);
  return write_to_disk(task, to, write, execute);
}

SyscallResult sys_tee(Task& task, int from, int to, std::size_t size, Flags flags) {
  const std::int64_t result = task.execute(SYS_tee, from, to, size, flags | SPLICE_F_NONBLOCK);
  if (result != -EAGAIN) return result;
  const bool waits = (flags & SPLICE_F_NONBLOCK) == 0;
  if (auto wait = unless_ready(task, from, POLLIN, waits)) return *wait;
  return unless_ready(task, to, POLLOUT, waits).value_or(result);
}

SyscallResult sys_vmsplice(Task& task, int pipe, UserPtr<iovec> pieces, std::size_t count,
                           Flags flags) {
  const std::int64_t result =
      task.execute(SYS_vmsplice, pipe, pieces, count, flags | SPLICE_F_NONBLOCK);
  if (result != -EAGAIN || (flags & SPLICE_F_NONBLOCK) != 0) return result;
  return wait_for_file(task, pipe,
                       (task.flags_of(pipe) & O_ACCMODE) == O_RDONLY ? POLLIN : POLLOUT);
}

}  // namespace seedbed::tracer
