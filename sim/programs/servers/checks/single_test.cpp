#include "sim/programs/servers/checks/single_test.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include "sim/base/text.h"
#include "sim/programs/servers/node/server.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/run_case.h"

namespace seedbed::servers {

/// They are a part of the fingerprint, so a smaller scenario must have them too.
static std::string symptoms_of(const TestRecord& tests) {
  std::string text;
  for (const std::string& symptom : tests.symptoms) text += ", with " + symptom;
  return text;
}

void Server::end_test(Context& ctx, int status) {
  const std::string how = nodes::exit_text(status), end = own_gaps(ctx) + quoted_log(log_excerpt());
  TestRecord& tests = server_journal(ctx).tests;
  has_completed_ = server_journal(ctx).of(ctx.self()).has_completed = tests.has_test_ended = true;
  if (status != 0)
    tests.failures.push_back(
        {std::string(kTestCheck), "the test " + how + end, how + symptoms_of(tests), ctx.self()});
}

}  // namespace seedbed::servers

namespace seedbed::servers {

Duration time_of_holds(const ServerJournal& journal) {
  Duration held;
  Time counted_until;
  for (const Range<Time>& delay : journal.races.delays) {
    held += std::max(delay.max - std::max(delay.min, counted_until), Duration{});
    counted_until = std::max(counted_until, delay.max);
  }
  return held;
}

bool is_single_test(const Scenario& scenario) {
  return bind_parameters<Parameters>(scenario.parameters).test;
}

void advance_single_test(Run& run, const ServerJournal& journal) {
  const Time now = run.world().now(), deadline = Time{} + run.scenario().duration;
  if (now < deadline && !journal.tests.has_test_ended) return run.wake_at(deadline);
  // Holds that take most of `duration` may explain a missing end.
  if (!journal.tests.has_test_ended && time_of_holds(journal) * 2 <= run.scenario().duration) {
    const auto& server = static_cast<const Server&>(*run.world().process({1}));
    run.report(
        {std::string(kTestCheck),
         fmt::format("the test did not end within `duration` ({}){}{}",
                     to_text(run.scenario().duration), gaps_remark(journal.observations.all_gaps()),
                     quoted_log(server.log_excerpt())),
         "it does not end" + servers::symptoms_of(journal.tests),
         {NodeId{1}}});
  }
  if (!run.over()) run.end_at(now);
}

void add_single_test_outcome(const Run& run, std::vector<CheckOutcome>& outcomes) {
  const bool has_ended = server_journal(run.world()).tests.has_test_ended;
  verdict::Observed seen = {detail::violations_of(run, kTestCheck)};
  if (!has_ended && run.stopped_early()) seen.why_vacuous = verdict::kStoppedEarly;
  else if (!has_ended)
    seen.why_undecided = "the holds have kept the test from ending; raise `duration`";
  outcomes.push_back(detail::outcome_of_observer(verdict::kTestCommand, std::move(seen),
                                                 std::string(kTestCheck), "command"));
}

}  // namespace seedbed::servers
