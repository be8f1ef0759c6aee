#include "sim/run/recovery.h"

#include <algorithm>
#include <memory>

#include "sim/run/evidence.h"
#include "sim/run/liveness.h"

namespace seedbed {

namespace {

/// How many requests of the window succeed without the faults and without peaks in the load; zero
/// if the run had neither.
std::size_t undisturbed_successes(const Run& run, const verdict::Window& window) {
  const std::vector<RateStep>& rates = run.scenario().workload->rates;
  const auto is_peak = [&](const RateStep& s) { return s.millihertz > rates.back().millihertz; };
  if (!run.scenario().has_faults() && std::ranges::none_of(rates, is_peak)) return 0;
  Run twin(std::make_shared<const Scenario>(undisturbed(run.scenario())));
  twin.to(run.world().now());
  const std::vector<Operation> operations = twin.world().history().operations();
  return verdict::Case(promise_of(twin.scenario()), evidence_of(twin, operations), window)
      .successes;
}

}  // namespace

Scenario undisturbed(const Scenario& scenario) {
  Scenario twin = scenario;
  twin.chaos.clear();
  twin.adversary.reset();
  twin.triggers.clear();
  twin.properties.clear();
  twin.checks.emplace();
  twin.always_checks_recovery = false;
  twin.published.reset();
  twin.breakdown.reset();
  std::vector<RateStep>& rates = twin.workload->rates;
  for (RateStep& step : rates) step.millihertz = std::min(step.millihertz, rates.back().millihertz);
  return twin;
}

CheckOutcome check_recovery(const Run& run, const std::vector<Operation>& operations) {
  const verdict::Promise promise = promise_of(run.scenario());
  verdict::Evidence evidence = evidence_of(run, operations);
  if (verdict::needs_comparison(promise, evidence)) {
    evidence.undisturbed_successes = undisturbed_successes(run, evidence.window);
  }
  return outcome_of_rules(verdict::kRecovery, promise, evidence);
}

}  // namespace seedbed
