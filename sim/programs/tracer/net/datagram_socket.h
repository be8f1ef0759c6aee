// A UDP socket. A netlink socket is one that only receives what the tracer queues.
#pragma once

#include <cerrno>
#include <deque>
#include <string>

#include "sim/programs/tracer/net/socket.h"

namespace seedbed::tracer {

class DatagramSocket final : public Socket {
 public:
  static constexpr std::size_t kLargestDatagram = 65'507;
  static constexpr int kDefaultBuffer = 212'992;
  struct Arrival : ip::Datagram {
    os::Nanoseconds at = 0;  // On the network's clock.
  };

  DatagramSocket(Network& network, int domain) : Socket(network, domain, SOCK_DGRAM) {}

  os::Events events() override;
  int connect(Endpoint to) override;
  void disconnect() override;
  int shutdown(int how) override;
  void release() override;
  bool has_peer() const override { return is_connected_; }
  std::size_t unread() const override { return queue_.empty() ? 0 : queue_.front().bytes.size(); }

  /// Even a send that fails binds the socket, so call this first.
  int prepare_to_send() { return bind_any_port() == 0 ? 0 : EAGAIN; }
  /// It sets the source. With `has_more`, the bytes wait for those of the next call. A
  /// `segment_size` other than 0 splits them into several datagrams.
  int send(ip::Datagram datagram, bool has_more, std::size_t segment_size);
  /// Returns the oldest datagram, or null.
  const Arrival* peek() const { return queue_.empty() ? nullptr : &queue_.front(); }
  void pop();

  void receive(ip::Datagram datagram);
  /// No socket has received one of its datagrams.
  void on_refusal();

 private:
  std::deque<Arrival> queue_;
  std::size_t memory_ = 0;  // What Linux would charge for the queue.
  std::string corked_;
  bool is_connected_ = false;
};

}  // namespace seedbed::tracer
