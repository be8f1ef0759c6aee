#include "sim/trace/packet_capture.h"
#include "sim/base/known_secrets.h"

#include <algorithm>
#include <utility>

namespace seedbed {

namespace {

constexpr std::uint8_t kProtocolIcmp = 1, kProtocolTcp = 6, kProtocolUdp = 17;
constexpr std::size_t kIpHeader = 20, kUdpHeader = 8;
constexpr std::size_t kLargestPacket = 65'535;

/// Appends `size` bytes in network byte order.
void put_number(std::string& out, std::uint64_t number, int size) {
  while (size-- > 0) out += static_cast<char>(number >> (8 * size));
}

/// Stores the Internet checksum (RFC 1071) of `prefix` and `bytes` at `offset` in `bytes`.
void put_checksum(std::string_view prefix, std::string& bytes, std::size_t offset) {
  std::uint64_t sum = 0;
  for (const std::string_view part : {prefix, std::string_view(bytes)}) {
    for (std::size_t i = 0; i < part.size(); ++i) {
      sum += std::uint64_t{static_cast<unsigned char>(part[i])} << (i % 2 == 0 ? 8 : 0);
    }
  }
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >> 16);
  std::string checksum;
  put_number(checksum, ~sum, 2);
  bytes.replace(offset, 2, checksum);
}

/// Completes the checksum of `body`, and puts an IPv4 header before it.
std::string ip_packet(ip::Endpoint from, ip::Endpoint to, std::uint8_t protocol, std::string body) {
  std::string addresses;
  put_number(addresses, from.address, 4);
  put_number(addresses, to.address, 4);
  std::string pseudo_header = addresses;
  put_number(pseudo_header, protocol, 2);
  put_number(pseudo_header, body.size(), 2);
  if (protocol == kProtocolIcmp) put_checksum("", body, 2);
  else put_checksum(pseudo_header, body, protocol == kProtocolTcp ? 16 : 6);

  std::string header;
  put_number(header, 0x4500, 2);  // Version 4, without options.
  put_number(header, kIpHeader + body.size(), 2);
  put_number(header, 0x4000, 4);  // No identification; do not fragment.
  put_number(header, 64, 1);      // Time to live.
  put_number(header, protocol, 1);
  put_number(header, 0, 2);
  header += addresses;
  put_checksum("", header, 10);
  return header + body;
}

std::string udp_packet(const ip::Datagram& datagram) {
  if (datagram.kind == ip::Datagram::Kind::kRefusal) {
    std::string header;
    put_number(header, 0x0303'0000'0000'0000, 8);  // Port unreachable. The refused headers follow.
    return ip_packet(datagram.from, datagram.to, kProtocolIcmp,
                     header + udp_packet({datagram.to, datagram.from, ""}));
  }
  std::string bytes = datagram.bytes.substr(0, kLargestPacket - kIpHeader - kUdpHeader);
  detail::overwrite_secrets(bytes);
  std::string header;
  put_number(header, datagram.from.port, 2);
  put_number(header, datagram.to.port, 2);
  put_number(header, kUdpHeader + bytes.size(), 2);
  put_number(header, 0, 2);
  return ip_packet(datagram.from, datagram.to, kProtocolUdp, header + bytes);
}

constexpr std::uint8_t kFin = 1, kSyn = 2, kRst = 4, kPsh = 8, kAck = 16;

std::uint8_t tcp_flags(const ip::Segment& segment) {
  using Kind = ip::Segment::Kind;
  switch (segment.kind) {
    case Kind::kOpen: return kSyn;
    case Kind::kAccept: return kSyn | kAck;
    case Kind::kData: return kPsh | kAck;
    case Kind::kClose: return kFin | kAck;
    case Kind::kReset: return segment.received > 0 ? kRst | kAck : kRst;
    case Kind::kWindow:
    case Kind::kProbe:
    case Kind::kAck: break;
  }
  return kAck;
}

}  // namespace

PacketCapture::PacketCapture(Sink sink, MessageLog::Window window)
    : sink_(std::move(sink)), window_(std::move(window)) {
  std::string header;
  put_number(header, 0xa1b23c4d, 4);  // The pcap format with times in nanoseconds.
  put_number(header, 0x00020004, 4);  // Version 2.4.
  put_number(header, 0, 8);
  put_number(header, kLargestPacket, 4);
  put_number(header, 101, 4);  // LINKTYPE_RAW: each packet begins with its IP header.
  sink_(header);
}

void PacketCapture::on_send(const MessageKey& key, const PayloadHeader& message, const Fate&,
                            bool) {
  if (message.type == &kPayloadType<ip::Segment>) {
    write(key, tcp_packet(*static_cast<const ip::Segment*>(message.object())));
  } else if (message.type == &kPayloadType<ip::Datagram>) {
    write(key, udp_packet(*static_cast<const ip::Datagram*>(message.object())));
  }
}

/// The opener's stream begins before the connection is accepted, so it has no acceptance.
std::vector<std::uint32_t>& PacketCapture::sequence_numbers(const ip::Segment& segment,
                                                            bool from_opener) {
  const std::uint32_t acceptance = from_opener ? 0 : segment.acceptance;
  const auto initial = static_cast<std::uint32_t>(hash_of(segment.connection, acceptance));
  return streams_.try_emplace({segment.connection, acceptance, from_opener}, 1, initial)
      .first->second;
}

std::string PacketCapture::tcp_packet(const ip::Segment& segment) {
  const std::uint8_t flags = tcp_flags(segment);
  std::vector<std::uint32_t>& own = sequence_numbers(segment, segment.from_opener);
  const std::vector<std::uint32_t>& peer = sequence_numbers(segment, !segment.from_opener);
  if (ip::is_numbered(segment) && segment.number + 1 == own.size()) {
    const std::size_t length = (flags & (kSyn | kFin)) != 0 ? 1 : segment.bytes.size();
    own.push_back(own.back() + static_cast<std::uint32_t>(length));
  }
  const auto at = [](const std::vector<std::uint32_t>& numbers, std::size_t segment_number) {
    return numbers[std::min(segment_number, numbers.size() - 1)];
  };
  const bool has_options = (flags & kSyn) != 0;
  std::string header;
  put_number(header, segment.from.port, 2);
  put_number(header, segment.to.port, 2);
  put_number(header, at(own, segment.number), 4);
  put_number(header, (flags & kAck) != 0 ? at(peer, segment.received) : 0, 4);
  put_number(header, has_options ? 0x70 : 0x50, 1);  // The header's length in words.
  put_number(header, flags, 1);
  put_number(header, 0xffff, 2);  // The window.
  put_number(header, 0, 4);       // The checksum and the urgent pointer.
  // The options allow segments of 16 KiB, and scale the window by 128.
  if (has_options) put_number(header, 0x02044000'01030307, 8);
  std::string data = segment.bytes;
  detail::overwrite_secrets(data);
  return ip_packet(segment.from, segment.to, kProtocolTcp,
                   header + detail::without_cut_secrets(data));
}

void PacketCapture::write(const MessageKey& key, std::string_view packet) const {
  const auto is_end = [&](NodeId n) { return n == key.from || n == key.to; };
  if (key.sent < window_.from || key.sent >= window_.until) return;
  if (!window_.nodes.empty() && std::ranges::none_of(window_.nodes, is_end)) return;
  constexpr std::uint64_t kSecond = 1'000'000'000;
  const auto time = static_cast<std::uint64_t>(key.sent.count());
  std::string record;
  put_number(record, time / kSecond, 4);
  put_number(record, time % kSecond, 4);
  put_number(record, packet.size(), 4);  // The captured length, and the original one.
  put_number(record, packet.size(), 4);
  sink_(record.append(packet));
}

}  // namespace seedbed
