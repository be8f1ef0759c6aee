#include "sim/programs/servers/node/cluster.h"

#include <fmt/format.h>

#include "sim/interfaces/adapter.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/tracer/net/address.h"

namespace seedbed::servers {

namespace {

constexpr std::uint32_t kServerSubnet = 0x100;
constexpr std::uint32_t kClientSubnet = 0x200;

std::uint32_t network_of(const Cluster& cluster) {
  // A node with a fixed address could not reach one in 127.0.0.0/8.
  const auto is_fixed = [](const ServiceSpec& s) { return !s.address.empty(); };
  const bool is_private =
      cluster.has_private_addresses || std::ranges::any_of(cluster.application->services, is_fixed);
  return (is_private ? 10U : 127U) << 24;
}

/// An alias that ends like Compose's PROJECT-SERVICE-2 belongs to that instance alone.
NodeId owner_of(const ServiceSpec& service, std::string_view alias) {
  for (NodeId n = service.first; service.count > 1 && service.contains(n); ++n.value) {
    if (alias.ends_with("-" + service.host_name(n))) return n;
  }
  return kNobody;
}

/// Returns those of one instance, or else those that all have.
std::string aliases_of(const ServiceSpec& service, NodeId instance = kNobody) {
  std::string text = service.own_host_name.empty() || instance ? "" : " " + service.own_host_name;
  for (const std::string& alias : service.aliases) {
    if (owner_of(service, alias) == instance) text += " " + alias;
  }
  return text;
}

void inherit(const Parameters& parameters, ServiceSpec& service) {
  if (service.container) return;  // Its image has the defaults.
  if (!service.workdir) service.workdir = parameters.workdir;
  if (!service.disk) service.disk = parameters.disk;
  if (service.command) return;  // The keys below belong to `with.command`.
  service.command = parameters.command;
  if (!service.install) service.install = parameters.install;
  if (service.health_check.test) return;
  service.health_check.test = parameters.ready;
  service.health_check.timeout = 3'600_s;
}

}  // namespace

Application application_of(const Parameters& parameters, const Deployment& deployment) {
  Application application = {
      .services = {{.first = {1},
                    .count = deployment.servers,
                    .health_check = {.first_pause = 500_ms, .follows_every_start = false},
                    .may_daemonize = true}},
      .has_host_names = false,
      .is_awaited = false};
  if (deployment.application) application = *deployment.application;
  for (ServiceSpec& service : application.services) inherit(parameters, service);
  application.services.push_back({.first = {deployment.servers + 1},
                                  .count = deployment.clients,
                                  .command = parameters.client,
                                  .workdir = parameters.workdir,
                                  .may_daemonize = true});
  const TestSuite* const suite = deployment.workload ? deployment.workload->suite.get() : nullptr;
  if (suite != nullptr && !suite->service.empty()) {
    const ServiceSpec& model = *application.find(suite->service);
    ServiceSpec& own = application.services.back();
    own.container = model.container, own.env = model.env, own.workdir = model.workdir;
    own.extra_hosts = model.extra_hosts;
    own.container->root.mounts.push_back({tracer::Mount::Kind::kVolume, kSharedFolder});
  }
  return application;
}

std::string Cluster::name_of(NodeId node) const {
  if (!service_of(node).name.empty()) return service_of(node).host_name(node);
  return node.value <= servers ? fmt::format("n{}", node.value)
                               : fmt::format("c{}", node.value - servers);
}

std::uint32_t Cluster::ip_of(NodeId node) const {
  if (!service_of(node).address.empty()) return address_in(service_of(node).address);
  return network_of(*this) + (node.value <= servers ? kServerSubnet + node.value
                                                    : kClientSubnet + node.value - servers);
}

std::optional<Address> Cluster::find(std::uint32_t ip) const {
  for (const ServiceSpec& service : application->services) {
    if (!service.address.empty() && ip_of(service.first) == ip) return Address{service.first, {}};
  }
  ip -= network_of(*this);
  if (ip > kServerSubnet && ip <= kServerSubnet + servers &&
      service_of({ip - kServerSubnet}).address.empty()) {
    return Address{NodeId{ip - kServerSubnet}, ServiceId{}};
  }
  if (ip > kClientSubnet && ip <= kClientSubnet + clients) {
    return Address{NodeId{servers + ip - kClientSubnet},
                   runs_commands ? ServiceId{} : kAdapterService};
  }
  return std::nullopt;
}

std::string Cluster::hosts() const {
  std::string text = "127.0.0.1 localhost\n";
  for (NodeId n{1}; n.value <= servers + clients; ++n.value) {
    text += fmt::format("{} {}", tracer::ip_text(ip_of(n)), name_of(n));
    const ServiceSpec& service = service_of(n);
    if (!service.name.empty() && service.count == 1) {
      text += fmt::format(" {}-1{}", service.name, aliases_of(service));
    }
    text += aliases_of(service, n);
    text += service.name.empty() ? "\n" : fmt::format(" n{}\n", n.value);
  }
  return text;
}

std::vector<std::string> Cluster::service_hosts() const {
  std::vector<std::string> lines;
  for (NodeId n{1}; n.value <= nodes; ++n.value) {
    const ServiceSpec& service = service_of(n);
    if (service.name.empty() || service.count == 1) continue;
    lines.push_back(
        fmt::format("{} {}{}\n", tracer::ip_text(ip_of(n)), service.name, aliases_of(service)));
  }
  return lines;
}

std::string Cluster::node_names(NodeId node) const {
  const ServiceSpec& own = service_of(node);
  std::string text;
  for (NodeId n{1}; n.value <= nodes; ++n.value) {
    if (own.name.empty() || own.contains(n)) text += (text.empty() ? "" : " ") + name_of(n);
  }
  return text;
}

}  // namespace seedbed::servers
