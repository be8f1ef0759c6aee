#include "protocols/quorum_store/invariants.h"

#include <algorithm>
#include <utility>

namespace seedbed::quorum_store {

namespace {

std::string name_of_write(const causality::Dot& dot) {
  return fmt::format("write {} of n{}", dot.count, dot.member % 1000);
}

}  // namespace

void CausalPasts::learn(NodeId n, const Server& s) {
  Seen& seen = seen_[n];
  const Server::Wrote& wrote = s.wrote();
  const bool is_new = seen.wrote != wrote.dot || seen.key != wrote.key;
  seen = {wrote.dot, wrote.key, s.changed().number};
  if (!is_new || wrote.dot.count == 0) return;
  Write& write = writes_[{wrote.key, wrote.dot}];
  // A crash before an incarnation's number is durable frees its dots. Messages wait for the disk,
  // so no other server has seen the earlier write, and this one takes its place.
  for (const causality::Dot& dot : write.predecessors) {
    std::erase(writes_[{wrote.key, dot}].successors, wrote.dot);
  }
  write = {wrote.client_context, wrote.knew, {}};
  for (const causality::Dot& dot : wrote.knew) {
    Write& known = writes_[{wrote.key, dot}];
    known.successors.push_back(wrote.dot);
    write.past.merge(known.past);
    write.past.add(dot);
  }
}

bool CausalPasts::knew(Key key, const causality::Dot& write, const causality::Dot& earlier) const {
  const auto found = writes_.find({key, write});
  return found != writes_.end() && found->second.past.includes(earlier);
}

causality::Dots CausalPasts::past(Key key, const causality::Dot& write) const {
  const auto found = writes_.find({key, write});
  return found == writes_.end() ? causality::Dots{} : found->second.past;
}

std::span<const causality::Dot> CausalPasts::successors(Key key,
                                                        const causality::Dot& write) const {
  const auto found = writes_.find({key, write});
  if (found == writes_.end()) return {};
  return found->second.successors;
}

void CopiesKept::after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
  const Server::Wrote& write = s.acknowledged();
  seen_[n] = write;
  if (write.dot.count == 0 || write.deleted) return;  // A tombstone may have been purged.
  report.examined();
  std::uint32_t have = 0;
  for (std::uint32_t i = 1; i <= servers.count(); ++i) {
    const Server* const server = servers[NodeId{i}];  // A server that is down may have it.
    have += server == nullptr || server->knows_of(write.key, write.dot);
  }
  if (have >= s.parameters().write) return;
  report.fail(
      "too few have what was acknowledged", {n},
      fmt::format("{} acknowledged {} to key {}, but the write is stored on only {} of the {} "
                  "required servers",
                  to_text(n), name_of_write(write.dot), write.key, have, s.parameters().write));
}

void LaterWins::after(const Servers<Server>&, NodeId n, const Server& s, Report& report) {
  pasts_.learn(n, s);
  const Key key = s.changed().key;
  const auto copy = s.copies().find(key);
  if (copy == s.copies().end()) return;
  if (!s.wrote().knew.empty()) report.examined();
  for (const auto& version : copy->second.versions()) {
    for (const causality::Dot& successor : pasts_.successors(key, version.dot)) {
      if (!copy->second.context().includes(successor) || copy->second.holds(successor)) continue;
      return report.fail(
          "a version has given way to one that it replaced", {n},
          fmt::format("{} retains {} to key {} and has discarded {}, which superseded it",
                      to_text(n), name_of_write(version.dot), key, name_of_write(successor)));
    }
  }
}

void SiblingsAreConcurrent::after(const Servers<Server>&, NodeId n, const Server& s,
                                  Report& report) {
  pasts_.learn(n, s);
  const Key key = s.changed().key;
  const auto copy = s.copies().find(key);
  if (copy == s.copies().end()) return;
  report.examined();
  const auto& versions = copy->second.versions();
  for (const auto& a : versions) {
    for (const auto& b : versions) {
      if (!pasts_.knew(key, a.dot, b.dot)) continue;
      return report.fail(
          "a version stands beside one that it replaced", {n},
          fmt::format("{} stores {} siblings of key {}, although {} was superseded by {}",
                      to_text(n), versions.size(), key, name_of_write(b.dot),
                      name_of_write(a.dot)));
    }
  }
}

/// A crash undoes the deletions that were not on disk yet.
void StaysDeleted::forget_unsynced(NodeId n, const Server& s) {
  for (auto& [key, deleted] : deleted_[n]) {
    const auto copy = s.copies().find(key);
    std::erase_if(deleted.deletions, [&](const Deletion& deletion) {
      return copy == s.copies().end() || !copy->second.context().includes(deletion.dot);
    });
  }
}

void StaysDeleted::after(const Servers<Server>& servers, NodeId n, const Server& s,
                         Report& report) {
  const std::uint32_t incarnation = servers.incarnation(n);
  if (std::exchange(incarnations_[n], incarnation) != incarnation) forget_unsynced(n, s);
  pasts_.learn(n, s);
  const Key key = s.changed().key;
  const auto copy = s.copies().find(key);
  if (copy == s.copies().end()) return;
  Deleted& deleted = deleted_[n][key];
  std::vector<Deletion>& deletions = deleted.deletions;
  for (const auto& version : copy->second.versions()) {
    const Stamp& stamp = version.value.stamp;
    const bool is_older = s.parameters().resolve == Resolve::kLatest && !version.value.deleted &&
                          stamp < deleted.latest;
    const auto deletes_it = [&](const Deletion& deletion) {
      return (is_older && stamp < deletion.stamp) || pasts_.knew(key, deletion.dot, version.dot);
    };
    const auto undone = is_older || deleted.replaced.includes(version.dot)
                            ? std::ranges::find_if(deletions, deletes_it)
                            : deletions.end();
    if (undone != deletions.end()) {
      report.fail(
          "what was deleted is back", {n},
          fmt::format("{} has resurrected {} to key {}, which was deleted by {}", to_text(n),
                      name_of_write(version.dot), key, name_of_write(undone->dot)));
    }
    if (!version.value.deleted) continue;
    report.examined();
    deleted.replaced.merge(pasts_.past(key, version.dot));
    deleted.latest = std::max(deleted.latest, stamp);
    const auto is_known = [&](const Deletion& deletion) { return deletion.dot == version.dot; };
    if (std::none_of(deletions.rbegin(), deletions.rend(), is_known)) {
      deletions.push_back({version.dot, stamp});
    }
  }
}

void ReplicasAgree::eventually(const Servers<Server>& servers, Report& report) {
  constexpr std::uint32_t kMinRounds = 5;
  for (std::uint32_t i = 1; i <= servers.count(); ++i) {
    const Server* const one = servers[NodeId{i}];
    if (one == nullptr) continue;
    for (const auto& [key, copy] : one->copies()) {
      for (const NodeId owner : one->owners_of(key)) {
        const Server* const other = servers[owner];
        if (other == nullptr) continue;
        if (other->rounds() < kMinRounds || one->rounds() < kMinRounds) {
          report.skip(
              "the run was too short: a server has had fewer than five anti-entropy rounds");
          continue;
        }
        if (other != one) report.examined();
        const auto theirs = other->copies().find(key);
        if (theirs != other->copies().end() &&
            hash_of_versions(theirs->second) == hash_of_versions(copy)) {
          continue;
        }
        return report.fail(
            "replicas differ in the end", {NodeId{i}, owner},
            fmt::format("{} and {} have different versions of key {} at the end of the run",
                        to_text(NodeId{i}), to_text(owner), key));
      }
    }
  }
}

}  // namespace seedbed::quorum_store
