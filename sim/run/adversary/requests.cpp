#include "sim/run/adversary/requests.h"

#include <algorithm>

#include "sim/run/adversary/moves.h"
#include "sim/workload/workload.h"

namespace seedbed::adversary {

namespace {

bool is_kv(const Scenario& scenario) { return scenario.workload->kind == &kKvWorkload; }

}  // namespace

bool sends_requests(const Scenario& scenario) {
  return scenario.adversary->sends_requests && scenario.workload;
}

bool has_many_keys(const Scenario& scenario) {
  constexpr std::uint32_t kFewKeys = 4;
  return scenario.workload && is_kv(scenario) && scenario.workload->keys > kFewKeys;
}

/// Clients with `routing: near` stay with one server, and the protocol's guarantees may need that.
ExtraOperation request_to(const Scenario& scenario, NodeId server, std::uint64_t key, bool writes) {
  return {scenario.workload->asks == Asks::kNear ? kNobody : server, static_cast<kv::Key>(key),
          writes && scenario.workload->mix.write};
}

Requests for_claimants(const Run& run, std::uint32_t reads, bool in_bursts, Random& random) {
  constexpr std::size_t kMostServers = 4;
  const Scenario& scenario = run.scenario();
  Nodes servers = claimants(run);
  if (servers.empty() && (scenario.protocol->roles.empty() || random.percent(20))) {
    servers = {is_kv(scenario) ? random.among(joined_servers(run.world())) : kNobody};
  }
  random.shuffle(servers);
  servers.resize(std::min(servers.size(), kMostServers));
  Requests requests;
  for (const NodeId server : servers) {
    for (int i = in_bursts ? random.among({1, 1, 1, 2, 4}) : 1; i > 0; --i) {
      const bool writes = scenario.workload->mix.write && !random.percent(reads);
      const std::uint64_t key = has_many_keys(scenario) ? random.below(scenario.workload->keys) : 0;
      requests.push_back(request_to(scenario, server, key, writes));
    }
  }
  return requests;
}

Requests after_write(const Run& run, kv::Key key, Random& random) {
  constexpr std::size_t kMostServers = 7;
  if (!is_kv(run.scenario())) return {};
  Nodes servers = claimants(run);
  if (servers.size() < 2) servers = random.percent(5) ? joined_servers(run.world()) : Nodes{};
  servers.resize(std::min(servers.size(), kMostServers));
  Requests requests;
  for (const NodeId n : servers) requests.push_back(request_to(run.scenario(), n, key, false));
  return requests;
}

}  // namespace seedbed::adversary
