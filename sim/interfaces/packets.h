// The TCP segments and UDP datagrams that real servers exchange.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

namespace seedbed::ip {

struct Endpoint {
  std::uint32_t address = 0;  // 127.0.1.2 is 0x7f000102.
  std::uint16_t port = 0;

  bool operator==(const Endpoint&) const = default;
};

/// A segment of one direction of a connection. Segments are numbered, where TCP numbers bytes.
struct Segment {
  /// A kProbe asks for an acknowledgement, as a keepalive or to learn of a new window.
  enum class Kind : std::uint8_t { kOpen, kAccept, kData, kClose, kReset, kWindow, kAck, kProbe };

  Kind kind = Kind::kAck;
  Endpoint from;
  Endpoint to;
  std::uint64_t connection = 0;
  /// Differs each time the connection is accepted, as TCP's initial sequence number does, so that
  /// late copies of its segments cannot repeat a request. It is 0 until the opener has learned it.
  std::uint32_t acceptance = 0;
  std::uint32_t number = 0;    // Counts from 0. See `is_numbered`.
  std::uint32_t received = 0;  // The sender has received all segments below this number.
  bool from_opener = false;
  bool is_retransmission = false;
  std::string bytes;
  std::uint64_t window = 0;  // The sender has room for the stream up to this byte.
};

struct Datagram {
  /// A machine answers a kConnected datagram for a closed port with a kRefusal, which is ICMP's
  /// "port unreachable". Linux would not report that to a socket that is not connected.
  enum class Kind : std::uint8_t { kPlain, kConnected, kRefusal };

  Endpoint from;
  Endpoint to;
  std::string bytes;
  Kind kind = Kind::kPlain;
  std::uint8_t hop_limit = 64, traffic_class = 0;  // In IPv4, the time to live and type of service.
};

using Packet = std::variant<Segment, Datagram>;

inline Endpoint destination_of(const Packet& packet) {
  return std::visit([](const auto& content) { return content.to; }, packet);
}
/// Whether the segment has a place in the stream. Any other carries the number of the next one.
constexpr bool is_numbered(const Segment& segment) { return segment.kind <= Segment::Kind::kClose; }
/// Returns an empty segment in the opposite direction.
Segment response_to(const Segment& segment, Segment::Kind kind);

/// Returns the ports, the size and the first bytes: `32768 > 6379 #2, 14 bytes "*1\r\n$4\r\nPING"`.
std::string brief_text(const Segment& segment);
std::string brief_text(const Datagram& datagram);

}  // namespace seedbed::ip
