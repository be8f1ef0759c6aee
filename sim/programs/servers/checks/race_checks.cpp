#include "sim/programs/servers/checks/race_checks.h"

#include <fmt/format.h>

#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/run_case.h"

namespace seedbed::races {

namespace {

Violation violation_of(const Run& run, const ServerJournal& journal, const Anomaly& anomaly) {
  const Interleaving& order = journal.races.interleavings.at(anomaly.interleaving);
  const auto [one, other] = std::minmax(anomaly.first, anomaly.second);
  const std::string shape = fmt::format("{} races with {}", one, one == other ? "itself" : other);
  return {.check = std::string(verdict::kInterleavings),
          .at = anomaly.at,
          .event = run.world().events(),
          .nodes = {},
          .message = fmt::format(
              "{}: if {} is held before {}, {}", shape, one == other ? "one" : anomaly.first,
              journal.races.held_calls.at(order.fault), traffic::masked_text(anomaly.difference)),
          .shape = shape};
}

CheckOutcome outcome_of_interleavings(const Run& run, const ServerJournal& journal) {
  const RaceRecord& record = journal.races;
  verdict::Observed seen = {.why_undecided = record.why_unjudged};
  for (const Anomaly& anomaly : record.anomalies) {
    if (anomaly.is_forbidden) seen.violations.push_back(violation_of(run, journal, anomaly));
  }
  if (record.is_cut_short)
    seen.why_undecided =
        "the faults ended before the orders were compared; set a longer `duration`";
  if (!record.has_judged_promise)
    seen.why_vacuous = "no two routes of `workload.serializable` were interleaved";
  return detail::outcome_of_observer(verdict::kInterleavings, std::move(seen));
}

}  // namespace

bool promises_serial_orders(const Scenario& s) {
  return servers::sends_rounds(s) &&
         std::ranges::any_of(s.workload->suite->round,
                             &servers::TestSuite::Request::is_serializable);
}

void add_outcomes(const Run& run, std::vector<CheckOutcome>& outcomes) {
  const ServerJournal journal = server_journal(run.world());
  const Scenario& s = run.scenario();
  if (promises_serial_orders(s) || s.names(verdict::kInterleavings))
    outcomes.push_back(outcome_of_interleavings(run, journal));
  // An assertion of the user may have this name, and it then has the violations.
  if (journal.tests.assertions.contains(std::string(kNoDeadlock))) return;
  const auto switches =
      std::ranges::count(journal.races.switches, true, &Switch::is_at_followed_lock);
  const verdict::Observed seen = {
      .violations = detail::violations_of(run, kNoDeadlock),
      .why_vacuous = switches > 0 ? "" : "no thread was switched at a lock",
      .note = fmt::format("switches between threads: {}", switches)};
  if (!seen.violations.empty() || switches > 0 || s.names(kNoDeadlock) ||
      s.expects_violation_of(kNoDeadlock))
    outcomes.push_back(detail::outcome_of_observer(verdict::kNoDeadlock, seen));
}

void add_notes(const Run& run, std::vector<verdict::Note>& notes) {
  const ServerJournal journal = server_journal(run.world());
  std::set<std::string> shapes;
  for (const Anomaly& anomaly : journal.races.anomalies) {
    const Violation finding = violation_of(run, journal, anomaly);
    if (anomaly.is_forbidden || !shapes.insert(finding.shape).second) continue;
    notes.push_back({&verdict::kRaceNote, finding});
    notes.back().finding.message += "; `workload.serializable` makes this a failure";
  }
}

}  // namespace seedbed::races
