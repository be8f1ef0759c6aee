#include "sim/run/evaluation/promises.h"

#include <fmt/format.h>

#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/evidence.h"
#include "sim/run/evaluation/lost_servers.h"

namespace seedbed::detail {

void add_promises_to_recover(const Run& run, std::vector<verdict::DeclaredPromise>& all) {
  const ScenarioPromise& promise = run.scenario().promise;
  if (!promise.recovery_time && !promise.survives && !promise.serves_through) return;
  const verdict::Evidence evidence = evidence_of(run, {});
  const bool is_owed = promise.recovers || run.scenario().workload->kind->runs_commands;
  const char* const where =
      has_drawn_faults(run.scenario()) ? "the `chaos` of an item of `swarm`" : "`chaos`";
  std::string exemption = evidence.faults.beyond_recovery;
  if (!exemption.empty() && !evidence.disturbances.persistent.impaired.empty())
    exemption += "; each server that a persistent fault affects counts against `promise.survives`";
  const auto add = [&](std::string key, const std::string& fault, bool has_occurred) {
    std::string remedy =
        is_owed ? "let the clients continue after the last fault" : "remove `recovery: none`";
    if (!has_occurred) remedy = fmt::format("add {} to {}", fault, where);
    else if (!exemption.empty()) remedy = fmt::format("stay within the promise ({})", exemption);
    all.push_back(
        {std::move(key), verdict::kRecovery, std::move(remedy), has_occurred && exemption.empty()});
  };
  const auto disturbs = [](const verdict::Disturbance& fault) {
    return fault.reach == verdict::Disturbance::Reach::kService;
  };
  if (promise.recovery_time)
    add("promise.recovery", "a fault that disturbs the service",
        evidence.disturbances.any(disturbs));
  if (const std::uint32_t most = promise.survives.value_or(0); most > 0) {
    const LostServers lost = lost_servers(run, evidence.disturbances);
    add("promise.survives",
        lost.vacancies > lost.unreplaced
            ? "an `add_member` that restores the size of the cluster"
            : fmt::format("a `fail_permanently` of {} of the active servers", most),
        lost.tested() >= most);
    if (!is_owed) all.back().check = verdict::kDurability;  // Only the data has to survive.
  }
  if (!promise.serves_through) return;
  for (const FaultInfo* kind : *promise.serves_through) {
    const bool has_occurred = evidence.disturbances.any(
        [&](const auto& fault) { return fault.kind == kind && fault.persists && fault.counts(); });
    add(fmt::format("promise.serves_through: {}", kind->name),
        fmt::format("`{}` with `persists: true` at an active server", kind->name), has_occurred);
    // One run cannot have them all, so any of them is enough for it.
    all.back().needs_search = !has_occurred && !evidence.faults.persistent.empty();
  }
}

std::vector<verdict::DeclaredPromise> declared_promises(const Run& run) {
  const Scenario& s = run.scenario();
  if (!run.over() || !ending_of(run).is_complete() || !s.expects_pass() || !s.workload) return {};
  std::vector<verdict::DeclaredPromise> all;
  const ScenarioPromise& promise = s.promise;
  if (promise.keeps_writes)
    all.push_back(
        {"lost_writes", verdict::kDurability,
         "use a workload whose writes are recorded, and let it write before the last crash"});
  if (promise.recovers || !s.workload->kind->runs_commands) add_promises_to_recover(run, all);
  runtime_of(s).add_promises(run, all);
  return all;
}

}  // namespace seedbed::detail
