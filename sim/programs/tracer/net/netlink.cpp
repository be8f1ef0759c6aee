#include "sim/programs/tracer/net/netlink.h"

#include <linux/rtnetlink.h>
#include <netinet/in.h>

#include <cerrno>
#include <cstring>

#include "sim/programs/tracer/net/interfaces.h"

namespace seedbed::tracer {

namespace {

template <class T>
std::string raw_bytes(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

std::string attribute(std::uint16_t type, std::string value) {
  const rtattr header = {static_cast<std::uint16_t>(sizeof header + value.size()), type};
  value.resize((value.size() + 3) / 4 * 4);
  return raw_bytes(header) + value;
}

std::string ip_attribute(std::uint16_t type, std::uint32_t ip) {
  return attribute(type, raw_bytes(htonl(ip)));
}

std::string name_attribute(std::uint16_t type, const Interface& interface) {
  return attribute(type, std::string(interface.name) + '\0');
}

std::string link_entry(const Interface& interface) {
  const ifinfomsg link = {AF_UNSPEC,         0, interface.hardware_type(), interface.index,
                          interface.flags(), 0};
  return raw_bytes(link) + name_attribute(IFLA_IFNAME, interface) +
         attribute(IFLA_MTU, raw_bytes(interface.mtu())) + attribute(IFLA_TXQLEN, raw_bytes(1000)) +
         attribute(IFLA_ADDRESS, raw_bytes(interface.hardware_address()));
}

std::string address_entry(const Interface& interface, std::uint32_t ip) {
  const std::uint8_t scope = interface.is_loopback() ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  const ifaddrmsg address = {AF_INET, interface.prefix, IFA_F_PERMANENT, scope,
                             static_cast<std::uint32_t>(interface.index)};
  return raw_bytes(address) + ip_attribute(IFA_ADDRESS, ip) + ip_attribute(IFA_LOCAL, ip) +
         (interface.is_loopback() ? "" : ip_attribute(IFA_BROADCAST, interface.broadcast())) +
         name_attribute(IFA_LABEL, interface);
}

std::string loopback6_entry() {
  const ifaddrmsg address = {AF_INET6, 128, IFA_F_PERMANENT, RT_SCOPE_HOST, kLoopbackIndex};
  return raw_bytes(address) + attribute(IFA_ADDRESS, raw_bytes(in6addr_loopback));
}

/// Describes the default route, or the one to the interface's own network.
std::string route_entry(const Interface& interface, bool is_default) {
  rtmsg route = {AF_INET, 0, 0, 0, RT_TABLE_MAIN, RTPROT_BOOT, RT_SCOPE_UNIVERSE, RTN_UNICAST, 0};
  const std::string device = attribute(RTA_OIF, raw_bytes(interface.index));
  if (is_default) return raw_bytes(route) + ip_attribute(RTA_GATEWAY, interface.gateway()) + device;
  route.rtm_dst_len = interface.prefix;
  route.rtm_protocol = RTPROT_KERNEL;
  route.rtm_scope = RT_SCOPE_LINK;
  return raw_bytes(route) + ip_attribute(RTA_DST, interface.network()) +
         ip_attribute(RTA_PREFSRC, interface.address) + device;
}

}  // namespace

std::vector<std::string> netlink_replies(std::string_view request, std::uint32_t ip) {
  nlmsghdr asked = {};
  if (request.size() <= sizeof asked) return {};
  std::memcpy(&asked, request.data(), sizeof asked);
  std::vector<std::string> replies;
  const auto reply = [&](std::uint16_t type, const std::string& body) {
    const auto size = static_cast<std::uint32_t>(sizeof asked + body.size());
    const nlmsghdr header = {size, type, NLM_F_MULTI, asked.nlmsg_seq, kNetlinkPort};
    replies.push_back(raw_bytes(header) + body);
  };
  if ((asked.nlmsg_flags & NLM_F_DUMP) != NLM_F_DUMP) {
    reply(NLMSG_ERROR, raw_bytes(nlmsgerr{-EOPNOTSUPP, asked}));
    return replies;
  }
  const bool wants_ip4 = request[sizeof asked] != AF_INET6;
  for (const Interface& interface : interfaces_of(ip)) {
    if (asked.nlmsg_type == RTM_GETLINK) reply(RTM_NEWLINK, link_entry(interface));
    if (asked.nlmsg_type == RTM_GETADDR && wants_ip4) {
      reply(RTM_NEWADDR, address_entry(interface, interface.address));
      if (is_loopback(ip) && ip != kLocalhost) reply(RTM_NEWADDR, address_entry(interface, ip));
    }
    if (asked.nlmsg_type == RTM_GETROUTE && wants_ip4 && !interface.is_loopback()) {
      for (const bool is_default : {true, false}) {
        reply(RTM_NEWROUTE, route_entry(interface, is_default));
      }
    }
  }
  if (asked.nlmsg_type == RTM_GETADDR && request[sizeof asked] != AF_INET)
    reply(RTM_NEWADDR, loopback6_entry());
  reply(NLMSG_DONE, raw_bytes(0));
  return replies;
}

}  // namespace seedbed::tracer
