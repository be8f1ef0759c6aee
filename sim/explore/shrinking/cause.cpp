#include "sim/explore/shrinking/cause.h"

#include <algorithm>
#include <utility>

#include "sim/explore/runtime_search.h"
#include "sim/run/doubt.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/verdict/rules.h"

namespace seedbed::shrinking {

namespace {

constexpr std::uint64_t kOwnSeed = 0;

/// A regression test of a fixed bug expects no violation.
Reproduction as_regression_test(Reproduction source) {
  source.root = without(std::move(source.root), "expect");
  return source;
}

bool passes_with_seed(const std::shared_ptr<Scenario>& scenario, std::uint64_t seed,
                      const Runner& run) {
  if (scenario == nullptr) return false;
  if (seed != kOwnSeed) scenario->world.seed = seed;
  return run(scenario).verdict == Verdict::kPass;
}

bool passes_without_mutant(const Reproduction& source, std::uint64_t seed, const Runner& run) {
  Reproduction correct = as_regression_test(source);
  correct.root = without(std::move(correct.root), "mutant");
  return passes_with_seed(as_written(correct), seed, run);
}

bool has_fixed_operations(const Scenario& scenario) {
  const auto& workload = scenario.workload;
  return !workload || !workload->listed.empty() || workload->operations;
}

/// Such a promise leaves the run unknown once its bug is fixed.
std::ptrdiff_t untested_promises(const Result& result) {
  return std::ranges::count_if(result.checks, [](const CheckResult& check) {
    return check.is_untested && check.name.starts_with("promise.");
  });
}

}  // namespace

Result run_here(std::shared_ptr<const Scenario> scenario) {
  Run run(std::move(scenario));
  run.to_end();
  return judge(run);
}

std::shared_ptr<Scenario> as_written(const Reproduction& source,
                                     std::span<const Setting> settings) {
  if (scenario_of({source.file, source.root, source.seed, nullptr}) == nullptr) return nullptr;
  ReadResult read = read_scenario(source.file, document_of(source), settings);
  return read.scenario ? std::make_shared<Scenario>(std::move(*read.scenario)) : nullptr;
}

Cause::Cause(const Reproduction& start, std::uint64_t fingerprint,
             std::optional<Violation> violation, Fix fix)
    : start_(start),
      original_(scenario_of(start)),
      fingerprint_(fingerprint),
      violation_(std::move(violation)),
      fix_(std::move(fix)) {
  SEEDBED_ASSERT(original_ != nullptr, "a scenario that has failed is valid");
}

bool Cause::passes_with_fix(const Reproduction& source, std::uint64_t seed,
                            const Runner& run) const {
  const Reproduction test = as_regression_test(source);
  if (!fix_.passes_elsewhere) return passes_with_seed(as_written(test, fix_.settings), seed, run);
  return fix_.passes_elsewhere(test, seed == kOwnSeed ? test.seed : seed);
}

bool Cause::learn_fixes(const Runner& run) {
  const std::uint64_t last = detail::runtime_search(*original_).seeds_for_fixes();
  if (violation_ && violation_->check == verdict::kRecovery)
    most_untested_ = untested_promises(run(original_));
  for (std::uint64_t seed = kOwnSeed; seed <= last; ++seed) {
    if (fix_ && passes_with_fix(start_, seed, run)) seeds_with_fix_.push_back(seed);
    if (fix_ && seeds_with_fix_.empty()) return false;
    if (!original_->mutant.empty() && passes_without_mutant(start_, seed, run))
      seeds_without_mutant_.push_back(seed);
  }
  return true;
}

bool Cause::leaves_time(const Scenario& candidate) const {
  if (!violation_) return true;
  const bool is_liveness = violation_->liveness != detail::Liveness::kNone;
  const bool is_found_at_the_end = violation_->at >= original_->clients_stop();
  if ((is_liveness || is_found_at_the_end) && candidate.settle < original_->settle) return false;
  const Duration shortest = detail::runtime_search(*original_).shortest_settle(*original_);
  const bool has_final_reads = candidate.workload && candidate.workload->listed.empty();
  if (has_final_reads && candidate.settle > Duration{} && candidate.settle < shortest) return false;
  // With another seed, the adversary may begin an action for which the run must be extended.
  if (candidate.adversary && has_fixed_operations(candidate) && !has_fixed_operations(*original_))
    return false;
  if (!is_liveness) return true;
  // With other settings, even the fixed system may fail, and too rarely for ten seeds to show it.
  if (candidate.parameters != original_->parameters) return false;
  const bool is_progress = violation_->check == verdict::kProgress;
  if (is_progress && candidate.duration < original_->duration) return false;
  // Only clients that keep sending requests can show that a service does not come back.
  const bool needs_clients =
      is_progress || violation_->is_doubt || violation_->check == verdict::kRecovery;
  return candidate.calm >= original_->calm &&
         (!needs_clients || has_fixed_operations(*original_) || !has_fixed_operations(candidate));
}

bool Cause::is_failure_of(const Result& result) const {
  const std::optional<Violation> found = detail::violation_or_doubt(result);
  return found && found->fingerprint() == fingerprint_ &&
         (!violation_ || found->liveness == violation_->liveness);
}

bool Cause::has_moved_into_audit(const Scenario& candidate, const Result& result) const {
  if (!violation_ || violation_->liveness != detail::Liveness::kNone) return false;
  if (!candidate.workload || !candidate.workload->listed.empty()) return false;
  return violation_->at < original_->clients_stop() && result.first_violation &&
         result.first_violation->at >= candidate.clients_stop();
}

bool Cause::is_shown_by(const Candidate& candidate, const Runner& run) const {
  if (candidate.scenario == nullptr || !leaves_time(*candidate.scenario)) return false;
  const auto fails = [&] { return is_failure_of(run(candidate.scenario)); };
  if (!detail::runtime_search(*original_).is_worth_writing(fails)) return false;
  const std::shared_ptr<Scenario> written = as_written(candidate.source);
  if (written == nullptr) return false;
  const Result result = run(written);
  if (!is_failure_of(result) || has_moved_into_audit(*written, result)) return false;
  if (untested_promises(result) > most_untested_) return false;
  if (!written->mutant.empty()) {
    const auto correct = std::make_shared<Scenario>(*written);
    correct->mutant.clear();
    if (is_failure_of(run(correct))) return false;
  }
  const Reproduction& source = candidate.source;
  return std::ranges::all_of(seeds_with_fix_,
                             [&](auto seed) { return passes_with_fix(source, seed, run); }) &&
         std::ranges::all_of(seeds_without_mutant_,
                             [&](auto seed) { return passes_without_mutant(source, seed, run); });
}

}  // namespace seedbed::shrinking
