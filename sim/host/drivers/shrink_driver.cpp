#include "sim/host/drivers/shrink_driver.h"

#include <algorithm>

#include "sim/explore/shrinking/shrink.h"
#include "sim/host/interrupts.h"

namespace seedbed::host {

namespace {

using Clock = std::chrono::steady_clock;

/// Many candidates may hang in an event, so they are abandoned sooner than in a sweep. A real
/// program may need seconds for one event, such as its boot.
Pool with_short_events(Pool pool, const Scenario& scenario) {
  if (scenario.protocol->traits().costly_runs) return pool;
  pool.limits.event = std::min(pool.limits.event, std::chrono::seconds(2));
  return pool;
}

RunRow run_in(Workplace& place, Job job, std::shared_ptr<const Scenario> scenario) {
  Run& run = place.begin(std::move(scenario));
  run.to_end();
  return row_of(job, judge(run));
}

/// Implements `Failing` until a deadline.
struct Attempts {
  Pool pool;
  std::uint64_t fingerprint = 0;
  Clock::time_point deadline;
  std::function<void(std::uint64_t runs, std::uint64_t failures)> tick;
  std::uint64_t runs = 0, failures = 0;

  bool out_of_time() const { return interrupted() || Clock::now() >= deadline; }

  std::optional<std::size_t> operator()(
      std::size_t count, const std::function<std::shared_ptr<const Scenario>(std::size_t)>& make) {
    if (out_of_time()) return std::nullopt;
    const auto run = [&](Job job, Workplace& place) {
      RunRow row{.job = job};
      const auto scenario = make(job.seed);
      if (scenario == nullptr) return row;
      // The workplace removes the programs' files if this candidate is cancelled.
      if (scenario->protocol->traits().costly_runs) return run_in(place, job, scenario);
      if (fails_so(scenario, fingerprint)) row.fingerprint = fingerprint;
      return row;
    };
    const auto matches = [&](const RunRow& row) {
      const bool fails = row.fingerprint == fingerprint;
      tick(++runs, failures += fails ? 1 : 0);
      return fails;
    };
    const auto first = first_match(pool, {[&](std::uint64_t i) { return i < count; }, run, matches,
                                          [&] { return out_of_time(); }});
    return first ? std::optional<std::size_t>(first->job.seed) : std::nullopt;
  }
};

}  // namespace

RunRow outcome_of(const std::shared_ptr<const Scenario>& scenario, const Pool& pool) {
  return run_once(with_short_events(pool, *scenario),
                  [&](Job job, Workplace& place) { return run_in(place, job, scenario); });
}

bool can_be_written_down(const RunRow& failure) {
  return failure.ending == Ending::kFail && !is_storm(failure);
}

Shrunk shrink_failure(const Reproduction& start, const RunRow& failure, const Pool& pool,
                      const ShrinkBudget& budget, Listener* listener) {
  const std::shared_ptr<const Scenario> origin = scenario_of(start);
  const bool is_costly = origin->protocol->traits().costly_runs;
  Pool candidates = with_short_events(pool, *origin);
  if (failure.ending != Ending::kTimeout && !budget.keep_timeout && !is_costly) {
    const auto enough = std::chrono::seconds(20) + 2 * std::chrono::microseconds(failure.wall_us);
    candidates.limits.timeout = std::min<std::chrono::nanoseconds>(pool.limits.timeout, enough);
  }
  const std::size_t runs = budget.runs.value_or(is_costly ? kRunsOfPrograms : SIZE_MAX);
  const std::chrono::nanoseconds time = budget.time.value_or(std::chrono::hours(24 * 365));
  const bool shows_progress = listener != nullptr && runs != SIZE_MAX;
  if (shows_progress) listener->begin(runs, 0, budget.time);
  const auto tick = [&](std::uint64_t done, std::uint64_t failures) {
    // Parallel workers also finish candidates after the first that fails, which are not counted.
    if (shows_progress) listener->tick(std::min<std::uint64_t>(done, runs), failures);
  };
  const auto begun = Clock::now();
  Attempts attempts{candidates, failure.fingerprint.value(), begun + time, tick};
  bool ran_out = false;
  const Failing failing = at_most(runs, std::ref(attempts), &ran_out);
  Reproduction found;
  if (is_costly) {
    found = shrink_programs(start, failing, runs, can_be_written_down(failure));
  } else {
    attempts.deadline = begun + time / 2;
    found = simplify(start, failing);
    attempts.deadline = begun + time;
    if (can_be_written_down(failure)) found = smallest(found, failing);
  }
  if (shows_progress) listener->end();
  Shrunk shrunk{std::move(found),
                {},
                attempts.runs,
                std::chrono::duration<double>(Clock::now() - begun).count(),
                ran_out || attempts.out_of_time()};
  shrunk.failure = outcome_of(scenario_of(shrunk.found), pool);
  if (!shrunk.failure.fingerprint) {  // It was close to a limit, and stayed below it this time.
    shrunk.found = start;
    shrunk.failure = failure;
  }
  return shrunk;
}

}  // namespace seedbed::host
