// read and write, which are passed on by the kind of their file.
#include <sys/signalfd.h>
#include <sys/syscall.h>

#include "sim/programs/tracer/kernel/signal_file.h"
#include "sim/programs/tracer/syscalls/disk.h"
#include "sim/programs/tracer/syscalls/inotify.h"
#include "sim/programs/tracer/syscalls/readiness.h"
#include "sim/programs/tracer/syscalls/sdk_reports.h"
#include "sim/programs/tracer/syscalls/sockets.h"

namespace seedbed::tracer {

namespace {

SyscallResult read_timer(TimerFile& timer, const Buffers& buffers) {
  if (timer.events() == 0) return Errno{EAGAIN};
  const std::uint64_t count = std::exchange(timer.expirations, 0);
  if (std::exchange(timer.is_cancelled, false)) return Errno{ECANCELED};
  return buffers.scatter(0, {reinterpret_cast<const char*>(&count), sizeof count});
}

/// Replaces the real ids in what a signalfd returns.
SyscallResult read_signals(Task& task, const Buffers& buffers) {
  const std::int64_t size = task.execute();
  for (std::size_t at = 0; static_cast<std::int64_t>(at) < size; at += sizeof(signalfd_siginfo)) {
    signalfd_siginfo record = {};
    buffers.gather(at, sizeof record).copy(reinterpret_cast<char*>(&record), sizeof record);
    siginfo_t info = {};
    info.si_signo = static_cast<int>(record.ssi_signo), info.si_code = record.ssi_code;
    info.si_pid = static_cast<pid_t>(record.ssi_pid), info.si_uid = record.ssi_uid;
    if (info.si_code == SI_TIMER) info.si_timerid = static_cast<int>(record.ssi_tid);
    task.kernel.describe_signal(task.process, info);
    if (info.si_code == SI_TIMER) record.ssi_overrun = static_cast<std::uint32_t>(info.si_overrun);
    else record.ssi_pid = static_cast<std::uint32_t>(info.si_pid), record.ssi_uid = info.si_uid;
    record.ssi_utime = record.ssi_stime = 0;
    buffers.scatter(at, {reinterpret_cast<const char*>(&record), sizeof record});
  }
  return size;
}

/// Reads an eventfd, timerfd, signalfd or the like.
SyscallResult read_events(Task& task, int descriptor, const Buffers& buffers) {
  const std::shared_ptr<File> file = task.file(descriptor);
  TimerFile* const timer = file->as<TimerFile>();
  const bool has_signals = file->as<SignalFile>() != nullptr;
  const std::size_t least = has_signals ? sizeof(signalfd_siginfo) : sizeof(std::uint64_t);
  const bool is_epoll = file->simulated != nullptr && timer == nullptr && !has_signals;
  if (buffers.size() < least || is_epoll) return Errno{EINVAL};
  if (auto blocked = wait_unless_ready(task, descriptor, POLLIN, 0)) return *blocked;
  if (timer != nullptr) return read_timer(*timer, buffers);
  return has_signals ? read_signals(task, buffers) : inotify::read(task, file, buffers);
}

SyscallResult read_into(Task& task, int descriptor, const Buffers& buffers) {
  if (task.has_lost(descriptor) && !task.file(descriptor)->simulated)
    return transfer_after_close(task, descriptor, buffers, POLLIN);
  const std::shared_ptr<File> file = task.file(descriptor);
  if (file->before_read) file->before_read(task, descriptor);
  switch (file->kind) {
    case File::kOther:
    case File::kData: return Native{};
    case File::kRandom: return buffers.fill_with_random();
    case File::kEvents: return read_events(task, descriptor, buffers);
    case File::kSocket: {
      Message message = {buffers};
      return buffers.size() == 0 ? 0 : receive_message(task, descriptor, message);
    }
    case File::kPipe: break;
  }
  if (buffers.size() == 0) return Native{};
  task.kernel.write_stdin("");  // Input that did not fit into the pipe may fit now.
  const std::optional<Blocked> blocked = wait_unless_ready(task, descriptor, POLLIN, 0);
  return blocked ? SyscallResult(*blocked) : Native{};
}

bool must_pause_after(Task& task, int descriptor, const Buffers& buffers) {
  const File& file = *task.file(descriptor);
  return task.kernel.options().pauses_after_log_line &&
         (file.is_log || (file.reports >= Reports::kYes && file.kind != File::kData)) &&
         buffers.size() != 0 && buffers.gather(buffers.size() - 1, 1) == "\n";
}

SyscallResult write_from(Task& task, int descriptor, const Buffers& buffers,
                         std::optional<std::uint64_t> offset = {}, Flags flags = 0) {
  const File::Kind kind = task.file(descriptor)->kind;
  if (kind == File::kPipe && !offset) return write_to_pipe(task, descriptor, buffers);
  if (kind == File::kSocket && !offset) return send_message(task, descriptor, {buffers});
  if (buffers.size() != 0) touch_if_volatile(task, descriptor);
  if (!task.progress.is_retry) copy_reports(task, descriptor, buffers);
  if (must_pause_after(task, descriptor, buffers)) {
    return Blocked{.deadline = task.clocks().after(os::kMicrosecond),
                   .result = task.execute(),
                   .on_signal = Blocked::OnSignal::kKeepWaiting};
  }
  if (kind != File::kData) return Native{};
  return write_to_disk(task, descriptor, {buffers.size(), offset, flags},
                       [&](std::size_t size, bool is_last) -> SyscallResult {
                         if (size == buffers.size() && is_last) return Native{};
                         const std::vector<iovec> part = buffers.slice(0, size);
                         return task.execute(SYS_pwritev2, descriptor,
                                             task.lend(part.data(), part.size()), part.size(),
                                             offset.value_or(~0ULL), 0, flags);
                       });
}

}  // namespace

SyscallResult sys_read(Task& task, int descriptor, UserPtr<char> out, std::size_t size) {
  return read_into(task, descriptor, {task, out, size});
}

SyscallResult sys_readv(Task& task, int descriptor, UserPtr<iovec> pieces, std::size_t count) {
  task.file(descriptor);
  return read_into(task, descriptor, {task, pieces, count});
}

/// These two stop only because the kernel would return real random bytes.
SyscallResult sys_pread64(Task& task, int descriptor, UserPtr<char> out, std::size_t size,
                          off_t offset) {
  if (offset < 0 || task.file(descriptor)->kind != File::kRandom) return Native{};
  return sys_read(task, descriptor, out, size);
}

SyscallResult sys_preadv(Task& task, int descriptor, UserPtr<iovec> pieces, std::size_t count,
                         off_t offset) {
  if (offset < 0 || task.file(descriptor)->kind != File::kRandom) return Native{};
  return sys_readv(task, descriptor, pieces, count);
}

SyscallResult sys_preadv2(Task& task, int descriptor, UserPtr<iovec> pieces, std::size_t count,
                          off_t offset, off_t, Flags flags) {
  // Whether data is in the host's page cache differs between runs.
  if ((flags & RWF_NOWAIT) != 0) return Errno{EOPNOTSUPP};
  return offset == -1 ? sys_readv(task, descriptor, pieces, count)
                      : sys_preadv(task, descriptor, pieces, count, offset);
}

SyscallResult sys_write(Task& task, int descriptor, UserPtr<char> bytes, std::size_t size) {
  return write_from(task, descriptor, {task, bytes, size});
}

SyscallResult sys_writev(Task& task, int descriptor, UserPtr<iovec> pieces, std::size_t count) {
  task.file(descriptor);
  return write_from(task, descriptor, {task, pieces, count});
}

SyscallResult sys_pwrite64(Task& task, int descriptor, UserPtr<char> bytes, std::size_t size,
                           off_t offset) {
  if (offset < 0) return Errno{EINVAL};
  return write_from(task, descriptor, {task, bytes, size}, offset);
}

SyscallResult sys_pwritev(Task& task, int descriptor, UserPtr<iovec> pieces, std::size_t count,
                          off_t offset) {
  if (offset < 0) return Errno{EINVAL};
  return write_from(task, descriptor, {task, pieces, count}, offset);
}

SyscallResult sys_pwritev2(Task& task, int descriptor, UserPtr<iovec> pieces, std::size_t count,
                           off_t offset, off_t, Flags flags) {
  if (offset < -1) return Errno{EINVAL};
  // As on ext4 for a buffered write. The file systems of hosts differ.
  if ((flags & RWF_NOWAIT) != 0 && !task.file(descriptor)->may_block()) return Errno{EOPNOTSUPP};
  const auto position = offset == -1 ? std::nullopt : std::optional<std::uint64_t>(offset);
  return write_from(task, descriptor, {task, pieces, count}, position, flags);
}

}  // namespace seedbed::tracer
