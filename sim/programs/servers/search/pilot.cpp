#include "sim/programs/servers/search/pilot.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <sstream>
#include <utility>

#include "sim/programs/nodes/log.h"
#include "sim/programs/servers/audit/control_runs.h"
#include "sim/programs/servers/audit/episode_audits.h"
#include "sim/programs/servers/audit/phases.h"
#include "sim/programs/servers/checks/audited.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/search/catch_up.h"
#include "sim/programs/servers/search/conflicts.h"
#include "sim/programs/servers/search/experiment_table.h"
#include "sim/programs/servers/search/point_counter.h"
#include "sim/programs/servers/search/variable_words.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/protocol/declared_actions.h"
#include "sim/run/figures/figures.h"

namespace seedbed::servers {

namespace {

constexpr Duration kLoadTime = 4_s, kLongestWait = 12_s;
/// In a recording, these stand where the line of a point has its context.
constexpr int kLineOfOrder = 100, kLineOfThreads = 101, kLineOfFailure = 102, kLineOfVariable = 103;
constexpr std::pair<int, std::optional<Duration> Pilot::*> kLinesOfLengths[] = {
    {104, &Pilot::addition}, {105, &Pilot::removal}, {106, &Pilot::upgrade}};

/// Returns how long it takes until the condition holds, or zero if it does not within the limit.
Duration time_until(Run& run, const auto& holds, Duration limit = kLongestWait) {
  constexpr Duration kStep = 10_ms;  // A longer one would add ordinary requests to a recovery.
  const Time start = run.world().now();
  for (Duration waited = kStep; waited <= limit && run.to(start + waited); waited += kStep) {
    if (holds()) return waited;
  }
  return {};
}

/// A first boot may outlast the warm-up, and no fault begins before the set-up is over.
/// The calls of the set-up are not those of the boot, although they may follow each start.
void await_faults(Run& run, PointCounter& counter) {
  const ServerJournal& journal = run.world().history().shared<ServerJournal>();
  while (journal.phases.phase < Phase::kFaults && run.step())
    counter.counts_requests = journal.phases.phase != Phase::kSetUp;
}

/// A cluster may need longer than the warm-up to elect its first leader.
void await_service(Run& run) {
  if (runs_commands(run.scenario().workload)) return;
  time_until(run, [&] { return run.world().history().count(Completion::kOk) > 0; });
}

/// Crashes the leader, or else the first server, and returns the fault's record.
std::optional<std::size_t> crash_one(Run& run) {
  Fault crash;
  crash.info = &faults::kCrash;
  crash.who.kind = Selector::Kind::kRole;
  crash.who.role = run.scenario().protocol->roles[0].name;
  if (const auto record = run.begin_fault(crash)) return record;
  crash.who = Selector::of({NodeId{1}});
  return run.begin_fault(crash);
}

void start_action(Run& run, const std::string& name) {
  Fault action = {.info = &kRunAction};
  action.own.edit(&ActionOptions::name) = name;
  run.begin_fault(action);
}

/// Runs until the action has ended and its effects have ceased. Returns false if the run is over.
bool try_action(Run& run, const std::string& name, const PointCounter& counter, Pilot& pilot) {
  constexpr Duration kQuiet = 500_ms;
  start_action(run, name);
  const Time began = run.world().now();
  Time busy_at = began;
  time_until(run, [&] {
    if (server_journal(run.world()).tests.actions[name].last_end.empty())
      busy_at = run.world().now();
    return run.world().now() >= std::max(busy_at, counter.last_unusual()) + kQuiet;
  });
  // No fault strikes in this context, so the point only tells how long the command has taken.
  pilot.points.push_back(
      {Pilot::Context::kBoot, name, "log exit", {1}, 1, busy_at - began + 10_ms});
  return !run.over();
}

/// Services need not replace each other, so there is no failover to measure.
void measure_restart_of_services(Run& run, Pilot& pilot, PointCounter& counter) {
  counter.begin(Pilot::Context::kRecovery, run.world().now());
  Fault crash;
  crash.info = &faults::kCrash;
  const std::optional<std::size_t> record = run.begin_fault(crash);
  if (!record) return;
  run.end_fault(*record);
  const std::vector<NodeId> all = run.chaos().records()[*record].on;
  pilot.boot = time_until(run, [&] {
    return std::ranges::all_of(all, [&](NodeId n) { return is_available(run.world(), n); });
  });
  counter.counts_others = false;  // A service may defer a call until its first request.
  const auto successes = [&] { return run.world().history().count(Completion::kOk); };
  time_until(run, [&, before = successes()] { return successes() > before; });
}

void measure_outage(Run& run, Pilot& pilot, PointCounter& counter) {
  if (is_application(run.scenario())) return measure_restart_of_services(run, pilot, counter);
  const Time crashed = run.world().now();
  const std::optional<std::size_t> record = crash_one(run);
  if (!record) return;
  const NodeId victim = run.chaos().records()[*record].on.front();
  counter.begin(Pilot::Context::kRecovery, crashed, "", victim);
  if (run.scenario().nodes > 1) {
    pilot.failover = time_until(run, [&] {
      return std::ranges::any_of(run.world().history().operations(), [&](const Operation& op) {
        return op.invoked_at > crashed && op.completion == Completion::kOk && op.function != "read";
      });
    });
  }
  if (run.over()) return;
  run.end_fault(*record);
  const Time restarted = run.world().now();
  counter.begin(Pilot::Context::kRecovery, restarted, "", victim);
  pilot.boot = time_until(
      run, [&] { return server_journal(run.world()).of(victim).last_served > restarted; });
}

/// Adds the spare and removes it again. Without one, the last member leaves and returns.
void measure_member_changes(Run& run, Pilot& pilot) {
  const Scenario& s = run.scenario();
  const auto with = bind_parameters<Parameters>(s.parameters);
  const bool adds_first = with.add_member && s.spares > 0;
  if (!adds_first && s.nodes == 1) return;
  for (const bool adds : {adds_first, !adds_first}) {
    if (run.over() || !(adds ? with.add_member : with.remove_member)) return;
    const auto length = measure_change(run, {s.nodes + (adds_first ? 1 : 0)}, adds);
    if (!length) return;
    (adds ? pilot.addition : pilot.removal) = length;
  }
}

void measure_upgrade(Run& run, Pilot& pilot) {
  const std::optional<std::size_t> record = run.begin_fault({.info = &kUpgrade});
  if (!record) return;
  const auto fault = [&] { return run.chaos().records()[*record]; };
  const Duration length = time_until(run, [&] { return fault().until; }, kLongestMeasurement);
  if (length > Duration{}) pilot.upgrade = length / std::ssize(fault().on);
}

/// An expired token matters only to a caller that sends one.
void add_likely_errors(const Run& run, Pilot& pilot) {
  std::map<std::pair<std::string, std::string>, std::string> errors;
  const auto traffic = server_journal(run.world()).shared_traffic;
  for (const traffic::Exchange& e : traffic->exchanges()) {
    std::string& error = errors[{e.route, service_at(run, e.callee)}];
    if (e.protocol == traffic::PostgresDecoder::kName) error = "40001";
    if (e.protocol == traffic::MysqlDecoder::kName) error = traffic::MysqlDecoder::kDeadlock;
    if (e.protocol == traffic::SmtpDecoder::kName) error = "451";
    if (e.protocol == traffic::RedisDecoder::kName) error = "OOM";
    if (e.has_credentials) error = "401";
  }
  for (Pilot::Point& point : pilot.points) {
    const PointName name(point.name);
    if (name.call == PointName::Call::kRequest) point.error = errors[{name.subject, name.callee}];
  }
}

/// A user's final command may destroy what it examines, so this tries it twice, with load between.
bool is_audit_repeatable(Run& run, Pilot& pilot) {
  std::string& failure = pilot.audit_failure;
  const ServerJournal& journal = run.world().history().shared<ServerJournal>();
  if (!journal.is_audit_repeatable || !can_repeat_workload(run.scenario())) return false;
  if (journal.is_audit_harmless) return true;
  const std::shared_ptr<const TestSuite> suite = run.scenario().workload->suite;
  if (!suite || !suite->has_own_final_command()) return true;
  if (suite->templates.size() > 1) return false;  // This run has only one of them.
  for (const auto& [load, which] : {std::pair{1_s, "first"}, {2_s, "second"}}) {
    const bool can_audit =
        !run.over() && (journal.phases.phase == Phase::kFaults || !has_open_phase(run));
    if (can_audit) {
      move_end_of_faults(run, run.world().now() + load);
      while (has_open_phase(run) && run.step()) continue;
    }
    const Result result = judge(run);
    if (can_audit && verdict_of_audit(result.checks) == Verdict::kPass) continue;
    failure = fmt::format("the {} audit did not pass", which);
    if (result.first_violation)
      failure += fmt::format(" because `{}` failed", result.first_violation->check);
    if (verdict_of_audit(result.checks) == Verdict::kFail && std::string_view(which) == "first")
      pilot.failed_check = nodes::printable(result.first_violation.value().check, 200);
    std::ranges::replace(failure, '\n', ' ');
    return false;
  }
  return true;
}

/// Records the servers with another seed, but only until it has seen all words of their files that
/// are long enough to be random.
std::set<std::string> calls_with_other_seed(const Scenario& scenario, const Pilot& first) try {
  using enum Pilot::Context;
  constexpr std::size_t kShortestRandomWord = 6;  // That of mkstemp.
  std::map<std::pair<Pilot::Context, std::string>, std::set<std::string>> words;
  for (const Pilot::Point& p : first.points) {
    const PointName name(p.name);
    if (p.context == kBoot || !name.is_on_disk() ||
        ExperimentTable(scenario, first).is_dependency(p.node))
      continue;
    for (const std::string& word : tokens_of(name.subject)) {
      if (word.size() >= kShortestRandomWord)
        words[{std::max(p.context, kLoad), p.action}].insert(word);
    }
  }
  if (words.empty()) return {};
  Pilot second;
  PointCounter counter(second);
  const auto other = std::make_shared<Scenario>(scenario);
  ++other->world.seed;
  Run run(other);
  run.observers().add(counter);
  await_faults(run, counter);
  for (auto& [stage, unseen] : words) {
    const auto has_seen_all = [&, &left = unseen] {
      for (const std::string& call : counter.calls)
        std::erase_if(left, [&](const std::string& word) { return call.contains(word); });
      return left.empty() || run.over();
    };
    if (has_seen_all()) continue;
    await_service(run);
    if (stage.first == kAction && !run.over()) start_action(run, stage.second);
    if (stage.first == kRecovery && !run.over()) measure_outage(run, second, counter);
    else time_until(run, has_seen_all, kLoadTime);
  }
  return counter.calls;
} catch (const std::exception&) {
  return {};  // An experiment will meet this failure too, and can report it.
}

/// Each random name occurs only briefly, so none of them is taken for a first use if another
/// recurs.
void merge_variable_points(Pilot& pilot) {
  using enum Pilot::Context;
  for (Pilot::Point point : std::exchange(pilot.points, {})) {
    point.name = generalized(point.name, pilot.variable_parts);
    const auto same = std::ranges::find_if(pilot.points, [&](const Pilot::Point& p) {
      const auto [a, b] = std::minmax(p.context, point.context);
      return p.name == point.name && p.action == point.action &&
             (a == b || (a == kFirstUse && b == kLoad));
    });
    if (same == pilot.points.end()) {
      pilot.points.push_back(std::move(point));
      continue;
    }
    same->context = std::max(same->context, point.context), same->count += point.count;
    same->last = std::max(same->last, point.last);
    same->has_successor &= point.has_successor, same->is_synced &= point.is_synced;
  }
}

}  // namespace

bool is_application(const Scenario& scenario) {
  return scenario.application || runs_commands(scenario.workload);
}

std::shared_ptr<const Scenario> pilot_scenario(const Scenario& scenario) {
  if (!scenario.workload) return nullptr;
  auto pilot = std::make_shared<Scenario>(scenario);
  pilot->world.seed = 1;
  pilot->chaos.clear();
  pilot->triggers.clear();
  pilot->watches_points = true;
  const auto actions =
      std::ssize(detail::action_names(scenario.protocol->parameters, scenario.parameters));
  pilot->duration = kLoadTime + kLongestWait * (actions + 3) +
                    (scenario.application ? scenario.duration : clients_start(scenario) - Time{});
  const auto with = bind_parameters<Parameters>(scenario.parameters);
  if (with.changes_members() || with.upgrade) pilot->duration += kLongestMeasurement * 3;
  return pilot;
}

Pilot run_pilot(Run& run, const std::function<void(std::string_view)>& on_stage) {
  Pilot pilot;
  const Scenario& scenario = *run.as_written();
  const std::vector<std::string> actions =
      detail::action_names(scenario.protocol->parameters, scenario.parameters);
  PointCounter counter(pilot);
  run.observers().add(counter);
  on_stage("the boot");
  await_faults(run, counter);
  on_stage("the load");
  const Time began = run.world().now();
  counter.begin(Pilot::Context::kLoad, began);
  await_service(run);
  bool goes_on = run.to(run.world().now() + kLoadTime);
  pilot.load = run.world().now() - began;
  std::erase_if(counter.changes, [&](const Pilot::Change& change) {
    return ExperimentTable(scenario, pilot).is_dependency(change.node);
  });
  pilot.orders = races::orders_to_try(run, counter.changes);
  // A database's longest waits are those of its housekeeping.
  const ServerJournal journal = server_journal(run.world());
  for (NodeId n{1}; n.value <= scenario.nodes; ++n.value) {
    if (journal.of(n).has_threads) pilot.threaded.push_back(n);
    if (!scenario.application || scenario.application->of(n)->like.empty())
      pilot.timeout = std::max(pilot.timeout, journal.of(n).longest_timeout);
  }
  for (const std::string& name : actions) {
    if (name == scenario.promise.repair) continue;
    on_stage("the action " + name);
    counter.begin(Pilot::Context::kAction, run.world().now(), name);
    goes_on = goes_on && try_action(run, name, counter, pilot);
  }
  on_stage("a crash and the recovery");
  if (goes_on) measure_outage(run, pilot, counter);
  run.observe(nullptr);
  counter.begin({}, {});
  add_likely_errors(run, pilot);
  const auto with = bind_parameters<Parameters>(scenario.parameters);
  if (with.changes_members() || with.upgrade) on_stage("the operations on the cluster");
  measure_member_changes(run, pilot);
  if (with.upgrade && !run.over()) measure_upgrade(run, pilot);
  pilot.is_audit_repeatable = is_audit_repeatable(run, pilot);
  pilot.catches_up = runs_commands(scenario.workload) && catches_up_on_timers(run.world());
  on_stage("the names of files with another seed");
  pilot.variable_parts = variable_parts(counter.calls, calls_with_other_seed(scenario, pilot));
  merge_variable_points(pilot);
  for (Pilot::Order& order : pilot.orders) {
    if (races::is_file_operation(order.call))
      order.call = generalized(order.call, pilot.variable_parts);
  }
  return pilot;
}

std::string encode_pilot(const Pilot& pilot) {
  std::string bytes =
      fmt::format("{} {} {} {} {:d}{} {:d}{}\n", pilot.load.count(), pilot.failover.count(),
                  pilot.boot.count(), pilot.timeout.count(), pilot.has_datagrams,
                  pilot.catches_up ? "~" : "", pilot.is_audit_repeatable, pilot.audit_failure);
  for (const Pilot::Point& p : pilot.points) {
    bytes += fmt::format(
        "{} {} {} {} {}{}{}{}:{}\n", static_cast<int>(p.context), p.node.value, p.count,
        p.last.count(), p.longest_gap.count(), p.error.empty() ? "" : '=' + p.error + '=',
        " sdb"[(p.has_successor ? 1 : 0) + (p.is_synced ? 2 : 0)], p.action, p.name);
  }
  for (const Pilot::Order& o : pilot.orders) {
    bytes += fmt::format("{} {} {} {} {}\t{}\t{}\t{}\n", kLineOfOrder, static_cast<int>(o.chance),
                         o.nth, o.within.count(), o.first, o.second, o.call, o.callee);
  }
  for (const NodeId n : pilot.threaded) bytes += fmt::format("{} {}\n", kLineOfThreads, n.value);
  for (const std::string& part : pilot.variable_parts)
    bytes += fmt::format("{} {}\n", kLineOfVariable, part);
  for (const auto& [line, length] : kLinesOfLengths) {
    if (pilot.*length) bytes += fmt::format("{} {}\n", line, (pilot.*length)->count());
  }
  if (!pilot.failed_check.empty())
    bytes += fmt::format("{} {}\n", kLineOfFailure, pilot.failed_check);
  return bytes;
}

Pilot decode_pilot(const std::string& bytes) {
  std::istringstream in(bytes);
  const auto number = [&] {
    std::int64_t value = 0;
    in >> value;
    return value;
  };
  Pilot pilot = {Duration(number()), Duration(number()), Duration(number()),
                 Duration(number()), number() != 0,      {}};
  if (in.peek() == '!') in.ignore();  // A stored recording may have this unused flag.
  pilot.catches_up = in.peek() == '~' && in.ignore();
  pilot.is_audit_repeatable = in.peek() == ' ' && number() != 0;  // Older recordings lack it.
  std::getline(in, pilot.audit_failure);
  for (std::int64_t context = number(); in; context = number()) {
    if (context == kLineOfFailure) {
      std::getline(in.ignore(), pilot.failed_check);
      continue;
    }
    if (std::string part; context == kLineOfVariable && std::getline(in.ignore(), part)) {
      pilot.variable_parts.insert(part);
      continue;
    }
    const auto is_its = [&](const auto& entry) { return entry.first == context; };
    if (const auto* const length = std::ranges::find_if(kLinesOfLengths, is_its);
        length != std::end(kLinesOfLengths)) {
      pilot.*length->second = Duration(number());
      continue;
    }
    if (context == kLineOfThreads) {
      in >> pilot.threaded.emplace_back().value;
      continue;
    }
    if (context == kLineOfOrder) {
      Pilot::Order& o = pilot.orders.emplace_back();
      o.chance = static_cast<Pilot::Order::Chance>(number());
      in >> o.nth;
      o.within = Duration(number());
      in.ignore();
      for (std::string* text : {&o.first, &o.second, &o.call}) std::getline(in, *text, '\t');
      std::getline(in, o.callee);
      continue;
    }
    Pilot::Point& p = pilot.points.emplace_back();
    p.context = static_cast<Pilot::Context>(context);
    in >> p.node.value >> p.count;
    p.last = Duration(number());
    p.longest_gap = Duration(number());
    if (in.peek() == '=') std::getline(in.ignore(), p.error, '=');
    const int flags = in.get();
    p.has_successor = flags == 's' || flags == 'b';
    p.is_synced = flags == 'd' || flags == 'b';
    std::getline(std::getline(in, p.action, ':'), p.name);
  }
  return pilot;
}

}  // namespace seedbed::servers
