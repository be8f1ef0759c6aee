// Sending and receiving on simulated sockets.
#include <sys/syscall.h>

#include <algorithm>

#include "sim/programs/tracer/net/datagram_socket.h"
#include "sim/programs/tracer/net/netlink.h"
#include "sim/programs/tracer/syscalls/datagram_control.h"
#include "sim/programs/tracer/syscalls/ip_address.h"
#include "sim/programs/tracer/syscalls/readiness.h"
#include "sim/programs/tracer/syscalls/unix_socket.h"

namespace seedbed::tracer {

namespace {

// --- TCP

SyscallResult receive_from_connection(Task& task, int descriptor, TcpSocket& socket,
                                      const Message& message) {
  if ((message.flags & MSG_OOB) != 0) return Errno{socket.is_listening() ? ENOTCONN : EINVAL};
  const bool peeks = (message.flags & MSG_PEEK) != 0;
  const std::size_t size = message.buffers.size();
  std::size_t& done = task.progress.transferred;
  if (peeks) done = 0;
  const std::string_view bytes = socket.received().substr(0, size - done);
  if ((message.flags & MSG_TRUNC) == 0) message.buffers.scatter(done, bytes);
  done += bytes.size();
  if (!peeks) socket.consume(bytes.size());
  const auto low_water = static_cast<std::size_t>(socket.options.receive_low_water);
  const std::size_t enough = (message.flags & MSG_WAITALL) != 0 ? size : std::min(size, low_water);
  const bool waits = may_wait(task, descriptor, message.flags);
  if (done != 0 && (done >= enough || socket.is_at_end() || !waits)) return done;
  if (size == 0 && socket.unread() != 0) return 0;
  if (done == 0) {
    const int error = socket.receive_error();
    if (error != EAGAIN || !waits) return -error;
  }
  Blocked blocked = wait_for_file(task, descriptor, POLLIN, socket.options.receive_timeout);
  blocked.is_ready = [&socket, unread = socket.unread()] {
    return socket.unread() != unread || socket.is_at_end();
  };
  return blocked;
}

// --- UDP and netlink

SyscallResult send_datagram(Task& task, DatagramSocket& socket, const Message& message) {
  const std::size_t size = message.buffers.size();
  if (socket.family == AF_NETLINK) {
    const std::string request = message.buffers.gather(0, DatagramSocket::kLargestDatagram);
    for (std::string& reply : netlink_replies(request, task.machine().options().ip)) {
      socket.receive({{}, {}, std::move(reply)});
    }
    return size;
  }
  if (const int error = socket.prepare_to_send()) return -error;
  if (size > UINT16_MAX) return Errno{EMSGSIZE};
  if ((message.flags & MSG_OOB) != 0) return Errno{EOPNOTSUPP};
  if (!message.name && !socket.has_peer()) return Errno{EDESTADDRREQ};
  const Endpoint to = message.name ? read_destination(task, socket, message.name,
                                                      static_cast<int>(message.name_size))
                                   : socket.peer;
  if (message.name && to.port == 0) return Errno{EINVAL};
  ip::Datagram datagram = {{}, to, message.buffers.gather(0, size)};
  const std::size_t segment_size = apply_datagram_control(task, socket, message, datagram);
  const int error = socket.send(std::move(datagram), (message.flags & MSG_MORE) != 0, segment_size);
  return error != 0 ? SyscallResult(Errno{error}) : size;
}

SyscallResult receive_datagram(Task& task, int descriptor, DatagramSocket& socket,
                               Message& message) {
  if (const int error = socket.take_error()) return -error;
  const DatagramSocket::Arrival* const datagram = socket.peek();
  if (datagram == nullptr) {
    if (!may_wait(task, descriptor, message.flags)) return Errno{EAGAIN};
    if (socket.is_shut_for_reading()) return 0;
    return wait_for_file(task, descriptor, POLLIN, socket.options.receive_timeout);
  }
  const std::size_t size = datagram->bytes.size();
  const std::size_t copied = message.buffers.scatter(0, datagram->bytes);
  const std::string name = name_for(socket, datagram->from);
  task.copy_to(message.name.address, name.data(),
               std::min<std::size_t>(name.size(), message.name_size));
  message.received = {static_cast<socklen_t>(name.size()), 0, copied < size ? MSG_TRUNC : 0};
  write_datagram_control(task, socket, *datagram, message);
  task.kernel.incidents().datagram_senders.insert(datagram->from.address);
  if ((message.flags & MSG_PEEK) == 0) socket.pop();
  return (message.flags & MSG_TRUNC) != 0 ? size : copied;
}

}  // namespace

Errno broken_pipe(Task& task) {
  task.execute(SYS_tgkill, task.process.id, task.id(), SIGPIPE);
  task.kernel.notice_signals(task.process, task.id());
  return {EPIPE};
}

SyscallResult send_to_connection(Task& task, int descriptor, std::size_t size, Flags flags,
                                 const ByteSource& source) {
  TcpSocket& socket = *task.file(descriptor)->as<TcpSocket>();
  std::size_t& done = task.progress.transferred;
  if (done != 0 && (socket.events() & os::kAlwaysReported) != 0) return done;
  const int error = socket.send_error();
  if (error == EPIPE && done == 0 && (flags & MSG_NOSIGNAL) == 0) return broken_pipe(task);
  if (error != 0 && error != EAGAIN) throw Errno{error};
  if (error == 0) {
    const std::size_t most = std::min(size - done, socket.room());
    const std::string bytes = source(done, most);
    socket.send(bytes);
    done += bytes.size();
    if (done == size || bytes.size() < most) return done;
  }
  if (size == 0 && !socket.is_connecting()) return 0;
  if (!may_wait(task, descriptor, flags)) return done != 0 ? SyscallResult(done) : Errno{EAGAIN};
  return wait_for_file(task, descriptor, POLLOUT, socket.options.send_timeout);
}

SyscallResult send_message(Task& task, int descriptor, const Message& message) {
  const std::shared_ptr<File> file = task.file(descriptor);
  if (!file->simulated) return unix_socket::send(task, descriptor, message);
  if (file->socket->type == SOCK_DGRAM)
    return send_datagram(task, *file->as<DatagramSocket>(), message);
  if ((message.flags & MSG_OOB) != 0) return decline(task, "urgent data (MSG_OOB)", EOPNOTSUPP);
  if ((message.flags & MSG_FASTOPEN) != 0) return decline(task, "TCP Fast Open", EOPNOTSUPP);
  return send_to_connection(
      task, descriptor, message.buffers.size(), message.flags,
      [&](std::size_t offset, std::size_t most) { return message.buffers.gather(offset, most); });
}

SyscallResult receive_message(Task& task, int descriptor, Message& message) {
  const std::shared_ptr<File> file = task.file(descriptor);
  if (!file->simulated) return unix_socket::receive(task, descriptor, message);
  if ((message.flags & MSG_ERRQUEUE) != 0) return Errno{EAGAIN};
  if (file->socket->type == SOCK_STREAM) {
    return receive_from_connection(task, descriptor, *file->as<TcpSocket>(), message);
  }
  return receive_datagram(task, descriptor, *file->as<DatagramSocket>(), message);
}

}  // namespace seedbed::tracer
