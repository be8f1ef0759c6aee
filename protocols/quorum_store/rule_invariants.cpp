#include "protocols/quorum_store/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace seedbed::quorum_store {

namespace {

bool is_only_tombstones(const Copy& copy) {
  const auto is_tombstone = [](const auto& version) { return version.value.deleted; };
  return !copy.versions().empty() && std::ranges::all_of(copy.versions(), is_tombstone);
}

}  // namespace

void QuorumsAreMet::after(const Servers<Server>& servers, NodeId n, const Server& s,
                          Report& report) {
  const auto check = [&](std::uint64_t number) {
    const auto found = s.calls_.find(number);
    if (found == s.calls_.end()) return;
    const Server::Call& call = found->second;
    const auto task = s.tasks_.find(call.task);
    const bool is_kv = task != s.tasks_.end() && task->second.service == Server::Service::kKv;
    const causality::Dot& dot = call.write.dot;
    if (is_kv && dot.count != 0 && writes_.try_emplace(call.task, dot).first->second != dot) {
      report.fail("a write is carried out twice", {n},
                  fmt::format("{} executes {} a second time", to_text(n), brief_text(call.task)));
    }
    if (!call.decided) return;
    report.examined();
    const std::size_t have = std::min(call.answered.size(), call.copies.size());
    const std::uint32_t wanted = call.writes ? parameters_.write : parameters_.read;
    if (have >= wanted) return;
    report.fail("an operation succeeds without its quorum", {n},
                fmt::format("{} completes a {} of key {} with only {} of the {} required responses",
                            to_text(n), call.writes ? "write" : "read", call.key, have, wanted));
  };
  if (const auto* got = servers.handled<Got>()) check(got->call);
  if (const auto* have = servers.handled<Have>()) check(have->call);
  if (servers.handled<Beat>() == nullptr) check(s.last_call_);
}

void ReadsSeeWrites::after(const Servers<Server>& servers, NodeId n, const Server& s, Report&) {
  const World& world = servers.world();
  const Parameters& p = s.parameters_;
  if (until_ != Time::never() || s.heard_.empty()) return;
  const bool forgets_deletions = world.now() - Time{} >= p.grace;
  bool breaks = !p.atomic && world.clock(n).wall(world.now()) != world.now();
  if (p.uses_hints() && p.sloppy_quorum && s.servers_ > p.copies) {
    const Time now = world.clock(n).monotonic(world.now());
    for (std::uint32_t i = 1; i <= s.servers_; ++i) {
      breaks |= i != n.value && now - s.heard_[i] > p.give_up;
    }
  }
  if (breaks || forgets_deletions) until_ = world.now();
}

void ReadsSeeWrites::at_end(const Servers<Server>& servers, Report& report) const {
  if (servers.world().history().of_texts()) return;
  const std::vector<Operation> operations = servers.world().history().operations();
  std::map<kv::Key, std::vector<const Operation*>> writes;
  for (const Operation& op : operations) {
    const bool may_write = op.command.function == kv::Function::kWrite;
    if (may_write && op.completion != Completion::kFail) writes[op.command.key].push_back(&op);
  }
  for (const Operation& read : operations) {
    if (read.command.function != kv::Function::kRead || read.completion != Completion::kOk)
      continue;
    if (read.returned_at >= until_) continue;
    const std::vector<const Operation*>& all = writes[read.command.key];
    const auto end = std::ranges::lower_bound(all, read.returned, {}, &Operation::invoked);
    const auto newest_first = std::make_reverse_iterator(end);
    const auto last = std::find_if(newest_first, all.rend(),
                                   [&](const Operation* w) { return w->returned < read.invoked; });
    if (last == all.rend()) continue;
    report.examined();
    const auto is_source = [&](const Operation* w) {
      return w->command.value == read.result && w->returned > (*last)->invoked;
    };
    if (std::any_of(newest_first, all.rend(), is_source)) continue;
    return report.fail("a read misses an acknowledged write", {read.client},
                       fmt::format("the read invoked at {} returns a version older than `{}`, "
                                   "which was acknowledged at {}",
                                   to_text(read.invoked_at), brief_text((*last)->command),
                                   to_text((*last)->returned_at)));
  }
}

const MemoryMatchesDisk::Replayed& MemoryMatchesDisk::replay(const World& world, NodeId n,
                                                             Resolve resolve) {
  Replayed& disk = disks_[n];
  const SharedLog<Written> log = world.durable(n).log<Written>();
  while (disk.read < log.last_index()) {
    const Written& written = log[++disk.read];
    Copy& copy = disk.copies[{written.key, written.stands_in_for}];
    if (resolve == Resolve::kSiblings || copy.versions().empty()) {
      copy.merge(written.copy);
      continue;
    }
    for (const auto& [dot, content] : written.copy.versions()) {
      const auto& held = copy.versions().front();
      if (std::pair(content.stamp, held.dot) > std::pair(held.value.stamp, dot)) {
        copy.write(dot, content);
      }
    }
    copy.know(written.copy.context());
  }
  return disk;
}

void MemoryMatchesDisk::after(const Servers<Server>& servers, NodeId n, const Server& s,
                              Report& report) {
  const World& world = servers.world();
  Seen& seen = seen_[n];
  const std::pair acknowledged(s.acknowledged_.key, s.acknowledged_.dot);
  if (std::exchange(seen.acknowledged, acknowledged) != acknowledged) {
    check_acknowledged(world, n, s, report);
  }
  if (std::exchange(seen.incarnation, servers.incarnation(n)) != seen.incarnation)
    seen.events_left = 0;
  if (seen.events_left > 0) return void(--seen.events_left);
  if (!world.is_synced(n) || s.heard_.empty()) return;
  seen.events_left = 64 + 16 * s.copies_.size();
  if (!s.copies_.empty()) report.examined();
  const std::string_view what = difference(world, n, s);
  if (what.empty()) return;
  report.fail(fmt::format("memory and disk differ in {}", what), {n},
              fmt::format("the memory and the disk of {} differ in {}", to_text(n), what));
}

/// The coordinator's own copy need not be durable yet, because its response waits for the disk.
void MemoryMatchesDisk::check_acknowledged(const World& world, NodeId n, const Server& s,
                                           Report& report) {
  const Server::Wrote& write = s.acknowledged_;
  if (write.dot.count == 0) return;
  std::uint32_t have = 0;
  for (NodeId other{1}; other.value <= s.servers_; ++other.value) {
    const auto& copies = replay(world, other, s.parameters_.resolve).copies;
    const NodeId last_hint = s.parameters_.sloppy_quorum ? NodeId{s.servers_} : kNobody;
    const bool is_durable = std::any_of(
        copies.lower_bound({write.key, kNobody}), copies.upper_bound({write.key, last_hint}),
        [&](const auto& copy) { return copy.second.context().includes(write.dot); });
    have += is_durable || (other == n && s.knows_of(write.key, write.dot)) ? 1U : 0U;
  }
  if (have >= s.parameters_.write) return;
  report.fail(
      "an acknowledged write is on too few disks", {n},
      fmt::format(
          "{} acknowledges a write to key {} that is persisted on only {} of the {} required disks",
          to_text(n), write.key, have, s.parameters_.write));
}

std::string_view MemoryMatchesDisk::difference(const World& world, NodeId n, const Server& s) {
  const Incarnations* const saved = world.durable(n).saved<Incarnations>();
  if (saved == nullptr || s.incarnation_ != (saved->count - 1) * 1'000 + n.value)
    return "its incarnation";
  replay(world, {s.servers_}, s.parameters_.resolve);  // The table must not grow in the loop.
  const bool may_have_purged = world.clock(n).wall(world.now()) - Time{} >= s.parameters_.grace;
  std::size_t own = 0;
  for (const auto& [whose, copy] : replay(world, n, s.parameters_.resolve).copies) {
    const auto& [key, owner] = whose;
    if (!s.keeps(owner ? owner : n, key)) return "the owner of a key";
    if (owner && may_have_purged && !s.parameters_.sloppy_quorum) continue;
    if (owner) {
      const auto& theirs = replay(world, owner, s.parameters_.resolve).copies;
      const auto delivered = theirs.find({key, kNobody});
      const auto hint = s.hints_.find({owner, key});
      causality::Dots safe =
          delivered != theirs.end() ? delivered->second.context() : causality::Dots{};
      if (hint != s.hints_.end()) safe.merge(hint->second.copy.context());
      if (!safe.includes(copy.context())) return "a hint that its owner lacks";
      continue;
    }
    ++own;
    const auto held = s.copies_.find(key);
    if (may_have_purged && held == s.copies_.end() && !is_only_tombstones(copy))
      return "a purged key";
    if (may_have_purged) continue;
    if (held == s.copies_.end() || held->second.versions() != copy.versions() ||
        !held->second.context().includes(copy.context())) {
      return "the versions of a key";
    }
  }
  return s.copies_.size() > own ? "the versions of a key" : "";
}

void RepairsFinish::after(const Servers<Server>& servers, NodeId, const Server& s, Report&) {
  const World& world = servers.world();
  if (world.settled_since() == Time::never()) return;
  const Time now = world.now();
  const Time quiet_since = std::max(last_operation_, world.settled_since());
  if (!when_idle_ && now - quiet_since > s.parameters_.compare * 3 + 500_ms) {
    when_idle_ = find_unfinished(servers);
  }
  const auto* const request = servers.handled<kv::Request>();
  if (request != nullptr && request->command.function == kv::Function::kRead &&
      s.parameters_.asks_all && (now - quiet_since > 2_s || !final_reads_.empty())) {
    final_reads_.insert(request->command.key);
  }
  if (request != nullptr && request->command.function != kv::Function::kRead) {
    when_idle_.reset();
    final_reads_.clear();
  }
  if (std::exchange(operations_, world.history().invocations()) != operations_)
    last_operation_ = now;
}

bool RepairsFinish::owners_agree(const Servers<Server>& servers, const Server& s, Key key) {
  const Copy none;
  const Copy* first = nullptr;
  const Time now = servers.world().now();
  for (const NodeId n : s.owners_of(key)) {
    if (servers[n] == nullptr) continue;
    const auto found = servers[n]->copies_.find(key);
    const Copy& copy = found != servers[n]->copies_.end() ? found->second : none;
    if (now - Time{} >= s.parameters_.grace && is_only_tombstones(copy)) return true;
    if (first != nullptr && first->versions() != copy.versions()) return false;
    first = &copy;
  }
  return true;
}

RepairsFinish::Unfinished RepairsFinish::find_unfinished(const Servers<Server>& servers) {
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    const Server* const s = servers[n];
    if (s == nullptr) continue;
    for (const auto& [whose, hint] : s->hints_) {
      if (servers[whose.first] != nullptr) return {"a hint is not handed over", n, whose.second};
    }
    for (const auto& [key, copy] : s->copies_) {
      if (!owners_agree(servers, *s, key)) return {"anti-entropy leaves copies different", n, key};
    }
  }
  return {};
}

void RepairsFinish::when_settled(const Servers<Server>& servers, Report& report) const {
  Unfinished found = when_idle_.value_or(Unfinished{});
  if (when_idle_) report.examined();
  const Server* const s = servers[NodeId{1}];
  for (const Key key : final_reads_) {
    const auto is_up = [&](NodeId n) { return servers[n] != nullptr; };
    if (s == nullptr || !found.shape.empty()) break;
    if (!std::ranges::all_of(s->owners_of(key), is_up)) continue;
    report.examined();
    if (!owners_agree(servers, *s, key)) {
      found = {"read repair leaves copies different", s->owners_of(key)[0], key};
    }
  }
  if (found.shape.empty()) return;
  report.fail(std::string(found.shape), {found.node},
              fmt::format("{} after all faults have ended: see key {} on {}", found.shape,
                          found.key, to_text(found.node)));
}

}  // namespace seedbed::quorum_store
