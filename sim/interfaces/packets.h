// The TCP segments and UDP datagrams that real servers exchange.
#pragma once

#include <cstdint>
#include <string>

namespace seedbed::ip {

struct Endpoint {
  std::uint32_t address = 0;  // 127.0.1.2 is 0x7f000102.
  std::uint16_t port = 0;
};

/// A segment of one direction of a connection. Segments are numbered, where TCP numbers bytes.
struct Segment {
  enum class Kind : std::uint8_t { kOpen, kAccept, kData, kClose, kReset, kWindow, kAck };

  Kind kind = Kind::kAck;
  Endpoint from;
  Endpoint to;
  std::uint64_t connection = 0;
  /// Differs each time the connection is accepted, as TCP's initial sequence number does, so that
  /// late copies of its segments cannot repeat a request. It is 0 until the opener has learned it.
  std::uint32_t acceptance = 0;
  std::uint32_t number = 0;    // Counts from 0. A kAck or kReset has that of the next segment.
  std::uint32_t received = 0;  // The sender has received all segments below this number.
  bool from_opener = false;
  bool is_retransmission = false;
  std::string bytes;
};

struct Datagram {
  Endpoint from;
  Endpoint to;
  std::string bytes;
};

/// Returns the ports, the size and the first bytes: `32768 > 6379 #2, 14 bytes "*1\r\n$4\r\nPING"`.
std::string brief_text(const Segment& segment);
std::string brief_text(const Datagram& datagram);

}  // namespace seedbed::ip
