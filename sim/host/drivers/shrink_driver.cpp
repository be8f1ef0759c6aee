#include "sim/host/drivers/shrink_driver.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/explore/runtime_search.h"
#include "sim/explore/shrinking/shrink.h"
#include "sim/host/errors.h"
#include "sim/host/interrupts.h"
#include "sim/run/doubt.h"
#include "sim/verdict/rules.h"

namespace seedbed::host {

namespace {

using Clock = std::chrono::steady_clock;
using shrinking::Candidate;
using shrinking::Cause;

constexpr std::chrono::minutes kNoLimit = std::chrono::hours(24 * 365);

/// The workplace limits the time of each event, and removes the programs' files if this run is
/// cancelled.
Result run_in(Workplace& place, std::shared_ptr<const Scenario> scenario) {
  Run& run = place.begin(std::move(scenario));
  run.to_end();
  return judge(run);
}

/// Implements `Failing` until a deadline, or until its events are used up.
struct Attempts {
  Pool pool;
  const Cause& cause;
  std::uint64_t fingerprint = 0;
  std::function<void(std::uint64_t runs, std::uint64_t failures)> tick;
  std::uint64_t events_of_a_run = 0;  // Those of the latest failing candidate.
  Clock::time_point deadline = {};
  std::uint64_t events_left = 0;
  std::uint64_t runs = 0, failures = 0;
  bool ran_out = false;
  bool uses_workplace = false;

  bool out_of_time() const { return interrupted() || Clock::now() >= deadline; }

  Attempts without_limits() const {
    Attempts unlimited = *this;
    unlimited.deadline = Clock::time_point::max();
    unlimited.events_left = UINT64_MAX;
    unlimited.tick = [](std::uint64_t, std::uint64_t) {};
    return unlimited;
  }

  RunRow attempt(Job job, Workplace& place, const Candidate& candidate) const {
    RunRow row{.job = job};
    const auto run = [&](const std::shared_ptr<const Scenario>& scenario) {
      Result result = uses_workplace ? run_in(place, scenario) : shrinking::run_here(scenario);
      if (row.events == 0) row.events = result.events;
      return result;
    };
    if (cause.is_shown_by(candidate, run)) row.fingerprint = fingerprint;
    return row;
  }

  std::optional<std::size_t> operator()(std::size_t count,
                                        const std::function<Candidate(std::size_t)>& make) {
    constexpr std::uint64_t kOverhead = 1'000;  // Starting and checking a run cost about so many.
    if (out_of_time()) return std::nullopt;
    const std::uint64_t cost = events_of_a_run + kOverhead;
    const std::uint64_t allowed = std::min<std::uint64_t>(count, events_left / cost);
    const auto run = [&](Job job, Workplace& place) { return attempt(job, place, make(job.seed)); };
    const auto matches = [&](const RunRow& row) {
      const bool fails = row.fingerprint == fingerprint;
      tick(++runs, failures += fails ? 1 : 0);
      return fails;
    };
    const auto first = first_match(pool, {[&](std::uint64_t i) { return i < allowed; }, run,
                                          matches, [&] { return out_of_time(); }});
    events_left -= cost * (first ? first->job.seed + 1 : allowed);
    ran_out |= !first && allowed < count;
    if (!first) return std::nullopt;
    events_of_a_run = first->events;
    return first->job.seed;
  }
};

/// A run that ends normally can be repeated in this process, to examine its failure.
Cause cause_of(const Reproduction& start, const RunRow& failure, const shrinking::Fix& fix,
               bool should_examine) {
  const std::shared_ptr<const Scenario> origin = scenario_of(start);
  const bool is_examined = should_examine && can_be_written_down(failure);
  Cause cause(start, failure.fingerprint.value(),
              is_examined ? detail::violation_or_doubt(shrinking::run_here(origin)) : std::nullopt,
              fix);
  if ((fix || can_be_written_down(failure)) && !cause.learn_fixes(shrinking::run_here)) {
    throw BadInput(fmt::format(
        "seed {} does not pass with the fix either, or the fix is not valid for this scenario",
        start.seed));
  }
  return cause;
}

/// Returns the first of these whose final document has the failure.
std::optional<std::pair<Reproduction, RunRow>> first_that_reproduces(
    std::initializer_list<Reproduction> stages, const RunRow& failure, const Pool& pool) {
  for (Reproduction stage : stages) {
    if (failure.ending == Ending::kFail) stage = expecting_its_violations(std::move(stage));
    else stage.root = without(std::move(stage.root), "expect");  // Nothing else can be expected.
    const std::shared_ptr<const Scenario> written = shrinking::as_written(stage);
    if (written == nullptr) continue;
    RunRow again = outcome_of(written, pool);
    if (again.fingerprint == failure.fingerprint) return {{std::move(stage), std::move(again)}};
  }
  return std::nullopt;
}

std::string why_not_listed(const Reproduction& last, const RunRow& failure, bool is_cut_short) {
  const std::shared_ptr<const Scenario> scenario = scenario_of(last);
  if (!scenario->has_faults() || scenario->schedule) return "";
  if (is_storm(failure)) return "a message storm has too many events to record";
  if (!can_be_written_down(failure)) return "a run that ends its process leaves no record of them";
  if (is_cut_short) return "the budget expired first; raise --runs or --budget";
  return "their list is too long, or does not pass once the bug is fixed";
}

/// What the two ways of shrinking share: the limits, the progress and the final check.
struct Shrinker {
  const Reproduction& start;
  const RunRow& failure;
  const Pool& pool;
  const ShrinkBudget& budget;
  Listener* listener;
  const shrinking::Fix& fix;
  Clock::time_point begun = Clock::now();

  Shrunk thoroughly() const {
    // The events of a run say nothing about the cost of a check that reaches its limit.
    constexpr std::size_t kRunsOfDoubts = 1'000;
    const std::size_t runs =
        budget.runs.value_or(failure.ending == Ending::kUnknown ? kRunsOfDoubts : SIZE_MAX);
    const bool is_listed = can_be_written_down(failure);
    // A run that exceeds a limit takes its time whatever its events are.
    const bool is_timed = budget.time || (runs == SIZE_MAX && !is_listed);
    const std::chrono::nanoseconds time =
        budget.time.value_or(is_timed ? std::chrono::minutes(1) : kNoLimit);
    const std::uint64_t events = runs == SIZE_MAX && !is_timed ? budget.events : UINT64_MAX;
    const Cause cause = cause_of(start, failure, fix, true);
    Attempts attempts = begin(cause, runs);
    if (!hangs() && !budget.keep_timeout) {
      // A candidate that fails is run again with each fix, for several seeds.
      const auto enough =
          std::chrono::seconds(20) + 30 * std::chrono::microseconds(failure.wall_us);
      attempts.pool.limits.timeout =
          std::min<std::chrono::nanoseconds>(pool.limits.timeout, enough);
    }
    const Failing failing = at_most(runs, std::ref(attempts), &attempts.ran_out);
    attempts.deadline = begun + time / 2;
    attempts.events_left = events / 2;
    const Reproduction simpler =
        simplify(start, at_most(is_listed ? runs / 2 : runs, failing, &attempts.ran_out));
    attempts.deadline = begun + time;
    attempts.events_left += events / 2;
    Reproduction found = is_listed ? smallest(simpler, failing) : simpler;
    const bool is_cut_short = attempts.ran_out || attempts.out_of_time();
    // A file with an adversary would depend on this release, so these few runs are outside the
    // budget.
    if (is_listed && is_cut_short && found.lists == nullptr && scenario_of(found)->adversary)
      found = write_down(found, attempts.without_limits()).value_or(found);
    Shrunk shrunk = end({found, simpler, start}, attempts, runs, is_cut_short);
    if (shrunk.found.lists == nullptr)
      shrunk.why_not_listed = why_not_listed(shrunk.found, failure, is_cut_short);
    return shrunk;
  }

  Shrunk in_few_runs() const {
    // A test is cheaper than a cluster, and has hundreds of holds to choose from.
    constexpr std::size_t kRunsOfTests = 2'000;
    const std::shared_ptr<const Scenario> origin = scenario_of(start);
    const std::size_t runs = budget.runs.value_or(
        detail::runtime_search(*origin).is_one_test(*origin) ? kRunsOfTests : kRunsOfPrograms);
    // The run is repeated only if the diagnosis of a liveness failure or a fix requires it.
    const bool is_liveness = failure.ending == Ending::kUnknown ||
                             failure.check == verdict::kRecovery ||
                             failure.check == verdict::kProgress;
    const Cause cause = cause_of(start, failure, fix, is_liveness);
    Attempts attempts = begin(cause, runs);
    attempts.uses_workplace = true;
    attempts.deadline = begun + budget.time.value_or(kNoLimit);
    attempts.events_left = UINT64_MAX;
    const Failing failing = at_most(runs, std::ref(attempts), &attempts.ran_out);
    const Reproduction found = shrink_programs(start, failing, runs, can_be_written_down(failure));
    return end({found, start}, attempts, runs, attempts.ran_out || attempts.out_of_time());
  }

  bool hangs() const { return failure.ending == Ending::kTimeout; }
  bool shows_progress(std::size_t runs) const { return listener != nullptr && runs != SIZE_MAX; }

  Attempts begin(const Cause& cause, std::size_t runs) const {
    const auto tick = [this, runs](std::uint64_t done, std::uint64_t failures) {
      // Parallel workers also finish candidates after the first that fails, which are not counted.
      if (shows_progress(runs)) listener->tick(std::min<std::uint64_t>(done, runs), failures);
    };
    if (shows_progress(runs)) listener->begin(runs, 0, budget.time);
    Attempts attempts{pool, cause, failure.fingerprint.value(), tick, failure.events};
    attempts.uses_workplace = hangs();
    // Many candidates then hang in an event, so they are abandoned sooner than in a sweep. Any
    // other failure must not depend on how long an event takes on this machine.
    if (hangs()) attempts.pool.limits.event = std::min(pool.limits.event, std::chrono::seconds(2));
    return attempts;
  }

  Shrunk end(std::initializer_list<Reproduction> stages, const Attempts& attempts, std::size_t runs,
             bool is_cut_short) const {
    if (shows_progress(runs)) listener->end();
    // A failure that is close to a limit may stay below it this time.
    auto [last, outcome] =
        first_that_reproduces(stages, failure, pool).value_or(std::pair(start, failure));
    const std::chrono::duration<double> took = Clock::now() - begun;
    return {std::move(last), std::move(outcome), attempts.runs, took.count(), is_cut_short};
  }
};

}  // namespace

RunRow outcome_of(const std::shared_ptr<const Scenario>& scenario, const Pool& pool) {
  return run_once(pool, [&](Job job, Workplace& place) {
    const Result result = run_in(place, scenario);
    RunRow row = row_of(job, result);
    if (const auto found = detail::violation_or_doubt(result))
      row.fingerprint = found->fingerprint();
    return row;
  });
}

bool can_be_written_down(const RunRow& failure) {
  return failure.ending == Ending::kUnknown ||
         (failure.ending == Ending::kFail && !is_storm(failure));
}

Shrunk shrink_failure(const Reproduction& start, const RunRow& failure, const Pool& pool,
                      const ShrinkBudget& budget, Listener* listener, const shrinking::Fix& fix) {
  const Shrinker shrinker{start, failure, pool, budget, listener, fix};
  return scenario_of(start)->protocol->real_programs ? shrinker.in_few_runs()
                                                     : shrinker.thoroughly();
}

}  // namespace seedbed::host
