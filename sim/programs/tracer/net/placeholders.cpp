#include "sim/programs/tracer/net/placeholders.h"

#include <sys/epoll.h>

#include <algorithm>
#include <cerrno>

#include "sim/programs/tracer/net/tcp_socket.h"

namespace seedbed::tracer {

namespace {

/// AF_UNIX charges several hundred bytes for each write, so a program that has written less than
/// this cannot have filled its buffer, and does not wait for room.
constexpr std::size_t kMayHaveBeenFull = 128;

}  // namespace

Placeholders::Placeholders(const std::string& folder)
    : listener_path_(folder + "/placeholders"),
      listener_(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)),
      epoll_(epoll_create1(EPOLL_CLOEXEC)) {
  const sockaddr_un at = os::unix_address(listener_path_);
  if (bind(*listener_, reinterpret_cast<const sockaddr*>(&at), sizeof at) != 0)
    os::fail(at.sun_path);
  if (listen(*listener_, 8) != 0) os::fail(at.sun_path);
}

void Placeholders::adopt(std::uint64_t inode, const std::shared_ptr<Socket>& socket) {
  os::Descriptor far(accept4(*listener_, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK));
  if (!far) os::fail("cannot accept the far end of a socket");
  epoll_event event = {0, {.u64 = socket->number}};  // It still reports a hangup.
  epoll_ctl(*epoll_, EPOLL_CTL_ADD, *far, &event);
  entries_[socket->number] = {inode, socket, std::move(far)};
  numbers_[inode] = socket->number;
}

std::shared_ptr<Socket> Placeholders::find(std::uint64_t inode) const {
  const auto at = numbers_.find(inode);
  return at == numbers_.end() ? nullptr : entries_.at(at->second).socket;
}

std::uint64_t Placeholders::inode_of(const Socket& socket) const {
  const auto at = entries_.find(socket.number);
  return at == entries_.end() ? 0 : at->second.inode;
}

void Placeholders::bridge(TcpSocket& socket) {
  const int far = *entries_.at(socket.number).far;
  constexpr int kBuffer = 106'496;  // The kernel doubles it. No sysctl of the host may matter.
  setsockopt(far, SOL_SOCKET, SO_SNDBUF, &kBuffer, sizeof kBuffer);
  epoll_event event = {EPOLLIN | EPOLLRDHUP | EPOLLET, {.u64 = socket.number}};
  epoll_ctl(*epoll_, EPOLL_CTL_MOD, far, &event);
  bridges_[socket.number].is_connecting = socket.is_connecting();
}

void Placeholders::remove(std::uint64_t number) {
  const Entry entry = std::move(entries_.extract(number).mapped());
  // Closing does not remove it from the epoll set while a forked child still has a duplicate.
  epoll_ctl(*epoll_, EPOLL_CTL_DEL, *entry.far, nullptr);
  numbers_.erase(entry.inode);
  entry.socket->mark_closed();
  entry.socket->release();
}

bool Placeholders::exchange() {
  if (entries_.empty()) return false;
  std::vector<epoll_event> events(entries_.size());
  int count = 0;
  while ((count = epoll_wait(*epoll_, events.data(), static_cast<int>(events.size()), 0)) < 0) {
    if (errno != EINTR) os::fail("epoll_wait");
  }
  events.resize(static_cast<std::size_t>(count));
  std::ranges::sort(events, {}, [](const epoll_event& event) { return +event.data.u64; });
  for (const epoll_event& event : events) {
    const auto bridge = bridges_.find(+event.data.u64);
    if (bridge == bridges_.end()) {
      remove(event.data.u64);
    } else {
      bridge->second.has_output = true;
      bridge->second.hangups |= event.events & (EPOLLRDHUP | EPOLLHUP | EPOLLERR);
    }
  }
  bool has_moved = false;
  for (auto at = bridges_.begin(); at != bridges_.end();) {
    has_moved |= pump(entries_.at(at->first), at->second);
    at = entries_.contains(at->first) ? std::next(at) : bridges_.erase(at);
  }
  return has_moved;
}

/// The last byte always stays unread, so that closing the far end reads as a reset.
std::size_t Placeholders::pump_output(int far, TcpSocket& socket, Bridge& bridge) {
  std::size_t moved = 0;
  while (bridge.has_output && (socket.room() != 0 || bridge.hangups != 0)) {
    const ssize_t peeked = recv(far, buffer_.data(), buffer_.size(), MSG_PEEK);
    bridge.has_output = peeked == std::ssize(buffer_);
    if (peeked <= 1) break;
    const auto size = static_cast<std::size_t>(peeked - 1);
    socket.send({&buffer_[1], size});
    recv(far, buffer_.data(), size, 0);
    moved += size;
  }
  return moved;
}

bool Placeholders::pump(Entry& entry, Bridge& bridge) {
  auto& socket = static_cast<TcpSocket&>(*entry.socket);
  const int far = *entry.far;
  bool has_moved = false;
  if (bridge.is_connecting && socket.has_peer()) {
    recv(far, buffer_.data(), 1, 0);  // The program's end reports that it is writable.
    bridge.is_connecting = false;
    has_moved = true;
  }
  if (!bridge.is_connecting) has_moved |= pump_output(far, socket, bridge) >= kMayHaveBeenFull;
  if ((bridge.hangups & EPOLLERR) != 0) socket.disconnect();  // It was closed with unread bytes.
  if ((bridge.hangups & EPOLLHUP) != 0) {  // It was closed, or both directions have ended.
    recv(far, buffer_.data(), buffer_.size(), 0);
    return remove(socket.number), has_moved;
  }
  if (std::exchange(bridge.hangups, 0) != 0) socket.shutdown(SHUT_WR);
  if (const std::string_view bytes = socket.received(); !bytes.empty()) {
    const ssize_t sent = send(far, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno == EAGAIN) return has_moved;
    socket.consume(sent < 0 ? bytes.size() : static_cast<std::size_t>(sent));
    if (socket.unread() != 0) return true;
    has_moved = true;
  }
  if (socket.was_closed_by_peer() && !std::exchange(bridge.has_ended_input, true)) {
    shutdown(far, SHUT_WR);
    has_moved = true;
  }
  if ((socket.events() & POLLERR) == 0) return has_moved;
  // After the end of the stream, the program must read that and not a reset.
  if (bridge.has_ended_input) recv(far, buffer_.data(), buffer_.size(), 0);
  return remove(socket.number), true;
}

}  // namespace seedbed::tracer
