// The control messages that accompany a UDP datagram.
#pragma once

#include "sim/programs/tracer/net/datagram_socket.h"
#include "sim/programs/tracer/syscalls/streams.h"

namespace seedbed::tracer {

/// Sets the fields of the datagram's header from the socket's options and the control messages.
/// Returns the size of the segments into which it must be split, or 0.
std::size_t apply_datagram_control(const Task& task, const Socket& socket, const Message& message,
                                   ip::Datagram& datagram);
/// Writes the control messages that the socket's options ask for.
void write_datagram_control(const Task& task, const Socket& socket,
                            const DatagramSocket::Arrival& datagram, Message& message);

}  // namespace seedbed::tracer
