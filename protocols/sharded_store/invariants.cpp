#include "protocols/sharded_store/invariants.h"

#include "sim/base/text.h"

namespace seedbed::sharded_store {

void OneConfiguration::after(const Servers<Server>&, NodeId n, const Server& s, Report& report) {
  const Epoch epoch = s.configuration().epoch;
  if (epoch == 0) return;
  report.examined();
  const auto known = known_.try_emplace(epoch, s.configuration()).first;
  if (known->second == s.configuration()) return;
  report.fail("two configurations of an epoch", {n},
              fmt::format("{} has a different configuration for epoch {} than other servers",
                          to_text(n), epoch));
}

void OneOwner::after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
  Held now{servers.incarnation(n), {}};
  for (const auto& [shard, holding] : s.holdings()) {
    report.examined();
    if (!holding.is_giving()) now.stays[shard] = {holding.since, holding.last};
    if (!s.serves(shard) || s.parameters().by_range()) continue;
    NodeId& owner = owner_[shard];
    const Server* other = owner && owner != n ? servers[owner] : nullptr;
    if (other != nullptr && other->serves(shard)) {
      report.fail(
          "two owners of a shard", {owner, n},
          fmt::format("{} has served shard {} since epoch {}, but {} also serves that shard",
                      to_text(n), shard, holding.since, to_text(owner)));
    }
    owner = n;
  }
  if (s.parameters().by_range()) share_keys(servers, n, s, report);
  given_twice(n, held_[n], now, report);
  held_[n] = std::move(now);
}

void OneOwner::share_keys(const Servers<Server>& servers, NodeId n, const Server& s,
                          Report& report) {
  for (std::uint32_t id = 1; id <= servers.count(); ++id) {
    const Server* const other = servers[{id}];
    if (other == nullptr) continue;
    for (const auto& [first, holding] : s.holdings()) {
      for (const auto& [others_first, others] : other->holdings()) {
        if (other == &s && first == others_first) continue;
        if (!s.serves(first) || !other->serves(others_first)) continue;
        if (first > others.last.key || others_first > holding.last.key) continue;
        const Shard key = std::max(first, others_first);
        return report.fail("two owners of a key", {NodeId{id}, n},
                           other == &s
                               ? fmt::format("{} holds key {} in two ranges", to_text(n), key)
                               : fmt::format("{} serves key {}, but {} also serves that key",
                                             to_text(n), key, to_text(NodeId{id})));
      }
    }
  }
}

void OneOwner::given_twice(NodeId n, const Held& before, const Held& now, Report& report) const {
  if (before.incarnation != now.incarnation) return;
  for (const auto& [shard, held] : now.stays) {
    const auto& [since, last] = held;
    const auto known = before.stays.find(shard);
    if (known == before.stays.end() || known->second.first == since) continue;
    if (known->second.second != last) continue;  // it has been merged with the next one
    report.fail(
        "a shard is given to its owner", {n},
        fmt::format("{} has held shard {} since epoch {}, but received the shard again in epoch {}",
                    to_text(n), shard, known->second.first, since));
  }
}

/// A crash cancels a move that was not on the sender's disk yet, and its epoch may be used again.
void MovedWhole::forget_unsynced(NodeId n, const Server& s) {
  std::erase_if(moves_, [&](const auto& move) {
    if (move.second.taken || move.second.sender != n) return false;
    const auto& [shard, epoch] = move.first;
    const auto held = s.holdings().find(shard);
    return held == s.holdings().end() || held->second.giving_since != epoch;
  });
}

void MovedWhole::after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
  const std::uint32_t incarnation = servers.incarnation(n);
  if (std::exchange(incarnations_[n], incarnation) != incarnation) forget_unsynced(n, s);
  for (const auto& [shard, holding] : s.holdings()) {
    const auto given = moves_.find({shard, holding.since});
    if (given != moves_.end() && !given->second.taken) {
      report.examined();
      compare(n, shard, holding, given->second.images, report);
      given->second = {true, {}};
    }
    if (!holding.is_giving()) continue;
    Given& move = moves_[{shard, holding.giving_since}];
    move.sender = n;
    Image image = holding.store.image();
    const bool known =
        std::find(move.images.begin(), move.images.end(), image) != move.images.end();
    if (!move.taken && !known) move.images.push_back(std::move(image));
  }
}

void MovedWhole::compare(NodeId n, Shard shard, const Holding& taken,
                         const std::vector<Image>& given, Report& report) {
  const Image image = taken.store.image();
  if (std::find(given.begin(), given.end(), image) != given.end()) return;
  report.fail("a shard lost something on its way", {n},
              fmt::format("{} received shard {} in epoch {} with different contents than were sent "
                          "(records received: {}, sent: {})",
                          to_text(n), shard, taken.since, image.size(), given.back().size()));
}

/// At first nobody has anything, but the coordinator.
void Covers::after(const Servers<Server>&, NodeId n, const Server& s, Report& report) {
  std::vector<Span>& spans = held_[n];
  spans.clear();
  for (const auto& [first, holding] : s.holdings()) spans.push_back({first, holding.last.key});
  if (!held_.contains(kCoordinator)) return;
  report.examined();
  std::vector<Span> all;
  for (const auto& [server, held] : held_) all.insert(all.end(), held.begin(), held.end());
  std::sort(all.begin(), all.end());
  std::uint64_t next = 0;
  for (const Span& span : all) {
    if (span.first > next) break;
    next = std::max(next, std::uint64_t{span.last} + 1);
  }
  if (next > LastKey::kMost) return;
  report.fail("a gap between ranges", {n},
              fmt::format("no range covers key {} after {} changed its ranges", next, to_text(n)));
}

void ShardKept::after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
  Held now{servers.incarnation(n), {}};
  for (const auto& [shard, holding] : s.holdings()) {
    now.since[shard] = holding.since;
    Epoch& taken = taken_[shard];
    taken = std::max(taken, holding.since);
  }
  Held& before = held_[n];
  if (before.incarnation == now.incarnation) {
    for (const auto& [shard, since] : before.since) {
      report.examined();
      if (now.since.contains(shard) || taken_[shard] > since) continue;
      report.fail(
          "a shard is gone", {n},
          fmt::format(
              "{} deleted shard {}, although no other server has received the shard since epoch {}",
              to_text(n), shard, since));
    }
  }
  before = std::move(now);
}

void Settled::eventually(const Servers<Server>& servers, Report& report) {
  for (std::uint32_t id = 1; id <= servers.count(); ++id) {
    if (servers.incarnation({id}) > 0 && servers[{id}] == nullptr) {
      return report.skip("a server is down at the end of the run");
    }
  }
  if (is_rebalancing(servers, report)) return;
  const std::vector<NodeId>& owners = servers[kCoordinator]->owners();
  const std::vector<Range>& ranges = servers[kCoordinator]->configuration().ranges.all;
  for (std::size_t i = 0; i < owners.size(); ++i) {
    const Shard shard = ranges.empty() ? static_cast<Shard>(i) : ranges[i].first;
    report.examined();
    const Server* owner = servers[owners[i]];
    if (owner != nullptr && owner->serves(shard)) continue;
    report.fail("a shard never arrived", {owners[i]},
                fmt::format("shard {} is assigned to {}, which does not serve the shard", shard,
                            to_text(owners[i])));
    return;
  }
}

}  // namespace seedbed::sharded_store
