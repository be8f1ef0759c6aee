// A fault as the adversary chooses and queues it. It has only the members of `Fault` that moves
// use, and keeps its nodes inline, so that most decisions allocate nothing.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "sim/base/small_vector.h"
#include "sim/chaos/fault.h"

namespace seedbed::adversary {

using detail::SmallVector;

using Nodes = SmallVector<NodeId, 16>;

struct Links {  // NOLINT(bugprone-exception-escape): a move may allocate
  Nodes from, to;
};

struct ChosenFault {  // NOLINT(bugprone-exception-escape): a move may allocate
  const FaultInfo* info = nullptr;
  const ProtocolAction* action = nullptr;
  std::optional<Nodes> who = {};  // Those of a partition are its groups, each ended by kNobody.
  std::optional<Links> links = {};
  std::string_view only = {};  // It is the name of a message type, which outlives every run.
  detail::OwnOptions own = {};
  bool persists = false;

  /// Whether it applies to this message. It must have links.
  bool matches(NodeId from, NodeId to, std::string_view type) const;
  /// Overwrites a fault that is new or of the same kind, and reuses the memory of its lists.
  void write_to(Fault& fault) const;
};

using Faults = SmallVector<ChosenFault, 2>;

ChosenFault against(const FaultInfo& kind, const Nodes& who);
ChosenFault on_links(const FaultInfo& kind, const Links& links, std::uint64_t count = 0);
ChosenFault partition_of(std::span<const Nodes> groups);

}  // namespace seedbed::adversary
