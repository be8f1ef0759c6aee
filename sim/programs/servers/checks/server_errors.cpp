#include "sim/programs/servers/checks/server_errors.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/programs/servers/checks/missing_responses.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/checks/unserved_operations.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/traffic/forgery.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/recovery.h"

namespace seedbed::servers {

namespace {

struct ExpectedError {
  explicit ExpectedError(const std::string& text)
      : status(in_upper_case(text.substr(text.rfind(' ') + 1))),
        route(text.substr(0, text.size() - std::min(text.size(), status.size() + 1))) {}

  bool matches(const traffic::Exchange& e) const {
    return status == e.status && (route.empty() || traffic::matches_route(route, e.route));
  }

  std::string status, route;
};

std::vector<std::string> expected_errors(const Scenario& scenario) {
  return bind_parameters<Parameters>(scenario.parameters).expected_errors.words();
}

/// Omits the errors of the boot, of stubs and of faults, and those of a route that is still
/// starting.
std::vector<const traffic::Exchange*> errors_of_services(
    const Run& run, const ServerJournal& journal, const std::deque<traffic::Exchange>& unanswered) {
  const Scenario& s = run.scenario();
  const Time began = journal.phases.faults_began_at;
  const Time started = began + recovery_time(run).value_or(Duration{});
  std::set<std::pair<NodeId, std::string_view>> served;
  std::vector<const traffic::Exchange*> errors;
  auto next_unanswered = unanswered.begin();
  for (const traffic::Exchange& recorded : journal.shared_traffic->exchanges()) {
    const bool is_unanswered =
        next_unanswered != unanswered.end() && next_unanswered->index == recorded.index;
    const traffic::Exchange& e = is_unanswered ? *next_unanswered++ : recorded;
    if (!e.answered_at || e.fault || e.status == traffic::kBrokenOff) continue;
    if (e.callee.value > s.servers() || (s.application && s.application->of(e.callee)->is_stub()))
      continue;
    if (e.is_deadlock()) errors.push_back(&e);
    if (!e.is_server_error() && !is_unanswered) {
      served.emplace(e.callee, e.route);
    } else if (journal.phases.phase >= Phase::kFaults && e.sent_at >= began &&
               (e.sent_at > started || served.contains({e.callee, e.route}))) {
      errors.push_back(&e);
    }
  }
  return errors;
}

/// One of several instances may be a standby, which declines with 503, or need not serve at all.
/// `recovery` decides that. An error between two of its successes is no such case.
void omit_idle_instances(const Run& run, const ServerJournal& journal,
                         std::vector<const traffic::Exchange*>& errors) {
  const Scenario& s = run.scenario();
  std::map<std::pair<NodeId, std::string_view>, Range<Time>> serving;
  for (const traffic::Exchange& e : journal.shared_traffic->exchanges()) {
    if (!e.is_served()) continue;
    serving.try_emplace({e.callee, e.route}, Range<Time>{e.sent_at, e.sent_at}).first->second.max =
        e.sent_at;
  }
  const bool is_one_enough = s.promise.serving == PromisedServers::kAny;
  std::erase_if(errors, [&](const traffic::Exchange* e) {
    const std::uint32_t instances = s.application ? s.application->of(e->callee)->count : s.nodes;
    if (instances == 1 || e->is_deadlock() || (e->status != "503" && !is_one_enough)) return false;
    const auto period = serving.find({e->callee, e->route});
    return period == serving.end() || e->sent_at < period->second.min ||
           e->sent_at > period->second.max;
  });
}

Violation violation_of_error(const Run& run, const traffic::Exchange& e) {
  constexpr std::size_t kLongestGist = 160;
  const std::string callee = service_at(run, e.callee);
  const bool is_missing = e.status == kNoStatus;
  const std::string status = is_missing ? "no whole response" : e.status;
  const std::string shape = e.is_deadlock()
                                ? fmt::format("transactions of {} deadlock in {} at {}",
                                              service_at(run, e.caller), callee, e.route)
                                : fmt::format("{} answers {} with {}, and no fault explains that",
                                              callee, e.route, status);
  const auto gist = [](const std::string& text) {
    return traffic::masked_text(text).substr(0, kLongestGist);
  };
  return {
      .check = std::string(verdict::kServerErrors),
      .at = *e.answered_at,
      .event = run.world().events(),
      .nodes = {e.callee},
      .message = fmt::format("{}: at {}, `{}` {}", shape, to_text(*e.answered_at), gist(e.request),
                             is_missing ? "lost its connection or timed out"
                                        : "got `" + gist(e.status + " " + e.response) + "`"),
      .shape = shape};
}

}  // namespace

verdict::Decision decide_server_errors(const Run& run, bool judges_responses) {
  const ServerJournal journal = server_journal(run.world());
  const std::deque<traffic::Exchange> unanswered = requests_without_response(run);
  std::vector<const traffic::Exchange*> errors;
  if (judges_responses) errors = errors_of_services(run, journal, unanswered);
  std::vector<Violation> unserved = unserved_operations(run);
  for (const std::string& text : expected_errors(run.scenario())) {
    const ExpectedError expected(text);
    std::erase_if(errors, [&](auto* e) { return expected.matches(*e); });
    if (expected.status == kNoStatus && expected.route.empty()) unserved.clear();
  }
  if (bind_parameters<Parameters>(run.scenario().parameters).server_errors != Exits::kForbid)
    omit_idle_instances(run, journal, errors);
  verdict::Evidence evidence = {.disturbances = detail::disturbances_of(run)};
  verdict::Responses& seen = application_of(evidence).responses;
  for (const Violation& v : unserved)
    seen.errors.push_back({{v.at, v.at, false, v.nodes.at(0)}, v});
  for (const traffic::Exchange* e : errors)
    seen.errors.push_back({{e->sent_at, *e->answered_at, false, e->callee},
                           violation_of_error(run, *e),
                           e->is_deadlock()});
  std::ranges::stable_sort(seen.errors, {}, [](const auto& e) { return e.request.ended; });
  for (const traffic::Exchange& e : journal.shared_traffic->exchanges()) {
    if (could_show_error(e) && e.sent_at >= journal.phases.faults_began_at)
      seen.decoded.push_back({e.sent_at, *e.answered_at, false, e.callee});
  }
  for (const auto& [number, c] : journal.shared_traffic->connects) {
    if (c.is_accepted && c.caller.value <= run.world().servers())
      seen.connections.push_back({c.sent_at, c.closed_at});
  }
  const verdict::Promise promise = {.recovery_time = recovery_time(run).value_or(Duration{})};
  return verdict::decide(verdict::kServerErrors, {promise, evidence});
}

std::string malformed_expectation(const Scenario& scenario) {
  for (const std::string& text : expected_errors(scenario)) {
    const traffic::Exchange e = {.protocol = traffic::Http2Decoder::kGrpc,
                                 .status = ExpectedError(text).status,
                                 .sent_at = {}};
    if (e.status == kNoStatus) continue;
    const bool is_number = traffic::protocol_of_error(e.status) == traffic::HttpDecoder::kName;
    if (!e.is_deadlock() && (!e.is_server_error() || is_number != e.status.starts_with('5')))
      return text;
  }
  return "";
}

}  // namespace seedbed::servers
