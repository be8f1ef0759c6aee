#include "sim/world/late_events.h"

#include <algorithm>
#include <utility>

#include "sim/world/world.h"

namespace seedbed::detail {

void MessageArchive::add(World& w, const Site& from, const Event& arrival, Time arrives) {
  w.pool_.retain(arrival.payload);
  messages_.push_back({arrival, w.pool_.header(arrival.payload).type, w.now(), arrives,
                       from.service.process->epoch()});
}

void MessageArchive::redeliver(World& w, const Message& message) {
  if (std::exchange(redelivered_at_, w.now()) != w.now()) redelivered_.clear();
  redelivered_.push_back(message.arrival);
  w.pool_.retain(message.arrival.payload);
  w.scheduler_.at(w.now(), 0, message.arrival);
}

bool MessageArchive::is_redelivery(Time now, const Event& arrival) const {
  return now == redelivered_at_ && std::ranges::any_of(redelivered_, [&](const Event& event) {
           return event.payload.value == arrival.payload.value && event.node == arrival.node;
         });
}

/// A parked timer stays in the queue, far in the future, so that its process can still cancel it.
std::uint32_t TimerDelays::add_fault(World& w, std::vector<NodeId> nodes) {
  constexpr Duration kParking = 3'600_s * 24 * 365;
  const std::size_t earlier = parked_.size();
  w.scheduler_.for_each([&](const Event& event, Time due, EventId id) {
    if (event.kind() != Event::Kind::kTimer || event.from_service() == Event::kCore) return;
    if (std::ranges::count(nodes, event.node) == 0) return;
    if (std::ranges::count(parked_, id, &Parked::id) > 0) return;
    const NodeClock& clock = w.clock(event.node);
    parked_.push_back({id, event.node, clock.monotonic(w.now()) + clock.left(w.now(), due)});
  });
  const auto is_new = [&](const Event& event, Time) {
    return event.kind() == Event::Kind::kTimer &&
           std::any_of(parked_.begin() + static_cast<std::ptrdiff_t>(earlier), parked_.end(),
                       [&](const Parked& timer) { return timer.id.record == event.record(); });
  };
  for (auto& timer : w.scheduler_.lift(is_new)) {
    timer.time = w.clock(timer.item.node).due(w.now(), kParking);
    w.scheduler_.put_back(timer);
  }
  return faults_.add({.nodes = std::move(nodes)});
}

void TimerDelays::remove_fault(World& w, std::uint32_t id) {
  faults_.remove(id);
  std::erase_if(parked_, [&](const Parked& timer) { return !w.scheduler_.is_pending(timer.id); });
  const auto find = [&](const Event& event) {
    return std::ranges::find(parked_, event.record(), [](const Parked& p) { return p.id.record; });
  };
  const auto is_free = [&](const Event& event, Time) {
    return event.kind() == Event::Kind::kTimer && find(event) != parked_.end() &&
           !faults_.any_on(event.node);
  };
  auto timers = w.scheduler_.lift(is_free);
  std::ranges::stable_sort(timers, {},
                           [&](const auto& timer) { return find(timer.item)->reading; });
  for (auto& timer : timers) {
    const NodeClock& clock = w.clock(timer.item.node);
    const Duration left = find(timer.item)->reading - clock.monotonic(w.now());
    timer.time = clock.due(w.now(), std::max(left, Duration{}));
    w.scheduler_.put_back(timer);
  }
  std::erase_if(parked_, [&](const Parked& timer) { return !faults_.any_on(timer.node); });
}

}  // namespace seedbed::detail
