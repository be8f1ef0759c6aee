#include "sim/check/transactions/causality.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/base/assert.h"

namespace seedbed::txn {

namespace {

/// A causal order in one of its topological orders. A place is a position in the latter.
class Windows {
 public:
  Windows(const Causality& causality, std::vector<Id> order, const CausalLimits& limits)
      : c_(causality),
        limits_(limits),
        order_(std::move(order)),
        places_(places_in(order_)),
        sources_(order_.size(), c_.arcs.size(),
                 [&](Id i) { return std::pair(places_[c_.arcs[i].to], places_[c_.arcs[i].from]); }),
        writes_(c_.keys),
        slots_(c_.keys),
        marks_(order_.size()) {
    SEEDBED_ASSERT(order_.size() == c_.lanes.size(), "the causal order has a cycle");
    index_writes();
  }

  /// Omits the writes that are more than `slack` places before the write that was read.
  Visibles visible(std::size_t slack) {
    const Groups reads(c_.lane_count, c_.reads.size(),
                       [&](Id i) { return std::pair(c_.lanes[c_.reads[i].node], i); });
    std::vector<Visible> found;
    for (Id lane = 0; lane < c_.lane_count; ++lane) {
      Id begin = kNone, end = 0;
      for (const Id i : reads[lane]) {
        const std::span<const Write> window = window_of(c_.reads[i], slack);
        if (window.empty()) continue;
        begin = std::min(begin, window.front().place);
        end = std::max(end, places_[c_.reads[i].node] + 1);
      }
      if (begin == kNone) continue;
      if (!limits_.spend(end - begin)) return {};
      mark_first_successors(lane, begin, end);
      for (const Id i : reads[lane]) {
        add_visible(i, window_of(c_.reads[i], slack), found);
        if (found.size() > limits_.bytes / kBytesPerConflict) return {};
      }
    }
    std::ranges::sort(found, {},
                      [&](const Visible& v) { return std::pair(v.read, c_.lanes[v.writer]); });
    return found;
  }

  Visibles overwritten() {
    Visibles found = visible(0);
    if (!found) return {};
    const auto from = [&](Id i) { return c_.reads[(*found)[i].read].from; };
    const Groups by_lane(c_.lane_count + std::size_t{1}, found->size(), [&](Id i) {
      return std::pair(from(i) == kNone ? c_.lane_count : c_.lanes[from(i)], i);
    });
    for (Id lane = 0; lane < c_.lane_count; ++lane) {
      if (by_lane[lane].empty()) continue;
      Id begin = kNone, end = 0;
      for (const Id i : by_lane[lane]) {
        begin = std::min(begin, places_[from(i)]);
        end = std::max(end, places_[(*found)[i].writer] + 1);
      }
      SEEDBED_ASSERT(begin < end, "a write outside of its window was found");
      if (!limits_.spend(end - begin)) return {};
      mark_last_predecessors(lane, begin, end);
      for (const Id i : by_lane[lane]) {
        Id& writer = (*found)[i].writer;
        if (marks_[places_[writer]] <= places_[from(i)]) writer = kNone;
      }
    }
    std::erase_if(*found, [](const Visible& v) { return v.writer == kNone; });
    return found;
  }

 private:
  static constexpr std::size_t kBytesPerConflict = 64;  // Includes the caller's edge.

  struct Write {
    Id place = 0;
    Id next = kNone;  // The place of its lane's next write of the key.
  };

  Id lane_at(Id place) const { return c_.lanes[order_[place]]; }

  void index_writes() {
    for (const Causality::Write& w : c_.writes) writes_[w.key].push_back({places_[w.node]});
    std::vector<Id> slot_of(c_.lane_count, kNone);
    for (Id key = 0; key < c_.keys; ++key) {
      std::vector<Write>& writes = writes_[key];
      std::ranges::sort(writes, {}, &Write::place);
      for (Id i = 0; i < writes.size(); ++i) {
        Id& slot = slot_of[lane_at(writes[i].place)];
        if (slot == kNone) {
          slot = static_cast<Id>(slots_[key].size());
          slots_[key].emplace_back();
        } else {
          writes[slots_[key][slot].back()].next = writes[i].place;
        }
        slots_[key][slot].push_back(i);
      }
      for (const Write& w : writes) slot_of[lane_at(w.place)] = kNone;
    }
  }

  /// The writes of the read's key that are placed before it, but not too early to matter.
  std::span<const Write> window_of(const Causality::Read& read, std::size_t slack) const {
    const std::size_t after = read.from == kNone ? 0 : places_[read.from] + std::size_t{1};
    const std::vector<Write>& all = writes_[read.key];
    const auto end = std::ranges::lower_bound(all, places_[read.node], {}, &Write::place);
    const auto first = static_cast<Id>(after - std::min(after, slack));
    return {std::ranges::lower_bound(all.begin(), end, first, {}, &Write::place), end};
  }

  /// Marks each place with the first place of `lane` that strictly follows it, or with kNone.
  void mark_first_successors(Id lane, Id begin, Id end) {
    std::fill(marks_.begin() + begin, marks_.begin() + end, kNone);
    for (Id place = end; place-- > begin;) {
      const Id mark = lane_at(place) == lane ? place : marks_[place];
      if (mark == kNone) continue;
      for (const Id source : sources_[place]) marks_[source] = std::min(marks_[source], mark);
    }
  }

  /// Marks each place with one more than the last place of `lane` at or before it, or with 0.
  void mark_last_predecessors(Id lane, Id begin, Id end) {
    for (Id place = begin; place < end; ++place) {
      Id mark = lane_at(place) == lane ? place + 1 : 0;
      for (const Id source : sources_[place]) {
        if (source >= begin) mark = std::max(mark, marks_[source]);
      }
      marks_[place] = mark;
    }
  }

  /// Requires the first successors in the read's lane.
  void add_visible(Id i, std::span<const Write> window, std::vector<Visible>& found) const {
    const Causality::Read& read = c_.reads[i];
    const Id reader = places_[read.node];
    const auto is_visible = [&](Id place) { return place < reader && marks_[place] <= reader; };
    const auto add = [&](Id place) {
      if (order_[place] != read.from) found.push_back({i, order_[place]});
    };
    const auto& slots = slots_[read.key];
    if (window.size() <= 8 * slots.size()) {  // A binary search costs as much as several writes.
      for (const Write& w : window) {
        if (is_visible(w.place) && !is_visible(w.next)) add(w.place);
      }
      return;
    }
    const auto place_of = [&](Id write) { return writes_[read.key][write].place; };
    const Id first = window.front().place;
    for (const std::vector<Id>& slot : slots) {
      const auto end = std::ranges::partition_point(
          slot, [&](Id place) { return place < first || is_visible(place); }, place_of);
      if (end != slot.begin() && place_of(end[-1]) >= first) add(place_of(end[-1]));
    }
  }

  const Causality& c_;
  const CausalLimits& limits_;
  std::vector<Id> order_;                            // By place.
  std::vector<Id> places_;                           // By node.
  Groups sources_;                                   // By place: the places with an arc to it.
  std::vector<std::vector<Write>> writes_;           // By key, in ascending order.
  std::vector<std::vector<std::vector<Id>>> slots_;  // By key: each lane's indices into writes_.
  std::vector<Id> marks_;                            // By place; valid only in the latest window.
};

}  // namespace

Visibles overwritten_reads(const Causality& causality, const CausalLimits& limits) {
  return Windows(causality, topological_order(causality.arcs, causality.ranks), limits)
      .overwritten();
}

// If no conflict in the windows leads backward, the order satisfies all conflicts. Otherwise the
// order is repaired. The slack grows in each round, so that the rounds are logarithmic in number.
Visibles write_conflicts(const Causality& causality, std::span<const Arc> known, std::size_t slack,
                         const CausalLimits& limits) {
  const std::size_t nodes = causality.lanes.size();
  std::vector<Arc> arcs = causality.arcs;
  arcs.append_range(known);
  const std::size_t given = arcs.size();
  std::vector<Id> order = topological_order(arcs, causality.ranks);
  if (order.size() < nodes) {
    return Windows(causality, topological_order(causality.arcs, causality.ranks), limits)
        .visible(slack);
  }
  for (;; slack = 2 * slack + 1) {
    const std::vector<Id> places = places_in(order);
    Visibles found = Windows(causality, std::move(order), limits).visible(slack);
    if (!found || slack >= nodes) return found;
    arcs.resize(given);
    bool is_satisfied = true;
    for (const Visible& v : *found) {
      const Id from = causality.reads[v.read].from;
      if (from == kNone) return found;
      arcs.push_back({v.writer, from});
      is_satisfied &= places[v.writer] < places[from];
    }
    if (is_satisfied) return found;
    order = topological_order(arcs, std::vector<std::uint64_t>(places.begin(), places.end()));
    if (order.size() < nodes) return found;
  }
}

std::size_t first_slack(const Causality& causality) {
  constexpr std::size_t kFewLanes = 32, kLittleWork = 1 << 20, kSlack = 32;
  const std::size_t nodes = causality.lanes.size();
  const bool is_cheap =
      causality.lane_count <= kFewLanes || nodes * causality.lane_count <= kLittleWork;
  return is_cheap ? nodes : kSlack;
}

}  // namespace seedbed::txn
