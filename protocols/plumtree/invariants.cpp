#include "protocols/plumtree/invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace seedbed::plumtree {

void DeliveredOnce::after(const Servers<Peer>&, NodeId n, const Peer& s, Report& report) {
  if (!s.received().empty()) report.examined();
  if (!s.has_repeated()) return;
  for (const auto& [value, received] : s.received()) {
    if (received.deliveries <= 1) continue;
    report.fail("delivered again", {n},
                fmt::format("value {} was delivered {} times", value, received.deliveries));
    return;
  }
}

void PartialViews::after(const Servers<Peer>&, NodeId n, const Peer& s, Report& report) {
  report.examined();
  const Views& views = s.views();
  const Parameters& p = s.parameters();
  if (views.active().size() > p.active_size || views.passive().size() > p.passive_size) {
    report.fail("a view is too large", {n},
                fmt::format("the active view has size {} and the passive view has size {}",
                            views.active().size(), views.passive().size()));
  }
  std::vector<std::uint32_t> known{n.value};
  for (const Link& link : views.active()) known.push_back(link.node.value);
  for (const NodeId other : views.passive()) known.push_back(other.value);
  std::sort(known.begin(), known.end());
  const auto twice = std::adjacent_find(known.begin(), known.end());
  if (twice == known.end()) return;
  report.fail(
      *twice == n.value ? "in its own view" : "in a view twice, or in both", {n},
      fmt::format("n{} has a duplicate or self entry for n{} in its views", n.value, *twice));
}

}  // namespace seedbed::plumtree
