// The experiments that need no point.
#include "sim/servers/search/experiments.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/list_text.h"
#include "sim/protocol/declared_actions.h"
#include "sim/servers/search/experiment_table.h"
#include "sim/servers/search/point.h"
#include "sim/servers/spec/commands.h"

namespace seedbed::detail {

namespace {

using enum Experiment::Rank;
using Table = ExperimentTable;

void add_untriggered(Table& t, Experiment::Rank rank, const std::string& target,
                     std::string_view fault, std::vector<Table::Step> steps, Duration length = {}) {
  t.rows.push_back(
      {Experiment::Family::kOutage, rank, target, std::string(fault), std::move(steps), length});
}

void add_outage(Table& t, Experiment::Rank rank, const std::string& target, std::string_view fault,
                const std::string& who, Duration length) {
  add_untriggered(t, rank, target, fault, {Table::step(fault, who, length)}, length);
}

/// A service may have no connection at a random moment, so the rows of such points break them.
bool has_network_points(const Table& t, const std::string& service) {
  return t.scenario.application && std::ranges::any_of(t.pilot.points, [&](const Pilot::Point& p) {
           const PointName::Call call = PointName(p.name).call;
           const ServiceSpec* const its = t.scenario.application->of(p.node);
           return p.context == Pilot::Context::kLoad &&
                  its == t.scenario.application->find(service) &&
                  (call == PointName::Call::kReply || call == PointName::Call::kSend);
         });
}

void add_everyday_faults(Table& t, const std::string& target, const std::string& who,
                         Experiment::Rank of_kill = kPromising) {
  add_outage(t, of_kill, target, "terminate", who, Table::kBlink);
  add_outage(t, kPromising, target, "stop", who, Table::kBlink);
  if (!has_network_points(t, target)) {
    add_outage(t, kPromising, target, "reset", who, {});
    add_outage(t, kPromising, target, "drop", who, t.failover);
  }
  add_outage(t, t.scenario.nodes > 1 ? kBasic : kPromising, target, "pause", who, t.failover * 3);
}

void add_total_failures(Table& t) {
  if (t.scenario.nodes > 1 && !t.may_fail_together()) return;
  for (const char* fault : {"crash", "torn_write"})
    add_untriggered(t, kBasic, "all servers", fault, t.total_failure(fault));
  t.rows.back().second_restart = t.total_failure("crash", "it");
}

void add_deployment(Table& t, const std::string& target, const std::string& who,
                    std::uint32_t count) {
  add_untriggered(t, kPromising, target, "rolling_restart", {Table::step("rolling_restart", who)},
                  (t.boot + 1_s) * count);
}

void add_service_faults(Table& t, const NodeGroup& group) {
  const std::string one = Table::one_of(group.name, group.count);
  if (group.count > 1) add_deployment(t, group.name, group.name, group.count);
  if (t.scenario.promise.faults == PromisedFaults::kDeployments) {
    if (group.count > 1) add_outage(t, kPromising, group.name, "stop", one, 1_s);
    return;
  }
  // For a single instance, a deployment is a graceful stop that also replaces the container.
  const ServiceSpec& service = *t.scenario.application->find(group.name);
  if (group.count == 1 && service.container && service.container->image != Container::kHost)
    add_deployment(t, group.name, group.name, 1);
  add_everyday_faults(t, group.name, one, t.is_dependency(service) ? kPromising : kBasic);
  // Its machine stays up, and so refuses connections.
  add_untriggered(t, kBasic, group.name, "outage", {Table::step("stop", one, 4_s)}, 4_s);
  add_outage(t, kPromising, group.name, "crash", one, 1_s);
  const auto add_pause = [&](std::string_view name, Range<Duration> length) {
    add_untriggered(t, kPromising, group.name, name,
                    {Table::step("pause", one).with("for", length)}, length.min);
  };
  if (const Duration length = t.pilot.timeout + 1_s; length > t.failover * 3 / 2)
    add_pause("pause beyond the timeouts", {length, length});
  if (t.scenario.nodes > 1) add_outage(t, kPromising, group.name, "isolate", one, 3_s);
  if (group.count == 1) return;
  // Leases and visibility timeouts last from 10 s to a minute, and then another instance takes
  // over.
  add_untriggered(t, kPromising, group.name, "long isolation", {Table::step("isolate", one, 30_s)},
                  30_s);
  add_pause("long pause", {12_s, 16_s});
  add_pause("very long pause", {32_s, 70_s});
}

/// One server falls far behind. The others then restart, or run an action, and so forget what they
/// would have sent it from memory.
void add_lagging_server(Table& t, NodeId laggard, const std::vector<std::string>& actions) {
  const NodeNames names = t.scenario.node_names();
  const Duration lag = std::max(t.failover * 3, 3_s);
  std::vector<std::string> others;
  for (NodeId n{1}; n.value <= t.scenario.nodes; ++n.value) {
    if (n != laggard) others.push_back(names(n));
  }
  const Table::Step cut = Table::step("isolate", names(laggard)).with("for", lag);
  const Range<Duration> late = {lag * 2 / 3, lag};
  const std::string target = "lagging: " + names(laggard);
  if (t.may_overlap_faults()) {
    add_untriggered(t, kBasic, target, "restart of the others",
                    {cut, Table::step("terminate", others, Table::kBlink).at(late)}, lag);
  }
  for (const std::string& name : actions)
    add_untriggered(t, kPromising, target, name, {cut, Table::action(name, others).at(late)}, lag);
}

void add_cluster_faults(Table& t, const std::vector<std::string>& actions) {
  const Protocol& protocol = *t.scenario.protocol;
  const std::string_view leader = protocol.roles[0].name;
  const bool has_leader = protocol.network_servers->knows_role(t.scenario.parameters, leader);
  const std::string who(has_leader ? leader : "random"),
      target = has_leader ? "the leader" : "any server";
  const Duration length = t.failover * 3;
  const auto add = [&](std::string_view name, const Table::Step& step) {
    add_untriggered(t, kPromising, target, name, {step}, length);
  };
  add_outage(t, kBasic, target, "isolate", who, t.failover * 2);
  add_outage(t, kBasic, target, "crash", who, t.failover);
  add_everyday_faults(t, target, who);
  if (has_leader) add_outage(t, kPromising, "any server", "crash", "random", Table::kBlink);
  add("disk_slow", Table::step("disk_slow", who, length).with("by", Table::around(t.failover)));
  add("cannot send", Table::step("one_way", Table::Step::Field::link(who, "all"), length));
  add("cannot receive", Table::step("one_way", Table::Step::Field::link("all", who), length));
  add_untriggered(t, kPromising, target, "long isolation",
                  {Table::step("isolate", who, t.failover * 8)}, t.failover * 8);
  if (t.scenario.nodes < 3) return;
  add_outage(t, kPromising, "all servers", "partition", "bridge", length);
  for (const NodeId n : {NodeId{1}, NodeId{t.scenario.nodes}}) add_lagging_server(t, n, actions);
}

/// Its transactions, leases and watches stay open while the others get ahead.
void add_slow_client(Table& t) {
  if (!t.scenario.workload || runs_commands(t.scenario.workload)) return;
  add_outage(t, kPromising, "a client", "pause", "c1", t.failover * 3);
  add_untriggered(t, kPromising, "a client", "delay",
                  {Table::step("delay", Range<Duration>{10_ms, 100_ms}, 2_s).with("on", "c1")},
                  2_s);
}

/// The steps of the widest failure that the system promises to survive, after this time.
std::vector<Table::Step> widest_failure(const Table& t, const char* fault, Range<Duration> delay) {
  std::vector<Table::Step> steps = t.total_failure(fault);
  if (t.scenario.nodes > 1 && !t.may_fail_together())
    steps = {Table::step(fault, "random", Table::kBlink)};
  steps[0] = steps[0].at(delay);
  return steps;
}

/// Servers flush, compact and expire in a silence, and no later write hides what they lose.
void add_silence(Table& t) {
  if (!t.scenario.workload || runs_commands(t.scenario.workload)) return;
  for (const char* fault : {"crash", "terminate"}) {
    std::vector<Table::Step> steps = widest_failure(t, fault, {100_ms, 2500_ms});
    steps.insert(steps.begin(), Table::step("pause", "clients").with("for", 2500_ms));
    add_untriggered(t, kPromising, "idle", fault, std::move(steps));
  }
}

/// An audit of the pilot run has failed. This control does what that run did, but has no earlier
/// audit that could be to blame.
void add_control_of_pilot(Table& t, const std::vector<std::string>& actions) {
  std::vector<Table::Step> steps;
  steps.reserve(actions.size());
  for (const std::string& name : actions) steps.push_back(Table::action(name, "all").at(2_s));
  std::ranges::copy(widest_failure(t, "crash", {2_s, 2_s}), std::back_inserter(steps));
  steps[0] = steps[0].at(t.pilot.load);
  // The load goes on until the last step.
  steps.push_back(Table::step("pause", "it").with("for", 1_ms).at(t.boot + 6_s));
  add_untriggered(t, Experiment::Rank::kSuspect, "as in the pilot run", "crash", std::move(steps),
                  t.pilot.load + 6_s);
}

/// A recent fault excuses any error, so this comes first in its boot.
void add_plain_load(Table& t) {
  if (!runs_commands(t.scenario.workload)) return;
  t.rows.push_back({Experiment::Family::kFirstUse,
                    kBasic,
                    "after load without faults",
                    "pause",
                    {Table::end_of_load(15_s)},
                    4_s});
}

bool is_stock_server(const ServiceSpec& service) {
  if (!service.container) return !service.like.empty();
  std::string_view image = service.container->image;
  image.remove_prefix(image.rfind('/') + 1);
  return !service.like.empty() ||
         list_contains(
             "etcd, mariadb, memcached, mongo, mysql, nats, postgres, rabbitmq, redis, valkey",
             image.substr(0, image.find_first_of(":@")));
}

}  // namespace

bool ExperimentTable::is_dependency(const ServiceSpec& service) const {
  return !service.like.empty() ||
         (is_stock_server(service) &&
          !std::ranges::all_of(scenario.application->services, is_stock_server));
}

std::vector<Experiment> experiments_of(const Scenario& scenario, const Pilot& pilot) {
  Table t(scenario, pilot);
  std::vector<std::string> actions =
      action_names(scenario.protocol->parameters, scenario.parameters);
  std::erase(actions, scenario.promise.repair);
  const bool only_deploys = scenario.promise.faults == PromisedFaults::kDeployments;
  if (scenario.application) {
    for (const NodeGroup& group : scenario.groups) add_service_faults(t, group);
  } else if (scenario.nodes > 1) {
    add_deployment(t, "all servers", "all", scenario.nodes);
    if (!only_deploys) add_cluster_faults(t, actions);
  } else if (!only_deploys) {
    add_everyday_faults(t, "the server", "all");
  }
  if (only_deploys) return std::move(t.rows);
  if (!pilot.audit_failure.empty()) add_control_of_pilot(t, actions);
  add_total_failures(t);
  add_plain_load(t);
  add_slow_client(t);
  add_silence(t);
  // Rotations and checkpoints need more load than the pilot run has seen.
  const Duration load = std::clamp(scenario.duration, 10_s, 120_s);
  add_untriggered(t, kPromising, "after a long load", "terminate",
                  widest_failure(t, "terminate", Table::around(load)), load / 2);
  add_point_experiments(t);
  add_time_experiments(t);
  add_slow_starts(t);
  add_repeated_requests(t);
  add_interleavings(t);
  add_thread_switches(t);
  add_promise_experiments(t);
  return std::move(t.rows);
}

std::string omitted_experiments(const Scenario& scenario, const Pilot& pilot) {
  Table t(scenario, pilot);
  if (scenario.promise.faults == PromisedFaults::kDeployments)
    return "all but graceful restarts (they need `promise.faults: minority` or `all`)\n";
  std::string lines;
  if (scenario.nodes > 1 && !t.may_fail_together())
    lines += "failures of several servers at once (they need `promise.faults: all`)\n";
  else if (!t.may_overlap_faults())
    lines += "faults during a recovery (`promise.repair` rules them out)\n";
  if (t.is_cluster() && !t.may_damage_files() && t.may_fail_together())
    lines += "damaged files (they need `nodes: 3` and `promise.survives: 1`)\n";
  add_time_experiments(t);
  add_repeated_requests(t);
  add_interleavings(t);
  for (const std::string& omission : t.omissions) lines += omission + '\n';
  return lines;
}

bool has_any_fault(const Scenario& scenario, std::span<const ExperimentStep> steps,
                   std::span<const std::string> faults) {
  // The rolling restart of a single instance is a graceful stop.
  const auto stops_a_service = [&](const ExperimentStep& step) {
    const YamlNode* const who = step.node().find("rolling_restart");
    return who != nullptr && std::ranges::any_of(scenario.groups, [&](const NodeGroup& group) {
             return group.name == who->text && group.count == 1;
           });
  };
  return std::ranges::any_of(faults, [&](const std::string& fault) {
    return std::ranges::any_of(steps, [&](const ExperimentStep& step) {
      if (step.has(kSlowStartKey)) return list_contains("stall, with.slow_start", fault);
      return step.has(fault) || (fault == "stop" && stops_a_service(step));
    });
  });
}

}  // namespace seedbed::detail
