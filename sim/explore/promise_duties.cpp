#include "sim/explore/promise_duties.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "sim/chaos/rolling_restart.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/promises.h"

namespace seedbed::detail {

namespace {

auto version_of(const Fault& fault) {
  const auto& roll = fault.own.get<detail::RollOptions>();
  return std::tuple(roll.command.number, roll.env.number, ServerVersion::of(fault));
}

/// A swarm replaces `chaos` with its own faults, but cannot invent another version of a server.
void add_upgrades(const Scenario& written, const Result& result,
                  std::vector<verdict::DeclaredDuty>& duties) {
  for (const ChaosEntry& entry : written.chaos) {
    for (const Fault& fault : entry.one_of) {
      if (entry.is_generated || version_of(fault) == version_of({})) continue;
      const bool is_tried = std::ranges::any_of(result.faults, [&](const FaultRecord& record) {
        return !record.on.empty() && version_of(*record.exact) == version_of(fault);
      });
      const std::string advice = fmt::format(
          "few seeds keep `chaos`; run more seeds with `swarm: [{{ chance: 50%, chaos: [{}] }}]`, "
          "or remove that entry",
          entry.text);
      duties.push_back({"tried the upgrade " + entry.text, is_tried ? "" : advice});
    }
  }
}

}  // namespace

std::vector<verdict::DeclaredDuty> promise_duties(const Run& run, const Result& result,
                                                  const Scenario* searched) {
  std::vector<verdict::DeclaredDuty> duties;
  if (searched == nullptr && has_drawn_faults(run.scenario())) return duties;
  for (const verdict::DeclaredPromise& promise : declared_promises(run)) {
    const auto check = std::ranges::find(
        result.checks, promise.is_due ? promise.check : promise.key, &CheckResult::name);
    // A plain sweep owes no more faults than its runs do.
    if (searched == nullptr &&
        (promise.needs_search || (!promise.is_due && check == result.checks.end())))
      continue;
    const bool is_open =
        !promise.needs_search && (check == result.checks.end() || check->is_untested);
    duties.push_back({"tested " + promise.key, promise.is_due && !is_open ? "" : advice_on(promise),
                      is_open && check != result.checks.end() ? check->name : ""});
  }
  if (searched != nullptr) add_upgrades(*searched, result, duties);
  return duties;
}

}  // namespace seedbed::detail
