// Converts between the addresses of simulated sockets and those that programs pass.
#pragma once

#include <string>

#include "sim/programs/tracer/net/socket.h"
#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

/// Returns AF_INET, AF_UNSPEC and so on.
int read_family(const Task& task, UserPtr<sockaddr> from, int size);
/// Reads an address for `bind`.
Endpoint read_local_address(const Task& task, const Socket& socket, UserPtr<sockaddr> from,
                            int size);
/// Reads an address to connect or send to. It fails unless the simulated network leads there.
Endpoint read_destination(const Task& task, const Socket& socket, UserPtr<sockaddr> from, int size);
/// Returns the bytes of the address in the socket's own family.
std::string name_for(const Socket& socket, Endpoint address);

}  // namespace seedbed::tracer
