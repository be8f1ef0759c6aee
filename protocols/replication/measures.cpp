#include "protocols/replication/measures.h"

#include <algorithm>
#include <set>

#include "sim/workload/metrics/write_fates.h"

namespace seedbed::replication {

bool WriteOutage::is_back(const World& world) const {
  if (const Chain* const chain = chain_of(world)) {
    const ChainServer* const head = Servers<ChainServer>(world)[chain->servers.front()];
    const Index end = head == nullptr ? 0 : head->log().last_index();
    return end > 0 && head->log()[end].epoch == chain->epoch;
  }
  const Servers<Server> servers(world);
  const Monitor* const monitor = Servers<Monitor>(world)[kMonitorId];
  for (std::uint32_t i = 2; monitor != nullptr && i <= servers.count(); ++i) {
    const Server* const s = servers[NodeId{i}];
    if (s != nullptr && s->epoch() == monitor->epoch() && s->serves()) return true;
  }
  return false;
}

void FollowerOutage::look(const World& world, NodeId touched) {
  const Server* const s = touched ? Servers<Server>(world)[touched] : nullptr;
  const Monitor* const monitor = touched == kMonitorId ? Servers<Monitor>(world)[touched] : nullptr;
  const auto is_excused = [](Epoch e) { return e != 0; };
  if (!since_ && monitor != nullptr && std::ranges::any_of(monitor->excused().in, is_excused)) {
    since_ = world.now();
  }
  if (s == nullptr || waited_ || !s->leads()) return;
  if (since_ && s->commit() > acknowledged_) waited_ = (world.now() - *since_).count();
  acknowledged_ = s->commit();
}

void Lost::look(const World& world, NodeId touched) {
  const Server* const s = touched ? Servers<Server>(world)[touched] : nullptr;
  if (s == nullptr || !s->leads()) return;
  if (s->epoch() == 1) acknowledged_ = s->commit();
  if (s->epoch() > 1 && !kept_) kept_ = s->opening() - 1;
}

void Lost::end(const World&) {
  if (!kept_) return;
  value_ =
      static_cast<std::int64_t>(acknowledged_ - std::min(acknowledged_, *kept_)) * 1'000'000'000;
}

bool ReadOutage::is_back(const World& world) const {
  const Chain* const chain = chain_of(world);
  const ChainServer* const tail =
      chain == nullptr ? nullptr : Servers<ChainServer>(world)[chain->servers.back()];
  return tail != nullptr && tail->epoch() == chain->epoch && tail->rounds() > 0;
}

void ChainRepairTime::begin(const World& world) {
  const Chain* const chain = chain_of(world);
  const ChainServer* const head =
      chain == nullptr ? nullptr : Servers<ChainServer>(world)[chain->servers.front()];
  if (head != nullptr) value_ = head->log().last_index();
}

bool ChainRepairTime::is_back(const World& world) const {
  const Chain* const chain = chain_of(world);
  const ChainServer* const tail =
      chain == nullptr ? nullptr : Servers<ChainServer>(world)[chain->servers.back()];
  return tail != nullptr && value_ > 0 && tail->log().last_index() >= value_;
}

namespace {

/// The log of the leader or head that the monitor chose last. Null if that server is not running.
const SharedLog<Entry>* log_of_leader(const World& world) {
  const Servers<ChainServer> members(world);
  if (const ChainMonitor* const monitor = Servers<ChainMonitor>(world)[kMonitorId]) {
    const ChainServer* const head = members[monitor->chain().servers.front()];
    return head == nullptr ? nullptr : &head->log();
  }
  const auto* const choice = world.durable(kMonitorId).saved<Choice>();
  if (choice == nullptr || !choice->leader) return nullptr;
  const Server* const leader = Servers<Server>(world)[choice->leader];
  return leader == nullptr ? nullptr : &leader->log();
}

}  // namespace

void count_writes(const World& world, metrics::WriteCounts& counts) {
  const SharedLog<Entry>* const log = log_of_leader(world);
  if (log == nullptr) return;
  kv::Store store;  // It applies a request at most once, so no write is duplicated.
  std::set<kv::RequestId> applied;
  for (Index i = 1; i <= log->last_index(); ++i) {
    const auto reply = (*log)[i].opens() ? std::nullopt : store.apply((*log)[i].request);
    if (reply && reply->outcome == kv::Outcome::kDone) applied.insert(reply->id);
  }
  counts = metrics::count_fates(world.history(), [&](const Operation&, const kv::RequestId& id) {
    return applied.contains(id) ? metrics::WriteFate::kPresent : metrics::WriteFate::kLost;
  });
}

}  // namespace seedbed::replication
