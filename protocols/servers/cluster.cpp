#include "protocols/servers/cluster.h"

#include <fmt/format.h>

#include "sim/external/net/address.h"
#include "sim/interfaces/adapter.h"

namespace seedbed::servers {

namespace {

constexpr std::uint32_t kServerNetwork = 0x7f000100;
constexpr std::uint32_t kClientNetwork = 0x7f000200;

}  // namespace

std::string Cluster::name_of(NodeId node) const {
  return node.value <= servers ? fmt::format("n{}", node.value)
                               : fmt::format("c{}", node.value - servers);
}

std::uint32_t Cluster::ip_of(NodeId node) const {
  return node.value <= servers ? kServerNetwork + node.value
                               : kClientNetwork + node.value - servers;
}

std::optional<Address> Cluster::find(std::uint32_t ip) const {
  if (ip > kServerNetwork && ip <= kServerNetwork + servers) {
    return Address{NodeId{ip - kServerNetwork}, ServiceId{}};
  }
  if (ip > kClientNetwork && ip <= kClientNetwork + clients) {
    return Address{NodeId{servers + ip - kClientNetwork}, kAdapterService};
  }
  return std::nullopt;
}

std::string Cluster::hosts() const {
  std::string text = "127.0.0.1 localhost\n";
  for (NodeId n{1}; n.value <= servers + clients; ++n.value) {
    text += fmt::format("{} {}\n", external::ip_text(ip_of(n)), name_of(n));
  }
  return text;
}

std::string Cluster::node_names() const {
  std::string text;
  for (NodeId n{1}; n.value <= nodes; ++n.value) text += (text.empty() ? "" : " ") + name_of(n);
  return text;
}

}  // namespace seedbed::servers
