// The watches that evaluate a protocol's invariants (sim/check/invariant.h). A copy can try the
// final checks without a trace in the original.
#pragma once

#include <string_view>
#include <vector>

#include "sim/base/cloned.h"
#include "sim/chaos/fault.h"
#include "sim/check/invariant.h"
#include "sim/run/scenario.h"

namespace seedbed::detail {

class InvariantWatches {
 public:
  InvariantWatches() = default;
  InvariantWatches(const Scenario& scenario, World& world);

  /// Looks at the server's process that has handled this event.
  [[gnu::always_inline]] void look(const World& world, const Step& step, Report& report) {
    if (world.placement() != nullptr) [[unlikely]]
      return look_at_components(world, step, report);
    const ProcessBase* const process = step.ran->process;
    if (process == nullptr) return;  // It has stopped.
    const ProcessType& type = world.type(*step.ran);
    for (Cloned<WatchBase>& watch : watches_) {
      if (&watch->type() == &type) watch->look({world, step.node, step.service, *process}, report);
    }
  }
  void look_at_all_servers(const World& world, Report& report);
  /// Shows them those of these faults that they have not seen.
  void tell_faults(const World& world, const std::vector<FaultRecord>& faults, Report& report);

  void end(const World& world, Report& report);
  void eventually(const World& world, std::string_view why_not, Report& report);
  void settled(const World& world, Report& report);

  /// What one invariant has examined.
  Coverage coverage(std::string_view invariant) const;
  /// Hashes what the invariants remember.
  void identify(StateHasher& hasher) const;

 private:
  void add(const Scenario& scenario, World& world, std::unique_ptr<WatchBase> watch);
  void look_at_components(const World& world, const Step& step, Report& report);
  void look_at(const World& world, Address at, Report& report);

  std::vector<Cloned<WatchBase>> watches_;
  std::size_t faults_told_ = 0;
};

}  // namespace seedbed::detail
