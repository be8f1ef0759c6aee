// The faults that make a single old message, or the timers of a node, come late.
#include <fmt/compile.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/chaos/common_fields.h"
#include "sim/chaos/selector.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr std::string_view kAsynchrony =
    "Fischer, Lynch, Paterson 1985, Impossibility of Distributed Consensus with One Faulty "
    "Process: the asynchronous model";

constexpr FaultField kRedeliverFields[] = {
    {"redeliver", &Fault::link, true, "link of the message, such as { from: n1, to: n2 }"},
    {"only", &Fault::only, false, "name of the message's type (default: any)"},
    {"sent", detail::kOwnOption<&detail::RedeliverOptions::sent>, false,
     "the last such message that was sent up to this time is meant (default: the present)"}};
constexpr FaultField kDelayTimersFields[] = {
    {"delay_timers", &Fault::who, true, "nodes whose pending timers are late"}, kFor};

bool is_one_node(const Selector& selector) {
  return selector.kind == Selector::Kind::kNodes && selector.nodes.size() == 1;
}

void begin_redelivery(World& world, Firing& firing) {
  using Message = detail::MessageArchive::Message;
  const Fault& fault = firing.fault;
  const std::vector<NodeId> from = resolve(fault.link.from, world, firing.rng);
  const std::vector<NodeId> to = resolve(fault.link.to, world, firing.rng);
  const std::vector<Message>& all = world.archive().messages();
  const Time last = fault.own.get<detail::RedeliverOptions>().sent == Duration{}
                        ? world.now()
                        : Time{} + fault.own.get<detail::RedeliverOptions>().sent;
  const auto newest =
      std::make_reverse_iterator(std::ranges::upper_bound(all, last, {}, &Message::sent));
  const auto found = std::find_if(newest, all.rend(), [&](const Message& m) {
    return std::ranges::count(from, m.arrival.from) > 0 &&
           std::ranges::count(to, m.arrival.node) > 0 &&
           (fault.only.empty() || fault.only == m.type->name);
  });
  if (found == all.rend() || !world.is_up(found->arrival.node)) return;
  world.redeliver(*found);
  firing.record.on = {found->arrival.node};
  firing.record.detail = fmt::format(FMT_COMPILE("{} from {}, sent at {}"), found->type->name,
                                     to_text(found->arrival.from), to_text(found->sent));
  if (is_one_node(fault.link.from) && is_one_node(fault.link.to)) return;
  firing.exact.link = {Selector::of({found->arrival.from}), Selector::of(firing.record.on)};
}

void begin_timer_delay(World& world, Firing& firing) {
  if (hit_living(world, firing).empty()) return;
  firing.under_way.id = world.delay_timers(firing.record.on);
}

void end_timer_delay(World& world, const UnderWay& under_way) {
  world.release_timers(under_way.id);
}

}  // namespace

constinit const FaultInfo faults::kRedeliver = {
    .name = "redeliver",
    .about =
        "An earlier message arrives now, whether it has arrived before or was lost, and even "
        "across a partition. It does not affect streams.",
    .source = kAsynchrony,
    .fields = kRedeliverFields,
    .begin = begin_redelivery,
};

constinit const FaultInfo faults::kDelayTimers = {
    .name = "delay_timers",
    .about =
        "The timers that a node has pending fire no earlier than the end of the fault. Its clocks "
        "stay true, it handles messages, and the timers that it sets later are on time.",
    .source = kAsynchrony,
    .fields = kDelayTimersFields,
    .begin = begin_timer_delay,
    .end = end_timer_delay,
};

}  // namespace seedbed
