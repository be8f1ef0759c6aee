#include "sim/run/nodes.h"

#include <algorithm>

#include "sim/run/design_nodes.h"
#include "sim/run/extension.h"
#include "sim/run/final_read_pace.h"
#include "sim/run/run.h"
#include "sim/run/runtime.h"
#include "sim/run/server_traffic.h"
#include "sim/workload/client_groups.h"
#include "sim/workload/workload.h"
#include "sim/world/nearest.h"

namespace seedbed {

std::unique_ptr<ProcessBase> detail::deployed(std::unique_ptr<ProcessBase> process,
                                              const Protocol& protocol,
                                              const Deployment& deployment) {
  if (protocol.use_groups != nullptr) protocol.use_groups(*process, deployment.groups);
  if (protocol.deploy != nullptr) protocol.deploy(*process, deployment);
  return process;
}

using Make = decltype(Protocol::make);

/// Returns the factory of each class, with this mutant in place of its base class.
static std::vector<Make> makers_of_servers(const Scenario& scenario, const std::string& name) {
  const Protocol& protocol = *scenario.protocol;
  std::vector<Make> makers;
  for (const NodeClass& node_class : protocol.node_classes) makers.push_back(node_class.make);
  makers.push_back(protocol.make);
  const auto mutant = std::ranges::find(protocol.mutants, name, &MutantInfo::name);
  if (mutant == protocol.mutants.end()) return makers;
  const auto type_of = [&](Make make) { return &make(scenario.parameters)->type(); };
  bool is_used = false;
  for (Make& make : makers) {
    if (makers.size() > 1 && type_of(mutant->make) != type_of(make)) continue;
    make = mutant->make;
    is_used = true;
  }
  SEEDBED_ASSERT(is_used, "the mutant {} derives from none of the classes of {}", mutant->name,
                 protocol.name);
  return makers;
}

/// A deployment may take time in proportion to the cluster, so a large cluster shares one. The
/// hosts of real programs keep the state of the whole run in theirs.
static bool is_constructed_at_each_boot(const Scenario& scenario) {
  constexpr std::uint32_t kMostDeployedAgain = 64;
  const Protocol& protocol = *scenario.protocol;
  const bool is_deployed = protocol.deploy != nullptr || protocol.use_groups != nullptr;
  return !protocol.real_programs && (!is_deployed || scenario.servers() <= kMostDeployedAgain);
}

static bool mentions(const temporal::Formula& formula, temporal::Happens what) {
  return formula.happens == what ||
         std::ranges::any_of(formula.parts, [&](const auto& part) { return mentions(part, what); });
}

static bool has_trigger(const Scenario& scenario, temporal::Happens what) {
  return std::ranges::any_of(scenario.triggers,
                             [&](const Trigger& trigger) { return mentions(trigger.when, what); });
}

Deployment detail::deployment_of(const Scenario& scenario, std::span<const std::uint32_t> groups) {
  Deployment deployment{scenario.world.seed, scenario.nodes, scenario.servers()};
  deployment.parameters = scenario.parameters;
  deployment.groups = groups;
  deployment.placement = scenario.placement.get();
  deployment.application = scenario.application;
  deployment.clients_stop = scenario.clients_stop();
  deployment.has_recovery_phase = scenario.calm > Duration{};
  deployment.watches_logs = has_trigger(scenario, temporal::Happens::kLogs);
  deployment.watches_points =
      scenario.watches_points || has_trigger(scenario, temporal::Happens::kReaches);
  if (scenario.workload) {
    deployment.clients = scenario.workload->clients;
    deployment.service = scenario.workload->kind->service;
    deployment.workload = &*scenario.workload;
  }
  return deployment;
}

/// Returns the process of each of the protocol's classes.
static std::vector<std::shared_ptr<const ProcessBase>> prototypes_of(
    Run& run, const detail::ServerVersion& v) {
  const Scenario& scenario = run.scenario();
  const auto groups = std::make_shared<const std::vector<std::uint32_t>>(scenario.group_sizes());
  const auto parameters = std::make_shared<const std::vector<Value>>(v.parameters(scenario));
  std::vector<std::shared_ptr<const ProcessBase>> servers;
  for (const Make make : makers_of_servers(scenario, v.mutant)) {
    const auto factory = [make, shared = run.shared_scenario(), groups, parameters] {
      Deployment deployment = detail::deployment_of(*shared, *groups);
      deployment.parameters = *parameters;
      return detail::deployed(make(*parameters), *shared->protocol, deployment);
    };
    // The deleter keeps the parameters, to which the process may point.
    servers.emplace_back(factory().release(), [parameters](const ProcessBase* p) { delete p; });
    if (!is_constructed_at_each_boot(scenario)) continue;
    // A factory is found by the address of its prototype, which must therefore not be reused.
    const auto kept = servers.back();
    run.world().construct_afresh(*kept, [factory, kept] { return factory(); });
  }
  return servers;
}

static void add_servers(Run& run) {
  const Scenario& scenario = run.scenario();
  World& world = run.world();
  const Protocol& protocol = *scenario.protocol;
  world.set_names(scenario.node_names());
  if (!protocol.components.empty()) return detail::add_design_servers(run);
  const std::vector<std::uint32_t> groups = scenario.group_sizes();
  const Deployment deployment = detail::deployment_of(scenario, groups);
  const detail::ServerVersion usual = detail::ServerVersion::of(scenario);
  const auto servers = prototypes_of(run, usual);
  for (const TraitorInfo& traitor : protocol.traitors) {
    world.add_deceiver(traitor.name,
                       detail::deployed(traitor.make(scenario.parameters), protocol, deployment));
  }
  const auto add_until = [&](std::uint32_t last, const auto& classes) {
    for (NodeId n{world.nodes() + 1}; n.value <= std::min(last, scenario.servers()); ++n.value)
      world.add_node({classes[protocol.class_of(n, deployment)]});
  };
  for (const NodeGroup& group : scenario.groups) {
    const detail::ServerVersion own = usual.changed_by(group.change);
    add_until(world.nodes() + group.count, own == usual ? servers : prototypes_of(run, own));
  }
  add_until(scenario.servers(), servers);
}

/// A Byzantine protocol's client retries at every server, which all respond. That must not happen
/// to a request that is merely slow: it takes five message delays and three fsyncs.
static Duration retry_at_every_server(const WorkloadConfig& config, const WorldConfig& world) {
  const Duration request =
      world.network.latency.quantile(Probability::percent(90)) * 5 + world.disk.sync.max * 3;
  return std::max(config.retry_after(), std::min(request * 3 / 2, config.timeout / 2));
}

static void add_clients(Run& run) {
  const Scenario& scenario = run.scenario();
  World& world = run.world();
  WorkloadConfig config = *scenario.workload;
  detail::runtime_of(scenario).adapt_clients(config);
  if (const auto believes = scenario.protocol->believes; config.believes == 0 && believes) {
    config.believes = believes(scenario.nodes);
  }
  if (config.believes > 0 && !config.retry) {
    config.retry = retry_at_every_server(config, scenario.world);
  }
  config.all_read_back |= judges_clients_by(scenario, "eventual");
  if (config.value_size) world.pad_values(*config.value_size - std::uint32_t{sizeof(kv::Value)});
  if (config.asks == Asks::kNear || !config.groups.empty()) {
    config.near =
        nearest_servers(scenario.world.network, scenario.nodes, scenario.spares, config.clients);
  }
  world.history().set_timeout(config.timeout);
  world.history().set_end_of_load(scenario.own_operations_end());
  Deployment deployment = detail::deployment_of(scenario);
  deployment.workload = &config;
  if (detail::runtime_of(scenario).add_clients(world, scenario, deployment)) return;
  const auto plan = std::make_shared<ClientPlan>(*ClientPlan::make(
      config, scenario.world.seed, scenario.clients_stop(), scenario.final_reads_at()));
  plan->final_reads = detail::concurrent_final_reads(scenario);
  constexpr std::uint32_t kMostWatched = 64;
  if (checks_recovery(scenario) && is_audited(scenario) && !plan->is_listed() &&
      world.servers() <= kMostWatched) {
    run.monitors().add<detail::TrafficCounter>(world);
  }
  const auto own = scenario.protocol->client;
  const auto make = own != nullptr ? own : config.kind->client;
  const auto plans = detail::plans_of_clients(plan);
  for (std::uint32_t i = 0; i < config.clients; ++i) world.add_node({make(plans[i], i)});
}

void detail::add_nodes(Run& run) {
  add_servers(run);
  if (run.scenario().workload) add_clients(run);
  if (const auto helper = run.scenario().protocol->helper)
    run.world().add_node({std::shared_ptr<const ProcessBase>(helper())});
}

detail::ServerVersion detail::initial_version(const Scenario& scenario, NodeId server) {
  std::uint32_t last = 0;
  for (const NodeGroup& group : scenario.groups) {
    last += group.count;
    if (server.value <= last) return ServerVersion::of(scenario).changed_by(group.change);
  }
  return ServerVersion::of(scenario);
}

void detail::ServerUpgrades::install(Run& run) {
  const Scenario& scenario = run.scenario();
  World& world = run.world();
  const std::vector<ServerUpgrade>& upgrades = world.upgrades();
  for (; installed_ < upgrades.size(); ++installed_) {
    const auto [n, record] = upgrades[installed_];
    ServerVersion& version = versions_.try_emplace(n, initial_version(scenario, n)).first->second;
    const ServerVersion next =
        version.changed_by(ServerVersion::of(*run.chaos().records().at(record).exact));
    if (std::exchange(version, next) == next) continue;
    if (scenario.placement) {
      upgrade_design_server(run, n, next);
      continue;
    }
    const std::vector<std::uint32_t> groups = scenario.group_sizes();
    const std::size_t kind = scenario.protocol->class_of(n, deployment_of(scenario, groups));
    world.replace_prototype(n, prototypes_of(run, next).at(kind));
  }
}

}  // namespace seedbed
