// Native asynchronous I/O. A request reads or writes when it is submitted, as buffered I/O does on
// Linux. If it needs a sync, it completes when the simulated disk has finished that.
#include <linux/aio_abi.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <climits>
#include <cstddef>
#include <deque>

#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/buffers.h"
#include "sim/programs/tracer/syscalls/disk.h"
#include "sim/programs/tracer/syscalls/readiness.h"

namespace seedbed::tracer {

namespace {

/// A context's handle is the address of its ring of events, which libraries read to save a call.
/// This ring says that it has an unknown format, so that they make the call.
struct AioRing {
  std::uint32_t id = 0, size = 0, head = 0, tail = 0, magic = 0, compatible_features = 0;
  std::uint32_t incompatible_features = 1, header_size = sizeof(AioRing);
};

struct AioContext {
  int process = 0;
  std::uintptr_t handle = 0;
  std::size_t capacity = 0, in_flight = 0;
  std::deque<io_event> events = {};
  bool is_destroyed = false;
};

struct AioContexts {
  std::map<std::uint32_t, std::shared_ptr<AioContext>> by_id;
  std::uint32_t last_id = 0;
};

/// As in Linux, the id comes from the ring, so a context does not survive `execve`.
auto find_aio_context(const Task& task, UserPtr<std::byte> handle) {
  auto& contexts = task.kernel.state<AioContexts>().by_id;
  std::uint32_t id = 0;
  read_memory(task.id(), handle.address, &id, sizeof id);
  const auto found = contexts.find(id);
  if (found == contexts.end() || found->second->process != task.process.number ||
      found->second->handle != handle.address) {
    throw Errno{EINVAL};
  }
  return found;
}

/// Returns null unless the request names an eventfd that counts its completion.
std::shared_ptr<File> completion_counter(Task& task, const iocb& request) {
  if ((request.aio_flags & IOCB_FLAG_RESFD) == 0) return nullptr;
  const auto descriptor = static_cast<int>(request.aio_resfd);
  std::shared_ptr<File> file = task.file(descriptor);
  if (file->kind != File::kEvents || !link_of(task.id(), descriptor).ends_with("[eventfd]")) {
    throw Errno{EINVAL};
  }
  task.duplicate_of(descriptor);
  return file;
}

void count_completion(const File& counter) {
  pollfd room = {*counter.duplicate, POLLOUT, 0};
  const std::uint64_t one = 1;
  if (poll(&room, 1, 0) == 1 && write(room.fd, &one, sizeof one) < 0)
    os::fail("write to an eventfd");
}

/// What a request has done so far, and the sync that it still needs.
struct AioOutcome {
  std::int64_t result = 0;
  std::optional<SyncScope> sync = {};
};

AioOutcome perform_aio_transfer(Task& task, const iocb& request, bool writes, bool is_vectored) {
  const auto descriptor = static_cast<int>(request.aio_fildes);
  const File::Kind kind = task.file(descriptor)->kind;
  auto flags = static_cast<Flags>(request.aio_rw_flags);
  if ((flags & ~Flags{RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_NOWAIT | RWF_APPEND}) != 0) {
    throw Errno{EOPNOTSUPP};
  }
  flags &= ~Flags{RWF_HIPRI | RWF_NOWAIT};  // The simulated disk never makes a submission wait.
  if ((task.flags_of(descriptor) & O_ACCMODE) == (writes ? O_RDONLY : O_WRONLY)) throw Errno{EBADF};
  if (task.file(descriptor)->may_block()) {
    throw decline(task, "asynchronous I/O on a pipe or socket", EINVAL);
  }
  if (request.aio_offset < 0 || request.aio_nbytes > SSIZE_MAX) throw Errno{EINVAL};
  const Buffers buffers = is_vectored
                              ? Buffers(task, UserPtr<iovec>{request.aio_buf}, request.aio_nbytes)
                              : Buffers(task, UserPtr<char>{request.aio_buf}, request.aio_nbytes);
  const auto execute = [&](std::size_t size, bool) {
    const std::vector<iovec> part = buffers.slice(0, size);
    return task.execute(writes ? SYS_pwritev2 : SYS_preadv2, descriptor,
                        task.lend(part.data(), part.size()), part.size(), request.aio_offset, 0,
                        flags);
  };
  if (!writes && kind == File::kRandom)
    return {static_cast<std::int64_t>(buffers.fill_with_random())};
  if (!writes || kind != File::kData) return {execute(buffers.size(), false)};
  AioOutcome outcome;
  const DiskWrite write = {buffers.size(), request.aio_offset, flags, &outcome.sync};
  outcome.result = std::get<std::int64_t>(write_to_disk(task, descriptor, write, execute));
  return outcome;
}

AioOutcome perform_aio_request(Task& task, const iocb& request) {
  const int command = request.aio_lio_opcode;
  switch (command) {
    case IOCB_CMD_PREAD: return perform_aio_transfer(task, request, false, false);
    case IOCB_CMD_PREADV: return perform_aio_transfer(task, request, false, true);
    case IOCB_CMD_PWRITE: return perform_aio_transfer(task, request, true, false);
    case IOCB_CMD_PWRITEV: return perform_aio_transfer(task, request, true, true);
    case IOCB_CMD_FSYNC:
    case IOCB_CMD_FDSYNC:
      if (request.aio_buf != 0 || request.aio_offset != 0 || request.aio_nbytes != 0 ||
          request.aio_rw_flags != 0) {
        throw Errno{EINVAL};
      }
      return {
          0, scope_of_sync(task, static_cast<int>(request.aio_fildes), command == IOCB_CMD_FDSYNC)};
    case IOCB_CMD_POLL: throw decline(task, "IOCB_CMD_POLL", EINVAL);
    default: throw Errno{EINVAL};
  }
}

void note_awaited(const Task& task, std::uint64_t request) {
  for (const UndoLog* disk : task.machine().disks()) {
    if (disk->observer != nullptr) disk->observer->set_in_flight(request, false);
  }
}

bool is_direct_write(Task& task, const iocb& request) {
  const File& file = *task.file(static_cast<int>(request.aio_fildes));
  return file.is_direct && file.kind == File::kData &&
         (request.aio_lio_opcode == IOCB_CMD_PWRITE || request.aio_lio_opcode == IOCB_CMD_PWRITEV);
}

void submit_aio_request(Task& task, const std::shared_ptr<AioContext>& context, UserPtr<iocb> at) {
  const iocb request = task.read(at);
  if (request.aio_reserved2 != 0) throw Errno{EINVAL};
  if (context->in_flight + context->events.size() >= context->capacity) throw Errno{EAGAIN};
  if ((task.flags_of(static_cast<int>(request.aio_fildes)) & O_PATH) != 0) throw Errno{EBADF};
  const std::shared_ptr<File> counter = completion_counter(task, request);
  task.write(at.at<std::uint32_t>(offsetof(iocb, aio_key)), 0);
  const AioOutcome outcome = perform_aio_request(task, request);
  ++context->in_flight;
  const auto complete = [context, counter,
                         event =
                             io_event{request.aio_data, at.address, outcome.result, 0}](int error) {
    --context->in_flight;
    context->events.push_back(event);
    if (error != 0) context->events.back().res = -error;
    if (counter != nullptr) count_completion(*counter);
  };
  if (outcome.sync && task.kernel.options().on_sync)
    task.kernel.begin_sync(*outcome.sync, complete);
  else complete(0);
  if (outcome.result <= 0 || !is_direct_write(task, request)) return;
  const std::size_t disk = task.file(static_cast<int>(request.aio_fildes))->disk;
  if (DiskObserver* const observer = task.machine().disks()[disk]->observer)
    observer->set_in_flight(at.address, true);
}

SyscallResult wait_for_aio(Task& task, UserPtr<std::byte> handle, long least, long most,
                           UserPtr<io_event> out, UserPtr<timespec> timeout,
                           std::optional<SignalSet> mask) {
  timespec limit = timeout ? task.read(timeout) : timespec{};
  if (limit.tv_sec < 0) limit = {};
  limit.tv_nsec = std::clamp<long>(limit.tv_nsec, 0, os::kSecond);
  const std::shared_ptr<AioContext> context = find_aio_context(task, handle)->second;
  if (least < 0 || least > most) return Errno{EINVAL};
  std::size_t& done = task.progress.transferred;
  for (; done < static_cast<std::size_t>(most) && !context->events.empty(); ++done) {
    task.write(out + done, context->events.front());
    note_awaited(task, context->events.front().obj);
    context->events.pop_front();
    task.idle_polls = 0;
  }
  const os::Nanoseconds patience = least == 0 ? 0 : timeout ? os::nanoseconds(limit) : os::kNever;
  if (done != 0 && (done >= static_cast<std::size_t>(least) || patience == 0)) return done;
  if (most == 0) return 0;
  SyscallResult result = wait_for_events(
      task, patience,
      {.is_ready = [context] { return !context->events.empty() || context->is_destroyed; },
       .mask = mask});
  return std::holds_alternative<Blocked>(result) ? result : done;
}

}  // namespace

SyscallResult sys_io_setup(Task& task, Flags requests, UserPtr<std::uintptr_t> out) {
  constexpr std::size_t kPage = 4096, kMostRequests = 65536, kMostValidRequests = 1 << 22;
  if (task.read(out) != 0 || requests == 0 || requests > kMostValidRequests) return Errno{EINVAL};
  if (requests > kMostRequests) return Errno{EAGAIN};
  const std::int64_t mapped =
      task.execute(SYS_mmap, 0, kPage, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (mapped < 0) return mapped;
  const UserPtr<AioRing> ring = {static_cast<std::uintptr_t>(mapped)};
  auto& contexts = task.kernel.state<AioContexts>();
  std::erase_if(contexts.by_id, [&](const auto& entry) {
    return !task.kernel.processes().contains(entry.second->process);
  });
  task.write(ring, {.id = ++contexts.last_id});
  task.write(out, ring.address);
  // Linux doubles the number and rounds it up to whole pages, and programs rely on the surplus.
  const std::size_t slots = os::rounded_out({0, 2 * requests + 3}, kPage / sizeof(io_event)).to;
  contexts.by_id[contexts.last_id] =
      std::make_shared<AioContext>(AioContext{task.process.number, ring.address, slots - 2});
  return 0;
}

SyscallResult sys_io_destroy(Task& task, UserPtr<std::byte> handle) {
  if (task.progress.is_retry) return 0;
  const auto found = find_aio_context(task, handle);
  const std::shared_ptr<AioContext> context = found->second;
  task.kernel.state<AioContexts>().by_id.erase(found);
  context->is_destroyed = true;
  for (const io_event& event : context->events) note_awaited(task, event.obj);
  task.execute(SYS_munmap, handle, sizeof(AioRing));
  if (context->in_flight == 0) return 0;
  return Blocked{.is_ready = [context] { return context->in_flight == 0; },
                 .on_signal = Blocked::OnSignal::kKeepWaiting,
                 .is_io = true};
}

/// An error after the first request only shortens the count that the call returns.
SyscallResult sys_io_submit(Task& task, UserPtr<std::byte> handle, long count,
                            UserPtr<std::uintptr_t> requests) {
  const std::shared_ptr<AioContext> context = find_aio_context(task, handle)->second;
  if (count < 0) return Errno{EINVAL};
  std::size_t done = 0;
  try {
    for (; done < static_cast<std::size_t>(count); ++done) {
      task.lent = 0;
      submit_aio_request(task, context, {task.read(requests + done)});
    }
  } catch (const Errno& error) {
    if (done == 0) return error;
  }
  return done;
}

/// Linux cannot cancel a request on a file either.
SyscallResult sys_io_cancel(Task& task, UserPtr<std::byte>, UserPtr<iocb> request) {
  task.read(request.at<std::uint32_t>(offsetof(iocb, aio_key)));
  return Errno{EINVAL};
}

SyscallResult sys_io_getevents(Task& task, UserPtr<std::byte> handle, long least, long most,
                               UserPtr<io_event> out, UserPtr<timespec> timeout) {
  return wait_for_aio(task, handle, least, most, out, timeout, std::nullopt);
}

SyscallResult sys_io_pgetevents(Task& task, UserPtr<std::byte> handle, long least, long most,
                                UserPtr<io_event> out, UserPtr<timespec> timeout,
                                UserPtr<iovec> mask) {
  const iovec given = mask ? task.read(mask) : iovec{};
  return wait_for_aio(task, handle, least, most, out, timeout,
                      read_wait_mask(task, UserPtr<SignalSet>::of(given.iov_base), given.iov_len));
}

}  // namespace seedbed::tracer
