#include "sim/explore/why/confirmation.h"

#include <utility>

namespace seedbed {

namespace {

/// `replay(number, has_suspect)` returns a run. Whatever the probability of a failure that does not
/// depend on the suspect is, that suspect is confirmed in fewer than 3% of the cases.
template <class Replay>
bool is_confirmed(Recurrence& recurs, std::uint64_t budget, Replay replay) {
  constexpr int kReplays = 5, kEnoughFailures = 3;
  const std::uint64_t limit = recurs.spent() + budget;
  for (int number = 1, failures = 0; failures < kEnoughFailures; ++number) {
    const bool is_reachable = failures + kReplays - number + 1 >= kEnoughFailures;
    if (!is_reachable || recurs.spent() > limit) return false;
    failures += recurs.in(replay(number, true)) ? 1 : 0;
  }
  for (int number = 1; number <= kReplays; ++number) {
    if (recurs.spent() > limit || recurs.in(replay(number, false))) return false;
  }
  return true;
}

}  // namespace

bool confirms_fault(const Past& past, const Record& record, std::size_t fault, Recurrence recurs,
                    std::uint64_t budget) {
  return is_confirmed(recurs, budget, [&](int number, bool has_fault) {
    recurs.charge(past.distance(record.event_of(fault)));
    Run run = past.before(record.event_of(fault));
    if (!has_fault) run.leave_out_fault(fault);
    run.step();
    run.redraw(hash_of(hash_text("confirmation"), static_cast<std::uint64_t>(number)));
    return run;
  });
}

bool confirms_clocks(const Record& record, Recurrence recurs, std::uint64_t budget) {
  return is_confirmed(recurs, budget, [&](int number, bool is_inexact) {
    auto scenario = record.scenario_to_replay();
    ClockConfig& clocks = scenario->world.clocks;
    if (is_inexact) {
      clocks.skew = clocks.skew + clocks.skew / 8 * number;
      clocks.drift_ppb += clocks.drift_ppb / 8 * number;
    } else {
      // This is too little to matter, but it moves timers, which changes the later random choices.
      clocks = {.skew = {}, .ntp = {}, .start = clocks.start};
      clocks.drift_ppb = std::int64_t{100} * number;
    }
    return Run(std::move(scenario));
  });
}

}  // namespace seedbed
