// Counts the messages of each server, to find one that takes no part although the others serve.
#pragma once

#include <span>
#include <vector>

#include "sim/run/monitor.h"
#include "sim/verdict/traffic.h"
#include "sim/world/world.h"

namespace seedbed::detail {

class TrafficCounter : public MonitorOf<TrafficCounter> {
 public:
  explicit TrafficCounter(World& world) : traffic_(world.servers()) { world.record_exchanges(); }

  /// Returns one entry per server, or none if the run does not count.
  static std::span<const ServerTraffic> of(const Run& run);

  bool on_event(Run& run, const Step& step) override;

 private:
  std::vector<ServerTraffic> traffic_;
};

}  // namespace seedbed::detail
