// Records the points of a pilot run.
#pragma once

#include <algorithm>
#include <map>
#include <utility>

#include "sim/interfaces/packets.h"
#include "sim/programs/nodes/log.h"
#include "sim/programs/servers/node/point.h"
#include "sim/programs/servers/search/pilot.h"

namespace seedbed::servers {

class PointCounter final : public Observer {
 public:
  using Context = Pilot::Context;
  explicit PointCounter(Pilot& pilot) : pilot_(pilot) {}

  void on_event(std::uint64_t, Time at, const Event& event, const PayloadHeader* payload,
                std::uint64_t) override {
    if (payload == nullptr) return;
    pilot_.has_datagrams |= payload->type == &kPayloadType<ip::Datagram>;
    if (payload->type != &kPayloadType<programs::Reached> || (only_ && event.node != only_)) return;
    const auto& [call, name] = static_cast<const programs::Reached*>(payload->object())->point;
    const PointName parsed(call);
    if (!(parsed.call == PointName::Call::kRequest ? counts_requests : counts_others)) return;
    const bool has_stack = name != call;
    if (!under_load_.contains(call)) last_unusual_ = at;
    // An action may rewrite the very files that the load appends to. Only a stack can tell.
    const bool may_be_new = !under_load_.contains(call) || (parsed.is_on_disk() && !has_stack);
    // The many lines of a log must not crowd out the other points.
    const std::size_t most = parsed.call == PointName::Call::kLog ? 60 : 300;
    if (may_be_new || context_ != Context::kAction) count(points_, most, call, event.node, at);
    if (has_stack && count(stacks_, most, name, event.node, at) > 0 && !under_load_.contains(name))
      last_unusual_ = at;
    if (parsed.call != PointName::Call::kLog) follow_disk(parsed, event.node);
    if (parsed.is_on_disk() || points_.contains(call)) calls.insert(call);
    if (context_ == Context::kLoad && parsed.is_on_disk())
      changes.push_back({at, event.node, call});
  }

  /// When a point last occurred that the load alone does not reach.
  Time last_unusual() const { return last_unusual_; }

  /// Ends the present context. With `only`, the next one ignores the other nodes.
  void begin(Context context, Time now, std::string action = "", NodeId only = {}) {
    for (const auto& [name, next] : std::exchange(successors_, {})) {
      const auto own = points_.find(name), other = points_.find(*next.begin());
      if (own == points_.end() || other == points_.end() || own == other || next.size() > 1)
        continue;
      // The end of the load may have come between the two.
      const auto [fewer, more] = std::minmax(own->second.count, other->second.count);
      own->second.has_successor = PointName(other->first).is_on_disk() && more - fewer <= fewer / 8;
    }
    previous_.clear();
    points_.merge(stacks_);
    for (auto& [name, point] : std::exchange(points_, {})) {
      if (context_ == Context::kLoad && point.last < pilot_.load / 3)
        point.context = Context::kFirstUse;
      if (point.context == Context::kLoad) under_load_.insert(name);
      pilot_.points.push_back(std::move(point));
    }
    context_ = context, since_ = now, action_ = std::move(action), only_ = only;
  }

  std::vector<Pilot::Change> changes;  // Those of the load.
  std::set<std::string> calls;         // Those of all contexts.
  bool counts_requests = true, counts_others = true;

 private:
  using Points = std::map<std::string, Pilot::Point>;

  void follow_disk(const PointName& point, NodeId node) {
    using enum PointName::Call;
    successors_[std::exchange(previous_[node], point.text)].insert(point.text);
    std::set<std::string>& unsynced = unsynced_[node];
    if (const auto own = points_.find(point.text); own != points_.end())
      own->second.is_synced = unsynced.empty() && (own->second.is_synced || own->second.count == 1);
    if (point.text.starts_with("after sync ")) unsynced.erase(point.subject);
    else if (point.call == kWrite || point.call == kTruncated) unsynced.insert(point.subject);
    else if (point.call == kChange || point.call == kAllocate)
      unsynced.insert(point.subject.substr(0, point.subject.rfind('/')));
  }

  std::uint64_t count(Points& points, std::size_t most, const std::string& name, NodeId node,
                      Time at) const {
    if (points.size() >= most && !points.contains(name)) return 0;
    Pilot::Point& point =
        points.try_emplace(name, Pilot::Point{context_, action_, name, node}).first->second;
    point.longest_gap = std::max(point.longest_gap, at - since_ - point.last);
    point.last = at - since_;
    return ++point.count;
  }

  Pilot& pilot_;
  Context context_ = Context::kBoot;
  Time since_, last_unusual_;
  std::string action_;
  NodeId only_;
  Points points_, stacks_;
  std::map<NodeId, std::set<std::string>> unsynced_;  // Files and folders.
  std::map<NodeId, std::string> previous_;
  std::map<std::string, std::set<std::string>> successors_;
  std::set<std::string> under_load_;
};

}  // namespace seedbed::servers
