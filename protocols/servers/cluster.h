// The names and IP addresses of a run's machines. Server N is `nN` at 127.0.1.N, and client N is
// `cN` at 127.0.2.N. Private addresses begin with 10 instead of 127.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/base/ids.h"

namespace seedbed::servers {

/// The limit for servers, and for clients.
inline constexpr std::uint32_t kMostMachines = 254;

struct Cluster {
  std::uint32_t nodes = 0;    // The servers that the run begins with.
  std::uint32_t servers = 0;  // These and the spares.
  std::uint32_t clients = 0;
  bool has_private_addresses = false;

  std::string name_of(NodeId node) const;
  std::uint32_t ip_of(NodeId node) const;
  /// Returns the service that has the sockets of this IP address, if there is one.
  std::optional<Address> find(std::uint32_t ip) const;
  /// The text of /etc/hosts.
  std::string hosts() const;
  /// The value of NODES: "n1 n2 n3".
  std::string node_names() const;
};

}  // namespace seedbed::servers
