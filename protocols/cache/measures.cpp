#include "protocols/cache/measures.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "sim/base/hash.h"
#include "sim/check/invariant.h"
#include "sim/workload/metrics/outcome.h"
#include "sim/workload/metrics/write_fates.h"

namespace seedbed::cache {

namespace {

constexpr std::int64_t kWhole = Probability::kOne;

std::optional<std::int64_t> share(std::int64_t part, std::int64_t whole) {
  if (whole == 0) return std::nullopt;
  return static_cast<std::int64_t>(Int128{part} * kWhole / whole);
}

bool is_read(const Operation& op) { return op.command.function == kv::Function::kRead; }

/// The log index of each write, in the log of the node that acknowledged it. A key and a value
/// identify a write.
using Order = std::map<std::pair<kv::Key, kv::Value>, std::uint64_t>;

Order order_of_writes(const World& world) {
  Order order;
  for (NodeId n = kDatabaseId; n.value <= world.servers(); ++n.value) {
    const SharedLog<kv::Request> log = world.durable(n).log<kv::Request>();
    for (std::uint64_t i = log.first_index(); i <= log.last_index(); ++i) {
      if (is_write(log[i])) order[{log[i].command.key, log[i].command.value}] = i;
    }
  }
  return order;
}

using Writes = std::set<std::pair<kv::Key, kv::Value>>;

Writes writes_in(const SharedLog<kv::Request>& log) {
  Writes writes;
  for (std::uint64_t i = log.first_index(); i <= log.last_index(); ++i) {
    if (is_write(log[i])) writes.emplace(log[i].command.key, log[i].command.value);
  }
  return writes;
}

}  // namespace

void LostBeforeFlush::look(const World& world, NodeId touched) {
  if (!touched || touched.value > world.servers()) return;
  const Cache* const node = Servers<Cache>(world)[touched];
  if (node == nullptr) return;
  writes_behind_ = node->writes_behind();
  Log& log = logs_[touched];
  const std::size_t size = node->log().size();
  if (size < log.size()) {
    lost_tails_.emplace_back(log.begin() + static_cast<std::ptrdiff_t>(size), log.end());
    log.resize(size);
  }
  while (log.size() < size) log.push_back(node->log()[log.size() + 1]);
}

void LostBeforeFlush::end(const World& world) {
  if (!writes_behind_) return;
  Writes at_risk;  // Acknowledged, and not in the log of a live cache.
  for (const Operation& op : world.history().operations()) {
    if (!is_read(op) && metrics::succeeded(op)) at_risk.emplace(op.command.key, op.command.value);
  }
  for (NodeId n{2}; n.value <= world.servers(); ++n.value) {
    if (!world.is_up(n)) {
      lost_tails_.push_back(logs_[n]);
      continue;
    }
    for (const kv::Request& r : logs_[n]) {
      if (is_write(r)) at_risk.erase({r.command.key, r.command.value});
    }
  }
  const Writes stored = writes_in(world.durable(kDatabaseId).log<kv::Request>());
  std::int64_t lost = 0;
  for (const Log& tail : lost_tails_) {
    std::set<kv::Key> flushed;  // The keys whose write at this index, or a later one, was flushed.
    for (auto r = tail.rbegin(); r != tail.rend(); ++r) {
      if (!is_write(*r)) continue;
      const std::pair write(r->command.key, r->command.value);
      if (stored.contains(write)) flushed.insert(write.first);
      if (!flushed.contains(write.first) && at_risk.erase(write) > 0) ++lost;
    }
  }
  value_ = lost * kWhole;
}

void Reads::look(const World& world, NodeId touched) {
  if (!touched || touched.value > world.servers()) return;
  const Database* const database = Servers<Database>(world)[touched];
  const Application* const application = Servers<Application>(world)[touched];
  const Cache* const edge = Servers<Cache>(world)[touched];
  const SharedLog<Answer>* const answers = application != nullptr ? &application->answers()
                                           : edge != nullptr      ? &edge->answers()
                                                                  : nullptr;
  if (database == nullptr && answers == nullptr) return;
  const std::uint64_t now = database != nullptr ? database->loads() : answers->last_index();
  const std::uint64_t before = std::exchange(seen_[touched], now);
  if (now == before || !counts(world)) return;
  const std::uint64_t known = now < before ? 0 : before;  // The node may have restarted.
  if (database != nullptr) {
    loads += static_cast<std::int64_t>(now - known);
    return;
  }
  ttl = (edge != nullptr ? edge->parameters() : application->parameters()).ttl;
  for (std::uint64_t i = known + 1; i <= now; ++i) {
    const Answer& answer = (*answers)[i];
    ++answered;
    keys.insert(answer.key);
  }
}

Duration Reads::time(const World& world) const { return std::min(until_, world.now()) - from_; }

std::optional<std::int64_t> write_time(const World& world) {
  Int128 sum = 0;
  std::int64_t count = 0;
  for (const Operation& op : world.history().operations()) {
    if (is_read(op) || !metrics::succeeded(op)) continue;
    sum += metrics::latency_of(op).count();
    ++count;
  }
  if (count == 0) return std::nullopt;
  return static_cast<std::int64_t>(sum / count);
}

std::optional<std::int64_t> stale_fraction(const World& world) {
  const Order order = order_of_writes(world);
  std::vector<Operation> done = world.history().operations_of_load();
  std::erase_if(done, [](const Operation& op) { return !metrics::succeeded(op); });
  // At equal times, a read begins before a write returns.
  const auto at = [](const Operation& op) {
    return is_read(op) ? std::pair(op.invoked_at, 0) : std::pair(op.returned_at, 1);
  };
  std::stable_sort(done.begin(), done.end(),
                   [&](const Operation& a, const Operation& b) { return at(a) < at(b); });
  FlatMap<kv::Key, std::uint64_t> acknowledged;  // The last write of each key.
  std::int64_t reads = 0;
  std::int64_t stale = 0;
  for (const Operation& op : done) {
    const kv::Key key = op.command.key;
    const auto found = order.find({key, is_read(op) ? op.result : op.command.value});
    const std::uint64_t number = found == order.end() ? 0 : found->second;
    std::uint64_t& last = acknowledged[key];
    reads += is_read(op) ? 1 : 0;
    stale += is_read(op) && number < last ? 1 : 0;
    if (!is_read(op)) last = std::max(last, number);
  }
  return share(stale, reads);
}

std::optional<std::int64_t> hit_ratio(const Reads& reads, const World&) {
  return share(reads.answered - reads.loads, reads.answered);
}

std::optional<std::int64_t> loads_per_life(const Reads& reads, const World& world) {
  const Int128 lives = Int128{reads.time(world).count()} * std::ssize(reads.keys);
  if (lives == 0 || reads.ttl == Duration{}) return std::nullopt;
  return static_cast<std::int64_t>(Int128{reads.loads} * reads.ttl.count() * kWhole / lives);
}

namespace {

struct Survivors {
  std::set<kv::RequestId> requests;  // The writes that the database or a live cache has accepted.
  Writes only_flushed;               // The flushed writes that their cache no longer has.
};

Survivors survivors_of(const Database& database, const Servers<Cache>& nodes) {
  Survivors survivors;
  for (NodeId n{2}; n.value <= nodes.count(); ++n.value) {
    for (std::uint64_t i = 1; nodes[n] != nullptr && i <= nodes[n]->log().last_index(); ++i) {
      if (is_write(nodes[n]->log()[i])) survivors.requests.insert(nodes[n]->log()[i].id);
    }
  }
  kv::Store store;
  const SharedLog<kv::Request>& log = database.log();
  for (std::uint64_t i = 1; i <= log.last_index(); ++i) {
    const auto& [sender, index] = log[i].id;
    const kv::Command& write = log[i].command;
    if (sender.value > nodes.count()) {
      const auto reply = store.apply(log[i]);
      if (reply && reply->outcome == kv::Outcome::kDone) survivors.requests.insert(reply->id);
      continue;
    }
    const Cache* const cache = nodes[sender];
    const bool is_kept = cache != nullptr && index <= cache->log().last_index() &&
                         cache->log()[index].command.key == write.key &&
                         cache->log()[index].command.value == write.value;
    if (!is_kept) survivors.only_flushed.emplace(write.key, write.value);
  }
  return survivors;
}

}  // namespace

void count_writes(const World& world, metrics::WriteCounts& counts) {
  using enum metrics::WriteFate;
  const Database* const database = Servers<Database>(world)[kDatabaseId];
  if (database == nullptr) return;
  const Survivors survivors = survivors_of(*database, Servers<Cache>(world));
  // The database records only the key and the value of a flushed write.
  std::map<std::pair<kv::Key, kv::Value>, int> writers;
  std::map<kv::Key, std::uint64_t> flushed_until;
  for (const Operation& op : world.history().operations()) {
    const std::pair write(op.command.key, op.command.value);
    if (is_read(op) || op.completion == Completion::kFail) continue;
    ++writers[write];
    if (!survivors.only_flushed.contains(write)) continue;
    flushed_until[write.first] = std::max(flushed_until[write.first], op.returned);
  }
  counts = metrics::count_fates(world.history(), [&](const Operation& op, const kv::RequestId& id) {
    const std::pair write(op.command.key, op.command.value);
    if (survivors.requests.contains(id)) return kPresent;
    if (survivors.only_flushed.contains(write) && writers[write] == 1) return kPresent;
    // A later write to the key may have replaced it before the flush.
    return op.invoked < flushed_until[write.first] ? kUnverified : kLost;
  });
}

}  // namespace seedbed::cache
