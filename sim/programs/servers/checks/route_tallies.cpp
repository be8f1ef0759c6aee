#include "sim/programs/servers/checks/route_tallies.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/traffic/paths.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/figures/figures.h"
#include "sim/verdict/findings.h"
#include "sim/workload/metrics/percentile.h"

namespace seedbed::servers {

namespace {

using Exchanges = std::vector<const traffic::Exchange*>;
using RouteKey = std::tuple<std::string, std::string_view, std::string>;  // Service and protocol.
using Routes = std::map<RouteKey, Exchanges>;

bool may_be_name(const Run& run, const verdict::Disturbances& record, Duration recovery,
                 const Exchanges& exchanges) {
  const Duration load = Time{} + run.scenario().duration - clients_start(run.scenario());
  if (exchanges.back()->sent_at - exchanges.front()->sent_at > load / 2) return false;
  return std::ranges::any_of(exchanges, &traffic::Exchange::is_served) ||
         std::ranges::all_of(exchanges, [&](const auto* e) {
           return record.explain({e->sent_at, e->received_at.value_or(run.world().now())},
                                 recovery);
         });
}

void merge_siblings(const Run& run, std::size_t siblings, Routes& routes) {
  const auto declared = server_journal(run.world()).shared_traffic->declared_routes;
  const verdict::Disturbances record = detail::disturbances_of(run);
  const Duration recovery = recovery_time(run).value_or(Duration{});
  std::map<RouteKey, std::vector<RouteKey>> families;
  for (const auto& [key, exchanges] : routes) {
    const std::string& route = std::get<2>(key);
    const auto is_declared = [&](const std::string& pattern) {
      return traffic::fits_pattern(pattern, std::string_view(route).substr(route.find(' ') + 1));
    };
    if (!exchanges[0]->is_http() || std::ranges::any_of(declared, is_declared)) continue;
    if (!may_be_name(run, record, recovery, exchanges)) continue;
    for (const std::string_view segment : traffic::segments_of(route)) {
      if (segment.data() == route.data() || segment.empty() || segment == "*") continue;
      const auto is_it = [&](std::string_view other) { return other.data() == segment.data(); };
      families[{std::get<0>(key), std::get<1>(key), traffic::with_wildcards(route, is_it)}]
          .push_back(key);
    }
  }
  for (auto& [pattern, members] : families) {
    std::erase_if(members, [&](const RouteKey& key) { return !routes.contains(key); });
    if (members.size() < siblings) continue;
    for (const RouteKey& key : members)
      std::ranges::copy(routes.extract(key).mapped(), std::back_inserter(routes[pattern]));
  }
}

/// Beyond a service's limit, routes that were served and those that were not stay apart.
void limit_routes(Routes& routes) {
  constexpr std::size_t kMostRoutes = 100;
  std::map<std::pair<std::string, bool>, std::size_t> counts;
  for (const auto& [key, exchanges] : std::exchange(routes, {})) {
    RouteKey kept = key;
    const bool is_served = std::ranges::any_of(exchanges, &traffic::Exchange::is_served);
    if (++counts[{std::get<0>(key), is_served}] > kMostRoutes)
      std::get<2>(kept) = is_served ? "others" : "others that failed";
    std::ranges::copy(exchanges, std::back_inserter(routes[kept]));
  }
}

detail::RouteTally tally_of(const RouteKey& key, const Exchanges& exchanges) {
  detail::RouteTally tally;
  std::tie(tally.service, tally.protocol, tally.route) = key;
  std::vector<std::int64_t> latencies;
  for (const traffic::Exchange* exchange : exchanges) {
    ++tally.statuses[exchange->received_at ? exchange->status : "no reply"];
    if (exchange->is_served())
      latencies.push_back((*exchange->received_at - exchange->sent_at).count());
  }
  tally.count = exchanges.size(), tally.served = latencies.size();
  if (latencies.empty()) return tally;
  tally.p50 = Duration(metrics::percentile(latencies, metrics::permille(500)));
  tally.p99 = Duration(metrics::percentile(latencies, metrics::permille(990)));
  return tally;
}

}  // namespace

std::vector<detail::RouteTally> route_tallies(const Run& run, const Exchanges& exchanges,
                                              std::size_t siblings) {
  Routes routes;
  for (const traffic::Exchange* e : exchanges)
    routes[{service_at(run, e->callee), e->protocol, e->route}].push_back(e);
  merge_siblings(run, siblings, routes);
  limit_routes(routes);
  std::vector<detail::RouteTally> tallies;
  for (const auto& [key, own] : routes) tallies.push_back(tally_of(key, own));
  return tallies;
}

MergedRoutes merged_rare_routes(const Run& run) {
  Routes routes;
  const auto traffic = server_journal(run.world()).shared_traffic;
  for (const traffic::Exchange& e : traffic->exchanges())
    routes[{service_at(run, e.callee), e.protocol, e.route}].push_back(&e);
  std::erase_if(routes, [](const auto& route) { return route.second.size() >= verdict::kFew; });
  merge_siblings(run, kSiblingsInCheck, routes);
  MergedRoutes merged;
  for (const auto& [key, exchanges] : routes) {
    const auto& [service, protocol, pattern] = key;
    for (const traffic::Exchange* e : exchanges) merged[{service, e->route}] = pattern;
  }
  return merged;
}

}  // namespace seedbed::servers
