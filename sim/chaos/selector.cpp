#include "sim/chaos/selector.h"

#include <algorithm>
#include <set>

namespace seedbed {

namespace {

std::vector<NodeId> all_of(const World& world, Pool pool) {
  std::vector<NodeId> nodes;
  for (std::uint32_t id = 1; id <= world.servers(); ++id) {
    if (world.is_member({id}) == (pool == Pool::kServers)) nodes.push_back({id});
  }
  return nodes;
}

/// Returns the process whose role the selector asks for, or null while the node is down.
const ProcessBase* bearer_of_role(const World& world, NodeId n, const Selector& selector) {
  return selector.component ? world.process(n, *selector.component) : world.process(n);
}

/// Ordered by a hash of (draw, id): each node's rank is its own.
void order_randomly(std::vector<NodeId>& nodes, std::uint64_t draw) {
  const auto rank = [draw](NodeId n) { return hash_of(draw, n.value); };
  std::sort(nodes.begin(), nodes.end(), [&](NodeId a, NodeId b) { return rank(a) < rank(b); });
}

std::vector<NodeId> first_of(std::vector<NodeId> nodes, std::uint64_t draw, std::size_t count) {
  order_randomly(nodes, draw);
  nodes.resize(std::min(nodes.size(), count));
  std::sort(nodes.begin(), nodes.end());
  return nodes;
}

std::vector<NodeId> all_of_role(const World& world, const Selector& selector) {
  std::vector<NodeId> nodes = all_of(world, Pool::kServers);
  std::erase_if(nodes, [&](NodeId n) {
    if (!selector.nodes.empty() && std::ranges::count(selector.nodes, n) == 0) return true;
    const ProcessBase* const process = bearer_of_role(world, n, selector);
    return process == nullptr || process->role() != selector.role;
  });
  return nodes;
}

using Taken = std::set<NodeId>;

std::vector<NodeId> not_taken(std::vector<NodeId> nodes, const Taken& taken) {
  std::erase_if(nodes, [&](NodeId n) { return taken.contains(n); });
  return nodes;
}

std::vector<NodeId> highest_of_role(const World& world, const Selector& selector,
                                    const Taken& taken) {
  const auto epoch = [&](NodeId n) { return bearer_of_role(world, n, selector)->epoch(); };
  NodeId best;
  for (const NodeId n : not_taken(all_of_role(world, selector), taken)) {
    if (!best || epoch(n) > epoch(best)) best = n;
  }
  return best ? std::vector{best} : std::vector<NodeId>{};
}

/// Some of a group, of a role, or of all.
std::vector<NodeId> draw_some(const Selector& selector, const World& world, Pool pool,
                              std::uint64_t draw, const Taken& taken) {
  std::vector<NodeId> from = !selector.role.empty()   ? all_of_role(world, selector)
                             : selector.nodes.empty() ? all_of(world, pool)
                                                      : selector.nodes;
  std::uint64_t count = selector.count;
  if (selector.share) {
    count = (from.size() * selector.share.ppb + Probability::kOne - 1) / Probability::kOne;
  }
  return first_of(not_taken(std::move(from), taken), draw, count);
}

std::vector<NodeId> select(const Selector& selector, const World& world, Pool pool,
                           std::uint64_t draw, const Taken& taken);

/// If a part means no node at all, the rest would be another fault than the one that was written.
std::vector<NodeId> select_parts(const Selector& list, const World& world, Pool pool,
                                 std::uint64_t draw, Taken taken) {
  std::vector<NodeId> all;
  for (const Selector& part : list.parts) {
    draw = hash_of(draw);
    if (select(part, world, pool, draw, {}).empty()) return {};
    for (const NodeId n : select(part, world, pool, draw, taken)) {
      taken.insert(n);
      if (!part.is_exception) all.push_back(n);
    }
  }
  std::sort(all.begin(), all.end());
  return all;
}

std::vector<NodeId> select(const Selector& selector, const World& world, Pool pool,
                           std::uint64_t draw, const Taken& taken) {
  switch (selector.kind) {
    case Selector::Kind::kSubject:  // the injector fills them in
    case Selector::Kind::kNodes: return not_taken(selector.nodes, taken);
    case Selector::Kind::kAll: return not_taken(all_of(world, pool), taken);
    case Selector::Kind::kRole: return highest_of_role(world, selector, taken);
    case Selector::Kind::kRoleAll: return not_taken(all_of_role(world, selector), taken);
    case Selector::Kind::kRandom: return draw_some(selector, world, pool, draw, taken);
    case Selector::Kind::kList: return select_parts(selector, world, pool, draw, taken);
    case Selector::Kind::kMinority:
    case Selector::Kind::kMajority: {
      const std::vector<NodeId> all = all_of(world, pool);
      const bool minority = selector.kind == Selector::Kind::kMinority;
      return first_of(
          not_taken(all, taken), draw,
          minority ? (std::max<std::size_t>(all.size(), 1) - 1) / 2 : all.size() / 2 + 1);
    }
  }
  return {};
}

}  // namespace

std::vector<NodeId> resolve(const Selector& selector, const World& world, Rng& rng, Pool pool) {
  return select(selector, world, pool, rng.next(), {});
}

std::vector<std::vector<NodeId>> detail::resolve_sides(const std::vector<Selector>& sides,
                                                       const World& world, Rng& rng) {
  std::vector<std::vector<NodeId>> groups;
  Taken taken;
  for (const Selector& side : sides) {
    groups.push_back(select(side, world, Pool::kServers, rng.next(), taken));
    if (groups.back().empty()) return {};
    taken.insert(groups.back().begin(), groups.back().end());
  }
  return groups;
}

std::vector<NodeId> shuffled_servers(const World& world, Rng& rng) {
  std::vector<NodeId> nodes = all_of(world, Pool::kServers);
  order_randomly(nodes, rng.next());
  return nodes;
}

}  // namespace seedbed
