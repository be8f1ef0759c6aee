#include "protocols/sharded_store/rule_invariants.h"

#include <algorithm>

#include "sim/base/text.h"

namespace seedbed::sharded_store {

namespace {

/// The owner of the whole holding in the server's configuration; none if it spans two ranges.
NodeId rightful_owner(const Server& s, Shard shard, const Holding& holding) {
  if (!s.parameters().by_range()) return s.owners()[shard];
  const Ranges& ranges = s.configuration().ranges;
  const std::size_t range = range_with(ranges, shard);
  return holding.last.key <= last_key_of(ranges, range) ? ranges.all[range].owner : kNobody;
}

}  // namespace

std::vector<MemoryMatchesDisk::Held> MemoryMatchesDisk::holdings_of(const Server& s) {
  std::vector<Held> all;
  for (const auto& [shard, h] : s.holdings()) {
    all.push_back({shard, h.since, h.giving_since, h.to, h.last});
  }
  return all;
}

void MemoryMatchesDisk::after(const Servers<Server>& servers, NodeId n, const Server& s,
                              Report& report) {
  State& state = states_[n];
  const Epoch epoch = s.configuration().epoch;
  const Recovered disk = servers.world().durable(n);
  if (servers.overtakes_disk(n)) {
    report.fail("a message does not wait for the disk", {n},
                fmt::format("{} sent a message before its writes were synced", to_text(n)));
  }
  const bool booted = state.incarnation != servers.incarnation(n);
  if (changes_.any(n, s) || booted) {
    std::vector<Held> holdings = holdings_of(s);
    const std::uint64_t journal_end = booted ? disk.log<Entry>().last_index() : s.journal_end();
    // The first configuration brings the first shards, and a later one may start moves at a boot.
    const bool is_comparable = booted ? state.epoch == epoch && state.is_on_disk : state.epoch != 0;
    if (is_comparable && journal_end == state.journal_end && holdings != state.holdings) {
      report.fail("holdings changed without a journal entry", {n},
                  fmt::format("the shards held by {} changed{}, although its journal did not",
                              to_text(n), booted ? " in a restart" : ""));
    }
    state = {servers.incarnation(n), epoch, 0, std::move(holdings)};
  }
  state.journal_end = s.journal_end();
  if (state.is_on_disk || epoch == 0 || !servers.world().is_synced(n) || disk.damaged()) return;
  report.examined();
  state.is_on_disk = true;
  const auto* saved = disk.saved<Configuration>();
  if (saved == nullptr || *saved != s.configuration()) {
    report.fail("a configuration is not durable", {n},
                fmt::format("{} uses epoch {}, which is not on its disk", to_text(n), epoch));
  }
  const auto* end = disk.saved<JournalEnd>();
  if (disk.log<Entry>().last_index() != s.journal_end() ||
      (end != nullptr ? end->end : 0) != s.journal_end()) {
    report.fail(
        "the journal is not durable", {n},
        fmt::format("the journal of {} ends at entry {}, but its disk records a different end",
                    to_text(n), s.journal_end()));
  }
}

void MoveRules::after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
  Giver& giver = givers_[n];
  const bool booted = giver.incarnation != servers.incarnation(n);
  if (booted) giver = {servers.incarnation(n), 0, {}, {}};
  if (const auto* m = servers.handled<ChangeMembers>()) check_request(*m, giver, s, report);
  check_repeats(servers, n, giver, report);
  if (!changes_.any(n, s) && !booted) return;
  const Epoch epoch = s.configuration().epoch;
  if (epoch < std::exchange(giver.epoch, epoch)) {
    report.fail("an epoch decreased", {n},
                fmt::format("{} reverted to the configuration of epoch {}", to_text(n), epoch));
  }
  giver.members = s.configuration().members;
  for (const auto& [shard, holding] : s.holdings()) {
    const NodeId owner = rightful_owner(s, shard, holding);
    const bool must_move = owner && owner != n && epoch > holding.since;
    if (holding.giving_since == epoch ? must_move && holding.to == owner
                                      : holding.is_giving() || !must_move) {
      continue;
    }
    report.fail("a shard does not go to its owner", {n},
                fmt::format("{} sends shard {} to {}, although epoch {} assigns the shard to {}",
                            to_text(n), shard, to_text(holding.to), epoch, to_text(owner)));
  }
}

void MoveRules::check_request(const ChangeMembers& m, const Giver& before, const Server& s,
                              Report& report) {
  std::vector<std::uint32_t> wanted = before.members;
  std::erase_if(wanted, [&](std::uint32_t id) { return std::ranges::count(m.servers, id) > 0; });
  if (m.kind == ChangeKind::kAdd) wanted.insert(wanted.end(), m.servers.begin(), m.servers.end());
  std::ranges::sort(wanted);
  if (s.configuration().members == (wanted.empty() ? before.members : wanted)) return;
  report.fail("a membership change was not made", {kCoordinator},
              fmt::format("the members in epoch {} differ from the requested members",
                          s.configuration().epoch));
}

void MoveRules::check_repeats(const Servers<Server>& servers, NodeId n, Giver& giver,
                              Report& report) {
  const Server& s = *servers[n];
  giver.silent_beats.erase_if([&](const auto& item) {
    const auto held = s.holdings().find(item.first);
    return held == s.holdings().end() || !held->second.is_giving();
  });
  if (servers.handled<Heartbeat>() != nullptr) {
    for (const auto& [shard, holding] : s.holdings()) {
      if (!holding.is_giving()) continue;
      report.examined();
      if (++giver.silent_beats[shard] != 2 * Parameters::kBeatsBetweenMoves) continue;
      report.fail("a Move is not repeated", {n},
                  fmt::format("{} has not sent shard {} to {} for {} heartbeats", to_text(n), shard,
                              to_text(holding.to), giver.silent_beats[shard]));
    }
  }
  for (const auto& [to, move] : servers.sent<Move>()) giver.silent_beats[move->shard] = 0;
}

void CaughtUp::when_settled(const Servers<Server>& servers, Report& report) const {
  const Server* coordinator = servers[kCoordinator];
  if (coordinator == nullptr || is_rebalancing(servers, report)) return;
  report.examined();
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    const Server* s = servers[n];
    if (s == nullptr) continue;
    if (s->configuration() != coordinator->configuration()) {
      return report.fail(
          "a server never learned the configuration", {n},
          fmt::format("{} is still in epoch {}, but the coordinator is in epoch {}", to_text(n),
                      s->configuration().epoch, coordinator->configuration().epoch));
    }
    for (const auto& [shard, holding] : s->holdings()) {
      if (!holding.is_giving() && rightful_owner(*s, shard, holding) == n) continue;
      return report.fail(
          "a move never finished", {n},
          fmt::format("{} still holds shard {}, although the server does not own the whole shard",
                      to_text(n), shard));
    }
  }
}

}  // namespace seedbed::sharded_store
