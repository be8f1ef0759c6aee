#include "sim/servers/checks/server_errors.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/servers/checks/race_checks.h"
#include "sim/servers/checks/request_operations.h"
#include "sim/servers/checks/server_checks.h"
#include "sim/servers/faults/server_faults.h"
#include "sim/servers/node/parameters.h"
#include "sim/servers/node/server_journal.h"
#include "sim/servers/spec/application.h"
#include "sim/servers/traffic/forgery.h"

namespace seedbed::detail {

namespace {

struct ExpectedError {
  explicit ExpectedError(const std::string& text)
      : status(traffic::in_upper_case(text.substr(text.rfind(' ') + 1))),
        route(text.substr(0, text.size() - std::min(text.size(), status.size() + 1))) {}

  bool matches(const traffic::Exchange& e) const {
    return status == e.status && (route.empty() || traffic::matches_route(route, e.route));
  }

  std::string status, route;
};

std::vector<std::string> expected_errors(const Scenario& scenario) {
  return bind_parameters<servers::Parameters>(scenario.parameters).expected_errors.words();
}

/// Decides whether a fault may have caused an error. It must see the errors in their order.
class Blame {
 public:
  Blame(const Run& run, const ServerJournal& journal)
      : recovery_(recovery_time(run).value_or(Duration{})) {
    const traffic::Traffic& traffic = *journal.shared_traffic;
    const std::vector<FaultRecord>& records = run.chaos().records();
    const Time now = run.world().now();
    std::map<std::size_t, Time> last_strikes;
    for (const traffic::RequestFault& fault : traffic.faults) {
      last_strikes[fault.record] = fault.strikes > 0 ? fault.struck_at + fault.delay : Time{};
    }
    for (std::size_t i = 0; i < records.size(); ++i) {
      const FaultRecord& fault = records[i];
      const bool lasts = fault.info->harm != Harm::kNone || (fault.info->end && !fault.until);
      Time end = lasts ? now : fault.until.value_or(fault.at);
      if (last_strikes.contains(i)) end = last_strikes[i];
      if (journal.races.strikes.contains(i)) continue;  // See races::explains_error.
      // A repeated request is no excuse, because its route is meant to handle that.
      if (fault.info != &kRepeatRequest && !fault.on.empty() && end >= fault.at)
        periods_.push_back({fault.at, end});
    }
    // A graceful stop can outlast its fault.
    if (journal.stops_ended_at > Time{})
      periods_.push_back({journal.stops_ended_at, journal.stops_ended_at});
    if (has_unreliable_network(run.scenario().world))
      periods_.push_back({Time{}, run.world().calm_since().value_or(now)});
    for (const auto& [number, connect] : traffic.connects) {
      if (connect.is_accepted && connect.caller.value <= run.world().servers())
        add_if_stale(connect);
    }
    std::ranges::sort(stale_since_);
  }

  bool is_near_fault(const traffic::Exchange& e) const {
    return std::ranges::any_of(periods_, [&](const Range<Time>& fault) {
      return fault.min <= e.answered_at && e.sent_at <= fault.max + recovery_;
    });
  }

  bool excuses(const traffic::Exchange& error) {
    if (is_near_fault(error)) return true;
    std::size_t& used = stale_used_[error.callee];
    if (used == stale_since_.size() || stale_since_[used] > error.answered_at) return false;
    return ++used, true;
  }

 private:
  static bool has_unreliable_network(const WorldConfig& world) {
    const Latency& latency = world.network.latency;
    const Duration rare = latency.quantile({Probability::kOne - 10'000});
    return loses_messages(world) || rare > latency.quantile(Probability::percent(50)) + 500_ms;
  }

  /// A pool may notice a broken connection only when it next uses it, however late that is.
  void add_if_stale(const traffic::Connect& connect) {
    const auto fault = std::ranges::find_if(periods_, [&](const Range<Time>& period) {
      return connect.sent_at < period.min && connect.closed_at >= period.min;
    });
    if (fault != periods_.end()) stale_since_.push_back(fault->min);
  }

  Duration recovery_;
  std::vector<Range<Time>> periods_;
  std::vector<Time> stale_since_;
  std::map<NodeId, std::size_t> stale_used_;  // An error may pass through several services.
};

/// Omits the errors of the boot, of stubs and of faults, and those of a route that is still
/// starting.
std::vector<const traffic::Exchange*> errors_of_services(const Run& run,
                                                         const ServerJournal& journal) {
  const Scenario& s = run.scenario();
  const Time began = journal.phases.faults_began_at;
  const Time started = began + recovery_time(run).value_or(Duration{});
  std::set<std::pair<NodeId, std::string_view>> served;
  std::vector<const traffic::Exchange*> errors;
  for (const traffic::Exchange& e : journal.shared_traffic->exchanges()) {
    if (!e.answered_at || e.fault || e.status == traffic::kBrokenOff) continue;
    if (e.callee.value > s.servers() || (s.application && s.application->of(e.callee)->is_stub()))
      continue;
    if (e.is_deadlock()) errors.push_back(&e);
    if (!e.is_server_error()) {
      served.emplace(e.callee, e.route);
    } else if (journal.phases.phase >= Phase::kFaults && e.sent_at >= began &&
               (e.sent_at > started || served.contains({e.callee, e.route}))) {
      errors.push_back(&e);
    }
  }
  std::ranges::stable_sort(errors, {}, [](const traffic::Exchange* e) { return *e->answered_at; });
  return errors;
}

Violation violation_of_error(const Run& run, const traffic::Exchange& e) {
  constexpr std::size_t kLongestGist = 160;
  const std::string callee = service_at(run, e.callee);
  const std::string shape = e.is_deadlock()
                                ? fmt::format("transactions of {} deadlock in {} at {}",
                                              service_at(run, e.caller), callee, e.route)
                                : fmt::format("{} answers {} with {}, and no fault explains that",
                                              callee, e.route, e.status);
  const auto gist = [](const std::string& text) {
    return traffic::masked_text(text).substr(0, kLongestGist);
  };
  return {.check = std::string(kServerErrorsCheck.name),
          .at = *e.answered_at,
          .event = run.world().events(),
          .nodes = {e.callee},
          .message = fmt::format("{}: at {}, `{}` got `{}`", shape, to_text(*e.answered_at),
                                 gist(e.request), gist(e.status + " " + e.response)),
          .shape = shape};
}

}  // namespace

std::vector<Violation> unexplained_errors(const Run& run) {
  constexpr std::size_t kMostKinds = 5;
  const ServerJournal journal = server_journal(run.world());
  std::vector<const traffic::Exchange*> errors = errors_of_services(run, journal);
  for (const std::string& text : expected_errors(run.scenario()))
    std::erase_if(errors,
                  [expected = ExpectedError(text)](auto* e) { return expected.matches(*e); });
  if (errors.empty()) return {};
  Blame blame(run, journal);
  std::vector<Violation> found;
  for (const traffic::Exchange* error : errors) {
    // A fault can only change the timing of transactions, and not the order of their locks.
    if (!error->is_deadlock() &&
        (races::explains_error(journal.races, *error) || blame.excuses(*error)))
      continue;
    Violation violation = violation_of_error(run, *error);
    if (std::ranges::count(found, violation.shape, &Violation::shape) == 0)
      found.push_back(std::move(violation));
    if (found.size() == kMostKinds) break;
  }
  return found;
}

std::string_view why_no_error_could_show(const Run& run) {
  const ServerJournal journal = server_journal(run.world());
  const Blame blame(run, journal);
  std::string_view why = "no response of HTTP, gRPC, PostgreSQL or MySQL was decoded";
  for (const traffic::Exchange& e : journal.shared_traffic->exchanges()) {
    if (!e.answered_at || e.protocol == traffic::RedisDecoder::kName ||
        e.protocol == traffic::SmtpDecoder::kName || e.sent_at < journal.phases.faults_began_at)
      continue;
    if (!blame.is_near_fault(e)) return "";
    why = "faults or an unreliable network would explain any error of this run";
  }
  return why;
}

std::string malformed_expectation(const Scenario& scenario) {
  for (const std::string& text : expected_errors(scenario)) {
    const traffic::Exchange e = {.protocol = traffic::Http2Decoder::kGrpc,
                                 .status = ExpectedError(text).status,
                                 .sent_at = {}};
    const bool is_number = traffic::protocol_of_error(e.status) == traffic::HttpDecoder::kName;
    if (!e.is_deadlock() && (!e.is_server_error() || is_number != e.status.starts_with('5')))
      return text;
  }
  return "";
}

}  // namespace seedbed::detail
