// The experiments that need no point.
#include "sim/programs/servers/search/experiments.h"

#include "sim/base/list_text.h"
#include "sim/programs/servers/node/point.h"
#include "sim/programs/servers/search/experiment_table.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/protocol/declared_actions.h"

namespace seedbed::servers {

namespace {

using Table = ExperimentTable;

Experiment& add_untriggered(Table& t, const std::string& target, std::string_view fault,
                            std::vector<Table::Step> steps) {
  return t.rows.emplace_back(
      Experiment{Table::List::kOutages, target, std::string(fault), std::move(steps)});
}

Experiment& add_outage(Table& t, const std::string& target, std::string_view fault,
                       const std::string& who, Duration length) {
  return add_untriggered(t, target, fault, {Table::step(fault, who, length)});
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
                         bool is_kill_severe = false) {
  add_outage(t, target, "sigkill", who, Table::kBlink).is_severe = is_kill_severe;
  add_outage(t, target, "sigterm", who, Table::kBlink);
  if (!has_network_points(t, target)) {
    add_outage(t, target, "reset", who, {});
    add_outage(t, target, "drop", who, t.failover);
  }
  add_outage(t, target, "pause", who, t.failover * 3).is_severe = t.scenario.nodes > 1;
}

void add_service_faults(Table& t, const NodeGroup& group) {
  const std::string one = Table::one_of(group.name, group.count);
  const auto add = [&](std::string_view name, const char* fault, Range<Duration> length) {
    add_untriggered(t, group.name, name, {Table::step(fault, one).with("for", length)});
  };
  // For a single instance, a deployment is a graceful stop that also replaces the container.
  const ServiceSpec& service = *t.scenario.application->find(group.name);
  if (group.count > 1 || (service.container && service.container->image != Container::kHost))
    add_outage(t, group.name, "rolling_restart", group.name, {});
  add_everyday_faults(t, group.name, one, !t.is_dependency(service));
  add("outage", "sigterm", {2_s, 6_s});  // Its machine stays up, and so refuses connections.
  t.rows.back().is_severe = true;
  add_outage(t, group.name, "crash", one, 1_s);
  if (const Duration length = t.pilot.timeout + 1_s; length > t.failover * 3 / 2)
    add("pause beyond the timeouts", "pause", {length, length});
  if (t.scenario.nodes > 1) add_outage(t, group.name, "isolate", one, 3_s);
  if (group.count == 1) return;
  // Leases and visibility timeouts last from 10 s to a minute, and then another instance takes
  // over.
  add("long isolation", "isolate", {15_s, 45_s});
  add("long pause", "pause", {12_s, 16_s});
  add("very long pause", "pause", {32_s, 70_s});
}

/// One server falls far behind. The others then restart, or run an action, and so forget what they
/// would have sent it from memory.
void add_lagging_server(Table& t, NodeId laggard) {
  const NodeNames names = t.scenario.node_names();
  const Duration lag = std::max(t.failover * 3, 3_s);
  std::vector<std::string> others;
  for (NodeId n{1}; n.value <= t.scenario.nodes; ++n.value) {
    if (n != laggard) others.push_back(names(n));
  }
  const Table::Step cut = Table::step("isolate", names(laggard)).with("for", lag);
  const auto add = [&](std::string_view name, const Table::Step& step) {
    const Range<Duration> late = {lag * 2 / 3, lag};
    add_untriggered(t, "lagging: " + names(laggard), name, {cut, step.at(late)});
  };
  add("restart of the others", Table::step("sigkill", others, Table::kBlink));
  t.rows.back().is_severe = true;
  for (const auto& [name, length] : t.actions()) add(name, Table::action(name, others));
}

void add_cluster_faults(Table& t) {
  const std::string who = t.leader();
  const bool has_leader = who != "random";
  const std::string target = has_leader ? "the leader" : "any server";
  const Duration length = t.failover * 3;
  const auto add = [&](std::string_view name, const Table::Step& step) {
    add_untriggered(t, target, name, {step});
  };
  add_outage(t, "all servers", "rolling_restart", "all", {});
  add_outage(t, target, "isolate", who, t.failover * 2).is_severe = true;
  add_outage(t, target, "crash", who, t.failover).is_severe = true;
  add_everyday_faults(t, target, who);
  if (has_leader) add_outage(t, "any server", "crash", "random", Table::kBlink);
  add("disk_slow", Table::step("disk_slow", who, length).with("by", Table::around(t.failover)));
  add("cannot send", Table::step("one_way", Table::Step::Field::link(who, "all"), length));
  add("cannot receive", Table::step("one_way", Table::Step::Field::link("all", who), length));
  add("long isolation", Table::step("isolate", who, t.failover * 8));
  if (t.scenario.nodes < 3) return;
  add_outage(t, "all servers", "partition", "bridge", length);
  const Table::Step walk =
      Table::Step("walk", "all").with("steps", "10").with("within", t.failover * 8);
  t.rows.push_back({Table::List::kWalks, "all servers", "walk", {walk}});
  t.rows.push_back(
      {Table::List::kWalks, "all servers", "walk with restarts", {walk.with("restarts", "40")}});
  for (const NodeId n : {NodeId{1}, NodeId{t.scenario.nodes}}) add_lagging_server(t, n);
}

/// Its transactions, leases and watches stay open while the others get ahead.
void add_slow_client(Table& t) {
  add_outage(t, "a client", "pause", "c1", t.failover * 3);
  add_untriggered(t, "a client", "delay",
                  {Table::step("delay", Range<Duration>{10_ms, 100_ms}, 2_s).with("on", "c1")});
}

/// Returns these steps, and after a delay the widest failure that the system promises to survive.
std::vector<Table::Step> widest_failure(const Table& t, const char* fault, Range<Duration> delay,
                                        const std::vector<Table::Step>& before = {}) {
  std::vector<Table::Step> steps = t.total_failure(fault);
  if (!t.is_promised(steps)) steps = {Table::step(fault, "random", Table::kBlink)};
  steps[0] = steps[0].at(delay);
  steps.insert(steps.begin(), before.begin(), before.end());
  return steps;
}

void add_total_failures(Table& t) {
  add_untriggered(t, "all servers", "crash", t.total_failure("crash")).is_severe = true;
  // Only then can all members lose the files of their first boot together.
  if (t.is_cluster()) t.rows.back().place = Experiment::Place::kFirst;
  add_untriggered(t, "all servers", "torn_write", t.total_failure("torn_write")).is_severe = true;
  t.rows.back().second_restart = t.total_failure("crash", "it");
  for (const auto& [name, length] : t.actions()) {
    for (const char* fault : {"sigkill", "crash"}) {
      add_untriggered(t, "the end of " + name, fault,
                      widest_failure(t, fault, length, {Table::action(name, "all")}));
    }
    t.rows.back().is_required = true;  // Each action must succeed in some run.
  }
  // Rotations and checkpoints need more load than the pilot run has seen.
  const Range<Duration> load = Table::around(std::clamp(t.scenario.duration, 10_s, 120_s));
  add_untriggered(t, "after a long load", "sigkill", widest_failure(t, "sigkill", load)).place =
      Experiment::Place::kLate;
}

/// An audit of the pilot run has failed. This control does what that run did, but has no earlier
/// audit that could be to blame.
void add_control_of_pilot(Table& t) {
  std::vector<Table::Step> steps;
  for (const auto& [name, length] : t.actions())
    steps.push_back(Table::action(name, "all").at(2_s));
  steps = widest_failure(t, "crash", {2_s, 2_s}, steps);
  steps[0] = steps[0].at(t.pilot.load);
  steps.push_back(Table::end_of_load(t.boot + 6_s));
  add_untriggered(t, "as in the pilot run", "crash", std::move(steps)).is_required = true;
}

/// A recent fault excuses any error, so this comes first in its boot.
void add_plain_load(Table& t) {
  t.rows.push_back({Table::List::kMainPath,
                    "after load without faults",
                    "pause",
                    {Table::end_of_load(15_s)},
                    Experiment::Place::kFirst});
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

std::string ExperimentTable::role_or_random(std::string_view role) const {
  const bool is_known = scenario.protocol->network_servers->knows_role(scenario.parameters, role);
  return std::string(is_known ? role : "random");
}

std::vector<std::pair<std::string, Range<Duration>>> ExperimentTable::actions() const {
  std::vector<std::pair<std::string, Range<Duration>>> all;
  for (const std::string& name :
       detail::action_names(scenario.protocol->parameters, scenario.parameters)) {
    Duration length = 50_ms;
    for (const Pilot::Point& point : pilot.points) {
      if (point.action == name) length = std::max(length, point.last);
    }
    if (name != scenario.promise.repair) all.push_back({name, {length, length * 3 / 2 + 200_ms}});
  }
  return all;
}

std::vector<Experiment> experiments_of(const Scenario& scenario, const Pilot& pilot,
                                       std::set<std::string>* omissions) {
  Table t(scenario, pilot);
  if (scenario.application) {
    for (const NodeGroup& group : scenario.groups) add_service_faults(t, group);
  } else if (scenario.nodes > 1) {
    add_cluster_faults(t);
  } else {
    add_everyday_faults(t, "the server", "all");
  }
  if (!pilot.audit_failure.empty()) add_control_of_pilot(t);
  add_total_failures(t);
  if (runs_commands(scenario.workload)) add_plain_load(t);
  else if (scenario.workload) add_slow_client(t);
  add_point_experiments(t);
  add_time_experiments(t);
  add_slow_starts(t);
  add_repeated_requests(t);
  add_interleavings(t);
  add_thread_switches(t);
  add_member_experiments(t);
  add_promise_experiments(t);
  if (omissions != nullptr) omissions->merge(t.omissions);
  return std::move(t.rows);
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
      if (step.has("restarts") && fault == "sigkill") return true;
      return step.has(fault) || (fault == "sigterm" && stops_a_service(step));
    });
  });
}

}  // namespace seedbed::servers
