// Finds the runtime of a protocol, and completes the tables of faults, rules and workloads from
// them all.
#include "sim/run/runtime.h"

#include <algorithm>
#include <utility>

#include "sim/base/list_text.h"
#include "sim/verdict/declared.h"
#include "sim/verdict/rules.h"
#include "sim/workload/workload.h"

namespace seedbed {

const detail::Runtime& detail::runtime_of(const Protocol& protocol) {
  static const Runtime kOfModels;
  return protocol.hooks.runtime != nullptr ? protocol.hooks.runtime() : kOfModels;
}

std::vector<verdict::DeclaredDuty> detail::Runtime::duties(const Run&, bool) const { return {}; }

bool Scenario::clients_retry() const {
  return workload && !workload->kind->asks_once && !protocol->real_programs;
}

bool detail::Runtime::promises(const Scenario& scenario, std::string_view check) const {
  if (scenario.workload->kind != &kKvWorkload) return judges_clients_by(scenario, check);
  const auto orders = scenario.protocol->promises;
  return list_contains(orders ? orders(scenario.parameters) : "linearizable", check);
}

std::vector<const detail::Runtime*> detail::all_runtimes() {
  std::vector<const Runtime*> all;
  for (const Protocol* protocol : all_protocols()) {
    if (protocol->hooks.runtime && is_built_in(*protocol))
      all.push_back(&protocol->hooks.runtime());
  }
  return all;
}

std::span<const FaultInfo* const> all_faults() {
  static const std::vector<const FaultInfo*> kAll = [] {
    std::vector<const FaultInfo*> all(detail::engine_faults().begin(),
                                      detail::engine_faults().end());
    for (const detail::Runtime* runtime : detail::all_runtimes()) {
      all.insert(all.end() - 1, runtime->faults().begin(),
                 runtime->faults().end());  // `heal` is last.
    }
    return all;
  }();
  return kAll;
}

std::span<const verdict::Rule> verdict::rules() {
  static const std::vector<Rule> kAll = [] {
    std::vector<Rule> all = engine_rules();
    const Rule* last = nullptr;  // The runtimes of real programs share one table.
    for (const detail::Runtime* runtime : detail::all_runtimes()) {
      const std::span<const Rule> own = runtime->rules();
      if (std::exchange(last, own.data()) != own.data())
        all.insert(all.end(), own.begin(), own.end());
    }
    return all;
  }();
  return kAll;
}

static std::vector<const Workload*> built_in_workloads() {
  std::vector<const Workload*> all(detail::engine_workloads().begin(),
                                   detail::engine_workloads().end());
  for (const detail::Runtime* runtime : detail::all_runtimes()) {
    all.insert(all.end(), runtime->workloads().begin(), runtime->workloads().end());
  }
  std::ranges::sort(all, {}, &Workload::name);
  return all;
}

static std::vector<const Workload*>& workload_table() {
  static std::vector<const Workload*> workloads(built_in_workloads());
  return workloads;
}

std::span<const Workload* const> all_workloads() { return workload_table(); }

bool add_workload(const Workload& workload) {
  std::vector<const Workload*>& all = workload_table();
  if (find_workload(workload.name) != nullptr) return false;
  all.insert(std::ranges::upper_bound(all, workload.name, {}, &Workload::name), &workload);
  return true;
}

}  // namespace seedbed
