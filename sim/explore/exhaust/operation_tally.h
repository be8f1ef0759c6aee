// Records which kinds of client operation were attempted, and which succeeded, in any history of a
// search. A store that rejects every write has only linearizable histories.
//
//   OperationTally tally(scenario);
//   const OperationTally::Kinds succeeded = tally.note(run.world().history());
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/scenario.h"
#include "sim/world/history.h"

namespace seedbed::exhaustive {

class OperationTally {
 public:
  /// A set of kinds, one bit for each. A kind is a function such as "write", or one transaction.
  using Kinds = std::uint64_t;

  /// The scenario must outlive this.
  explicit OperationTally(const Scenario& scenario) : scenario_(scenario) {}

  /// Returns the kinds that succeeded in this history.
  Kinds note(const History& history);
  /// The kinds that never succeeded, except for those that the protocol declares unsupported.
  Kinds never_succeeded() const { return expected_ & ~succeeded_; }
  /// The greatest number of operations in one history.
  std::size_t most_started() const { return most_started_; }
  /// "write or cas".
  std::string names_of(Kinds kinds) const;

 private:
  Kinds attempt(std::string_view function, std::string_view value = {});

  const Scenario& scenario_;
  std::vector<std::string> names_;  // By bit.
  Kinds expected_ = 0;
  Kinds succeeded_ = 0;
  std::size_t most_started_ = 0;
};

}  // namespace seedbed::exhaustive
