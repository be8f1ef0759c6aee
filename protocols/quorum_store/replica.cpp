// The replica: its versions, hinted handoff, tombstones and anti-entropy.
#include <algorithm>

#include "protocols/quorum_store/server.h"
#include "sim/base/hash.h"
#include "sim/lib/causality/delta.h"

namespace seedbed::quorum_store {

std::uint64_t hash_of_versions(const Copy& copy) {
  std::uint64_t hash = copy.versions().size();
  for (const auto& version : copy.versions()) {
    hash = hash_of(hash, version.dot.member, version.dot.count);
  }
  return hash;
}

Stamp Server::stamp(Context& ctx) const {
  const Stamp& previous = parameters_.timestamps == Timestamps::kHybrid ? latest_ : latest_own_;
  return {std::max(ctx.wall(), previous.time + 1_ns), ctx.self()};
}

void Server::observe_stamps(const Copy& copy) {
  for (const auto& version : copy.versions()) latest_ = std::max(latest_, version.value.stamp);
}

void Server::join(Copy& ours, const Copy& theirs) const {
  if (parameters_.resolve == Resolve::kSiblings) return ours.merge(theirs);
  for (const auto& version : theirs.versions()) {
    if (!ours.holds(version.dot)) ours.add(version.dot, version.value);
  }
  ours.know(theirs.context());
  if (ours.versions().size() < 2) return;
  const auto latest =
      std::max_element(ours.versions().begin(), ours.versions().end(),
                       [](const auto& a, const auto& b) { return a.value.stamp < b.value.stamp; });
  ours.keep_only(causality::Dot{latest->dot});
}

void Server::on(Context& ctx, const Envelope& from, const Get& m) {
  ctx.reply(from, Got{m.call, held(m.key)});
}

/// Only the first response to a single write returns the siblings. Repeating them for each retry
/// and each batch of hints would congest a slow link.
void Server::on(Context& ctx, const Envelope& from, const Put& m) {
  const auto& versions = m.copy.versions();
  const bool returns_siblings =
      parameters_.clients_merge() && versions.size() == 1 && !knows_of(m.key, versions[0].dot);
  take(ctx, m);
  if (m.call == 0) return;
  ctx.reply(from, Have{m.call, returns_siblings ? held(m.key) : Copy{}});
}

/// Stores new versions. Every later message waits until they are on disk. A repair carries all
/// siblings of its key, and writing the known ones again could overload the disk permanently: late
/// responses leave more siblings, which would make each write slower still.
void Server::take(Context& ctx, const Put& m) {
  const Copy* stored = nullptr;
  if (m.stands_in_for) {
    const auto hint = hints_.find({m.stands_in_for, m.key});
    if (hint != hints_.end()) stored = &hint->second.copy;
  } else if (const auto own = copies_.find(m.key); own != copies_.end()) {
    stored = &own->second;
  }
  if (stored != nullptr && stored->context().includes(m.copy.context())) return;
  const bool may_overlap = stored != nullptr && m.copy.versions().size() > 1;
  ctx.append(
      Written{m.key, may_overlap ? causality::delta(*stored, m.copy) : m.copy, m.stands_in_for});
  keep(m.key, m.copy, m.stands_in_for);
}

/// With strict quorums the coordinator stores the hints, and they count towards nothing.
void Server::store_hint(Context& ctx, NodeId owner, Key key, const Copy& copy) {
  if (parameters_.uses_hints()) take(ctx, Put{0, key, copy, owner});
}

void Server::keep(Key key, const Copy& copy, NodeId stands_in_for) {
  observe_stamps(copy);
  if (stands_in_for) {
    Hint& hint = hints_[{stands_in_for, key}];
    hint.call = 0;
    return join(hint.copy, copy);
  }
  join(copies_[key], copy);
  ++changed_.number;
  changed_.key = key;
}

/// The versions that the server returns for a key. A fallback server also returns its hints.
Copy Server::held(Key key) const {
  const auto own = copies_.find(key);
  Copy all = own == copies_.end() ? Copy{} : own->second;
  if (!parameters_.sloppy_quorum) return all;
  for (const auto& [whose, hint] : hints_) {
    if (whose.second == key) join(all, hint.copy);
  }
  return all;
}

bool Server::knows_of(Key key, const causality::Dot& dot) const {
  return held(key).context().includes(dot);
}

/// Delivers the hints for the servers that are up.
void Server::hand_over(Context& ctx) {
  for (auto& [whose, hint] : hints_) {
    if (is_down(ctx, whose.first)) continue;
    if (hint.call == 0) hint.call = ++last_call_;
    ctx.send(whose.first, Put{hint.call, whose.second, hint.copy, kNobody});
  }
}

/// Purges tombstones after the grace period. A replica that was away for longer resurrects the
/// deleted data, and Cassandra's hints expire too soon to prevent that.
void Server::purge_expired(Context& ctx) {
  const auto is_expired = [&](const Copy::Version& v) {
    return ctx.wall() - v.value.stamp.time > grace();
  };
  copies_.erase_if([&](const auto& item) {
    const auto& versions = item.second.versions();
    return !versions.empty() && std::ranges::all_of(versions, [&](const Copy::Version& v) {
      return v.value.deleted && is_expired(v);
    });
  });
  if (is_sloppy()) return;  // A hint that counted towards a quorum must be delivered.
  std::erase_if(hints_, [&](const auto& hint) {
    return std::ranges::all_of(hint.second.copy.versions(), is_expired);
  });
}

// --- Merkle trees: one message shows that two replicas are equal.

bool Server::is_in_branch(Branch branch, Key key, NodeId other) const {
  constexpr std::uint32_t kBits = 4;  // The size of a digit.
  const bool below =
      branch.depth == 0 || hash_of(key) >> (64 - kBits * branch.depth) == branch.digits;
  return below && keeps(other, key);
}

std::vector<Key> Server::keys_in(Branch branch, NodeId other) const {
  std::vector<Key> keys;
  for (const auto& [key, copy] : copies_) {
    if (is_in_branch(branch, key, other)) keys.push_back(key);
  }
  return keys;
}

Hashes Server::children_of(Branch branch, NodeId other) const {
  Hashes hashes{};
  for (const Key key : keys_in(branch, other)) {
    const std::uint64_t digits = hash_of(key) >> (60 - 4 * branch.depth);
    hashes[digits % Branch::kChildren] += hash_of(key, hash_of_versions(copies_.at(key)));
  }
  return hashes;
}

void Server::on(Context& ctx, const TimeToCompare&) {
  ctx.after(parameters_.compare, TimeToCompare{});
  purge_expired(ctx);
  ++rounds_;
  if (!repairs()) return;
  hand_over(ctx);
  for (const NodeId peer : ctx.peers()) ctx.send(peer, Compare{{}, children_of({}, peer)});
}

void Server::on(Context& ctx, const Envelope& from, const Compare& m) {
  constexpr std::size_t kFew = 4;  // Up to this many keys are sent without descending.
  // Otherwise two replicas would purge a tombstone and restore it from each other forever.
  if (m.branch.depth == 0) purge_expired(ctx);
  const NodeId other = from.from.node;
  const Hashes ours = children_of(m.branch, other);
  for (std::uint32_t i = 0; i < Branch::kChildren; ++i) {
    if (ours[i] == m.children[i]) continue;
    const Branch child = m.branch.child(i);
    if (keys_in(child, other).size() > kFew) {
      ctx.reply(from, Compare{child, children_of(child, other)});
    } else {
      send_all(ctx, other, child);
      ctx.reply(from, Fetch{child});
    }
  }
}

void Server::on(Context& ctx, const Envelope& from, const Fetch& m) {
  send_all(ctx, from.from.node, m.branch);
}

void Server::send_all(Context& ctx, NodeId to, Branch branch) const {
  for (const Key key : keys_in(branch, to)) ctx.send(to, Put{0, key, copies_.at(key), kNobody});
}

}  // namespace seedbed::quorum_store
