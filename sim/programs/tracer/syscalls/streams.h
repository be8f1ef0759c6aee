// Reads and writes of pipes and AF_UNIX sockets, which the kernel carries out. A thread that
// blocked there would stop its whole node, so the tracer lets a call through only when it can
// complete.
#pragma once

#include <sys/socket.h>

#include <optional>

#include "sim/programs/tracer/syscalls/buffers.h"

namespace seedbed::tracer {

/// The arguments of any call that reads, writes, sends or receives.
struct Message {
  Buffers buffers;
  Flags flags = 0;  // MSG_DONTWAIT and so on.
  /// The destination, or the room for the source.
  UserPtr<sockaddr> name = {};
  socklen_t name_size = 0;
  UserPtr<cmsghdr> control = {};
  std::size_t control_size = 0;
  /// A handler may return Native only if this is the whole of the program's call.
  bool may_be_native = true;

  /// A call that receives sets these.
  struct {
    socklen_t name_size = 0;
    std::size_t control_size = 0;
    int flags = 0;
  } received = {};
};

bool may_wait(Task& task, int descriptor, Flags message_flags);
/// Returns the wait of a call that would block until the file has these events, or nothing.
std::optional<Blocked> wait_unless_ready(Task& task, int descriptor, os::Events events,
                                         Flags message_flags);
/// Returns SO_RCVTIMEO for POLLIN or SO_SNDTIMEO for POLLOUT if this is a socket, or kNever.
os::Nanoseconds stream_timeout(Task& task, int descriptor, os::Events direction);

/// Continues a read (POLLIN) or a write (POLLOUT) whose descriptor another thread has closed. The
/// program can no longer reach the file, so the tracer transfers the bytes.
SyscallResult transfer_after_close(Task& task, int descriptor, const Buffers& buffers,
                                   os::Events direction);
SyscallResult write_to_pipe(Task& task, int descriptor, const Buffers& buffers);

}  // namespace seedbed::tracer
