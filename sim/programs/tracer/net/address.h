// The IP addresses of simulated sockets, in host byte order.
#pragma once

#include <cstdint>
#include <string>

namespace seedbed::tracer {

constexpr std::uint32_t kAnyIp = 0;
constexpr std::uint32_t kLocalhost = 0x7f000001;
// A node's only IPv6 address is ::1, so a few reserved IPv4 addresses can stand for all others.
constexpr std::uint32_t kAnyIp6 = 1;     // :: with IPV6_V6ONLY.
constexpr std::uint32_t kAnyIpBoth = 2;  // :: without it, which includes IPv4.
constexpr std::uint32_t kLocalhost6 = 3;
constexpr std::uint32_t kForeignIp = 4;  // An address that no node can have.

constexpr bool is_loopback(std::uint32_t ip) { return ip >> 24 == 127 || ip == kLocalhost6; }
constexpr bool is_wildcard(std::uint32_t ip) { return ip <= kAnyIpBoth; }
/// Whether a socket that is bound to `bound` receives what is sent to `ip`.
constexpr bool covers(std::uint32_t bound, std::uint32_t ip) {
  const bool is_ip6 = ip == kAnyIp6 || ip == kLocalhost6;
  return bound == ip || bound == kAnyIpBoth || bound == (is_ip6 ? kAnyIp6 : kAnyIp);
}

/// Returns "127.0.1.2".
inline std::string ip_text(std::uint32_t ip) {
  if (ip == kLocalhost6) return "[::1]";
  std::string text;
  for (int shift = 24; shift >= 0; shift -= 8) text += '.' + std::to_string(ip >> shift & 255);
  return text.substr(1);
}

}  // namespace seedbed::tracer
