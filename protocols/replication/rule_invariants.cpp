#include "protocols/replication/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace seedbed::replication {

namespace {

template <class Slot>
Slot saved_by(const World& world, NodeId n) {
  const Slot* const saved = world.durable(n).saved<Slot>();
  return saved != nullptr ? *saved : Slot{};
}

Position end_of(const SharedLog<Entry>& log) {
  return log.empty() ? Position{} : Position{log.back().epoch, log.last_index()};
}

/// Whether the disk of `n` has this entry of `log`.
bool has_on_disk(const World& world, NodeId n, const SharedLog<Entry>& log, Index index) {
  const SharedLog<Entry> disk = world.durable(n).log<Entry>();
  return index == 0 ||
         (index <= std::min(disk.last_index(), log.last_index()) && disk[index] == log[index]);
}

/// A follower that has promised a later epoch may have discarded entries that it had confirmed.
bool has_confirmed(const World& world, NodeId follower, const Server& leader, Index index) {
  return has_on_disk(world, follower, leader.log(), index) ||
         saved_by<Promise>(world, follower).epoch > leader.epoch();
}

void is_false(std::string_view belief, NodeId n, NodeId about, Report& report) {
  report.fail(fmt::format("a server wrongly believes that {}", belief), {n, about},
              fmt::format("{} wrongly believes that {} ({})", to_text(n), belief, to_text(about)));
}

/// Checks what a replica believes about its own disk, in a chain or not.
template <class S>
void check_own_disk(const World& world, NodeId n, const S& s, Index written, Report& report) {
  if (!has_on_disk(world, n, s.log(), written)) is_false("its own disk has an entry", n, n, report);
  if (!world.is_synced(n)) return;
  if (saved_by<Promise>(world, n).epoch != s.epoch()) is_false("it saved its epoch", n, n, report);
  if (end_of(world.durable(n).log<Entry>()) != end_of(s.log())) {
    is_false("it saved its log", n, n, report);
  }
}

/// Extends `committed` by the server's entries from `from` to `to`, which must not contradict it.
void note_commits(SharedLog<Entry>& committed, NodeId n, const SharedLog<Entry>& log, Index from,
                  Index to, Report& report) {
  for (Index i = std::min(from, committed.last_index() + 1); i <= to; ++i) {
    if (i > committed.last_index()) committed.append(log, i);
    if (committed[i] == log[i]) continue;
    return report.fail(
        "two entries are committed at one index", {n},
        fmt::format("{} commits {} as entry {}, but {} was already committed at that index",
                    to_text(n), brief_text(log[i]), i, brief_text(committed[i])));
  }
}

void is_behind(NodeId n, std::string_view what, Report& report) {
  report.fail(fmt::format("in the end a server {}", what), {n},
              fmt::format("all faults have ended, but {} {}", to_text(n), what));
}

}  // namespace

void BeliefsAreTrue::after(const Servers<Server>& servers, NodeId n, const Server& s,
                           Report& report) {
  const World& world = servers.world();
  if (n.value > s.servers_) return;
  Seen& seen = seen_[n];
  const Time now = world.clock(n).monotonic(world.now());
  const bool boots =
      std::exchange(seen.incarnation, servers.incarnation(n)) != servers.incarnation(n);
  if (boots || seen.epoch != s.epoch_) seen.last_commit = now;
  if (boots || ++events_ % 7 == 0) {
    check_own_disk(world, n, s, s.written_, report);
    if (s.leads_) check_leader(world, n, s, report);
  }
  if (s.leads_ && s.alone_ && !seen.alone &&
      (s.parameters_.fall_back == Duration{} || now - seen.last_commit < s.parameters_.fall_back)) {
    is_false("it may stop waiting for its followers", n, n, report);
  }
  if (s.commit_ != seen.commit) {
    if (s.leads_ && !s.alone_) check_commit(world, n, s, report);
    check_store(n, s, seen, report);
    seen.last_commit = now;
  }
  check_reads(n, s, seen, report);
  seen.epoch = s.epoch_;
  seen.commit = s.commit_;
  seen.highest_commit = std::max(seen.highest_commit, s.commit_);
  seen.round = s.round_;
  seen.alone = s.alone_;
}

void BeliefsAreTrue::after(const Servers<Monitor>& servers, NodeId, const Monitor& s,
                           Report& report) {
  const World& world = servers.world();
  const std::vector<Epoch>& excused = s.excused_.in;
  // A crash may have lost an excuse that was not yet durable, and so was never sent.
  const std::uint32_t incarnation = world.incarnation(kMonitorId);
  if (std::exchange(monitor_incarnation_, incarnation) != incarnation) excused_ = excused;
  excused_.resize(excused.size());
  if (world.is_synced(kMonitorId)) {
    auto saved = saved_by<Excused>(world, kMonitorId);
    saved.in.resize(excused.size());
    const auto [epoch, leader] = saved_by<Choice>(world, kMonitorId);
    if (epoch != s.epoch_ || leader != s.leader_ || saved.in != excused) {
      is_false("it saved its decisions", kMonitorId, kMonitorId, report);
    }
  } else if (s.leader_ && !choice_.leader && s.epoch_ == choice_.epoch) {
    std::uint32_t heard = 0;
    for (const auto& [n, last] : s.offers_) {
      heard += excused_[n.value] == 0 ? 1U : 0U;
      if (saved_by<Promise>(world, n).epoch < s.epoch_) {
        is_false("a server follows no older leader", kMonitorId, n, report);
      }
      if (end_of(world.durable(n).log<Entry>()) > end_of(world.durable(s.leader_).log<Entry>())) {
        is_false("the new leader has the longest log", kMonitorId, s.leader_, report);
      }
    }
    const Parameters& p = s.parameters_;
    const bool needs_quorum = p.waits_for == Waits::kOne && p.failover_quorum;
    if (heard < (needs_quorum ? s.servers_ - 1 - p.sync_followers : 1)) {
      is_false("it has heard enough servers to name a leader", kMonitorId, s.leader_, report);
    }
  } else if (s.epoch_ == choice_.epoch && s.leader_ == choice_.leader) {
    for (NodeId n{2}; n.value < excused.size(); ++n.value) {
      if (excused[n.value] == 0 && excused_[n.value] != 0 &&
          end_of(world.durable(n).log<Entry>()).epoch <= excused_[n.value]) {
        is_false("an excused server has caught up", kMonitorId, n, report);
      }
    }
  }
  choice_ = {s.epoch_, s.leader_};
  excused_ = excused;
}

void BeliefsAreTrue::check_leader(const World& world, NodeId n, const Server& s, Report& report) {
  const auto choice = saved_by<Choice>(world, kMonitorId);
  const bool is_current = choice.epoch <= s.epoch_;
  const bool led_before = s.opening_ > 1 && s.log_[s.opening_ - 1].epoch >= s.epoch_;
  if (led_before || (is_current && (choice.epoch != s.epoch_ || choice.leader != n))) {
    is_false("it may lead this epoch", n, n, report);
  }
  for (NodeId other{2}; other.value <= s.servers_; ++other.value) {
    const auto& follower = s.followers_[other.value];
    if (!has_confirmed(world, other, s, follower.confirmed)) {
      is_false("a follower's disk has an entry", n, other, report);
    }
    if (follower.round > s.round_) is_false("a follower has confirmed a read", n, other, report);
    if (!follower.excused || !is_current) continue;
    const std::vector<Epoch> excused = saved_by<Excused>(world, kMonitorId).in;
    if (excused.empty() || excused[other.value] != s.epoch_) {
      is_false("the monitor has excused a follower", n, other, report);
    }
  }
}

void BeliefsAreTrue::check_commit(const World& world, NodeId n, const Server& s, Report& report) {
  report.examined();
  std::uint32_t have = 0;
  for (NodeId other{2}; other.value <= s.servers_; ++other.value) {
    if (other == n) continue;
    const bool counts =
        s.followers_[other.value].excused || has_confirmed(world, other, s, s.commit_);
    have += counts ? 1U : 0U;
  }
  const Waits waits = s.parameters_.waits_for;
  const std::uint32_t wanted = waits == Waits::kNobody ? 0
                               : waits == Waits::kOne  ? s.parameters_.sync_followers
                                                       : s.servers_ - 2;
  if (have >= wanted && has_on_disk(world, n, s.log_, s.commit_) &&
      s.log_[s.commit_].epoch == s.epoch_) {
    return;
  }
  report.fail(
      "a leader commits an entry too early", {n},
      fmt::format("{} commits entry {}, which must be from its own epoch and persisted on its own "
                  "disk and on {} followers; followers that have persisted the entry: {}",
                  to_text(n), s.commit_, wanted, have));
}

void BeliefsAreTrue::check_reads(NodeId n, const Server& s, const Seen& seen, Report& report) {
  if (s.has_caught_up_ && s.commit_ < seen.highest_commit && keeps_acknowledged(s.parameters_)) {
    is_false("it has caught up since its restart", n, n, report);
  }
  if (!s.leads_ || s.pending_reads_.empty() || s.pending_reads_.front().round != s.round_) return;
  const bool is_new = seen.epoch == s.epoch_ && s.round_ != seen.round;
  if (is_new && s.pending_reads_.front().index < std::max(s.commit_, s.opening_)) {
    is_false("a read need not wait for all acknowledged writes", n, n, report);
  }
}

/// Without a consistency guarantee, no check of the clients' history would notice a wrong store.
void BeliefsAreTrue::check_store(NodeId n, const Server& s, Seen& seen, Report& report) {
  const Index last = seen.applied.last_index();
  const bool starts_over = last > s.commit_ || (last > 0 && seen.applied.back() != s.log_[last]);
  if (starts_over) {
    seen.applied = {};
    seen.store = {};
  }
  const Index first = seen.applied.last_index() + 1;
  if (keeps_acknowledged(s.parameters_))
    note_commits(committed_, n, s.log_, first, s.commit_, report);
  for (Index i = first; i <= s.commit_; ++i) {
    seen.applied.append(s.log_, i);
    if (!s.log_[i].opens()) seen.store.apply(s.log_[i].request);
  }
  if ((starts_over || s.commit_ % 32 == 0) && seen.store.image() != s.store_.image()) {
    is_false("its store is the result of its log", n, n, report);
  }
}

void CaughtUp::when_settled(const Servers<Server>& servers, Report& report) {
  const Monitor* const monitor = Servers<Monitor>(servers.world())[kMonitorId];
  if (monitor == nullptr) return;
  report.examined();
  const Server* const leader = monitor->leader_ ? servers[monitor->leader_] : nullptr;
  if (leader == nullptr || !leader->leads_) return is_behind(kMonitorId, "has no leader", report);
  if (leader->alone_ && leader->guaranteed_ == leader->log_.last_index()) {
    return is_behind(monitor->leader_, "still does not wait for its followers", report);
  }
  for (NodeId n{2}; n.value <= monitor->servers_; ++n.value) {
    const Server* const s = servers[n];
    if (s == nullptr) continue;
    if (s->epoch_ != monitor->epoch_) return is_behind(n, "is in an old epoch", report);
    if (monitor->excused_.in[n.value] != 0) return is_behind(n, "is still excused", report);
    if (s->commit_ != leader->log_.last_index()) {
      return is_behind(n, "has not committed the leader's log", report);
    }
  }
}

void ChainKeepsCommits::after(const Servers<ChainServer>& servers, NodeId n, const ChainServer& s,
                              Report& report) {
  const World& world = servers.world();
  const ChainMonitor* const monitor = Servers<ChainMonitor>(world)[kMonitorId];
  if (monitor != nullptr && monitor->epoch() != epoch_ && world.is_synced(kMonitorId)) {
    epoch_ = monitor->epoch();
    if (epoch_ > 1 && saved_by<Chain>(world, kMonitorId) != monitor->chain()) {
      is_false("it saved its decisions", kMonitorId, kMonitorId, report);
    }
    check_members(world, report);
  }
  check_own_disk(world, n, s, s.written_, report);
  if (s.confirmed_ > s.round_) is_false("the monitor has confirmed a read", n, kMonitorId, report);
  if (s.commit_ == 0) return;
  const bool is_new = s.commit_ > committed_.last_index();
  note_commits(committed_, n, s.log_, s.commit_, s.commit_, report);
  if (is_new) check_members(world, report);
}

void ChainKeepsCommits::check_members(const World& world, Report& report) const {
  if (committed_.empty()) return;
  report.examined();
  const auto chain = saved_by<Chain>(world, kMonitorId);
  for (NodeId n{2}; n.value <= world.initial_servers(); ++n.value) {
    const bool is_member = chain.epoch == 0 || std::ranges::count(chain.servers, n) > 0;
    if (!is_member || n == chain.joins) continue;
    if (has_on_disk(world, n, committed_, committed_.last_index())) continue;
    return report.fail(
        "a member of the chain lacks a committed entry", {n},
        fmt::format("entry {} ({}) is committed, but is not on the disk of {}",
                    committed_.last_index(), brief_text(committed_.back()), to_text(n)));
  }
}

void ChainIsWhole::when_settled(const Servers<ChainServer>& servers, Report& report) {
  const ChainMonitor* const monitor = Servers<ChainMonitor>(servers.world())[kMonitorId];
  if (monitor == nullptr) return;
  report.examined();
  const Chain& chain = monitor->chain();
  const ChainServer* const head = servers[chain.servers.front()];
  for (NodeId n{2}; n.value <= servers.world().initial_servers(); ++n.value) {
    const ChainServer* const s = servers[n];
    const bool is_member = std::ranges::count(chain.servers, n) > 0 && n != chain.joins;
    if (is_member && s == nullptr) return is_behind(n, "is down, and still in the chain", report);
    if (s == nullptr || head == nullptr) continue;
    if (!is_member || s->chain_ != chain) return is_behind(n, "is not in the chain", report);
    if (s->commit_ != head->log_.last_index()) {
      return is_behind(n, "has not committed the head's log", report);
    }
  }
}

}  // namespace seedbed::replication
