// The rules of ring maintenance and of block replication, and the state that they must lead to.
// Stabilization repairs most mistakes, so the ring's shape reveals few bugs.
#pragma once

#include <cstdint>
#include <string_view>

#include "protocols/chord/node.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"
#include "sim/check/periodic_timer.h"

namespace seedbed::chord {

/// Stabilize and notify only ever bring a node's neighbours closer, and a node reports its pointers
/// truthfully (Stoica et al. 2003, Figure 6; Zave 2017, section 4).
class RingMaintenance {
 public:
  static constexpr std::string_view kName = "ring_maintenance";
  static constexpr std::string_view kVacuousIf = "no node stabilized";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  struct Neighbours {
    NodeId predecessor;
    NodeId successor;
  };
  PerNode<Neighbours> known_;  // After each node's previous event.
};

/// A member keeps each block that it acknowledges, and copies it to its successors
/// (Dabek et al. 2001, section 4.2).
class BlocksAreReplicated {
 public:
  static constexpr std::string_view kName = "blocks_are_replicated";
  static constexpr std::string_view kVacuousIf = "no block was stored";
  static constexpr bool kSeesMessages = true;
  static void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);
};

/// At the end every timer still runs. If the ring has been stable for long enough, all successor
/// lists and finger tables are exact, and each block is at its owner and its replicas.
class Converged {
 public:
  static constexpr std::string_view kName = "converged";
  static constexpr std::string_view kVacuousIf = "the ring was still changing at the end";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);
  void when_settled(const Servers<Node>& servers, Report& report);

 private:
  struct Activity {
    std::uint32_t incarnation = 0;
    std::uint32_t changes = 0;
    bool is_member = false;
    PeriodicTimer stabilize;
    PeriodicTimer fix_fingers;
    PeriodicTimer check_predecessor;
    PeriodicTimer replicate;
    PeriodicTimer look_up;
  };
  void check_timers(const World& world, const Node& node, Report& report);

  PerNode<Activity> activity_;
  Time last_change_;  // When any node's pointers last changed.
  Time last_put_;
};

}  // namespace seedbed::chord
