// The network stack of a simulated machine. It lives in the tracer, so no program ever has a real
// IP socket. A power failure destroys it, and the next one answers the old connections with resets.
//
//   network.receive(packet);
//   network.advance(now);        // Handles packets and timers. Then programs run and use sockets.
//   network.flush();
//   for (Packet& packet : network.take()) send(packet);
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/rng.h"
#include "sim/interfaces/packets.h"
#include "sim/programs/tracer/net/interfaces.h"
#include "sim/programs/tracer/net/network_failures.h"
#include "sim/programs/tracer/net/placeholders.h"
#include "sim/programs/tracer/net/port_table.h"
#include "sim/programs/tracer/net/segment_options.h"
#include "sim/programs/tracer/net/tcp_socket.h"
#include "sim/programs/tracer/net/tls_options.h"

namespace seedbed::tracer {

struct NetworkOptions {
  std::uint32_t ip = kLocalhost;
  std::uint32_t life = 1;  // It counts the boots, so that no connection number is used twice.
  std::uint64_t seed = 0;
  Probability split = {};  // That a segment with data is sent as two.
  std::string hosts = {};  // The text of /etc/hosts, for the name server.
  TlsOptions tls = {};
  SegmentOptions segments = {};
  /// The addresses of all machines. If it is empty, any beyond 127.0.0.255 may be another one's.
  std::set<std::uint32_t> machines = {};
};
/// Returns the IPv4 addresses that a text in the format of /etc/hosts names.
std::set<std::uint32_t> addresses_in(const std::string& hosts);

class Network {
 public:
  /// `folder` holds the AF_UNIX socket of the placeholders.
  Network(const std::string& folder, const NetworkOptions& options);

  // --- For the simulator. Each bool tells whether a socket has woken its waiters.

  /// Queues a packet for the next `advance`.
  void receive(ip::Packet packet) { inbox_.push_back(std::move(packet)); }
  bool advance(os::Nanoseconds now);
  /// Carries out the traffic between the machine's own sockets, unless it is delayed.
  bool deliver_local();
  /// Notices the sockets that were closed, and exchanges bytes with the bridged ones.
  bool collect();
  /// Sends what the programs have written. Call it when they are idle.
  void flush();
  std::vector<ip::Packet> take() { return std::exchange(outbox_, {}); }
  /// The time of the next timer, or kNever.
  os::Nanoseconds wakes() const {
    return std::min(next_timer(), late_.empty() ? os::kNever : late_.begin()->first);
  }

  // --- For sockets and system calls.

  os::Nanoseconds now() const { return now_; }
  std::uint32_t ip() const { return options_.ip; }
  std::vector<Interface> interfaces() const { return interfaces_of(options_.ip); }
  bool has_ethernet() const { return !is_loopback(options_.ip); }
  /// Without `eth0`, the other machines have addresses in 127.0.0.0/8 too.
  bool is_own(std::uint32_t ip) const {
    const bool is_unused = !options_.machines.empty() && !options_.machines.contains(ip);
    return ip == options_.ip || ip >> 8 == kLocalhost >> 8 || ip == kLocalhost6 ||
           ((has_ethernet() || is_unused) && is_loopback(ip));
  }
  bool has_name_for(std::uint32_t ip) const {
    return options_.hosts.find("\n" + ip_text(ip) + " ") != std::string::npos;
  }
  PortTable& ports() { return ports_; }
  Placeholders& placeholders() { return placeholders_; }
  std::size_t connections() const { return connections_.size(); }

  void post(ip::Packet packet);
  void add_connection(const ip::Segment& header, TcpSocket& socket);
  void remove_connection(const ip::Segment& header, const TcpSocket& socket);
  /// Lets the socket send what is due, and updates its timer.
  void schedule_flush(const std::shared_ptr<TcpSocket>& socket);

  std::uint64_t next_socket_number() { return ++sockets_; }
  std::uint64_t next_connection_number() { return ++last_connection_; }
  std::uint64_t draw();
  const SegmentOptions& segments() const { return options_.segments; }
  /// Returns the size of the first segment for this many bytes.
  std::size_t split(std::size_t size);

  bool provides_tls(std::uint32_t ip) const { return options_.tls.servers.contains(ip); }
  /// Returns null if the run has no stub, or the host lacks OpenSSL.
  CertificateAuthority* authority();
  std::unique_ptr<TlsSession> accept_tls(std::uint32_t ip);

  NetworkFailures failures;
  /// If it is set, it returns how long a packet with data takes between two of the own sockets.
  std::function<os::Nanoseconds()> local_delay;

 private:
  using ConnectionKey =
      std::pair<std::uint64_t, bool>;  // Its number, and whether this end opened it.
  using SocketsByNumber = std::map<std::uint64_t, std::shared_ptr<TcpSocket>>;
  struct Timer {
    os::Nanoseconds due = 0;
    std::shared_ptr<TcpSocket> socket;
  };

  os::Nanoseconds next_timer() const {
    return timers_.empty() ? os::kNever : timers_.begin()->first;
  }
  void on_packet(const ip::Segment& segment);
  void on_packet(const ip::Datagram& datagram);
  void flush(SocketsByNumber& sockets);
  void cancel_timer(const TcpSocket& socket);

  NetworkOptions options_;
  std::unique_ptr<CertificateAuthority> authority_;
  os::Nanoseconds now_ = 0;
  std::uint64_t sockets_ = 0, last_connection_ = 0, draws_ = 0;
  PortTable ports_;
  Placeholders placeholders_;
  std::map<ConnectionKey, std::shared_ptr<TcpSocket>> connections_;
  SocketsByNumber changed_local_, changed_remote_;
  std::map<std::uint64_t, Timer> timer_of_;                     // By the socket's number.
  std::set<std::pair<os::Nanoseconds, std::uint64_t>> timers_;  // The same, by time.
  std::deque<ip::Packet> inbox_;
  std::multimap<os::Nanoseconds, ip::Packet> late_;  // The local packets that are delayed.
  /// When the last of them arrives, by the ports of its source and its destination.
  std::map<std::pair<std::uint16_t, std::uint16_t>, os::Nanoseconds> last_arrivals_;
  std::vector<ip::Packet> outbox_;
};

}  // namespace seedbed::tracer
