// The kernel's side of a routing netlink socket, through which programs list the interfaces, their
// addresses and the routes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed::tracer {

/// The port id of every netlink socket.
constexpr std::uint32_t kNetlinkPort = 1;

/// Returns the datagrams that answer a request.
std::vector<std::string> netlink_replies(std::string_view request, std::uint32_t ip);

}  // namespace seedbed::tracer
