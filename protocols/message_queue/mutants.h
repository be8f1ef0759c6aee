// A message queue with one rule broken: a name, the rule, and the check that must notice
// (protocol.cpp).
#pragma once

#include "protocols/message_queue/node.h"

namespace seedbed::message_queue {

/// Takes a message for done when it leaves: automatic acknowledgement.
struct AcknowledgesDelivery : Mutant<AcknowledgesDelivery, Node> {
  bool waits_for_acknowledgement() const override { return false; }
};

/// Confirms what only one broker has, which may lose it with its lead.
struct ConfirmsAlone : Mutant<ConfirmsAlone, Node> {
  bool waits_for_the_others() const override { return false; }
};

/// Leaves a message in its queue that a consumer has.
struct GivesToTwo : Mutant<GivesToTwo, Node> {
  bool leaves_its_queue() const override { return false; }
};

/// Sends on, however much a consumer has.
struct IgnoresPrefetch : Mutant<IgnoresPrefetch, Node> {
  bool has_room(const Consumer& c) const override { return c.holds < 2 * parameters().prefetch; }
};

/// Puts a message back that nobody can work on, again and again.
struct RequeuesForEver : Mutant<RequeuesForEver, Node> {
  bool may_return(const Message&) const override { return true; }
};

/// Takes every delivery for received, so a lost one stays with its consumer.
struct TrustsDeliveries : Mutant<TrustsDeliveries, Node> {
  bool requeues_lost_deliveries() const override { return false; }
};

/// Keeps the ids of what it has done in memory.
struct RemembersInMemory : Mutant<RemembersInMemory, Node> {
  bool knows_after_a_crash() const override { return false; }
};

}  // namespace seedbed::message_queue
