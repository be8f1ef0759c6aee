#include "sim/workload/workload.h"

#include <algorithm>
#include <vector>

#include "sim/workload/commands.h"
#include "sim/workload/coordination.h"

namespace seedbed {

namespace {

constexpr const Workload* kBuiltIn[] = {
    &kBankWorkload, &kBroadcastWorkload, &kCallsWorkload, &detail::kCommandsWorkload,
    &kCounterWorkload, &kDocumentsWorkload, &kEchoWorkload, &kKvWorkload, &detail::kLockWorkload,
    &kLogWorkload, &kLookupWorkload, &kMembershipWorkload, &kMessagesWorkload,
    &detail::kQueueWorkload, &kSetWorkload, &kTablesWorkload, &kTxnWorkload, &kUniqueIdsWorkload,
    &detail::kWatchWorkload, &kWorkflowWorkload};

std::vector<const Workload*>& workload_table() {
  static std::vector<const Workload*> workloads(std::begin(kBuiltIn), std::end(kBuiltIn));
  return workloads;
}

}  // namespace

std::span<const Workload* const> all_workloads() { return workload_table(); }

const Workload* find_workload(std::string_view name) {
  for (const Workload* workload : all_workloads()) {
    if (workload->name == name) return workload;
  }
  return nullptr;
}

std::vector<Value> settings_of(const WorkloadConfig& config) {
  std::vector<Value> values;
  for (const Parameter& parameter : config.kind->parameters) {
    const std::size_t i = values.size();
    values.push_back(i < config.settings.size() ? config.settings[i].value_or(parameter.initial)
                                                : parameter.initial);
  }
  return values;
}

bool add_workload(const Workload& workload) {
  // Released plugins were free to use these names.
  for (const Workload* newer : {&detail::kCommandsWorkload, &detail::kLockWorkload,
                                &detail::kQueueWorkload, &detail::kWatchWorkload}) {
    if (workload.name == newer->name) std::erase(workload_table(), newer);
  }
  if (find_workload(workload.name) != nullptr) return false;
  const auto by_name = [](const Workload* a, const Workload* b) { return a->name < b->name; };
  auto& all = workload_table();
  all.insert(std::upper_bound(all.begin(), all.end(), &workload, by_name), &workload);
  return true;
}

}  // namespace seedbed
