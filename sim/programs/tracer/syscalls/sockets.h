// What the handlers of sockets need from each other, and what other handlers need from them.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "sim/programs/tracer/net/socket.h"
#include "sim/programs/tracer/syscalls/streams.h"

namespace seedbed::tracer {

/// Returns null for an AF_UNIX socket, and fails with ENOTSOCK for a file of another kind.
std::shared_ptr<Socket> socket_of(Task& task, int descriptor);

SyscallResult send_message(Task& task, int descriptor, const Message& message);
SyscallResult receive_message(Task& task, int descriptor, Message& message);
/// Sends over a simulated TCP connection. `source` returns at most `most` bytes from an offset on,
/// and none at its end.
using ByteSource = std::function<std::string(std::size_t offset, std::size_t most)>;
SyscallResult send_to_connection(Task& task, int descriptor, std::size_t size, Flags flags,
                                 const ByteSource& source);
/// Raises SIGPIPE in the calling thread.
Errno broken_pipe(Task& task);

/// Closes a socket with SO_LINGER, and waits until its peer has everything or the time is over.
SyscallResult close_and_linger(Task& task, int descriptor, const std::shared_ptr<Socket>& socket);
SyscallResult socket_ioctl(Task& task, File& file, Flags request, UserPtr<int> argument);
/// Answers the ioctls on network interfaces.
SyscallResult interface_ioctl(Task& task, Flags request, UserPtr<int> argument);

/// Like the kernel, this writes as many bytes of an address as fit, and reports the full size.
void write_socket_name(const Task& task, std::string_view name, UserPtr<sockaddr> out,
                       UserPtr<socklen_t> size);

template <class T>
std::string bytes_of(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

}  // namespace seedbed::tracer
