#include "sim/report/cluster_history.h"

#include <algorithm>
#include <numeric>

#include "sim/explore/why/record.h"
#include "sim/run/runtime.h"

namespace seedbed::host {

ClusterHistory::ClusterHistory(std::vector<NodeId> servers)
    : servers_(std::move(servers)), now_(servers_.size()), sides_(servers_.size()) {
  SEEDBED_ASSERT(std::ranges::is_sorted(servers_), "the servers must be sorted");
}

void ClusterHistory::run_to(Run& run, Time until) {
  const World& world = run.world();
  run.observers().add(*this);
  while (!run.over() && world.next_event_at() <= until) {
    const std::size_t faults = run.chaos().records().size();
    run.step();
    if (may_have_injected_ || faults != run.chaos().records().size()) {
      find_sides(world);
      for (std::size_t i = 0; i < servers_.size(); ++i) look_at(run, i);
    } else if (const auto server = std::ranges::lower_bound(servers_, acted_);
               server != servers_.end() && *server == acted_) {
      look_at(run, static_cast<std::size_t>(server - servers_.begin()));
    }
  }
  run.observers().remove(*this);
}

void ClusterHistory::on_event(std::uint64_t /*number*/, Time /*now*/, const Event& event,
                              const PayloadHeader* /*payload*/, std::uint64_t /*digest*/) {
  acted_ = event.node;
  // An action has its number in place of an incarnation.
  may_have_injected_ =
      event.kind() == Event::Kind::kAction && event.incarnation != Run::kInstantEnds;
}

/// A search over the servers that are not reached yet takes linear time if nothing is cut.
void ClusterHistory::find_sides(const World& world) {
  constexpr std::size_t kMostWithCuts = 32, kMostWithRoutes = 256;
  const auto is_cut = [&](std::size_t from, std::size_t to) {
    return world.network().is_cut(servers_[from], servers_[to]);
  };
  std::vector<std::size_t> left(servers_.size());
  std::iota(left.rbegin(), left.rend(), 0);
  for (std::uint32_t side = 0; !left.empty(); ++side) {
    std::vector<std::size_t> reached = {left.back()};
    left.pop_back();
    for (std::size_t i = 0; i < reached.size(); ++i) {
      const std::size_t from = reached[i];
      sides_[from] = side;
      std::erase_if(left, [&](std::size_t to) {
        if (is_cut(from, to) && is_cut(to, from)) return false;
        reached.push_back(to);
        return true;
      });
    }
  }
  std::vector<Link> links;
  for (std::size_t from = 0; from < servers_.size() && servers_.size() <= kMostWithCuts; ++from) {
    for (std::size_t to = 0; to < servers_.size(); ++to) {
      if (from != to && sides_[from] == sides_[to] && is_cut(from, to))
        links.emplace_back(from, to);
    }
  }
  // Messages take another route, but this link of the topology is down.
  const Topology& topology = world.network().topology();
  for (const auto& [a, b] :
       world.servers() <= kMostWithRoutes ? topology.edges() : Topology::Edges{}) {
    for (const auto& [from, to] : {std::pair(a, b), std::pair(b, a)}) {
      if (topology.hops(from, to) > 1) links.emplace_back(from.value - 1, to.value - 1);
    }
  }
  if (cuts_.empty() ? !links.empty() : links != cuts_.back().value)
    cuts_.push_back({world.events(), world.now(), std::move(links)});
}

void ClusterHistory::look_at(const Run& run, std::size_t server) {
  const World& world = run.world();
  const NodeId n = servers_[server];
  Status status{.condition = world.incarnation(n) == 0 ? Condition::kAbsent : Condition::kDown,
                .side = sides_[server]};
  if (const ProcessBase* process = world.process(n)) {
    status.role = process->role();
    status.term = detail::runtime_of(run.scenario()).term_of(process->epoch());
    status.condition = world.is_paused(n) ? Condition::kPaused : Condition::kUp;
  }
  if (std::exchange(now_[server], status) != status)
    changes_.push_back({world.events(), world.now(), {server, status}});
}

void ClusterHistory::sample(const Run& run) {
  constexpr std::size_t kLongestValue = 400;
  std::map<Field, std::string> changed;
  for (std::size_t i = 0; i < servers_.size(); ++i) {
    for (auto& [name, value] : state_of(run, servers_[i]).fields()) {
      if (name == "role") continue;
      if (!std::ranges::contains(field_names_, name)) field_names_.push_back(name);
      if (value.size() > kLongestValue)
        value.replace(std::min(value.rfind(' ', kLongestValue), kLongestValue), value.npos, " ...");
      if (std::exchange(fields_[{i, name}], value) != value) changed[{i, name}] = value;
    }
  }
  samples_.push_back({run.world().events(), run.world().now(), std::move(changed)});
}

}  // namespace seedbed::host
