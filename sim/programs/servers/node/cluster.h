// The names and IP addresses of a run's machines. Server N is `nN` at 127.0.1.N, and client N is
// `cN` at 127.0.2.N. Private addresses begin with 10 instead of 127. The servers of an
// application also have the names of their services.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/protocol/protocol.h"
#include "sim/workload/config.h"

namespace seedbed::servers {

/// The limit for servers, and for clients.
inline constexpr std::uint32_t kMostMachines = 254;

struct Cluster {
  std::uint32_t nodes = 0;    // The servers that the run begins with.
  std::uint32_t servers = 0;  // These and the spares.
  std::uint32_t clients = 0;
  bool has_private_addresses = false;
  bool runs_commands = false;  // The client is the machine of the test commands.
  bool watches_logs = false, watches_points = false;    // See Deployment.
  std::shared_ptr<const Application> application = {};  // It covers all nodes.
  std::uint32_t accounts = 0;                           // It is 0 unless the workload is `bank`.
  BankConfig bank = {};

  const ServiceSpec& service_of(NodeId node) const { return *application->of(node); }
  std::string name_of(NodeId node) const;
  std::uint32_t ip_of(NodeId node) const;
  /// Returns the service that has the sockets of this IP address, if there is one.
  std::optional<Address> find(std::uint32_t ip) const;
  /// The text of /etc/hosts.
  std::string hosts() const;
  /// Its lines that give a service's name to each of its several instances.
  std::vector<std::string> service_hosts() const;
  /// The value of NODES on this node: "n1 n2 n3", or the instances of its own service.
  std::string node_names(NodeId node) const;
};

/// Completes the scenario's services from the keys under `with:`. If it has none, `with.command` is
/// the only one. The last service is that of the clients.
Application application_of(const Parameters& parameters, const Deployment& deployment);

}  // namespace seedbed::servers
