// The ports that a machine's sockets have bound, with Linux's rules for sharing them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <tuple>
#include <vector>

#include "sim/programs/tracer/net/socket.h"

namespace seedbed::tracer {

class PortTable {
 public:
  /// `life` varies the first automatic port, so that a rebooted machine does not repeat them.
  explicit PortTable(std::uint32_t life)
      : next_port_(static_cast<std::uint16_t>(kFirstPort + life % 28 * 1000)) {}

  /// Sets the socket's local address. Port 0 takes a free one. Returns 0 or an errno.
  int bind(Socket& socket, Endpoint address);
  /// Adds an accepted socket, which shares the port of its listener.
  void add(Socket& socket) { sockets_[key_of(socket)] = socket.shared_from_this(); }
  void unbind(const Socket& socket) { sockets_.erase(key_of(socket)); }
  bool is_bound(int type, std::uint16_t port) const { return !holders(type, port).empty(); }
  bool has_conflict(const Socket& socket, Endpoint address) const;
  /// Returns the listener or the datagram socket that receives a packet, or null.
  Socket* receiver(int type, Endpoint from, Endpoint to) const;
  /// Returns the bound sockets of this type, ordered by port and then by creation.
  std::vector<Socket*> all(int type) const;

 private:
  static constexpr std::uint16_t kFirstPort = 32768, kLastPort = 60999;
  using Key = std::tuple<int, std::uint16_t, std::uint64_t>;

  static Key key_of(const Socket& socket) {
    return {socket.type, socket.local.port, socket.number};
  }
  std::vector<Socket*> holders(int type, std::uint16_t port) const;

  std::map<Key, std::shared_ptr<Socket>> sockets_;
  std::uint16_t next_port_;
};

}  // namespace seedbed::tracer
