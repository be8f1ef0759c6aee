// PBFT's safety properties. They hold among the honest replicas if at most f are Byzantine.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "protocols/pbft/replica.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::pbft {

/// No two honest replicas execute different batches at one sequence number, and no replica prepares
/// a different batch there in a later view (section 4.5).
class Agreement {
 public:
  static constexpr std::string_view kName = "agreement";
  static constexpr std::string_view kVacuousIf = "no honest replica executed a request";
  bool concerned(NodeId n, const Replica& r);
  void after(const Servers<Replica>& servers, NodeId n, const Replica& r, Report& report);

 private:
  struct Seen {
    std::uint64_t marks = 0;
    Number prepared = 0;
    View view = 0;
  };
  void compare(NodeId n, const Replica::Mark& mark, Report& report, bool executed);

  PerNode<Seen> seen_;
  struct First {
    std::uint64_t digest = 0;
    View view = 0;
    NodeId by;
  };
  std::vector<First> first_;  // The first batch that was executed at each number.
  SEEDBED_IDENTITY(2);
};

/// Every executed request was signed by its client.
class OnlyAsked {
 public:
  static constexpr std::string_view kName = "only_asked";
  static constexpr std::string_view kVacuousIf = "no honest replica executed a request";
  void after(const Servers<Replica>& servers, NodeId n, const Replica& r, Report& report);

 private:
  PerNode<std::uint64_t> seen_;  // The number of marks checked; one event may add several.
  SEEDBED_IDENTITY(1);
};

}  // namespace seedbed::pbft
