#include "sim/protocol/design/components.h"

#include <algorithm>
#include <numeric>

#include "sim/protocol/design/ideal.h"
#include "sim/protocol/design/service_process.h"
#include "sim/protocol/design/settings.h"

namespace seedbed {

namespace {

class AbsentComponent final : public ProcessBase {
 public:
  ProcessBase* clone_to(void* memory) const override { return ::new (memory) AbsentComponent(); }
  std::size_t size() const override { return sizeof(AbsentComponent); }
  const ProcessType& type() const override { return detail::kTagOf<AbsentComponent>; }
  void boot(Context& /*ctx*/, const Recovered& /*durable*/) override {}
  void handle(Context& /*ctx*/, const Envelope& /*from*/,
              const PayloadHeader& /*payload*/) override {}
  bool handles(const PayloadType& /*type*/) const override { return false; }
  void text(std::string& /*out*/) const override {}
};

/// Returns `count` of the candidates, from the one whose turn it is.
ServerSet take_in_turn(const std::vector<NodeId>& candidates, std::size_t count,
                       std::size_t& turn) {
  SEEDBED_ASSERT(0 < count && count <= candidates.size(), "{} replicas on {} nodes", count,
                 candidates.size());
  ServerSet nodes;
  for (std::size_t i = 0; i < count; ++i) nodes.insert(candidates[(turn + i) % candidates.size()]);
  turn += count < candidates.size() ? 1U : 0U;
  return nodes;
}

void place_on_groups(const detail::ComponentInfo& kind, std::vector<std::uint32_t> sizes,
                     Placement& placement) {
  if (sizes.empty()) sizes.assign(placement.machines, 1);
  std::uint32_t before = 0;
  for (std::size_t i = 0; i < sizes.size(); before += sizes[i++]) {
    placement.components.push_back(
        {.name = fmt::format("{}{}", kind.name, i + 1),
         .kind = &kind,
         .id = {static_cast<std::uint8_t>(placement.components.size())},
         .nodes = ServerSet::first(before + sizes[i]) - ServerSet::first(before),
         .replication = kind.group_form});
  }
  SEEDBED_ASSERT(before == placement.machines, "the groups have {} of the {} servers", before,
                 placement.machines);
}

/// Returns the form's parameters. Each has the value of its namesake in the design, if any.
std::vector<Value> inherited_parameters(const Protocol& form,
                                        const detail::DesignSettings& settings) {
  const std::span<const Parameter> own = settings.design().parameters;
  std::vector<Value> values;
  for (const Parameter& parameter : form.parameters) {
    const auto same = std::ranges::find(own, parameter.name, &Parameter::name);
    const auto i = static_cast<std::size_t>(same - own.begin());
    values.push_back(same == own.end() ? parameter.initial : settings.values()[i]);
  }
  return values;
}

}  // namespace

Placement detail::place_components(const Protocol& design, std::uint32_t machines,
                                   std::span<const ComponentPlan> plans, std::size_t called) {
  constexpr std::size_t kUsualReplicas = 3;
  SEEDBED_ASSERT(plans.size() == design.components.size(), "each component needs a plan");
  Placement placement{.machines = machines, .servers = machines};
  for (const RoleInfo& role : design.roles) placement.roles.push_back(role.name);
  std::vector<std::size_t> order(plans.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_partition(order, [&](std::size_t i) { return i == called; });
  std::size_t turn = 0;
  for (const std::size_t i : order) {
    const ComponentInfo& kind = design.components[i];
    const ComponentPlan& plan = plans[i];
    if (kind.group_form != nullptr) {
      place_on_groups(kind, plan.groups, placement);
      continue;
    }
    const std::vector<NodeId> on = plan.on.empty() ? faults::server_range(1, machines) : plan.on;
    const std::size_t usual = kind.is_service() ? std::min(kUsualReplicas, on.size()) : on.size();
    const std::uint32_t count = plan.count.value_or(kind.count);
    for (std::uint32_t number = 1; number <= count; ++number) {
      PlacedComponent placed{
          .name = count == 1 ? std::string(kind.name) : fmt::format("{}{}", kind.name, number),
          .kind = &kind,
          .id = {static_cast<std::uint8_t>(placement.components.size())},
          .is_ideal = kind.is_service() && plan.form.protocol == nullptr};
      // An ideal service takes its turn too, so that the form of one moves no other component.
      placed.nodes = take_in_turn(on, plan.replicas ? *plan.replicas : usual, turn);
      if (placed.is_ideal) {
        placed.nodes = {++placement.servers};
      } else if (kind.is_service()) {
        placed.replication = plan.form.protocol;
        placed.replication_parameters = plan.form.parameters;
      }
      placement.components.push_back(std::move(placed));
    }
  }
  return placement;
}

std::unique_ptr<ProcessBase> detail::make_component(const PlacedComponent& component,
                                                    const ComponentInfo::Settings& settings) {
  const ComponentInfo& kind = *component.kind;
  if (const Protocol* const form = kind.group_form) {
    return std::make_unique<ServiceProcess>(
        kind, settings, form->replicate(inherited_parameters(*form, *settings)));
  }
  if (kind.is_service()) {
    const Protocol* const protocol = component.replication;
    return std::make_unique<ServiceProcess>(
        kind, settings,
        protocol ? protocol->replicate(component.replication_parameters) : make_ideal_form());
  }
  std::unique_ptr<ProcessBase> process = kind.make(settings);
  for (const MutantInfo& mutant : settings->design().mutants) {
    if (mutant.name != settings->mutant() || mutant.make == nullptr) continue;
    std::unique_ptr<ProcessBase> mutated = mutant.make(settings->values());
    if (&mutated->type() == &process->type()) return mutated;
  }
  return process;
}

std::unique_ptr<ProcessBase> detail::make_absent_component() {
  return std::make_unique<AbsentComponent>();
}

faults::Tolerance detail::design_tolerance(const Deployment& deployment,
                                           const WorldConfig& /*world*/) {
  faults::Tolerance tolerance;
  for (const PlacedComponent& component : deployment.placement->components) {
    std::vector<NodeId> nodes;
    for (const NodeId n : component.nodes) nodes.push_back(n);
    const Needs needs = component.kind->is_service() ? Needs::kMajority : component.kind->needs;
    const std::size_t count = needs == Needs::kAll   ? nodes.size()
                              : needs == Needs::kOne ? 1
                                                     : faults::Tolerance::majority_of(nodes.size());
    tolerance.needs.push_back({component.name, std::move(nodes), count});
  }
  return tolerance;
}

std::vector<std::unique_ptr<ProcessBase>> Protocol::make_each(std::span<const Value> values) const {
  std::vector<std::unique_ptr<ProcessBase>> processes;
  if (components.empty()) {
    for (const NodeClass& node_class : node_classes) processes.push_back(node_class.make(values));
    processes.push_back(make(values));
    return processes;
  }
  const auto settings = std::make_shared<const detail::DesignSettings>(*this, values);
  for (const ComponentInfo& kind : components) {
    processes.push_back(detail::make_component({.kind = &kind}, settings));
    for (const Protocol* form : all_protocols()) {
      if (!kind.is_service() || form->replicate == nullptr) continue;
      PlacedComponent replica{.kind = &kind, .replication = form};
      for (const Parameter& p : form->parameters)
        replica.replication_parameters.push_back(p.initial);
      processes.push_back(detail::make_component(replica, settings));
    }
  }
  return processes;
}

}  // namespace seedbed
