// The experiments that need no point.
#include "sim/servers/search/experiments.h"

#include <fmt/ranges.h>

#include "sim/protocol/declared_actions.h"
#include "sim/servers/search/experiment_table.h"
#include "sim/servers/spec/application.h"
#include "sim/servers/spec/commands.h"

namespace seedbed::detail {

namespace {

using enum Experiment::Lane;
using Table = ExperimentTable;

/// Faults that begin at once would always meet the same moment of a client's cycle.
void add_untriggered(Table& t, Experiment::Lane lane, const std::string& target,
                     const std::string& fault, std::vector<Table::Step> steps,
                     Duration outage = {}) {
  steps[0] = Table::when("at: 10ms..300ms", std::move(steps[0]));
  t.add(lane, target, fault, std::move(steps), outage + 150_ms);
}

void add_outage(Table& t, Experiment::Lane lane, const std::string& target, std::string_view fault,
                const std::string& who, Duration length) {
  add_untriggered(t, lane, target, std::string(fault), {Table::step(fault, who, length)}, length);
}

void add_everyday_faults(Table& t, const std::string& target, const std::string& who) {
  add_outage(t, t.scenario.application ? kBasic : kOutage, target, "terminate", who, Table::kBlink);
  add_outage(t, kOutage, target, "stop", who, Table::kBlink);
  add_outage(t, kOutage, target, "reset", who, {});
  add_outage(t, kOutage, target, "drop", who, t.failover);
  add_outage(t, kOutage, target, "pause", who, t.failover * 3);
}

void add_total_failures(Table& t) {
  if (t.scenario.nodes > 1 && !t.may_fail_together()) return;
  for (const char* fault : {"crash", "torn_write"})
    add_untriggered(t, kBasic, "all servers", fault, t.total_failure(fault));
}

void add_deployment(Table& t, const std::string& target, const std::string& who,
                    std::uint32_t count) {
  add_untriggered(t, kOutage, target, "rolling_restart", {Table::step("rolling_restart", who)},
                  (t.boot + 1_s) * count);
}

void add_service_faults(Table& t, const NodeGroup& group) {
  const std::string one = group.count > 1 ? fmt::format("random(1 {})", group.name) : group.name;
  if (group.count > 1) add_deployment(t, group.name, group.name, group.count);
  if (t.scenario.promise.faults == PromisedFaults::kDeployments) {
    if (group.count > 1) add_outage(t, kOutage, group.name, "stop", one, 1_s);
    return;
  }
  // For a single instance, a deployment is a graceful stop that also replaces the container.
  const std::optional<Container>& container = t.scenario.application->find(group.name)->container;
  if (group.count == 1 && container && container->image != Container::kHost) {
    add_deployment(t, group.name, group.name, 1);
    t.rows.back().resembles = "stop";
  }
  add_everyday_faults(t, group.name, one);
  add_outage(t, kOutage, group.name, "crash", one, 1_s);
  if (const Duration length = t.pilot.timeout + 1_s; length > t.failover * 3 / 2) {
    add_untriggered(
        t, length > 6_s ? kLong : kOutage, group.name, "pause beyond the timeouts",
        {{"pause", fmt::format("pause: {}, for: {}ms", one, length.count() / (1_ms).count())}},
        length);
  }
  if (t.scenario.nodes > 1) add_outage(t, kOutage, group.name, "isolate", one, 3_s);
  if (group.count == 1) return;
  // Leases and visibility timeouts last from 10 s to a minute, and then another instance takes
  // over.
  add_untriggered(t, kLong, group.name, "long isolation", {Table::step("isolate", one, 30_s)},
                  30_s);
  add_untriggered(t, kLong, group.name, "long pause",
                  {{"pause", "pause: " + one + ", for: 12s..16s"}}, 14_s);
  add_untriggered(t, kLong, group.name, "very long pause",
                  {{"pause", "pause: " + one + ", for: 32s..70s"}}, 70_s);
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
  const std::string rest = fmt::format("[{}]", fmt::join(others, ", "));
  const Table::Step cut = {"isolate",
                           fmt::format("isolate: {}, for: {}", names(laggard), to_text(lag))};
  const std::string late = fmt::format("at: {}..{}", to_text(lag * 2 / 3), to_text(lag));
  const std::string target = "lagging: " + names(laggard);
  if (t.may_fail_together() && t.scenario.promise.repair.empty()) {
    add_untriggered(t, kBasic, target, "restart of the others",
                    {cut, Table::when(late, Table::step("terminate", rest, Table::kBlink))}, lag);
  }
  for (const std::string& name : actions)
    add_untriggered(t, kOutage, target, name, {cut, Table::when(late, Table::action(name, rest))},
                    lag);
}

void add_cluster_faults(Table& t, const std::vector<std::string>& actions) {
  const Protocol& protocol = *t.scenario.protocol;
  const std::string_view leader = protocol.roles[0].name;
  const bool has_leader = protocol.network_servers->knows_role(t.scenario.parameters, leader);
  const std::string who(has_leader ? leader : "random"),
      target = has_leader ? "the leader" : "any server";
  add_outage(t, kBasic, target, "isolate", who, t.failover * 2);
  add_outage(t, kBasic, target, "crash", who, t.failover);
  add_everyday_faults(t, target, who);
  if (has_leader) add_outage(t, kOutage, "any server", "crash", "random", Table::kBlink);
  add_untriggered(t, kOutage, target, "disk_slow",
                  {{"disk_slow", fmt::format("disk_slow: {}, by: {}, for: {}", who,
                                             Table::around(t.failover), to_text(t.failover * 3))}},
                  t.failover * 3);
  for (const auto& [name, link] : {std::pair{"cannot send", "{{ from: {}, to: all }}"},
                                   {"cannot receive", "{{ from: all, to: {} }}"}}) {
    add_untriggered(t, kOutage, target, name,
                    {Table::step("one_way", fmt::format(fmt::runtime(link), who), t.failover * 3)},
                    t.failover * 3);
  }
  add_untriggered(t, kLong, target, "long isolation", {Table::step("isolate", who, t.failover * 8)},
                  t.failover * 8);
  if (t.scenario.nodes < 3) return;
  add_outage(t, kOutage, "all servers", "partition", "bridge", t.failover * 3);
  for (const NodeId n : {NodeId{1}, NodeId{t.scenario.nodes}}) add_lagging_server(t, n, actions);
}

/// Its transactions, leases and watches stay open while the others get ahead.
void add_slow_client(Table& t) {
  if (!t.scenario.workload || runs_commands(t.scenario.workload)) return;
  add_outage(t, kOutage, "a client", "pause", "c1", t.failover * 3);
  add_untriggered(t, kOutage, "a client", "delay",
                  {{"delay", "delay: 10ms..100ms, on: c1, for: 2s"}}, 2_s);
}

/// Servers flush, compact and expire in a silence, and no later write hides what they lose.
void add_silence(Table& t) {
  if (!t.scenario.workload || runs_commands(t.scenario.workload)) return;
  const bool hits_all = t.scenario.nodes == 1 || t.may_fail_together();
  for (const char* fault : {"crash", "terminate"}) {
    std::vector<Table::Step> steps = hits_all
                                         ? t.total_failure(fault)
                                         : std::vector{Table::step(fault, "random", Table::kBlink)};
    steps[0] = Table::when("at: 100ms..2500ms", std::move(steps[0]));
    steps.insert(steps.begin(), {"pause", "pause: clients, for: 2500ms"});
    add_untriggered(t, kOutage, "idle", fault, std::move(steps), 2500_ms);
  }
}

}  // namespace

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
  add_total_failures(t);
  add_slow_client(t);
  add_silence(t);
  add_point_experiments(t);
  return std::move(t.rows);
}

}  // namespace seedbed::detail
