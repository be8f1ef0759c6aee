#include "protocols/saga/write_counts.h"

#include <algorithm>
#include <vector>

#include "protocols/saga/invariants.h"
#include "sim/workload/metrics/write_fates.h"

namespace seedbed::saga {

metrics::WriteCounts count_in_journals(const History& history,
                                       std::span<const Server* const> participants) {
  using enum metrics::WriteFate;
  Ledger ledger;
  StepSet steps;
  for (std::uint32_t i = 0; i < participants.size(); ++i) {
    if (participants[i] == nullptr) continue;
    steps = participants[i]->workflow().all();
    ledger.each_new(0, NodeId{i + 1}, *participants[i], [](const Entry&, const Ledger::Seen&) {});
  }
  const bool all_are_up = std::ranges::count(participants, nullptr) == 0;
  const metrics::WriteFate missing = all_are_up ? kLost : kUnverified;
  return metrics::count_fates(history, [&](const Operation&, const kv::RequestId& id) {
    const auto saga = ledger.sagas().find({id.client, id.sequence});
    if (saga == ledger.sagas().end()) return missing;
    metrics::WriteFate fate = kPresent;
    for (const StepNumber step : steps) {
      if (!saga->second.stands(step)) return missing;
      if (saga->second.performed[step] > 1) fate = kDuplicated;
    }
    return fate;
  });
}

void count_writes(const World& world, metrics::WriteCounts& counts) {
  const Servers<Server> servers(world);
  std::vector<const Server*> participants;
  for (NodeId n{1}; n.value <= world.initial_servers(); ++n.value) {
    participants.push_back(servers[n]);
  }
  counts = count_in_journals(world.history(), participants);
}

}  // namespace seedbed::saga
