#include <algorithm>
#include <utility>

#include "sim/chaos/common_fields.h"
#include "sim/chaos/partition.h"
#include "sim/chaos/selector.h"

namespace seedbed {

namespace {

constexpr FaultField kIsolateFields[] = {
    {"isolate", &Fault::who, true, "nodes to isolate", "random | 3+ minority | majority"}, kFor};
constexpr FaultField kPartitionFields[] = {
    {"partition", &Fault::partition, true,
     "halves, ring, majority_ring, minority_third, bridge, random, or lists of nodes",
     "2+ halves | 3+ bridge | 4+ ring | 4+ majority_ring | 2+ random"},
    kFor};
constexpr FaultField kOneWayFields[] = {
    {"one_way", &Fault::link, true, "direction to block, such as { from: leader, to: followers }",
     "{ from: random, to: all } | { from: all, to: random } | 3+ { from: minority, to: majority }"},
    kFor};
constexpr FaultField kCutFields[] = {
    {"cut", &Fault::who, true, "nodes whose links to each other are cut, such as [n1, n4]",
     "2+ random(2)", 2, Cut::kMostClasses},
    kFor};

constexpr FaultField kFlapFields[] = {
    {"flap", &Fault::who, true, "nodes whose links to each other go up and down, such as [n1, n4]",
     "2+ random(2)", 2, Cut::kMostClasses},
    {"every", detail::kOwnOption<&detail::TimeOptions::time>, true,
     "length of each down or up period, sampled each time", "20ms..200ms | 100ms..2s", 1'000},
    kFor};
constexpr FaultField kSwizzleFields[] = {
    {"swizzle", &Fault::who, true, "nodes to isolate one after another",
     "2+ random(2) | 3+ random(3)"},
    {"step", detail::kOwnOption<&detail::TimeOptions::time>, true,
     "delay before the next node is isolated or reconnected", "50ms..500ms | 200ms..2s", 1'000},
    kFor};

/// "n1 n2 | n3" for the classes of a partition.
std::string describe_cut(const Cut& cut) {
  std::string text;
  for (std::uint32_t c = 1; c < cut.classes; ++c) {
    if (c > 1) text += " |";
    for (std::uint32_t id = 1; id < cut.class_of.size(); ++id) {
      if (cut.class_of[id] == c) text += (text.empty() ? "" : " ") + to_text(NodeId{id});
    }
  }
  return text;
}

/// "ring n1 - n3 - n2 - n4", in the order of the neighbours.
std::string describe_ring(const Cut& cut) {
  std::string text = describe_cut(cut);
  std::ranges::replace(text, '|', '-');
  return text.empty() ? "" : "ring " + text;
}

bool is_ring(const PartitionShape& shape) {
  return shape.kind == PartitionShape::Kind::kRing ||
         shape.kind == PartitionShape::Kind::kMajorityRing;
}

/// Those that a ring cuts: it is no matter of groups.
std::vector<std::vector<NodeId>> pairs_of(const Cut& cut) {
  std::vector<std::vector<NodeId>> pairs;
  const auto end = static_cast<std::uint32_t>(cut.class_of.size());
  for (NodeId a{1}; a.value < end; ++a.value) {
    for (NodeId b{a.value + 1}; b.value < end; ++b.value) {
      if (cut.blocks(a, b)) pairs.push_back({a, b});
    }
  }
  return pairs;
}

void begin_isolate(World& world, Firing& firing) {
  firing.record.on = resolve(firing.fault.who, world, firing.rng);
  if (firing.record.on.empty()) return;
  firing.under_way.id = world.network().add_cut(cut_off(firing.record.on, world));
}

void begin_partition(World& world, Firing& firing) {
  Cut cut = cut_by_shape(firing.fault.partition, world, firing.rng);
  std::vector<std::vector<NodeId>> groups(cut.classes);
  for (std::uint32_t id = 1; id < cut.class_of.size(); ++id) {
    if (cut.class_of[id] == 0) continue;
    firing.record.on.push_back({id});
    groups[cut.class_of[id]].push_back({id});
  }
  firing.record.detail = is_ring(firing.fault.partition) ? describe_ring(cut) : describe_cut(cut);
  if (firing.record.on.empty()) return;
  groups.erase(groups.begin());
  if (is_ring(firing.fault.partition)) {
    firing.exact.partition.groups = pairs_of(cut);
  } else {
    firing.exact.partition = {PartitionShape::Kind::kGroups, std::move(groups)};
  }
  firing.under_way.id = world.network().add_cut(std::move(cut));
}

void begin_one_way(World& world, Firing& firing) {
  const std::vector<NodeId> from = resolve(firing.fault.link.from, world, firing.rng);
  const std::vector<NodeId> to = resolve(firing.fault.link.to, world, firing.rng);
  if (from.empty() || to.empty()) return;
  firing.record.on = from;
  firing.record.detail = "to " + text_of(to);
  firing.exact.link = {Selector::of(from), Selector::of(to)};
  firing.under_way.id = world.network().add_cut(cut_one_way(from, to));
}

void begin_cut(World& world, Firing& firing) {
  const std::vector<NodeId> ends = resolve(firing.fault.who, world, firing.rng);
  if (ends.size() < 2) return;  // a link has two ends
  firing.record.on = ends;
  firing.under_way.id = world.network().add_cut(cut_apart(ends));
}

void begin_flap(World& world, Firing& firing) {
  const std::vector<NodeId> ends = resolve(firing.fault.who, world, firing.rng);
  if (ends.size() < 2) return;
  for (const NodeId n : ends) firing.under_way.hits.push_back({n, 0});
  firing.record.on = ends;
  firing.record.detail = text_of(firing.fault.own.get<detail::TimeOptions>().time);
}

std::optional<Duration> flap(World& world, UnderWay& flapping) {
  if (flapping.id != 0) {
    world.network().remove(std::exchange(flapping.id, 0));
  } else {
    std::vector<NodeId> ends;
    for (const UnderWay::Hit& hit : flapping.hits) ends.push_back(hit.node);
    flapping.id = world.network().add_cut(cut_apart(ends));
  }
  return flapping.rng.between(flapping.fault->own.get<detail::TimeOptions>().time);
}

/// How far a node is in a swizzle; stands in its hit instead of an incarnation.
enum Swizzled : std::uint32_t { kNotYet, kCutOff, kBack };

void begin_swizzle(World& world, Firing& firing) {
  firing.record.on = resolve(firing.fault.who, world, firing.rng);
  firing.record.detail = text_of(firing.fault.own.get<detail::TimeOptions>().time);
  for (const NodeId n : firing.record.on) firing.under_way.hits.push_back({n, kNotYet});
}

/// One more is cut off, drawn among those that are not; when all are, one comes back, drawn again.
std::optional<Duration> swizzle(World& world, UnderWay& swizzling) {
  std::vector<UnderWay::Hit>& hits = swizzling.hits;
  const auto count = [&](Swizzled state) {
    return static_cast<std::uint64_t>(std::count_if(
        hits.begin(), hits.end(), [&](const auto& hit) { return hit.incarnation == state; }));
  };
  const Swizzled from = count(kNotYet) != 0 ? kNotYet : kCutOff;
  std::uint64_t skip = swizzling.rng.below(count(from));
  const auto next = std::find_if(hits.begin(), hits.end(), [&](const UnderWay::Hit& hit) {
    return hit.incarnation == from && skip-- == 0;
  });
  next->incarnation = from + 1;
  if (swizzling.id != 0) world.network().remove(std::exchange(swizzling.id, 0));
  std::vector<NodeId> alone;
  for (const UnderWay::Hit& hit : hits) {
    if (hit.incarnation == kCutOff) alone.push_back(hit.node);
  }
  if (alone.empty()) return std::nullopt;
  swizzling.id = world.network().add_cut(cut_off(alone, world));
  return swizzling.rng.between(swizzling.fault->own.get<detail::TimeOptions>().time);
}

}  // namespace

constinit const FaultInfo faults::kIsolate = {
    .name = "isolate",
    .about =
        "A node is cut off from all other servers. Messages in flight are also lost if they would "
        "arrive during the fault.",
    .source = kPartitions,
    .fields = kIsolateFields,
    .begin = begin_isolate,
    .end = remove_weather,
    .cuts = true,
};

constinit const FaultInfo faults::kPartition = {
    .name = "partition",
    .about =
        "The servers are split into groups that cannot reach each other. Messages in flight are "
        "also lost if they would arrive during the fault.",
    .source = "Jepsen, nemesis partitioner (halves, majorities-ring, bridge)",
    .fields = kPartitionFields,
    .begin = begin_partition,
    .end = remove_weather,
    .cuts = true,
};

constinit const FaultInfo faults::kOneWay = {
    .name = "one_way",
    .about =
        "Messages from some nodes to others are dropped, while the reverse direction still works.",
    .source = kPartitions,
    .fields = kOneWayFields,
    .begin = begin_one_way,
    .end = remove_weather,
    .cuts = true,
};

constinit const FaultInfo faults::kCut = {
    .name = "cut",
    .about = "The links between the selected nodes are cut in both directions.",
    .source = kPartitions,
    .fields = kCutFields,
    .begin = begin_cut,
    .end = remove_weather,
    .cuts = true,
};

constinit const FaultInfo faults::kFlap = {
    .name = "flap",
    .about = "Links repeatedly go down and come back up.",
    .source = "Turner, Levchenko, Snoeren, Savage, SIGCOMM 2010, California Fault Lines",
    .fields = kFlapFields,
    .begin = begin_flap,
    .end = remove_weather,
    .move = flap,
    .once = true,  // its `every` is not the entry's
};

constinit const FaultInfo faults::kSwizzle = {
    .name = "swizzle",
    .about = "Nodes are isolated one by one, then reconnected one by one in a different order.",
    .source = "FoundationDB's simulator, swizzle-clogging (Zhou et al., SIGMOD 2021)",
    .fields = kSwizzleFields,
    .begin = begin_swizzle,
    .end = remove_weather,
    .move = swizzle,
};

}  // namespace seedbed
