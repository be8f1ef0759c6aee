#include <algorithm>

#include "sim/chaos/common_fields.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr Duration kUsualTurn = 1_s;

constexpr FaultField kBetrayFields[] = {
    {"byzantine", &Fault::who, true, "nodes that become Byzantine"},
    {"how", detail::kOwnOption<&detail::ByzantineOptions::how>, false,
     "Byzantine behaviour. `twins`: two processes share the node's identity and take turns being "
     "heard; `silent`: it sends nothing; `lies`: it falsifies a `field`; `forges`: half of its "
     "messages have wrong numbers or too few signatures; `replays`: it also resends messages that "
     "it sent or received earlier; or a behaviour that the protocol defines (default: twins)"},
    {"switch", detail::kOwnOption<&detail::ByzantineOptions::turn>, false,
     "with `how: twins`: length of each turn (default: 1s)"},
    {"field", detail::kOwnOption<&detail::ByzantineOptions::field>, false,
     "with `how: lies`: name of the numeric or boolean field to falsify in all of the node's "
     "messages, unless it is signed"},
    {"off_by", detail::kOwnOption<&detail::ByzantineOptions::off_by>, false,
     "with `field`: amount added to the field for every receiver (default: 1 to 3, chosen at "
     "random per receiver and message)",
     "", 1},
    kFor,
};

void begin_betray(World& world, Firing& firing) {
  hit_living(world, firing);
  const auto& options = firing.fault.own.get<detail::ByzantineOptions>();
  const auto rules = options.field.empty() ? world.deceiver(options.how) : nullptr;
  // A node that is already Byzantine keeps its behaviour, and a protocol's own behaviour applies
  // only to nodes of the class that it derives from.
  const auto is_exempt = [&](NodeId n) {
    if (world.is_traitor(n)) return true;
    const ProcessBase* const process = world.process(n);
    return rules != nullptr && process != nullptr && &process->type() != &rules->type();
  };
  std::erase_if(firing.record.on, is_exempt);
  std::erase_if(firing.under_way.hits, [&](const auto& hit) { return is_exempt(hit.node); });
  Betrayal how{.turn = options.turn == Duration{} ? kUsualTurn : options.turn,
               .rules = rules,
               .field = options.field,
               .off_by = options.off_by};
  if (!options.field.empty()) {
    how.way = Betrayal::Way::kLies;
  } else if (how.rules != nullptr) {
    how.way = Betrayal::Way::kRules;
  } else if (options.how == kAsMute) {
    how.way = Betrayal::Way::kSilent;
  } else if (options.how == kAsForger) {
    how.way = Betrayal::Way::kForges;
  } else if (options.how == kAsReplayer) {
    how.way = Betrayal::Way::kReplays;
  }
  for (const NodeId n : firing.record.on) world.betray(n, how);
  firing.record.detail = options.how.empty() ? kAsTwins : options.how;
  if (!options.field.empty()) firing.record.detail += " in " + options.field;
}

void end_betray(World& world, const UnderWay& under_way) {
  for (const UnderWay::Hit& hit : under_way.hits) world.repent(hit.node);
}

}  // namespace

constinit const FaultInfo faults::kBetray = {
    .name = "byzantine",
    .about =
        "A node becomes Byzantine and deceives the others. Most protocols do not tolerate this. "
        "Invariants ignore nodes that are or were Byzantine.",
    .source = "Bano et al. 2021, Twins: BFT Systems Made Robust",
    .fields = kBetrayFields,
    .begin = begin_betray,
    .end = end_betray,
};

}  // namespace seedbed
