#include "sim/programs/tracer/net/network.h"

#include <arpa/inet.h>

#include <sstream>

#include "sim/base/hash.h"
#include "sim/base/os/errors.h"
#include "sim/programs/tracer/net/datagram_socket.h"
#include "sim/programs/tracer/net/name_server.h"

namespace seedbed::tracer {

std::set<std::uint32_t> addresses_in(const std::string& hosts) {
  std::set<std::uint32_t> addresses;
  std::istringstream words(hosts);
  for (std::string word; words >> word;) {
    if (in_addr address = {}; inet_pton(AF_INET, word.c_str(), &address) == 1)
      addresses.insert(ntohl(address.s_addr));
  }
  return addresses;
}

Network::Network(const std::string& folder, const NetworkOptions& options)
    : options_(options),
      last_connection_(std::uint64_t{options.ip & 0xffff} << 48 |
                       std::uint64_t{options.life & 0xffff} << 32 |
                       std::uint64_t{options.ip >> 16 & 0xff} << 24),
      ports_(options.life),
      placeholders_(folder) {}

std::uint64_t Network::draw() { return hash_of(options_.seed, options_.life, ++draws_); }

std::size_t Network::split(std::size_t size) {
  const std::uint64_t bits = draw();
  return size > 1 && decide(bits, options_.split) ? 1 + scale(scramble(bits), size - 1) : size;
}

CertificateAuthority* Network::authority() {
  if (!authority_ && !options_.tls.servers.empty())
    authority_ = make_authority(options_.tls.authority);
  return authority_.get();
}

std::unique_ptr<TlsSession> Network::accept_tls(std::uint32_t ip) {
  if (authority() == nullptr) throw os::NotSimulated("calls a stub over TLS, which needs libssl3");
  return authority_->accept(options_.tls.servers.at(ip), draw());
}

// --- Turns

bool Network::advance(os::Nanoseconds now) {
  const std::uint64_t wakes_before = os::Pollable::latest_wake();
  now_ = now;
  while (!late_.empty() && late_.begin()->first <= now)
    inbox_.push_back(std::move(late_.extract(late_.begin()).mapped()));
  std::erase_if(last_arrivals_, [now](const auto& entry) { return entry.second <= now; });
  deliver_local();
  while (next_timer() <= now) {
    const std::shared_ptr<TcpSocket> socket = timer_of_.at(timers_.begin()->second).socket;
    cancel_timer(*socket);
    socket->expire();
  }
  deliver_local();
  return os::Pollable::latest_wake() != wakes_before;
}

bool Network::deliver_local() {
  const std::uint64_t wakes_before = os::Pollable::latest_wake();
  for (flush(changed_local_); !inbox_.empty(); flush(changed_local_)) {
    const ip::Packet packet = std::move(inbox_.front());
    inbox_.pop_front();
    std::visit([this](const auto& content) { on_packet(content); }, packet);
  }
  return os::Pollable::latest_wake() != wakes_before;
}

bool Network::collect() {
  const std::uint64_t wakes_before = os::Pollable::latest_wake();
  const bool has_moved = placeholders_.exchange();
  deliver_local();
  return has_moved || os::Pollable::latest_wake() != wakes_before;
}

void Network::flush() { flush(changed_remote_); }

void Network::flush(SocketsByNumber& sockets) {
  for (const auto& [number, socket] : sockets) {
    const os::Nanoseconds due = socket->flush();
    cancel_timer(*socket);
    if (due == os::kNever) continue;
    timer_of_[number] = {due, socket};
    timers_.emplace(due, number);
  }
  sockets.clear();
}

// --- Connections

void Network::schedule_flush(const std::shared_ptr<TcpSocket>& socket) {
  (socket->is_local() ? changed_local_ : changed_remote_).try_emplace(socket->number, socket);
}

void Network::cancel_timer(const TcpSocket& socket) {
  if (const auto timer = timer_of_.extract(socket.number)) {
    timers_.erase({timer.mapped().due, timer.key()});
  }
}

void Network::add_connection(const ip::Segment& header, TcpSocket& socket) {
  connections_[{header.connection, header.from_opener}] =
      std::static_pointer_cast<TcpSocket>(socket.shared_from_this());
}

void Network::remove_connection(const ip::Segment& header, const TcpSocket& socket) {
  cancel_timer(socket);
  connections_.erase({header.connection, header.from_opener});
}

// --- Packets

void Network::post(ip::Packet packet) {
  if (!is_own(ip::destination_of(packet).address)) return outbox_.push_back(std::move(packet));
  const auto [ports, has_data] = std::visit(
      [](const auto& p) { return std::pair(std::pair(p.from.port, p.to.port), !p.bytes.empty()); },
      packet);
  const os::Nanoseconds delay = has_data && local_delay ? local_delay() : 0;
  if (delay == 0 && !last_arrivals_.contains(ports)) return inbox_.push_back(std::move(packet));
  // One connection may overtake another, but each keeps its own order.
  os::Nanoseconds& arrival = last_arrivals_.try_emplace(ports, now_).first->second;
  late_.emplace(arrival = std::max(arrival, now_ + delay), std::move(packet));
}

void Network::on_packet(const ip::Segment& segment) {
  using Kind = ip::Segment::Kind;
  if (const auto known = connections_.find({segment.connection, !segment.from_opener});
      known != connections_.end()) {
    const std::shared_ptr<TcpSocket> socket = known->second;
    if (socket->receive(segment)) return;
  } else if (segment.kind == Kind::kOpen) {
    Socket* const listener = ports_.receiver(SOCK_STREAM, segment.from, segment.to);
    if (listener != nullptr) return static_cast<TcpSocket*>(listener)->on_request(segment);
  }
  if (ip::is_numbered(segment) || segment.kind == Kind::kProbe) {
    post(ip::response_to(segment, Kind::kReset));
  }
}

void Network::on_packet(const ip::Datagram& datagram) {
  using Kind = ip::Datagram::Kind;
  auto* const socket =
      static_cast<DatagramSocket*>(ports_.receiver(SOCK_DGRAM, datagram.from, datagram.to));
  // Without an image, /etc/resolv.conf names the first address.
  const bool is_query = datagram.to.port == kNameServerPort && datagram.kind != Kind::kRefusal &&
                        (datagram.to.address == kNameServer ||
                         (datagram.to.address == kLocalhost && socket == nullptr));
  if (is_query && !options_.hosts.empty()) {
    std::string answer = answer_to(datagram.bytes, options_.hosts, draw(), &failures.names);
    if (!answer.empty()) post(ip::Datagram{datagram.to, datagram.from, std::move(answer)});
  } else if (socket != nullptr) {
    datagram.kind == Kind::kRefusal ? socket->on_refusal() : socket->receive(datagram);
  } else if (datagram.kind == Kind::kConnected) {
    post(ip::Datagram{datagram.to, datagram.from, "", Kind::kRefusal});
  }
}

}  // namespace seedbed::tracer
