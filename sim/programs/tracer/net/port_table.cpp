#include "sim/programs/tracer/net/port_table.h"

#include <algorithm>
#include <cerrno>

namespace seedbed::tracer {

std::vector<Socket*> PortTable::holders(int type, std::uint16_t port) const {
  std::vector<Socket*> found;
  const auto end = sockets_.upper_bound({type, port, UINT64_MAX});
  for (auto at = sockets_.lower_bound({type, port, 0}); at != end; ++at) {
    found.push_back(at->second.get());
  }
  return found;
}

std::vector<Socket*> PortTable::all(int type) const {
  std::vector<Socket*> found;
  for (const auto& [key, socket] : sockets_) {
    if (socket->type == type) found.push_back(socket.get());
  }
  return found;
}

int PortTable::bind(Socket& socket, Endpoint address) {
  if (address.port != 0 && has_conflict(socket, address)) return EADDRINUSE;
  for (int tries = 0; address.port == 0; ++tries) {
    if (tries > kLastPort - kFirstPort) return EADDRINUSE;
    if (!is_bound(socket.type, next_port_)) address.port = next_port_;
    next_port_ = next_port_ == kLastPort ? kFirstPort : static_cast<std::uint16_t>(next_port_ + 1);
  }
  socket.local = address;
  add(socket);
  return 0;
}

bool PortTable::has_conflict(const Socket& socket, Endpoint address) const {
  return std::ranges::any_of(holders(socket.type, address.port), [&](const Socket* other) {
    const std::uint32_t held = other->local.address;
    if (other == &socket || (!covers(held, address.address) && !covers(address.address, held))) {
      return false;
    }
    const SocketOptions &own = socket.options, &theirs = other->options;
    if (own.reuse_address != 0 && theirs.reuse_address != 0 && !other->is_listening()) return false;
    return own.reuse_port == 0 || theirs.reuse_port == 0;
  });
}

Socket* PortTable::receiver(int type, Endpoint from, Endpoint to) const {
  std::vector<Socket*> best;
  int best_score = 0;
  for (Socket* const socket : holders(type, to.port)) {
    const bool is_connected = type == SOCK_DGRAM && socket->has_peer();
    if (!covers(socket->local.address, to.address) || (is_connected && socket->peer != from))
      continue;
    if (type == SOCK_STREAM && !socket->is_listening()) continue;
    const int score = (is_connected ? 4 : 0) + (is_wildcard(socket->local.address) ? 0 : 2) +
                      (socket->family == AF_INET ? 1 : 0);
    if (score > best_score) best.clear();
    if (score >= best_score) best.push_back(socket), best_score = score;
  }
  if (best.empty()) return nullptr;
  return best.back()->options.reuse_port != 0 ? best[from.port % best.size()] : best.back();
}

}  // namespace seedbed::tracer
