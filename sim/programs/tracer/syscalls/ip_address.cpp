#include "sim/programs/tracer/syscalls/ip_address.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <linux/netlink.h>
#include <netinet/in.h>

#include "sim/programs/tracer/syscalls/sockets.h"

namespace seedbed::tracer {

namespace {

struct GivenAddress {
  Endpoint endpoint;
  std::string text;
};

std::uint32_t from_ip4(std::uint32_t in_network_order) {
  const std::uint32_t ip = ntohl(in_network_order);
  return ip != kAnyIp && ip < kForeignIp ? kForeignIp : ip;
}

GivenAddress read_ip4(const Task& task, UserPtr<sockaddr> from, int size) {
  if (size < int{sizeof(sockaddr_in)}) throw Errno{EINVAL};
  const auto given = task.read(from.at<sockaddr_in>(0));
  return {{from_ip4(given.sin_addr.s_addr), ntohs(given.sin_port)},
          ip_text(ntohl(given.sin_addr.s_addr))};
}

GivenAddress read_ip6(const Task& task, const Socket& socket, UserPtr<sockaddr> from, int size) {
  constexpr std::size_t kWithoutScope = offsetof(sockaddr_in6, sin6_scope_id);
  if (size < int{kWithoutScope}) throw Errno{EINVAL};
  sockaddr_in6 given = {};
  task.copy_from(from.address, &given, kWithoutScope);
  if (given.sin6_family != AF_INET6) throw Errno{EAFNOSUPPORT};
  const in6_addr& address = given.sin6_addr;
  std::uint32_t ip = kForeignIp;
  if (IN6_IS_ADDR_UNSPECIFIED(&address)) ip = socket.options.v6_only != 0 ? kAnyIp6 : kAnyIpBoth;
  else if (IN6_IS_ADDR_LOOPBACK(&address)) ip = kLocalhost6;
  else if (IN6_IS_ADDR_V4MAPPED(&address)) ip = from_ip4(address.s6_addr32[3]);
  char text[INET6_ADDRSTRLEN] = {};
  inet_ntop(AF_INET6, &address, text, sizeof text);
  return {{ip, ntohs(given.sin6_port)}, fmt::format("[{}]", text)};
}

bool is_excluded_by_v6_only(const Socket& socket, std::uint32_t ip) {
  return socket.options.v6_only != 0 && !covers(kAnyIp6, ip) && ip != kForeignIp;
}

}  // namespace

int read_family(const Task& task, UserPtr<sockaddr> from, int size) {
  if (size < int{sizeof(sa_family_t)} || size > int{sizeof(sockaddr_storage)}) throw Errno{EINVAL};
  return task.read(from.at<sa_family_t>(0));
}

Endpoint read_local_address(const Task& task, const Socket& socket, UserPtr<sockaddr> from,
                            int size) {
  const int family = read_family(task, from, size);
  const bool is_ip6 = socket.family == AF_INET6;
  const Endpoint address =
      (is_ip6 ? read_ip6(task, socket, from, size) : read_ip4(task, from, size)).endpoint;
  if (family != socket.family && (family != AF_UNSPEC || address.address != kAnyIp)) {
    throw Errno{EAFNOSUPPORT};
  }
  if (is_excluded_by_v6_only(socket, address.address)) throw Errno{EINVAL};
  return address;
}

Endpoint read_destination(const Task& task, const Socket& socket, UserPtr<sockaddr> from,
                          int size) {
  const int family = read_family(task, from, size);
  // A UDP socket for IPv6 also takes plain IPv4 addresses.
  const bool is_ip6 =
      socket.family == AF_INET6 && (socket.type == SOCK_STREAM || family != AF_INET);
  auto [to, text] = is_ip6 ? read_ip6(task, socket, from, size) : read_ip4(task, from, size);
  if (!is_ip6 && family != AF_INET && family != AF_UNSPEC) throw Errno{EAFNOSUPPORT};
  if (is_excluded_by_v6_only(socket, to.address)) throw Errno{ENETUNREACH};
  if (is_wildcard(to.address)) to.address = to.address == kAnyIp ? kLocalhost : kLocalhost6;
  const std::uint32_t own = socket.local.address;
  if (!is_wildcard(own) && (own == kLocalhost6) != (to.address == kLocalhost6)) {
    throw Errno{own == kLocalhost6 ? ENETUNREACH : EAFNOSUPPORT};
  }
  Network& network = task.machine().network();
  const bool is_simulated = is_loopback(to.address);
  if (is_simulated && task.machine().has_network()) return to;
  if (network.has_ethernet() && to.address != kForeignIp) {
    if (is_loopback(own)) throw Errno{EINVAL};
    // Programs learn their own address by connecting a UDP socket to a public one.
    const bool is_on_link = to.address >> 16 == network.ip() >> 16;
    if (is_on_link || socket.type == SOCK_DGRAM || network.has_name_for(to.address)) return to;
  }
  constexpr std::uint16_t kNameServer = 53;
  const bool is_own = network.is_own(to.address);
  if (!is_own || (to.port != kNameServer && !network.ports().is_bound(socket.type, to.port))) {
    task.kernel.note_refused(fmt::format("{}:{}", text, to.port));
  }
  if (!is_own) throw Errno{is_simulated ? ECONNREFUSED : ENETUNREACH};
  return to;
}

std::string name_for(const Socket& socket, Endpoint address) {
  if (socket.family == AF_NETLINK) return bytes_of(sockaddr_nl{AF_NETLINK, 0, address.port, 0});
  if (socket.family == AF_INET) {
    return bytes_of(sockaddr_in{AF_INET, htons(address.port), {htonl(address.address)}, {}});
  }
  sockaddr_in6 name = {AF_INET6, htons(address.port), 0, {}, 0};
  if (address.address == kLocalhost6) {
    name.sin6_addr = in6addr_loopback;
  } else if (address.address != kAnyIp6 && address.address != kAnyIpBoth) {
    name.sin6_addr.s6_addr32[2] = htonl(0xffff);
    name.sin6_addr.s6_addr32[3] = htonl(address.address);
  }
  return bytes_of(name);
}

}  // namespace seedbed::tracer
