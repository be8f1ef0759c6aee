#include "protocols/kademlia/invariants.h"

#include <algorithm>
#include <iterator>

#include "sim/base/text.h"

namespace seedbed::kademlia {

namespace {

const Bucket* bucket_with(const Node& node, NodeId contact) {
  for (const Bucket& bucket : node.table().buckets()) {
    for (const Contact& c : bucket.contacts) {
      if (c.node == contact) return &bucket;
    }
  }
  return nullptr;
}

}  // namespace

void RightBucket::after(const Servers<Node>&, NodeId n, const Node& node, Report& report) {
  const NodeId seen = node.last_seen().node;
  const Bucket* bucket = seen ? bucket_with(node, seen) : nullptr;
  if (bucket == nullptr) return;
  report.examined();
  const Id distance = node.id() ^ node.space().id_of(seen);
  if (distance != 0 && bucket->index == bucket_of(distance)) return;
  report.fail("a contact in a wrong bucket", {n, seen},
              fmt::format("{} stores contact {} (at distance {}) in bucket {}, which is the wrong "
                          "bucket for that distance",
                          to_text(n), to_text(seen), distance, bucket->index));
}

void LeastRecentFirst::after(const Servers<Node>&, NodeId n, const Node& node, Report& report) {
  const NodeId last = node.last_seen().node;
  const Bucket* bucket = last ? bucket_with(node, last) : nullptr;
  if (bucket == nullptr) return;
  report.examined();
  const std::vector<Contact>& contacts = bucket->contacts;
  const auto earlier = [](const Contact& a, const Contact& b) { return a.seen < b.seen; };
  const auto sorted_until = std::is_sorted_until(contacts.begin(), contacts.end(), earlier);
  if (contacts.back().node != last || sorted_until != contacts.end()) {
    const NodeId behind =
        sorted_until != contacts.end() ? sorted_until->node : contacts.back().node;
    report.fail("a bucket out of order", {n},
                fmt::format("{} lists contact {} in bucket {} after a more recently seen contact",
                            to_text(n), to_text(behind), bucket->index));
  }
  const auto last_times = std::count_if(contacts.begin(), contacts.end(),
                                        [last](const Contact& c) { return c.node == last; });
  if (contacts.size() <= node.parameters().k && last_times == 1) return;
  report.fail("a bucket with too many contacts", {n},
              fmt::format("bucket {} of {} contains {} contacts, including {} entries for {}",
                          bucket->index, to_text(n), contacts.size(), last_times, to_text(last)));
}

void EvictedIfSilent::after(const Servers<Node>& servers, NodeId n, const Node& node,
                            Report& report) {
  Known& known = known_[n];
  const std::uint32_t incarnation = servers.incarnation(n);
  if (known.incarnation != incarnation) known = Known{incarnation, 0, 0, 0, {}, {}};
  const bool seen = std::exchange(known.seen, node.last_seen().count) != node.last_seen().count;
  const bool silent =
      std::exchange(known.silences, node.last_silent().count) != node.last_silent().count;
  if (!seen && !silent) return;
  if (silent) known.silent.insert(node.last_silent().node);
  if (std::exchange(known.changes, node.table().changes()) != node.table().changes()) {
    compare(n, node, known, report);
  }
  if (seen) known.silent.erase(node.last_seen().node);
}

void EvictedIfSilent::compare(NodeId n, const Node& node, Known& known, Report& report) {
  std::vector<NodeId> contacts;
  contacts.reserve(node.table().size());
  for (const Bucket& bucket : node.table().buckets()) {
    for (const Contact& c : bucket.contacts) contacts.push_back(c.node);
  }
  std::sort(contacts.begin(), contacts.end());
  report.examined();
  std::vector<NodeId> evicted;
  std::set_difference(known.contacts.begin(), known.contacts.end(), contacts.begin(),
                      contacts.end(), std::back_inserter(evicted));
  for (const NodeId gone : evicted) {
    if (known.silent.contains(gone)) continue;
    report.fail("a contact evicted unasked", {n, gone},
                fmt::format("{} evicted contact {} although no request to that contact had failed",
                            to_text(n), to_text(gone)));
  }
  known.contacts = std::move(contacts);
}

void ClosestFirst::after(const Servers<Node>&, NodeId n, const Node& node, Report& report) {
  const Node::Finished& last = node.last_lookup();
  if (std::exchange(seen_[n], last.count) == last.count || last.count == 0) return;
  std::vector<std::pair<Id, Candidate>> all;
  for (const Candidate& c : last.lookup.candidates()) {
    if (c.state == Candidate::State::kSilent) continue;
    all.emplace_back(node.space().id_of(c.node) ^ last.lookup.target(), c);
  }
  std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  const std::vector<NodeId> result = last.lookup.closest(node.parameters().k);
  for (std::size_t i = 0; i < std::min<std::size_t>(all.size(), node.parameters().k); ++i) {
    report.examined();
    const Candidate& c = all[i].second;
    const bool answered = c.state == Candidate::State::kAnswered;
    if (answered && i < result.size() && result[i] == c.node) continue;
    report.fail("not the closest were found", {n, c.node},
                fmt::format("a lookup by {} returned a list of length {} that lacks the known node "
                            "{} at position {}",
                            to_text(n), result.size(), to_text(c.node), i + 1));
    return;
  }
}

void Findable::eventually(const Servers<Node>& servers, Report& report) {
  constexpr std::size_t kMostKeys = 200;
  std::set<std::uint64_t> keys;
  std::vector<const Node*> living;
  for (std::uint32_t id = 1; id <= servers.count(); ++id) {
    const Node* node = servers[{id}];
    if (node == nullptr) continue;
    living.push_back(node);
    for (const auto& [key, block] : node->blocks()) {
      if (keys.size() < kMostKeys) keys.insert(key);
    }
  }
  for (const std::uint64_t key : keys) {
    report.examined();
    const Id target = living.front()->space().id_of_key(key);
    const auto last = living.begin() + static_cast<std::ptrdiff_t>(std::min<std::size_t>(
                                           living.size(), living.front()->parameters().k));
    std::partial_sort(living.begin(), last, living.end(), [target](const Node* a, const Node* b) {
      return (a->id() ^ target) < (b->id() ^ target);
    });
    if (std::any_of(living.begin(), last,
                    [key](const Node* node) { return node->blocks().contains(key); })) {
      continue;
    }
    report.fail(
        "a block where nobody looks", {},
        fmt::format("none of the nodes closest to key {} stores the block for that key", key));
    return;
  }
}

}  // namespace seedbed::kademlia
