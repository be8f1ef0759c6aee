#include "sim/run/recovery.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "sim/base/text.h"
#include "sim/metrics/outcome.h"
#include "sim/run/liveness.h"
#include "sim/run/server_traffic.h"
#include "sim/workload/values_client.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

using Operations = std::vector<const Operation*>;

/// Lost messages and dead servers can use up the attempts of any one operation, or of a few.
constexpr std::size_t kEnoughOperations = 10;
/// If this many operations of one kind fail in a row, contention does not explain it.
constexpr std::size_t kEnoughOfOneKind = 20;

/// The clients that can use only one server, which a fault has removed permanently.
std::set<NodeId> stranded_clients(const Run& run) {
  std::set<NodeId> gone;
  for (const FaultRecord& fault : run.chaos().records()) {
    for (const NodeId n : fault.on) {
      const Harm harm = fault.info->harm;
      if (harm == Harm::kGone || (harm == Harm::kDamaged && !run.world().is_up(n))) gone.insert(n);
    }
  }
  std::set<NodeId> stranded;
  for (NodeId n{run.world().servers() + 1}; n.value <= run.world().nodes(); ++n.value) {
    const auto* const client = dynamic_cast<const ValuesClient*>(run.world().process(n));
    if (client != nullptr && gone.contains(client->server())) stranded.insert(n);
  }
  return stranded;
}

/// The operations of the window that some server owes a response.
Operations owed_a_response(const Run& run, const std::vector<Operation>& operations,
                           const RecoveryWindow& window) {
  const Workload& workload = *run.scenario().workload->kind;
  const std::set<NodeId> stranded = stranded_clients(run);
  Operations owed;
  for (const Operation& op : operations) {
    if (!window.contains(op) || op.function == workload.of_one_server) continue;
    if (stranded.contains(op.client)) continue;
    const NodeId server = workload.addressee != nullptr ? workload.addressee(op) : kNobody;
    if (server && (server.value > run.world().servers() || !run.world().is_up(server))) continue;
    owed.push_back(&op);
  }
  return owed;
}

std::size_t successes(const Operations& operations) {
  return static_cast<std::size_t>(
      std::ranges::count(operations, Completion::kOk, &Operation::completion));
}

/// Whether single operations may still fail although the service has recovered.
bool may_lose_requests(const Run& run) {
  const auto has_lost_data = [&](const FaultRecord& fault) {
    const Harm harm = fault.info->harm;
    return std::ranges::any_of(fault.on, [&](NodeId n) {
      return harm == Harm::kForgets || (harm == Harm::kDamaged && !run.world().is_up(n));
    });
  };
  if (has_lost_a_node(run)) return true;
  if (run.scenario().calm == Duration{}) return is_lossy(run.scenario().world.network);
  return std::ranges::any_of(run.chaos().records(), has_lost_data);
}

/// The second half of the operations that ended before the first fault, which shows how the service
/// behaves once it has started.
Operations before_the_faults(const Run& run, const std::vector<Operation>& operations) {
  Time first_fault = Time{} + run.scenario().duration;
  for (const FaultRecord& fault : run.chaos().records()) {
    if (!fault.on.empty()) first_fault = std::min(first_fault, fault.at);
  }
  Operations early;
  for (const Operation& op : operations) {
    if (op.returned_at < first_fault) early.push_back(&op);
  }
  early.erase(early.begin(), early.begin() + std::ssize(early) / 2);
  return early;
}

Violation not_recovered(const Run& run, const RecoveryWindow& window, std::string shape,
                        std::string_view what) {
  return {"recovery",
          run.world().now(),
          run.world().events(),
          {},
          fmt::format("all faults ended at {} and the service had {} to recover, but {}",
                      to_text(window.faults_end), to_text(window.from - window.faults_end), what),
          std::move(shape)};
}

/// For clients that retry, and for services that had no failures before the faults.
std::optional<Violation> require_responses(const Run& run, const RecoveryWindow& window,
                                           const Operations& late) {
  const bool is_calm = run.scenario().calm > Duration{};
  // "The outcome is unknown" is a response, too, as long as most requests get a better one.
  const auto is_unknown = [](const Operation* op) {
    return op->completion == Completion::kInfo && !op->timed_out &&
           op->returned_at != Time::never();
  };
  const bool excuses_unknown = (is_calm || run.scenario().always_checks_recovery) &&
                               2 * std::ranges::count_if(late, is_unknown) < std::ssize(late);
  const auto is_unanswered = [&](const Operation* op) {
    return !is_answered(*op) && !(excuses_unknown && is_unknown(op));
  };
  const auto unanswered = static_cast<std::size_t>(std::ranges::count_if(late, is_unanswered));
  std::size_t excused = 0;
  if (may_lose_requests(run)) excused = is_calm ? late.size() / 2 : late.size() - 1;
  if (unanswered <= excused) return std::nullopt;
  const Operation& first = **std::ranges::find_if(late, is_unanswered);
  Violation violation = not_recovered(
      run, window, "the service did not come back",
      fmt::format(
          "the {}{} that {} started at {} got {}{}", first.function,
          first.asked.empty() ? fmt::format(" of key {}", first.command.key) : "",
          run.world().names()(first.client), to_text(first.invoked_at),
          first.timed_out || first.returned_at == Time::never() ? "no response" : "an error",
          unanswered == 1 ? "" : fmt::format(" ({} operations failed in all)", unanswered)));
  violation.at = std::min(first.returned_at, run.world().now());
  violation.nodes = {first.client};
  violation.subjects.operations = {first.id};
  return violation;
}

/// For clients that do not retry: half of the requests must succeed, or half as large a fraction as
/// before the faults.
std::optional<Violation> require_half(const Run& run, const RecoveryWindow& window,
                                      const Operations& late, const Operations& early) {
  const std::size_t succeeded = successes(late);
  if (2 * succeeded >= late.size()) return std::nullopt;
  if (succeeded > 0 && !early.empty() &&
      2 * succeeded * early.size() >= successes(early) * late.size()) {
    return std::nullopt;
  }
  return not_recovered(
      run, window, "the services did not come back",
      fmt::format("of {} later requests only {} succeeded", late.size(), succeeded));
}

/// The number of attempts after the last success, if they are nearly all of the attempts, or else
/// zero. A service that works only for a moment must not pass, but contention also fails some.
std::size_t final_failures(const Operations& attempts) {
  constexpr std::size_t kTimesAsMany = 10;
  const auto succeeded = [](const Operation* op) { return metrics::succeeded(*op); };
  const auto last = std::find_if(attempts.rbegin(), attempts.rend(), succeeded);
  const auto failures = static_cast<std::size_t>(last - attempts.rbegin());
  return failures >= kTimesAsMany * (attempts.size() - failures) ? failures : 0;
}

/// Returns the kind of operation with the most `final_failures`, and their number. A mismatch of a
/// compare-and-set is not a failed attempt.
std::pair<std::string, std::size_t> worst_kind(const Run& run, const Operations& operations) {
  const Workload& workload = *run.scenario().workload->kind;
  std::map<std::pair<std::string_view, bool>, Operations> kinds;
  for (const Operation* op : operations) {
    const bool is_rejected = metrics::outcome_of(*op) == metrics::Outcome::kRejected;
    if (is_rejected && (op->asked.empty() || op->function == workload.may_be_rejected)) continue;
    if (std::ranges::count(run.scenario().protocol->unsupported, op->function) > 0) continue;
    const bool writes = workload.only_reads != nullptr && !workload.only_reads(*op);
    kinds[{op->function, writes}].push_back(op);
  }
  std::pair<std::string, std::size_t> worst;
  for (const auto& [kind, attempts] : kinds) {
    const std::size_t failures = final_failures(attempts);
    if (failures <= worst.second) continue;
    worst = {fmt::format("`{}` request{}", kind.first, kind.second ? " that writes" : ""),
             failures};
  }
  return worst;
}

/// Rejections count as responses, but a service that rejects all operations of one kind, such as
/// its writes, has not recovered.
void require_each_kind(const Run& run, const RecoveryWindow& window, const Operations& late,
                       RecoveryEvidence& evidence) {
  if (late.size() >= kEnoughOperations && successes(late) == 0 &&
      run.scenario().calm > Duration{}) {
    evidence.violation =
        not_recovered(run, window, "the service rejects everything",
                      fmt::format("it rejected every later request ({} in total)", late.size()));
    return;
  }
  const auto [kind, attempts] = worst_kind(run, late);
  if (attempts == 0) return;
  evidence.doubt = fmt::format("no {} succeeded in the last {} attempts", kind, attempts);
  if (attempts < kEnoughOfOneKind) return;
  evidence.violation =
      not_recovered(run, window, fmt::format("no {} succeeds", kind), evidence.doubt);
}

/// After the loss of a server, half of the operations may fail. That must not hide a client that is
/// never served, above all in a closed loop, where such a client starts few operations.
void require_each_client(const Run& run, const RecoveryWindow& window, const Operations& late,
                         RecoveryEvidence& evidence) {
  const Scenario& scenario = run.scenario();
  const bool tries_others = scenario.workload->retry_after() * 2 <= scenario.workload->timeout;
  if (!tries_others || (scenario.calm == Duration{} && is_lossy(scenario.world.network))) return;
  std::map<NodeId, Operations> clients;
  for (const Operation* op : late) clients[op->client].push_back(op);
  const auto has_answer = [](const Operation* op) { return is_answered(*op); };
  for (const auto& [client, attempts] : clients) {
    if (std::ranges::any_of(attempts, has_answer)) continue;
    evidence.doubt = fmt::format("no operation of {} got a result ({} attempted)",
                                 run.world().names()(client), attempts.size());
    if (attempts.size() < kEnoughOperations) continue;
    evidence.violation = not_recovered(run, window, "a client is never served", evidence.doubt);
    evidence.violation->nodes = {client};
    return;
  }
}

/// How many requests of the window succeed without the faults and without peaks in the load; zero
/// if the run had neither.
std::size_t undisturbed_successes(const Run& run, const RecoveryWindow& window) {
  const std::vector<RateStep>& rates = run.scenario().workload->rates;
  const auto is_peak = [&](const RateStep& s) { return s.millihertz > rates.back().millihertz; };
  if (!run.scenario().has_faults() && std::ranges::none_of(rates, is_peak)) return 0;
  Run twin(std::make_shared<const Scenario>(undisturbed(run.scenario())));
  twin.to(run.world().now());
  const std::vector<Operation> operations = twin.world().history().operations();
  return successes(owed_a_response(twin, operations, window));
}

std::string note_on_extension(const Run& run, const RecoveryWindow& window) {
  const Extension& extension = run.extension();
  if (!extension.overload.empty()) {
    return fmt::format("the servers were overloaded ({}), so they got {} to recover{}",
                       extension.overload, to_text(window.from - window.faults_end),
                       extension.is_relieved ? ", a lower load, and faster hardware" : "");
  }
  if (extension.is_relieved) {
    return "only with a faster network and disks, because the protocol's timeouts are too short "
           "for those of the scenario";
  }
  if (extension.calm == Duration{}) return "";
  return fmt::format("the clients continued for {} more to show it", to_text(extension.calm));
}

/// A swarm does not check `progress`, which looks for these servers in other runs.
void require_every_server(const Run& run, CheckResult& check) {
  if (run.scenario().progress || check.verdict != Verdict::kPass) return;
  if (auto down = find_down_server(run, check.name)) {
    check.verdict = Verdict::kFail;
    check.violations = {std::move(*down)};
  } else if (std::string silent = describe_silent_server(run); !silent.empty()) {
    check.verdict = Verdict::kUnknown;
    check.note = std::move(silent);
  }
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

RecoveryEvidence examine_recovery(const Run& run, const std::vector<Operation>& operations,
                                  const RecoveryWindow& window) {
  const Scenario& scenario = run.scenario();
  const Operations late = owed_a_response(run, operations, window);
  RecoveryEvidence evidence{late.size()};
  if (late.empty()) return evidence;
  const bool retries =
      !scenario.workload->kind->asks_once && scenario.protocol->traits().has_request_ids;
  const Operations early = retries || !scenario.always_checks_recovery
                               ? Operations{}
                               : before_the_faults(run, operations);
  const bool was_flawless = !early.empty() && std::ranges::all_of(early, [](auto* op) {
    return metrics::is_served(*op);
  });
  evidence.violation = retries || was_flawless ? require_responses(run, window, late)
                                               : require_half(run, window, late, early);
  if (!evidence.violation) require_each_kind(run, window, late, evidence);
  if (!evidence.violation && retries) require_each_client(run, window, late, evidence);
  return evidence;
}

std::optional<Violation> find_kind_without_success(const Run& run,
                                                   const std::vector<Operation>& operations) {
  RecoveryWindow whole_run{{}, Time{} - 1_ns, run.world().now()};
  // An overload explains the failures until the servers had to have recovered from it.
  if (!run.extension().overload.empty()) whole_run.from = recovery_window(run).from;
  Operations owed = owed_a_response(run, operations, whole_run);
  // A model or a rising load may be meant to show a collapse, so there one success is enough.
  if (!run.scenario().always_checks_recovery || !run.scenario().workload->rates.empty()) {
    std::stable_partition(owed.begin(), owed.end(),
                          [](const Operation* op) { return !metrics::succeeded(*op); });
  }
  const auto [kind, attempts] = worst_kind(run, owed);
  if (attempts < kEnoughOfOneKind) return std::nullopt;
  return Violation{"progress",
                   run.world().now(),
                   run.world().events(),
                   {},
                   fmt::format("no {} succeeded in the last {} attempts", kind, attempts),
                   fmt::format("no {} succeeds", kind)};
}

CheckOutcome check_recovery(const Run& run, const std::vector<Operation>& operations) {
  const auto because = [](std::string why) {
    return NotChecked{"recovery", "run", std::move(why)};
  };
  const Scenario& scenario = run.scenario();
  if (run.extension().recovered_early && run.world().now() < scenario.clients_stop()) {
    CheckResult check{"recovery", "run", Verdict::kPass, "the run ended once it had recovered", {}};
    require_every_server(run, check);
    return check;
  }
  if (std::string why = why_no_recovery(run); !why.empty()) return because(std::move(why));
  const RecoveryWindow window = recovery_window(run);
  RecoveryEvidence evidence = examine_recovery(run, operations, window);
  CheckResult check{"recovery", "run", Verdict::kPass, note_on_extension(run, window), {}};
  if (evidence.operations < kEnoughOperations && run.extension().recovered_early) {
    evidence = {};
  } else if (evidence.operations < (may_lose_requests(run) ? kEnoughOperations : 1)) {
    return because(fmt::format("the run was too short: {} began {} or more after the last fault",
                               evidence.operations == 0 ? "no operation" : "too few operations",
                               to_text(window.from - window.faults_end)));
  }
  // A rate limit of a built-in model may reject most requests of an undisturbed run, too.
  if (evidence.violation && scenario.workload->kind->asks_once &&
      !scenario.always_checks_recovery) {
    const std::size_t succeeded = successes(owed_a_response(run, operations, window));
    if (2 * succeeded < evidence.operations) {
      const std::size_t usual = undisturbed_successes(run, window);
      if (usual == 0) {
        return because(
            fmt::format("only {} of {} requests succeeded, but no fault caused the failures",
                        succeeded, evidence.operations));
      }
      if (2 * succeeded >= usual) evidence.violation.reset();
    }
  }
  if (evidence.violation) {
    check.verdict = Verdict::kFail;
    check.note.clear();
    check.violations = {std::move(*evidence.violation)};
  } else if (!evidence.doubt.empty() && scenario.always_checks_recovery &&
             run.extension().calm > Duration{} && !run.extension().recovered_early) {
    check.verdict = Verdict::kUnknown;
    check.note = std::move(evidence.doubt);
  }
  require_every_server(run, check);
  return check;
}

}  // namespace seedbed
