// The rules of Plumtree and HyParView, checked message by message. Recovery delivers what a broken
// tree does not, so the final deliveries reveal few bugs.
#pragma once

#include <cstdint>
#include <string_view>

#include "protocols/plumtree/peer.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"
#include "sim/check/periodic_timer.h"

namespace seedbed::plumtree {

/// A new value goes to every eager neighbour and is announced to every lazy one. A duplicate prunes
/// its link, and an announced value that does not arrive is grafted (SRDS 2007, section 4).
class TreeIsMaintained {
 public:
  static constexpr std::string_view kName = "tree_is_maintained";
  static constexpr std::string_view kVacuousIf = "no value was delivered";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Peer>& servers, NodeId n, const Peer& s, Report& report);

 private:
  PerNode<std::size_t> received_;  // The number of values after the node's previous event.
};

/// At the end no node has a failed neighbour, stays without neighbours, or waits for an announced
/// value. Its timers still run, and its disk and its checksum cover all its values.
class OverlayIsRepaired {
 public:
  static constexpr std::string_view kName = "overlay_is_repaired";
  static constexpr std::string_view kVacuousIf = "no node is up at the end";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Peer>& servers, NodeId n, const Peer& s, Report& report);
  void when_settled(const Servers<Peer>& servers, Report& report);

 private:
  struct Activity {
    std::uint32_t incarnation = 0;
    Time connected;  // When it last had a neighbour, in true time.
    PeriodicTimer heartbeats;
    PeriodicTimer shuffles;
    PeriodicTimer recoveries;
  };
  PerNode<Activity> activity_;
};

}  // namespace seedbed::plumtree
