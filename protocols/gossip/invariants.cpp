#include "protocols/gossip/invariants.h"

#include <fmt/format.h>

namespace seedbed::gossip {

void DeliveredOnce::after(const Servers<Gossiper>&, NodeId n, const Gossiper& s, Report& report) {
  if (!s.items().empty()) report.examined();
  if (!s.has_repeated()) return;
  for (const auto& [value, item] : s.items()) {
    if (item.deliveries <= 1) continue;
    report.fail("delivered again", {n},
                fmt::format("value {} was delivered {} times", value, item.deliveries));
    return;
  }
}

void Quiescence::eventually(const Servers<Gossiper>& servers, Report& report) {
  std::uint32_t up = 0;
  for (std::uint32_t id = 1; id <= servers.count(); ++id) up += servers[{id}] != nullptr;
  // nobody is there to tell the last one that it tells nothing new
  if (up < 2) return report.skip("fewer than two sites are up at the end");
  for (std::uint32_t id = 1; id <= servers.count(); ++id) {
    const Gossiper* s = servers[{id}];
    if (s == nullptr) continue;
    if (s->deliveries() > 0) report.examined();
    for (const Rumour& rumour : s->hot()) {
      const std::int64_t cycles = s->cycle() - rumour.learned;
      if (cycles <= kMost) {
        report.skip("the run was too short: a site is still spreading a recent rumour");
        continue;
      }
      report.fail("still infective", {{id}},
                  fmt::format("still spreading value {} after {} cycles", rumour.value, cycles));
      return;
    }
  }
}

}  // namespace seedbed::gossip
