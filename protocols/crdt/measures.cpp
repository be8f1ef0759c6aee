#include "protocols/crdt/measures.h"

#include <algorithm>
#include <map>

#include "protocols/crdt/ledger.h"
#include "sim/workload/metrics/write_fates.h"

namespace seedbed::crdt {

void EditDelay::look(const World& world, NodeId touched) {
  const Device* device = touched ? Devices(world)[touched] : nullptr;
  if (device == nullptr) return;
  made_[touched].resize(device->edits().size(), world.now());
  for (const auto& [member, count] : device->known().counts) {
    if (member == touched.value) continue;
    const std::vector<Time>& made = made_[NodeId{member}];
    for (auto i = known_[touched][member]; i < count && i < made.size(); ++i, ++arrivals_) {
      waited_ += (world.now() - made[i]).count();
    }
  }
  known_[touched].merge(device->known());
}

void EditDelay::end(const World&) {
  if (arrivals_ > 0) value_ = static_cast<std::int64_t>(waited_ / arrivals_);
}

void Entries::end(const World& world) {
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    const Device* d = Devices(world)[n];
    if (d == nullptr) continue;
    const std::int64_t entries =
        std::ssize(d->document().entries()) + std::ssize(d->known().counts);
    value_ = std::max(value_.value_or(0), entries * 1'000'000'000);
  }
}

void count_writes(const World& world, metrics::WriteCounts& counts) {
  using enum metrics::WriteFate;
  if (counts.unverified < counts.acknowledged || counts.duplicated > 0) return;
  const Devices devices(world);
  std::map<kv::RequestId, Dot> dots;
  VersionVector known;
  bool merges_states = false;
  for (NodeId n{1}; n.value <= devices.count(); ++n.value) {
    const SharedLog<Update> log = world.durable(n).log<Update>();
    for (auto i = log.first_index(); i <= log.last_index(); ++i)
      dots[log[i].request] = log[i].entry.dot;
    merges_states |= world.durable(n).saved<State>() != nullptr;
    if (devices[n] == nullptr) continue;
    known.merge(devices[n]->known());
    const SharedLog<Update>& edits = devices[n]->edits();  // The last ones may not be on disk yet.
    for (std::uint64_t i = 1; i <= edits.size(); ++i) dots[edits[i].request] = edits[i].entry.dot;
  }
  counts = metrics::count_fates(world.history(), [&](const Operation&, const kv::RequestId& id) {
    const auto dot = dots.find(id);
    // A merged state does not name its requests, so it may contain an edit that no log has.
    if (dot == dots.end()) return merges_states ? kUnverified : kLost;
    return known.covers(dot->second) ? kPresent : kLost;
  });
}

}  // namespace seedbed::crdt
