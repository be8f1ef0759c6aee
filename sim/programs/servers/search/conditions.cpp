#include "sim/programs/servers/search/conditions.h"

#include "sim/programs/servers/spec/commands.h"

namespace seedbed::servers {

/// The first and the last pass of a loop are the likeliest to be special.
static void choose_occurrence(Experiment& e, Rng& rng) {
  const std::uint64_t which = rng.below(3);
  if (e.occurrences < 2 || which == 2) return;
  const auto counts = [](const ExperimentStep& step) { return step.has("occurrence"); };
  const auto step = std::find_if(e.steps.rbegin(), e.steps.rend(), counts);
  SEEDBED_ASSERT(step != e.steps.rend(), "a row with several occurrences has a trigger");
  *step = step->with("occurrence", std::to_string(which == 0 ? 1 : e.occurrences));
}

static void prepend_step(Experiment& e, const ExperimentStep& step, Range<Duration> gap) {
  if (!e.steps[0].has("at")) e.steps[0] = e.steps[0].at(gap);
  e.steps.insert(e.steps.begin(), step);
}

/// Returns the longest time that the added steps take.
static Duration add_preparation(const ExperimentTable& t, Experiment& e, Rng& rng) {
  if (rng.below(10) == 0) {
    const Range<Duration> gap = {t.failover, t.failover * 2};
    const char* const fault = rng.below(2) == 0 ? "sigterm" : "sigkill";
    prepend_step(e, ExperimentTable::step(fault, "random", ExperimentTable::kBlink), gap);
    return gap.max;
  }
  const auto actions = t.actions();
  Duration length;
  for (int i = 0; i < 3 && !actions.empty() && rng.below(2) == 0; ++i) {
    const auto& [name, gap] = actions[rng.below(actions.size())];
    // The command may belong to any one of an application's services.
    const bool is_for_one = t.is_cluster() && rng.below(2) == 0;
    prepend_step(e, ExperimentTable::action(name, is_for_one ? "random" : "all"), gap);
    length += gap.max;
  }
  return length;
}

/// Servers flush, compact and expire in a silence, and no later write hides what they lose. The
/// other steps take place within it, or else follow it.
static void add_silence(const ExperimentTable& t, Experiment& e, std::optional<Duration> covered,
                        Rng& rng) {
  const Duration lengths[] = {200_ms, 1_s, 3_s, std::clamp(t.pilot.timeout + 1_s, 6_s, 31_s)};
  // Only the network can hold back test commands, and they call seldom.
  const bool has_commands = runs_commands(t.scenario.workload);
  const Duration length = lengths[rng.below(std::size(lengths))];
  if (has_commands && length < 6_s) return;
  const ExperimentStep pause(has_commands ? "isolate" : "pause", has_commands ? "c1" : "clients");
  if (covered) prepend_step(e, pause.with("for", length + *covered + 1_s), {length / 2, length});
  else prepend_step(e, pause.with("for", length), {length + 100_ms, length + 500_ms});
}

/// Without an audit between them, the restart might heal what the first fault has done.
static void add_second_restart(const ExperimentTable& t, Experiment& e) {
  if (e.second_restart.empty()) return;
  if (t.pilot.is_audit_repeatable) e.steps.push_back(ExperimentStep::audit());
  else e.second_restart[0] = e.second_restart[0].at(t.pilot.boot * 2 + 2_s);
  e.steps.insert(e.steps.end(), e.second_restart.begin(), e.second_restart.end());
}

Experiment with_conditions(const ExperimentTable& t, Experiment e, std::uint64_t number) {
  static const std::string kRestarts[] = {"crash", "torn_write", "sigkill", "sigterm"};
  if (number == 0 ? t.pilot.is_audit_repeatable : number % 2 == 1) add_second_restart(t, e);
  if (number == 0) return e;
  Rng rng(number);
  choose_occurrence(e, rng);
  const bool is_first = e.place == Experiment::Place::kFirst;
  if ((!is_first && e.place != Experiment::Place::kAny) || e.date || !t.scenario.workload) return e;
  // A row that another one has added repeats the conditions that have led to its point.
  if (e.depth == 0 && !is_first) {
    const bool needs_load =
        e.steps[0].has("after") || !has_any_fault(t.scenario, e.steps, kRestarts);
    const Duration length = add_preparation(t, e, rng);
    if (rng.below(3) == 0)
      add_silence(t, e, needs_load || rng.below(3) == 0 ? std::nullopt : std::optional(length),
                  rng);
  }
  // Some damage shows only when a counter, a pool or a file has filled up.
  if (rng.below(24) == 0 && t.pilot.is_audit_repeatable) {
    const Duration load = runs_commands(t.scenario.workload) ? 45_s : 15_s;
    e.steps.insert(e.steps.end(), {ExperimentStep::audit(), ExperimentTable::end_of_load(load)});
    if (!is_first) e.place = Experiment::Place::kLate;
  }
  return e;
}

}  // namespace seedbed::servers
