#include "sim/workload/workload.h"

#include <vector>

#include "sim/workload/coordination.h"

namespace seedbed {

namespace {

constexpr const Workload* kBuiltIn[] = {
    &kBankWorkload, &kBroadcastWorkload, &kCallsWorkload,
    &kCounterWorkload, &kDocumentsWorkload, &kEchoWorkload, &kKvWorkload, &detail::kLockWorkload,
    &kLogWorkload, &kLookupWorkload, &kMembershipWorkload, &kMessagesWorkload,
    &detail::kQueueWorkload, &kSetWorkload, &kTablesWorkload, &kTxnWorkload, &kUniqueIdsWorkload,
    &detail::kWatchWorkload, &kWorkflowWorkload};

}  // namespace

std::span<const Workload* const> detail::engine_workloads() { return kBuiltIn; }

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

}  // namespace seedbed
