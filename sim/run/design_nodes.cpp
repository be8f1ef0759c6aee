#include "sim/run/design_nodes.h"

#include "sim/protocol/design/components.h"
#include "sim/protocol/design/invariants.h"
#include "sim/protocol/design/settings.h"
#include "sim/run/nodes.h"

namespace seedbed::detail {

namespace {

ComponentInfo::Settings design_settings(const Scenario& scenario, const ServerVersion& version) {
  return std::make_shared<const DesignSettings>(*scenario.protocol, version.parameters(scenario),
                                                version.mutant, scenario.schedule.has_value());
}

std::shared_ptr<const ProcessBase> component_prototype(Run& run, const PlacedComponent& component,
                                                       const ComponentInfo::Settings& settings) {
  // The world keeps the placement, and with it the component.
  const auto factory = [&component, settings] { return make_component(component, settings); };
  // The deleter keeps the parameters, to which the process may point.
  std::shared_ptr<const ProcessBase> prototype(factory().release(),
                                               [settings](const ProcessBase* p) { delete p; });
  if (!component.kind->is_service())
    run.world().construct_afresh(*prototype, [factory, prototype] { return factory(); });
  return prototype;
}

/// The prototype of an ideal service has its state while it is down.
std::shared_ptr<const ProcessBase> upgraded_service(const World& world,
                                                    const PlacedComponent& ideal,
                                                    const ComponentInfo::Settings& settings) {
  const NodeId server = *ideal.nodes.begin();
  SEEDBED_ASSERT(!world.is_up(server), "{} is upgraded while it runs", ideal.name);
  const auto service = std::make_shared<ServiceProcess>(
      static_cast<const ServiceProcess&>(world.prototype(server, ideal.id)));
  service->upgrade(settings);
  return service;
}

}  // namespace

void add_design_servers(Run& run) {
  const Scenario& scenario = run.scenario();
  SEEDBED_ASSERT(scenario.placement != nullptr && scenario.placement->servers == scenario.nodes,
                 "the scenario of a design needs a placement for its servers");
  run.world().place(scenario.placement);
  const ServerVersion usual = ServerVersion::of(scenario);
  const auto settings = design_settings(scenario, usual);
  const std::shared_ptr<const ProcessBase> absent = make_absent_component();
  std::vector<std::vector<std::shared_ptr<const ProcessBase>>> servers(
      scenario.servers(), {scenario.placement->components.size(), absent});
  for (const PlacedComponent& component : scenario.placement->components) {
    const auto prototype = component_prototype(run, component, settings);
    for (const NodeId n : component.nodes) {
      const ServerVersion own = initial_version(scenario, n);
      servers[n.value - 1][component.id.value] =
          own == usual ? prototype
                       : component_prototype(run, component, design_settings(scenario, own));
    }
  }
  for (auto& services : servers) run.world().add_node(std::move(services));
}

void upgrade_design_server(Run& run, NodeId server, const ServerVersion& version) {
  const auto settings = design_settings(run.scenario(), version);
  for (const PlacedComponent& component : run.world().placement()->components) {
    if (!component.nodes.contains(server)) continue;
    run.world().replace_prototype(server,
                                  component.is_ideal
                                      ? upgraded_service(run.world(), component, settings)
                                      : component_prototype(run, component, settings),
                                  component.id);
  }
}

bool is_for_another_form(const Scenario& scenario, const InvariantInfo& invariant) {
  return scenario.placement && invariant.name == ActsAsOneCopy::kName &&
         !scenario.names(invariant.name) &&
         std::ranges::none_of(scenario.placement->components, &PlacedComponent::replication);
}

}  // namespace seedbed::detail
