// Drives a world in which nothing is left to timing. Messages, timers and syncs wait until they are
// chosen, and the nodes' clocks stand still. Only a message that a node sends to itself and a
// server's timer without a delay still happen by themselves.
//
//   World world(Stepper::config_for(config), 3);
//   ...
//   const auto waiting = Stepper::waiting(world);
//   Stepper::begin(world, {Stepper::Action::kDeliver, waiting[0].event.node, waiting[0].place});
//   world.step();
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "sim/base/identity.h"
#include "sim/base/server_set.h"
#include "sim/world/world.h"

namespace seedbed {

class Stepper {
 public:
  enum class Action : std::uint8_t {
    kDeliver,
    kDuplicate,  // Delivers a copy, and leaves the message in flight.
    kLose,
    kFire,
    kSync,
    kCrash,  // The node restarts at once.
    kCall,   // An administrator calls one of the protocol's actions.
  };
  struct Waiting {
    Event event;
    TimerId timer;
    std::size_t place = 0;  // Valid until the world changes.
  };
  struct Choice {
    Action action = Action::kDeliver;
    NodeId node;
    std::size_t place = 0;   // Of the waiting event; a crash has none.
    std::uint32_t kept = 0;  // For a crash: how many of the unsynced writes reach the disk.
    // For a call, which has no node: the index of the protocol's action, and its servers.
    std::uint32_t call = 0;
    ServerSet on = {};
    bool waits = false;  // The requests that the call injects wait until they are chosen.
  };

  /// Keeps only the seed and the size of a sector.
  static WorldConfig config_for(const WorldConfig& config);
  /// Call this after the nodes were added, and before the first event.
  static void freeze_clocks(World& world);

  /// The messages, timers and syncs that can be chosen, in an order that the time does not affect.
  static std::vector<Waiting> waiting(const World& world);
  /// Makes the chosen event the next one, or loses it. The caller carries out a crash or a call.
  static void begin(World& world, const Choice& choice);
  /// The number of writes of which a crash may leave any prefix on the node's disk.
  static std::size_t tearable_writes(const World& world, NodeId n);
  /// Makes the first `count` of those writes durable. A crash must follow.
  static void tear(World& world, NodeId n, std::size_t count);
  /// Makes the timers wait that clients have set without a delay.
  static void hold_client_timers(World& world);
  /// Does the same for the servers, to which an action has just passed its requests.
  static void hold_requests(World& world);
  /// Schedules an action after all events of this instant, including those that they cause.
  static void schedule_last(World& world, std::uint32_t action);
  /// Restarts the node's random numbers from a value that depends only on its incarnation.
  static void repeat_draws(World& world, NodeId n, bool for_boot);

  /// Whether an invariant has read more than this node since the last call.
  static bool inspected_beyond(World& world, NodeId n);
  /// Hashes the node's disk, with the writes that are not durable and what waits for them.
  static void identify_disk(const World& world, NodeId n, bool ordered, StateHasher& h);
  static void identify_payload(const World& world, Address receiver, Payload payload,
                               StateHasher& h);
  static void identify_draws(const World& world, NodeId n, StateHasher& h);

 private:
  static std::span<const Service> services_of(const World& world, NodeId n);
  static void hold_due_timers(World& world, bool of_clients);
  static void identify_batch(const World& world, Address at, const WriteBatch& batch, bool ordered,
                             StateHasher& h);
};

}  // namespace seedbed
