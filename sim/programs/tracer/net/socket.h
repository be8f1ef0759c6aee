// What simulated sockets have in common. Their functions never block. They return 0 or an errno,
// unless they say otherwise.
#pragma once

#include <sys/socket.h>

#include <cstdint>
#include <memory>
#include <utility>

#include "sim/interfaces/packets.h"
#include "sim/programs/os/pollable.h"
#include "sim/programs/tracer/net/address.h"
#include "sim/programs/tracer/net/socket_options.h"

namespace seedbed::tracer {

class Network;
using Endpoint = ip::Endpoint;

class Socket : public os::Pollable, public std::enable_shared_from_this<Socket> {
 public:
  int bind(Endpoint address);
  /// Begins to connect to a routable address.
  virtual int connect(Endpoint to) = 0;
  /// Handles a connect to AF_UNSPEC.
  virtual void disconnect() = 0;
  virtual int shutdown(int how) = 0;
  /// The program has closed its last descriptor of the socket.
  virtual void release() = 0;

  virtual bool has_peer() const = 0;
  virtual bool is_listening() const { return false; }
  /// The result of FIONREAD.
  virtual std::size_t unread() const = 0;
  virtual void on_option_changed() {}
  int take_error() { return std::exchange(error_, 0); }
  bool is_shut_for_reading() const { return shut_for_reading_; }

  const int family, type;
  const std::uint64_t number;  // In creation order.
  Endpoint local, peer;
  SocketOptions options;
  bool is_accepted = false;
  bool has_passing_port = false;  // Its listener has let the kernel choose the port.

 protected:
  Socket(Network& network, int domain, int kind);

  /// Takes a free port unless the socket is bound.
  int bind_any_port();
  /// Returns the address from which it sends to this one.
  Endpoint source_for(Endpoint to) const;
  /// Gives up the parts of its address that the program has not chosen.
  void unbind_automatic();
  void note_shutdown(int how);
  std::uint32_t wildcard() const;

  Network& network_;
  int error_ = 0;
  bool is_bound_ = false, has_chosen_ip_ = false, has_chosen_port_ = false;
  bool shut_for_reading_ = false, shut_for_writing_ = false;
};

}  // namespace seedbed::tracer
