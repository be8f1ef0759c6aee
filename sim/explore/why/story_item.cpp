#include "sim/explore/why/story_item.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/explore/why/event_line.h"
#include "sim/run/result.h"

namespace seedbed {

namespace {

constexpr std::size_t kNowhere = MessageLog::kNone;

// Weights for an item's relevance to the failure. Between equal items, the later one weighs more.
constexpr int kUnit = 1000;
constexpr int kTheEnd = 1000;
constexpr int kFault = 400, kMilestone = 400;
constexpr int kNeededForRole = 200, kNeededForChange = 150, kNeededAtAll = 100;
constexpr int kLoss = 120;
constexpr int kOnTheWay = 150;  // For the last step before the end; earlier steps weigh less.
constexpr int kConsequence = 60, kLink = 50, kNewRole = 40, kStart = 40, kChange = 20;
constexpr int kIdle = 80;

class Items {
 public:
  Items(const Record& record, const Mattered& mattered)
      : record_(record),
        mattered_(mattered),
        servers_(record.run().scenario().servers()),
        steps_(record.handlers().size(), 0),
        follows_(record.handlers().size(), false),
        links_(record.handlers().size(), false) {}

  std::vector<StoryItem> of(const std::vector<std::size_t>& ends, bool happened) {
    const std::vector<bool> past = causal_past(record_, ends);
    for (const std::size_t end : ends) walk_back(end);
    for (std::size_t h = 0; h < past.size(); ++h) follow(h);
    for (std::size_t h = 0; h < past.size(); ++h) {
      if (happened && h == ends.front()) {
        add(h, StoryLine::Reason::kEnd, kTheEnd);
      } else if (is_needed(h)) {
        add(h, StoryLine::Reason::kNeeded,
            is_milestone(h) ? kMilestone : weight_of_needed(record_.changes(h)));
      } else if (is_milestone(h)) {
        add(h, StoryLine::Reason::kMilestone, kMilestone);
      } else {
        add(h, StoryLine::Reason::kLed, weight_of_other(h, past[h]));
      }
    }
    if (!happened) add_idle(last_of_servers(ends));
    for (std::size_t m = 0; m < record_.messages().size(); ++m) {
      if (record_.messages()[m].lost && mattered_.messages[m]) add_loss(m);
    }
    int later = 0;
    for (std::size_t f = record_.faults().size(); f-- > 0;) {
      if (mattered_.faults[f]) add_fault(f, later++);
    }
    return std::move(items_);
  }

 private:
  std::string name(NodeId n) const { return record_.run().world().names()(n); }
  const Record::Handler& handler(std::size_t h) const { return record_.handlers()[h]; }
  bool is_needed(std::size_t h) const {
    return handler(h).message != kNowhere && mattered_.messages[handler(h).message];
  }

  bool is_milestone(std::size_t h) const {
    return h < mattered_.milestones.size() && mattered_.milestones[h];
  }

  /// Follows the chain of causes. A periodic timer that changes nothing counts as one step.
  void walk_back(std::size_t end) {
    int step = 1;
    std::set<std::string> idle;
    for (std::size_t h = end; h != kNowhere && steps_[h] == 0; h = handler(h).cause) {
      const bool changed = !record_.changes(h).empty();
      if (changed || idle.insert(short_name(handler(h))).second) steps_[h] = step++;
    }
  }

  /// Records whether the handler is a necessary cause or follows from one.
  void follow(std::size_t h) {
    const std::size_t cause = handler(h).cause;
    follows_[h] = is_needed(h) || (cause != kNowhere && follows_[cause]) || follows_a_fault(h);
    if (follows_[h] && cause != kNowhere && !record_.changes(h).empty()) links_[cause] = true;
  }

  /// Whether a causal fault started this handler's node or sent it a request.
  bool follows_a_fault(std::size_t h) const {
    const Record::Handler& it = handler(h);
    if (it.cause != kNowhere || it.message != kNowhere) return false;
    for (std::size_t f = 0; f < record_.faults().size(); ++f) {
      const FaultRecord& fault = record_.faults()[f];
      const bool then = it.at == fault.at || it.at == fault.until;
      if (!then || !mattered_.faults[f]) continue;
      if (std::find(fault.on.begin(), fault.on.end(), it.node) != fault.on.end()) return true;
    }
    return false;
  }

  static int weight_of_needed(const std::vector<Change>& changes) {
    return changes_role(changes) ? kNeededForRole
           : changes.empty()     ? kNeededAtAll
                                 : kNeededForChange;
  }

  int weight_of_other(std::size_t h, bool past) const {
    const bool began = handler(h).kind == "boot" && record_.before(h) == kNowhere;
    if (began || handler(h).node.value > servers_) return 0;
    const std::vector<Change>& changes = record_.changes(h);
    int weight = 0;
    if (steps_[h] != 0) weight += kOnTheWay * 4 / (3 + steps_[h]);
    if (links_[h]) weight += kLink;
    if (follows_a_fault(h)) weight += kStart;
    if (changes.empty()) return weight;
    if (follows_[h]) weight += kConsequence;
    if (!past) return weight;
    weight += kChange;
    if (changes_role(changes)) weight += kNewRole;
    return weight;
  }

  void add(std::size_t h, StoryLine::Reason reason, int weight) {
    if (weight == 0) return;
    const Record::Handler& it = handler(h);
    StoryItem& item = items_.emplace_back();
    item.name = short_name(it);
    item.changes = record_.changes(h);
    item.line = {.event = it.event, .at = it.at, .node = it.node, .reason = reason};
    item.line.what = item.name;
    item.line.content = content_of(it.text);
    if (it.message != kNowhere) item.from.insert(record_.messages()[it.message].from);
    // Scale the weight from one half for the first handler to one for the last.
    const std::size_t size = steps_.size();
    item.weight = weight * static_cast<int>(kUnit * (size + h + 1) / (2 * size));
  }

  /// Returns the servers' handlers in `ends`, or all servers' last handlers if it has only clients.
  std::vector<std::size_t> last_of_servers(std::vector<std::size_t> ends) const {
    std::erase_if(ends, [&](std::size_t end) { return handler(end).node.value > servers_; });
    if (!ends.empty()) return ends;
    std::map<NodeId, std::size_t> last;
    for (std::size_t h = 0; h < steps_.size(); ++h) {
      if (handler(h).node.value <= servers_) last[handler(h).node] = h;
    }
    for (const auto& [node, h] : last) ends.push_back(h);
    return ends;
  }

  /// Adds the timers that fired after their nodes reached their final states, and so repaired
  /// nothing.
  void add_idle(const std::vector<std::size_t>& ends) {
    for (const std::size_t end : ends) {
      std::map<std::string, std::size_t> timers;
      std::size_t first = end;
      for (std::size_t h = end; h != kNowhere && record_.changes(h).empty();
           h = record_.before(h)) {
        if (handler(h).kind == "timer") ++timers[short_name(handler(first = h))];
      }
      if (timers.empty()) continue;
      StoryItem& item = items_.emplace_back();
      const Record::Handler& it = handler(first);
      item.line = {.event = it.event, .at = it.at, .node = it.node};
      item.line.reason = StoryLine::Reason::kIdle;
      for (const auto& [timer, times] : timers) {
        item.line.what += fmt::format("{} fires {} time{}, ", timer, times, times == 1 ? "" : "s");
      }
      item.line.what += "with no state change";
      item.weight = kIdle * kUnit;
    }
  }

  void add_loss(std::size_t m) {
    const Record::Message& message = record_.messages()[m];
    StoryItem& item = items_.emplace_back();
    item.name = message.name;
    item.line = {.event = record_.sent(m).event, .at = message.sent, .node = message.from};
    item.line.reason = StoryLine::Reason::kMissed;
    item.line.what = fmt::format("{} to {} is lost", message.name, name(message.to));
    item.line.content = content_of(message.text);
    item.weight = kLoss * kUnit;
  }

  /// Removing any early fault changes a long run completely, so a fault weighs less the more faults
  /// came `later`.
  void add_fault(std::size_t f, int later) {
    StoryItem& item = items_.emplace_back();
    item.name = record_.faults()[f].name;
    item.line = line_of_fault(record_, f);
    item.line.reason = StoryLine::Reason::kNeeded;
    item.weight = kFault * kUnit * 8 / (8 + later);
  }

  const Record& record_;
  const Mattered& mattered_;
  std::uint32_t servers_;
  // Indexed by handler.
  std::vector<int> steps_;     // Causal distance to the end; 0 if there is no path.
  std::vector<bool> follows_;  // Whether it follows from a necessary cause.
  std::vector<bool> links_;    // Whether it directly led to such a handler with a state change.
  std::vector<StoryItem> items_;
};

}  // namespace

std::vector<StoryItem> items_of(const Record& record, const std::vector<std::size_t>& ends,
                                bool happened, const Mattered& mattered) {
  return Items(record, mattered).of(ends, happened);
}

}  // namespace seedbed
