#include "protocols/shared_tables/measures.h"

#include <map>

#include "sim/workload/metrics/outcome.h"

namespace seedbed::shared_tables {

namespace {

/// A tenant's servers, sorted by id.
Copies servers_of(const Placement& placement, Tenant tenant) {
  Copies servers;
  for (const Table table : tables::kTables) {
    for (const Copies& copies : placement.shards_of(tenant, table)) {
      servers.insert(servers.end(), copies.begin(), copies.end());
    }
  }
  std::sort(servers.begin(), servers.end());
  servers.erase(std::unique(servers.begin(), servers.end()), servers.end());
  return servers;
}

Shares compare(const Copies& a, const Copies& b) {
  if (a == b) return Shares::kAll;
  const bool meet = std::any_of(
      a.begin(), a.end(), [&](NodeId n) { return std::binary_search(b.begin(), b.end(), n); });
  return meet ? Shares::kSome : Shares::kNone;
}

}  // namespace

std::optional<std::int64_t> fraction_of_pairs(const World& world, Shares shares) {
  const auto* const server = static_cast<const Server*>(world.process({1}));
  if (server == nullptr) return std::nullopt;
  std::vector<Copies> all;
  for (std::uint32_t id = world.servers() + 1; id <= world.nodes(); ++id) {
    all.push_back(servers_of(server->placement(), {id}));
  }
  std::int64_t pairs = 0;
  std::int64_t found = 0;
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (std::size_t j = 0; j < i; ++j) {
      ++pairs;
      found += compare(all[i], all[j]) == shares ? 1 : 0;
    }
  }
  if (pairs == 0) return std::nullopt;
  return found * std::int64_t{Probability::kOne} / pairs;
}

void Suffering::end(const World& world) {
  struct Requests {
    std::int64_t all = 0;
    std::int64_t failed = 0;
  };
  std::map<NodeId, Requests> tenants;
  for (const Operation& op : world.history().operations()) {
    if (op.invoked_at < from_ || op.invoked_at >= until_) continue;
    Requests& requests = tenants[op.client];
    ++requests.all;
    requests.failed += metrics::is_served(op) ? 0 : 1;
  }
  if (tenants.empty()) return;
  const auto suffers = [](const auto& tenant) {
    return tenant.second.failed * 10 > tenant.second.all;
  };
  const std::int64_t count = std::count_if(tenants.begin(), tenants.end(), suffers);
  value_ = count * std::int64_t{Probability::kOne} / static_cast<std::int64_t>(tenants.size());
}

}  // namespace seedbed::shared_tables
