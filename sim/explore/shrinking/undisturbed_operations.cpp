#include "sim/explore/shrinking/undisturbed_operations.h"

#include <algorithm>
#include <map>

#include "sim/run/run.h"

namespace seedbed::shrinking {

std::vector<Reproduction::Lists> with_undisturbed_operations(const Reproduction& small,
                                                             std::span<const ListedOperation> all) {
  SEEDBED_ASSERT(small.lists != nullptr, "the operations are listed");
  if (small.lists->chaos.empty() || small.lists->operations.empty()) return {};
  Run run(scenario_of(small));
  run.to_end();
  std::map<std::string_view, bool> is_always_disturbed;
  for (const Operation& op : run.world().history().operations()) {
    const auto overlaps = [&](const FaultRecord& fault) {
      return !fault.on.empty() && fault.at <= op.returned_at &&
             op.invoked_at <= fault.until.value_or(fault.at);
    };
    is_always_disturbed.try_emplace(op.function, true).first->second &=
        std::ranges::any_of(run.chaos().records(), overlaps);
  }
  Reproduction::Lists lists = *small.lists;
  std::vector<ListedOperation>& kept = lists.operations;
  for (const ListedOperation& op : all) {
    const std::string_view function =
        op.function.empty() ? name_of(op.command.function) : op.function;
    if (std::exchange(is_always_disturbed[function], false) && std::ranges::count(kept, op) == 0)
      kept.insert(std::ranges::upper_bound(kept, op.at, {}, &ListedOperation::at), op);
  }
  if (kept.size() == small.lists->operations.size()) return {};
  return {std::move(lists)};
}

}  // namespace seedbed::shrinking
