// Lets the servers' timers skip the time in which nothing else happens.
#include <algorithm>

#include "sim/world/world.h"

namespace seedbed {

Duration World::hasten_timers(Duration most) {
  constexpr Duration kRest = 1_us;  // Time must advance, or the run would count as a livelock.
  const auto is_servers_timer = [this](const Event& event, Time) {
    return event.kind() == Event::Kind::kTimer && event.node.value <= servers_;
  };
  Duration gain = most;
  scheduler_.for_each([&](const Event& event, Time due, EventId) {
    using enum Event::Kind;
    if (is_servers_timer(event, due)) gain = std::min(gain, due - now() - kRest);
    if (event.kind() == kMessage || event.kind() == kSync || event.kind() == kWake) gain = {};
  });
  if (gain <= Duration{}) return {};
  for (auto& timer : scheduler_.lift(is_servers_timer)) {
    timer.time = timer.time - gain;
    scheduler_.put_back(timer);
  }
  return gain;
}

}  // namespace seedbed
