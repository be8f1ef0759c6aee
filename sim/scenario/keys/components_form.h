// The keys that place a design and choose the form of its services:
//
//   replication: raft
//   components:
//     gateway: { on: [n1, n2] }
//     shard: { count: 30, replicas: 3 }
//     clock: { replication: ideal }
#pragma once

#include "sim/protocol/design/components.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/shape.h"

namespace seedbed {

struct Draft;
struct Scenario;

namespace detail {

/// `ideal`, the name of a protocol, or that with parameters.
struct ReplicationForm {
  void read(const Cursor& at, ServiceForm& out) const;
  Shape shape() const;
};

/// It only describes the key, which `read_components` reads together with others.
struct ComponentsForm {
  const Protocol* design;
  void read(const Cursor& /*at*/, Draft& /*draft*/) const {}
  Shape shape() const;
};

/// Gives the scenario of a design its placement. `nodes` and `workload` must have been read.
void read_components(const Cursor& root, const ServiceForm& usual, Draft& draft);

/// Does so for a design whose services follow the groups, or else the topology's number of nodes.
void place_by_groups(Draft& draft);

/// Shows the fields of each instance after its boot. Without a placement, it takes the default.
void list_design_fields(Scenario design, const Placement* placement, FieldSink& sink);

}  // namespace detail
}  // namespace seedbed
