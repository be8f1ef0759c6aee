// Creates the servers and clients of a run.
#include <algorithm>

#include "sim/run/run.h"
#include "sim/workload/plan.h"
#include "sim/workload/workload.h"
#include "sim/world/nearest.h"

namespace seedbed {

/// Tells a server's process all that it must know before it boots.
static std::shared_ptr<const ProcessBase> deployed(std::unique_ptr<ProcessBase> process,
                                                   const Protocol& protocol,
                                                   const Deployment& deployment) {
  const WorkloadConfig* const workload = deployment.workload;
  if (protocol.use_workflow != nullptr && workload != nullptr && workload->workflow.workflow) {
    protocol.use_workflow(*process, workload->workflow.workflow);
  }
  if (protocol.use_services != nullptr && workload != nullptr && workload->calls.services) {
    protocol.use_services(*process, workload->calls.services);
  }
  if (protocol.use_groups != nullptr) protocol.use_groups(*process, deployment.groups);
  if (protocol.deploy != nullptr) protocol.deploy(*process, deployment);
  return process;
}

/// Creates one process of each class, with the scenario's mutant in place of its base class.
static std::vector<std::unique_ptr<ProcessBase>> make_servers(const Scenario& scenario) {
  const Protocol& protocol = *scenario.protocol;
  auto processes = protocol.make_each(scenario.parameters);
  const auto mutant = std::ranges::find(protocol.mutants, scenario.mutant, &MutantInfo::name);
  if (mutant == protocol.mutants.end()) return processes;
  bool is_used = false;
  for (std::unique_ptr<ProcessBase>& process : processes) {
    auto mutated = mutant->make(scenario.parameters);
    if (processes.size() > 1 && &mutated->type() != &process->type()) continue;
    process = std::move(mutated);
    is_used = true;
  }
  SEEDBED_ASSERT(is_used, "the mutant {} derives from none of the classes of {}", mutant->name,
                 protocol.name);
  return processes;
}

static Deployment deployment_of(const Scenario& scenario) {
  Deployment deployment{scenario.world.seed, scenario.nodes, scenario.servers()};
  deployment.parameters = scenario.parameters;
  if (scenario.workload) {
    deployment.clients = scenario.workload->clients;
    deployment.service = scenario.workload->kind->service;
    deployment.workload = &*scenario.workload;
  }
  return deployment;
}

void Run::add_servers() {
  const Scenario& scenario = *scenario_;
  const Protocol& protocol = *scenario.protocol;
  world_.set_names(scenario.node_names());
  const std::vector<std::uint32_t> groups = scenario.group_sizes();
  Deployment deployment = deployment_of(scenario);
  deployment.groups = groups;
  std::vector<std::shared_ptr<const ProcessBase>> servers;
  for (auto& process : make_servers(scenario)) {
    servers.push_back(deployed(std::move(process), protocol, deployment));
  }
  for (const TraitorInfo& traitor : protocol.traitors) {
    world_.add_deceiver(traitor.name,
                        deployed(traitor.make(scenario.parameters), protocol, deployment));
  }
  for (NodeId n{1}; n.value <= scenario.servers(); ++n.value) {
    world_.add_node({servers[protocol.class_of(n, deployment)]});
  }
}

void Run::add_clients() {
  add_workload();
  if (const auto helper = scenario_->protocol->helper) {
    world_.add_node({std::shared_ptr<const ProcessBase>(helper())});
  }
}

void Run::add_workload() {
  if (!scenario_->workload) return;
  WorkloadConfig config = *scenario_->workload;
  if (scenario_->protocol->real_programs) config.retry = config.timeout * 2;  // never
  if (const auto believes = scenario_->protocol->believes; config.believes == 0 && believes) {
    config.believes = believes(scenario_->nodes);
  }
  config.all_read_back |= judges_clients_by(*scenario_, "eventual");
  if (config.asks == Asks::kNear) {
    config.near = nearest_servers(scenario_->world.network, scenario_->nodes, scenario_->spares,
                                  config.clients);
  }
  tells_changes_ = config.kind->of_members;
  world_.history().set_timeout(config.timeout);
  const NetworkServers* const servers = scenario_->protocol->network_servers;
  const auto plan = ClientPlan::make(config, scenario_->world.seed, scenario_->clients_stop(),
                                     scenario_->final_reads_at(), servers != nullptr);
  const auto own = scenario_->protocol->client;
  const auto make = own != nullptr ? own : config.kind->client;
  for (std::uint32_t i = 0; i < config.clients; ++i) {
    if (servers == nullptr) {
      world_.add_node({make(plan, i)});
    } else {
      world_.add_node({make(plan, i), servers->adapter(deployment_of(*scenario_))},
                      servers->warmup(scenario_->parameters));
    }
  }
}

}  // namespace seedbed
