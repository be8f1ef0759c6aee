#include "sim/interfaces/packets.h"

#include <fmt/format.h>

#include <string_view>

#include "sim/base/known_secrets.h"
#include "sim/base/text.h"

namespace seedbed::ip {

namespace {

std::string payload_text(std::string_view bytes) {
  constexpr std::size_t kFirstBytes = 40, kSearchedBytes = 400;
  std::string text = fmt::format("{} {} \"", bytes.size(), bytes.size() == 1 ? "byte" : "bytes");
  const std::string shown =
      detail::without_cut_secrets(detail::without_secrets(bytes.substr(0, kSearchedBytes)));
  for (const char c : shown.substr(0, kFirstBytes)) {
    if (c == '\r' || c == '\n') {
      text += c == '\r' ? "\\r" : "\\n";
    } else if (c == '"') {
      text += '\'';
    } else {
      text += c >= ' ' && c <= '~' && c != '\\' ? c : '.';
    }
  }
  return text + (shown.size() > kFirstBytes || bytes.size() > kSearchedBytes ? "\"..." : "\"");
}

}  // namespace

Segment response_to(const Segment& segment, Segment::Kind kind) {
  return {.kind = kind,
          .from = segment.to,
          .to = segment.from,
          .connection = segment.connection,
          .acceptance = segment.acceptance,
          .number = segment.received,
          .from_opener = !segment.from_opener,
          .bytes = {}};
}

std::string brief_text(const Segment& segment) {
  constexpr std::string_view kKinds[] = {"SYN", "SYN-ACK",       "", "FIN",
                                         "RST", "window update", "", "probe"};
  const std::string ports = fmt::format("{} > {}", segment.from.port, segment.to.port);
  if (segment.kind == Segment::Kind::kAck) {
    return fmt::format("{} ACK of #{}", ports, segment.received - 1);
  }
  const std::string content = segment.kind == Segment::Kind::kData
                                  ? payload_text(segment.bytes)
                                  : std::string(kKinds[static_cast<std::size_t>(segment.kind)]);
  return fmt::format("{} #{}{}, {}", ports, segment.number,
                     segment.is_retransmission ? " again" : "", content);
}

std::string brief_text(const Datagram& datagram) {
  if (datagram.kind == Datagram::Kind::kRefusal) {
    return fmt::format("{} > {}, port unreachable", datagram.from.port, datagram.to.port);
  }
  return fmt::format("{} > {}, {}", datagram.from.port, datagram.to.port,
                     payload_text(datagram.bytes));
}

}  // namespace seedbed::ip
