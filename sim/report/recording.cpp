#include "sim/report/recording.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "sim/base/text.h"
#include "sim/report/cluster_json.h"

namespace seedbed::host {

namespace {

/// An inclusive range of events.
struct Events {
  std::uint64_t first = 0, last = 0;
};

/// Counts the events of selected nodes.
class Counter : public Observer {
 public:
  explicit Counter(const std::vector<NodeId>& nodes) : nodes_(nodes) {}

  std::uint64_t count() const { return count_; }

  void on_event(std::uint64_t /*number*/, Time now, const Event& event,
                const PayloadHeader* /*payload*/, std::uint64_t /*digest*/) override {
    const auto node = std::lower_bound(nodes_.begin(), nodes_.end(), event.node);
    if (node == nodes_.end() || *node != event.node) return;
    ++count_;
    seen(static_cast<std::size_t>(node - nodes_.begin()), now);
  }

 protected:
  virtual void seen(std::size_t /*node*/, Time /*now*/) {}

 private:
  const std::vector<NodeId>& nodes_;
  std::uint64_t count_ = 0;
};

/// Records how busy each node was, and which events occurred at given times.
class Activity : public Counter {
 public:
  Activity(Recording& recording, const Moments& moments)
      : Counter(moments.nodes), recording_(recording), times_(moments.others) {
    times_.insert(times_.end(), {moments.from, moments.until});
    times_.insert(times_.end(), moments.violations.begin(), moments.violations.end());
    std::sort(times_.begin(), times_.end());
    recording_.activity.resize(moments.nodes.size(),
                               std::vector<std::uint32_t>(Recording::kSlices));
  }

  /// Returns the first event at or after `t`.
  std::uint64_t event_at(Time t) const {
    const auto found = events_.find(t);
    return found == events_.end() ? count() + 1 : found->second;
  }

 protected:
  void seen(std::size_t node, Time now) override {
    for (; next_ < times_.size() && times_[next_] <= now; ++next_) events_[times_[next_]] = count();
    const auto slice = static_cast<std::size_t>(now.count() / recording_.slice.count());
    ++recording_.activity[node][std::min(slice, Recording::kSlices - 1)];
  }

 private:
  Recording& recording_;
  std::vector<Time> times_;
  std::map<Time, std::uint64_t> events_;
  std::size_t next_ = 0;
};

/// Adds the range from `before` events before to `after` events after each event, clipped to `all`.
void reach(const std::vector<std::uint64_t>& events, std::uint64_t before, std::uint64_t after,
           Events all, std::vector<Events>& out) {
  for (const std::uint64_t e : events) {
    if (e < all.first || e > all.last) continue;
    out.push_back({std::max(all.first, e - std::min(e, before)), std::min(all.last, e + after)});
  }
}

/// Sorts the ranges and merges overlapping ones.
std::vector<Events> joined(std::vector<Events> parts) {
  std::sort(parts.begin(), parts.end(),
            [](const Events& a, const Events& b) { return a.first < b.first; });
  std::vector<Events> out;
  for (const Events& part : parts) {
    if (!out.empty() && part.first <= out.back().last + 1) {
      out.back().last = std::max(out.back().last, part.last);
    } else {
      out.push_back(part);
    }
  }
  return out;
}

std::uint64_t count(const std::vector<Events>& parts) {
  std::uint64_t sum = 0;
  for (const Events& part : parts) sum += part.last - part.first + 1;
  return sum;
}

/// Returns the widest ranges that cover at most `most` events.
template <class Reached>
std::vector<Events> widest(std::uint64_t most, const Reached& reached) {
  std::uint64_t low = 0, high = most;
  while (low < high) {
    const std::uint64_t middle = (low + high + 1) / 2;
    if (count(reached(middle)) <= most) {
      low = middle;
    } else {
      high = middle - 1;
    }
  }
  return low == 0 ? std::vector<Events>{} : reached(low);
}

std::vector<Events> choose(const Moments& moments, const Activity& activity, Events all,
                           std::uint64_t most) {
  if (all.last < all.first) return {};
  if (all.last - all.first < most) return {all};
  std::vector<std::uint64_t> violations, others;
  for (const Time t : moments.violations) violations.push_back(activity.event_at(t));
  for (const Time t : moments.others) others.push_back(activity.event_at(t));
  // A violation's causes precede it, whereas a fault's effects follow it.
  const std::vector<Events> around = widest(most / (others.empty() ? 1 : 2), [&](std::uint64_t n) {
    std::vector<Events> parts;
    reach(violations, n, n / 8, all, parts);
    return joined(std::move(parts));
  });
  std::vector<Events> chosen = widest(most, [&](std::uint64_t n) {
    std::vector<Events> parts = around;
    reach(others, n / 4, n, all, parts);
    return joined(std::move(parts));
  });
  if (chosen.empty()) chosen = around;
  return chosen.empty() ? std::vector<Events>{{all.last - most + 1, all.last}} : chosen;
}

/// Runs through the stretches, recording the node's state after each handler.
class States {
 public:
  States(Run& run, const std::vector<NodeId>& nodes, Recording& recording)
      : run_(run), nodes_(nodes), counter_(nodes), recording_(recording) {
    run_.observe(&counter_);
  }

  void record(Recording::Stretch& stretch) {
    const World& world = run_.world();
    while (counter_.count() + 1 < stretch.first && run_.step()) {
    }
    stretch.from = world.now();
    for (const NodeId n : nodes_) stretch.before.push_back(state_of(n));
    run_.observers().add(*stretch.log);
    for (bool goes_on = true; goes_on && counter_.count() < stretch.last;) {
      goes_on = run_.step();  // The last event returns false but still counts.
      const auto& handlers = stretch.log->handlers();
      while (stretch.after.size() < handlers.size()) {
        stretch.after.push_back(state_of(handlers[stretch.after.size()].node));
      }
    }
    run_.observers().remove(*stretch.log);
    stretch.until = world.now();
  }

 private:
  std::size_t state_of(NodeId node) {
    const ProcessBase* process = run_.world().process(node);
    if (process == nullptr) return Recording::kNoState;
    if (const auto* shows = dynamic_cast<const ShowsLog*>(process))
      note_log(node, shows->log_view());
    std::string text;
    process->text(text);
    text = run_.world().names().rewritten_content(std::move(text));
    const auto [known, is_new] = known_.try_emplace(std::move(text), recording_.states.size());
    if (is_new) recording_.states.push_back(known->first);
    return known->second;
  }

  void note_log(NodeId node, LogView now) {
    const auto [known, is_new] = logs_.try_emplace(node);
    const LogView& old = known->second;
    if (!is_new && old == now) return;
    std::uint64_t from = now.first;
    while (from >= old.first && from < std::min(old.end(), now.end()) &&
           old.entries[from - old.first] == now.entries[from - now.first]) {
      ++from;
    }
    const auto changed = now.entries.begin() + static_cast<std::ptrdiff_t>(from - now.first);
    recording_.logs.push_back({run_.world().events(), run_.world().now(), node, now.first,
                               LogView{from, now.commit, {changed, now.entries.end()}}});
    known->second = std::move(now);
  }

  Run& run_;
  const std::vector<NodeId>& nodes_;
  Counter counter_;
  Recording& recording_;
  std::map<std::string, std::size_t> known_;
  std::map<NodeId, LogView> logs_;
};

}  // namespace

Recording record(const std::shared_ptr<const Scenario>& scenario, const Moments& moments,
                 std::uint64_t most) {
  Recording recording;
  const Duration whole = scenario->end() - Time{};
  recording.slice = std::max(Duration{1}, whole / std::int64_t{Recording::kSlices});
  Activity activity(recording, moments);
  {
    Run run(scenario);
    run.observe(&activity);
    Sampler sampler(moments.nodes, moments.end);
    recording.cluster = ClusterHistory(servers_in_view(*scenario, moments.nodes));
    sampler.run_to_end(run, recording.cluster);
    recording.interval = sampler.interval();
    recording.series = sampler.series();
    recording.output = sampler.output();
    recording.events = activity.count();
    recording.digest = run.world().digest();
  }
  const Events all{activity.event_at(moments.from), activity.event_at(moments.until) - 1};
  Run run(scenario);
  States states(run, moments.nodes, recording);
  MessageLog::Window window;
  if (moments.nodes.size() < run.world().nodes()) window.nodes = moments.nodes;
  for (const Events& part : choose(moments, activity, all, most)) {
    Recording::Stretch& stretch = recording.stretches.emplace_back();
    stretch.first = part.first;
    stretch.last = part.last;
    stretch.log = std::make_unique<MessageLog>(run.world(), window);
    states.record(stretch);
  }
  return recording;
}

}  // namespace seedbed::host
