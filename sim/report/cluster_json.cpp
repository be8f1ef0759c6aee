#include "sim/report/cluster_json.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/report/graph_layout.h"

namespace seedbed::host {

namespace {

using ClusterJson = nlohmann::ordered_json;

std::string dumped(const ClusterJson& json) {
  return json.dump(-1, ' ', false, ClusterJson::error_handler_t::replace);
}

/// Returns the server's group, its region, or the kinds of its components.
std::string place_of(const Scenario& scenario, NodeId server) {
  std::uint32_t last = 0;
  for (const NodeGroup& group : scenario.groups) {
    if (server.value <= (last += group.count)) return group.name;
  }
  if (const auto& regions = scenario.world.network.topology.regions; regions && last == 0) {
    for (const Regions::Place& place : regions->places) {
      if (server.value <= (last += place.nodes)) return place.name;
    }
  }
  if (!scenario.placement) return "";
  std::vector<std::string_view> kinds;
  for (const detail::PlacedComponent& component : scenario.placement->components) {
    if (component.nodes.contains(server) && !std::ranges::contains(kinds, component.kind->name))
      kinds.push_back(component.kind->name);
  }
  return fmt::format("{}", fmt::join(kinds, ", "));
}

/// Stores the changes by column. If a term changes all the time, no terms are shown.
ClusterJson status_json(const ClusterHistory& history) {
  constexpr std::size_t kMostWithTerms = 10'000;
  const bool has_terms = history.changes().size() <= kMostWithTerms;
  std::vector<ClusterHistory::Status> known(history.servers().size());
  ClusterJson columns;
  for (const char* name : {"event", "at_ns", "server", "role", "term", "condition", "side"})
    columns[name] = ClusterJson::array();
  std::vector<std::string_view> roles;
  for (const auto& [event, at, change] : history.changes()) {
    auto [server, status] = change;
    if (!has_terms) status.term = 0;
    if (std::exchange(known[server], status) == status) continue;
    if (!std::ranges::contains(roles, status.role)) roles.push_back(status.role);
    columns["event"].push_back(event);
    columns["at_ns"].push_back(at.count());
    columns["server"].push_back(server);
    columns["role"].push_back(std::ranges::find(roles, status.role) - roles.begin());
    columns["term"].push_back(status.term);
    columns["condition"].push_back(static_cast<int>(status.condition));
    columns["side"].push_back(status.side);
  }
  columns["roles"] = roles;
  return columns;
}

/// Keeps one sample in `stride`, as [event, at_ns, [field, value, server, ...], ...].
ClusterJson samples_json(const ClusterHistory& history, std::size_t stride) {
  const std::vector<std::string>& names = history.field_names();
  ClusterJson list = ClusterJson::array();
  std::map<ClusterHistory::Field, std::string_view> changed;
  for (std::size_t i = 0; const auto& [event, at, fields] : history.samples()) {
    for (const auto& [field, value] : fields) changed[field] = value;
    if (i++ % stride != 0) continue;
    ClusterJson& sample = list.emplace_back(ClusterJson::array({event, at.count()}));
    std::map<std::pair<std::ptrdiff_t, std::string_view>, ClusterJson> alike;
    for (const auto& [field, value] : std::exchange(changed, {})) {
      const std::ptrdiff_t number = std::ranges::find(names, field.second) - names.begin();
      alike.try_emplace({number, value}, ClusterJson::array({number, value}))
          .first->second.push_back(field.first);
    }
    for (auto& [change, servers] : alike) sample.push_back(std::move(servers));
  }
  return list;
}

ClusterJson samples_within(const ClusterHistory& history, std::size_t bytes) {
  for (std::size_t stride = 1; bytes > 0 && stride <= history.samples().size();) {
    ClusterJson samples = samples_json(history, stride);
    const std::size_t size = dumped(samples).size();
    if (size <= bytes) return samples;
    stride = std::max(stride + 1, stride * size / bytes);
  }
  return ClusterJson::array();
}

}  // namespace

std::vector<NodeId> servers_in_view(const Scenario& scenario, const std::vector<NodeId>& lanes) {
  constexpr std::uint32_t kMostServers = 2'000;
  std::vector<NodeId> servers;
  for (NodeId n{1}; n.value <= scenario.servers(); ++n.value) {
    if (scenario.servers() <= kMostServers || std::ranges::binary_search(lanes, n))
      servers.push_back(n);
  }
  return servers;
}

std::string cluster_json(const Run& run, const ClusterHistory& history,
                         std::size_t bytes_of_samples) {
  constexpr std::size_t kMostEdges = 5'000;
  const Scenario& scenario = run.scenario();
  ClusterJson json{
      {"servers", ClusterJson::array()}, {"all_servers", scenario.servers()},
      {"places", ClusterJson::array()},  {"shown_first", scenario.protocol->shown_first},
      {"fields", history.field_names()}, {"status", status_json(history)},
      {"cuts", ClusterJson::array()},    {"samples", samples_within(history, bytes_of_samples)}};
  for (const NodeId n : history.servers()) {
    json["servers"].push_back(scenario.node_names()(n));
    json["places"].push_back(place_of(scenario, n));
  }
  for (const auto& [event, at, links] : history.cuts())
    json["cuts"].push_back({event, at.count(), links});
  const Topology::Edges& edges = run.world().network().topology().edges();
  if (edges.empty() || edges.size() > kMostEdges || history.servers().size() < scenario.servers())
    return dumped(json);
  std::vector<ClusterHistory::Link> links;
  for (const auto& [a, b] : edges) links.emplace_back(a.value - 1, b.value - 1);
  json["edges"] = links;
  json["points"] = lay_out_graph(history.servers().size(), links);
  return dumped(json);
}

}  // namespace seedbed::host
