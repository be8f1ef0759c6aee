#include <algorithm>

#include "sim/chaos/common_fields.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr Duration kUsualTurn = 1_s;

constexpr FaultField kBetrayFields[] = {
    {"betray", &Fault::who, true, "who deceives the others"},
    {"how", &Fault::how, false,
     "twins: two processes under its name, each of which the others hear by turns; silent: it says "
     "nothing; lies: in a `field`; forges: half of its messages have wrong numbers or too few "
     "signatures; replays: it also sends messages that it sent or received earlier; or by rules "
     "that the protocol lists (twins)"},
    {"switch", &Fault::turn, false, "of twins: how long a turn is (1s)"},
    {"field", &Fault::field, false,
     "of lies: the number or truth of this name is wrong in all its messages, unless it is signed"},
    {"off_by", &Fault::off_by, false,
     "of a field: everybody is told so much more (1 to 3, drawn for each receiver and message)", "",
     1},
    kFor,
};

void begin_betray(World& world, Firing& firing) {
  hit_living(world, firing);
  // Once a traitor, always a traitor.
  std::erase_if(firing.record.on, [&](NodeId n) { return world.is_traitor(n); });
  std::erase_if(firing.under_way.hits, [&](const auto& hit) { return world.is_traitor(hit.node); });
  const Fault& fault = firing.fault;
  Betrayal how{.turn = fault.turn == Duration{} ? kUsualTurn : fault.turn,
               .rules = fault.field.empty() ? world.deceiver(fault.how) : nullptr,
               .field = fault.field,
               .off_by = fault.off_by};
  if (!fault.field.empty()) {
    how.way = Betrayal::Way::kLies;
  } else if (how.rules != nullptr) {
    how.way = Betrayal::Way::kRules;
  } else if (fault.how == kAsMute) {
    how.way = Betrayal::Way::kSilent;
  } else if (fault.how == kAsForger) {
    how.way = Betrayal::Way::kForges;
  } else if (fault.how == kAsReplayer) {
    how.way = Betrayal::Way::kReplays;
  }
  for (const NodeId n : firing.record.on) world.betray(n, how);
  firing.record.detail = fault.how.empty() ? kAsTwins : fault.how;
  if (!fault.field.empty()) firing.record.detail += " in " + fault.field;
}

void end_betray(World& world, const UnderWay& under_way) {
  for (const UnderWay::Hit& hit : under_way.hits) world.repent(hit.node);
}

}  // namespace

constinit const FaultInfo faults::kBetray = {
    .name = "betray",
    .about =
        "A node deceives the others: a Byzantine fault. Most protocols are not made for it, and "
        "break. No invariant looks at a traitor, or at who was one.",
    .source = "Bano et al. 2021, Twins: BFT Systems Made Robust",
    .fields = kBetrayFields,
    .begin = begin_betray,
    .end = end_betray,
};

}  // namespace seedbed
