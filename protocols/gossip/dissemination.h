// The mean time from the first to the last delivery of an update, in a run with any number of them.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "protocols/gossip/gossiper.h"
#include "sim/check/measure.h"
#include "sim/check/per_node.h"

namespace seedbed::gossip {

class Dissemination : public Measure<Dissemination> {
 public:
  void look(const World& world, NodeId touched) override {
    if (!touched || touched.value > world.servers() || !world.is_up(touched)) return;
    std::vector<Value>& delivered = delivered_[touched];
    auto next = delivered.begin();
    for (const auto& item : static_cast<const Gossiper*>(world.process(touched))->items()) {
      next = std::find_if(next, delivered.end(), [&](Value v) { return v >= item.first; });
      if (next != delivered.end() && *next == item.first) continue;
      next = delivered.insert(next, item.first);
      Time& latest = latest_.try_emplace(item.first, world.now()).first->second;
      total_ += world.now() - std::exchange(latest, world.now());
    }
  }
  void end(const World&) override {
    if (!latest_.empty()) value_ = total_.count() / std::ssize(latest_);
  }

 private:
  PerNode<std::vector<Value>> delivered_;  // Each is sorted, as a site's items are.
  std::map<Value, Time> latest_;           // The latest delivery of each update.
  Duration total_;                         // The sum of the times from the first to the latest.
};

}  // namespace seedbed::gossip
