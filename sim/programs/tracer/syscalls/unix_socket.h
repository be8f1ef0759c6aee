// Sockets that a program has created as AF_UNIX. The kernel carries them, and the tracer keeps
// their addresses in the node's own folders.
#pragma once

#include "sim/programs/tracer/syscalls/sockets.h"

namespace seedbed::tracer::unix_socket {

SyscallResult bind(Task& task, int descriptor, UserPtr<sockaddr> name, socklen_t size);
SyscallResult connect(Task& task, int descriptor, UserPtr<sockaddr> name, socklen_t size);
SyscallResult accept(Task& task, int descriptor, UserPtr<sockaddr> out, UserPtr<socklen_t> size,
                     Flags flags);
/// Handles getsockname and getpeername.
SyscallResult get_name(Task& task, int descriptor, UserPtr<sockaddr> out, UserPtr<socklen_t> size);
SyscallResult get_option(Task& task, int level, int name, UserPtr<char> out,
                         UserPtr<socklen_t> size);
SyscallResult send(Task& task, int descriptor, const Message& message);
SyscallResult receive(Task& task, int descriptor, Message& message);

}  // namespace seedbed::tracer::unix_socket
