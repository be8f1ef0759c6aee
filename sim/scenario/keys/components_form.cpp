#include "sim/scenario/keys/components_form.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/run/run.h"
#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/draft.h"

namespace seedbed::detail {

namespace {

constexpr std::string_view kIdealForm = "ideal";

struct ReplicatorForm {
  void read(const Cursor& at, const Protocol*& out) const {
    const auto name = at.scalar("the name of a protocol");
    if (!name) return;
    out = find_protocol(*name);
    if (out != nullptr && out->replicate != nullptr) return;
    out = nullptr;
    if (*name == kIdealForm) return;
    std::vector<std::string> forms;
    for (const Shape::Option& option : shape().options) forms.push_back(option.name);
    at.error(fmt::format("expected {}, got {}", fmt::join(forms, " or "), in_quotes(*name)));
  }
  static Shape shape() {
    Shape forms{.kind = Shape::Kind::kChoice};
    forms.options.push_back({std::string(kIdealForm), "one atomic, durable object"});
    for (const Protocol* protocol : all_protocols()) {
      if (protocol->replicate == nullptr) continue;
      forms.options.push_back(
          {std::string(protocol->name), fmt::format("a group of {} servers", protocol->title)});
    }
    return forms;
  }
};

template <class F>
void replication_fields(F& f, const Protocol*& protocol, ParameterValues& with) {
  f("protocol", protocol, "protocol that replicates the services", ReplicatorForm{},
    Need::kRequired);
  f("with", with, "its parameters, on top of its recommended variant", WithForm{protocol});
}

std::vector<Value> recommended_parameters(const Protocol& protocol) {
  std::vector<Value> values;
  const auto variant = std::ranges::find(protocol.variants, true, &VariantInfo::recommended);
  for (const Parameter& parameter : protocol.parameters) {
    values.push_back(parameter.initial);
    if (variant == protocol.variants.end()) continue;
    for (const VariantInfo::Setting& setting : variant->settings) {
      if (setting.parameter == parameter.name) values.back() = setting.value;
    }
  }
  return values;
}

struct ComponentKeys {
  std::optional<std::uint32_t> count, replicas;
  std::optional<Selector> on;
  std::optional<ServiceForm> form;
};

template <class F>
void instance_fields(F& f, ComponentKeys& keys, const Who& who) {
  f("count", keys.count, "number of instances (default: the design's)",
    IntegerForm{0, kMostComponents});
  f("on", keys.on, "servers on which its instances may run (default: all)", SelectorForm{&who});
  f("replicas", keys.replicas,
    "number of those servers for each instance (default: 3 for a service, otherwise all)",
    IntegerForm{1, ServerSet::kMost});
  f("replication", keys.form, "form of this service (default: the scenario's `replication`)",
    ReplicationForm{});
}

/// Reads one entry of `components`. `who` has the machines, without the ideal services.
struct ComponentForm {
  const ComponentInfo* kind;
  const Who* who;

  void read(const Cursor& at, ComponentPlan& plan) const {
    if (!at.expect_map("a map such as { on: [n1, n2] }")) return;
    ComponentKeys keys;
    Reader reader(at);
    instance_fields(reader, keys, *who);
    reader.finish();
    if (!at.errors().clean(at.path())) return;
    if (keys.form && !kind->is_service())
      at.nearest("replication").key_error(fmt::format("{} is not a service", kind->name));
    if (keys.on && keys.on->kind != Selector::Kind::kAll) {
      if (keys.on->kind != Selector::Kind::kNodes || keys.on->nodes.empty())
        return at.nearest("on").error("expected `all` or the names of servers, such as [n1, n2]");
      plan.on = keys.on->nodes;
    }
    const std::size_t candidates = plan.on.empty() ? who->nodes : plan.on.size();
    if (keys.replicas > candidates) {
      at.nearest("replicas")
          .error(fmt::format("expected at most {}, the number of its servers", candidates));
    }
    plan.count = keys.count;
    plan.replicas = keys.replicas;
    plan.form = keys.form.value_or(plan.form);
  }
};

/// Returns the index of the component that `workload.servers` names, or of the first that can be.
std::size_t called_component(const Cursor& root, const Draft& draft) {
  const std::span<const ComponentInfo> kinds = draft.scenario.protocol->components;
  const std::vector<std::string> names =
      draft.workload ? draft.workload->server_names : std::vector<std::string>();
  std::vector<std::string_view> callable;
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    if (kinds[i].is_service()) continue;
    if (names.empty() || (names.size() == 1 && names[0] == kinds[i].name)) return i;
    callable.push_back(kinds[i].name);
  }
  if (callable.empty()) {
    root.nearest("protocol").error("the design has only services, which clients cannot call");
  } else {
    root.nearest("workload")
        .nearest("servers")
        .error(fmt::format("expected one component that is no service: {}",
                           fmt::join(callable, " or ")));
  }
  return 0;
}

/// Reports what exceeds the limits of the ids.
bool fits_ids(const Cursor& at, const Protocol& design, std::uint32_t machines,
              std::span<const ComponentPlan> plans) {
  std::uint32_t instances = 0, servers = machines;
  for (std::size_t i = 0; i < plans.size(); ++i) {
    const std::uint32_t count = plans[i].count.value_or(design.components[i].count);
    instances += count;
    if (design.components[i].is_service() && plans[i].form.protocol == nullptr) servers += count;
  }
  if (instances > kMostComponents) {
    at.error(
        fmt::format("expected at most {} instances in all, got {}", kMostComponents, instances));
  } else if (servers > ServerSet::kMost) {
    at.error(fmt::format("a design has at most {} servers, with one for each ideal service; got {}",
                         ServerSet::kMost, servers));
  }
  return instances <= kMostComponents && servers <= ServerSet::kMost;
}

void refuse_keys(const Cursor& root, std::initializer_list<const char*> keys,
                 const std::string& reason) {
  for (const char* key : keys) {
    if (root.node().find(key) != nullptr) root.nearest(key).key_error(reason);
  }
}

}  // namespace

void ReplicationForm::read(const Cursor& at, ServiceForm& out) const {
  ParameterValues with;
  if (at.node().is_map()) {
    Reader reader(at);
    replication_fields(reader, out.protocol, with);
    reader.finish();
  } else {
    ReplicatorForm{}.read(at, out.protocol);
  }
  if (out.protocol == nullptr || !at.errors().clean(at.path())) return;
  out.parameters = recommended_parameters(*out.protocol);
  for (std::size_t i = 0; i < with.size(); ++i)
    out.parameters[i] = with[i].value_or(out.parameters[i]);
  if (out.protocol->validate == nullptr) return;
  const std::string_view wrong = out.protocol->validate(out.parameters, 1);
  if (!wrong.empty()) at.nearest("with").error(std::string(wrong));
}

Shape ReplicationForm::shape() const {
  ShapeWriter writer;
  const Protocol* protocol = nullptr;
  ParameterValues with;
  replication_fields(writer, protocol, with);
  return Shape::either(
      {ReplicatorForm::shape(), Shape{.kind = Shape::Kind::kMap, .fields = writer.take()}});
}

Shape ComponentsForm::shape() const {
  Shape all{.kind = Shape::Kind::kMap, .open = design == nullptr};
  if (design == nullptr) return all;
  for (const ComponentInfo& kind : design->components) {
    ShapeWriter writer;
    ComponentKeys keys;
    instance_fields(writer, keys, Who{});
    all.fields.push_back({std::string(kind.name), std::string(kind.about), false,
                          Shape{.kind = Shape::Kind::kMap, .fields = writer.take()}});
  }
  return all;
}

void list_design_fields(Scenario design, const Placement* placement, FieldSink& sink) {
  const std::vector<ComponentPlan> usual(design.protocol->components.size());
  design.placement = std::make_shared<const Placement>(
      placement ? *placement : place_components(*design.protocol, design.nodes, usual));
  design.nodes = design.placement->servers;
  design.duration = 1_s;
  design.checks.emplace();
  Run run(std::make_shared<const Scenario>(std::move(design)));
  const World& world = run.world();
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    while (world.process(n) == nullptr && run.step()) continue;
    if (const ProcessBase* process = world.process(n)) process->fields(sink);
  }
}

void place_by_groups(Draft& draft) {
  const Protocol* const design = draft.scenario.protocol;
  if (design == nullptr || design->components.empty() || !design->counts_groups()) return;
  draft.scenario.placement = nullptr;
  const Who who = who_of(draft);
  // The rules for the number of nodes report a cluster that is empty or too large.
  if (!draft.errors->none() || who.nodes == 0 || who.nodes > ServerSet::kMost) return;
  ComponentPlan plan;
  for (const NodeGroup& group : who.groups) plan.groups.push_back(group.count);
  const std::vector<ComponentPlan> plans(design->components.size(), plan);
  Placement placement = place_components(*design, who.nodes, plans);
  SEEDBED_ASSERT(placement.servers == who.nodes && placement.components.size() <= kMostComponents,
                 "{} may have only services of groups, and at most three", design->name);
  draft.scenario.placement = std::make_shared<const Placement>(std::move(placement));
}

void read_components(const Cursor& root, const ServiceForm& usual, Draft& draft) {
  const Protocol* const design = draft.scenario.protocol;
  if (design == nullptr) return;
  if (design->components.empty()) {
    return refuse_keys(root, {"components", "replication"},
                       fmt::format("{} is not built from components", design->name));
  }
  if (design->counts_groups()) {
    refuse_keys(root, {"components", "replication"},
                fmt::format("does not apply to {}; place it with `groups`", design->name));
    return place_by_groups(draft);
  }
  refuse_keys(root, {"groups", "spares"}, "does not apply to a design; place it with `components`");
  const Who machines{.nodes = draft.nodes.value_or(draft.scenario.nodes),
                     .certain = root.errors().clean("nodes"),
                     .first_node = draft.scenario.first_node};
  std::vector<ComponentPlan> plans(design->components.size(), {.form = usual});
  const Cursor entries = root.nearest("components");
  if (root.node().find("components") != nullptr && entries.expect_map("a map of components")) {
    Reader reader(entries);
    for (std::size_t i = 0; const ComponentInfo& kind : design->components)
      reader(kind.name, plans[i++], kind.about, ComponentForm{&kind, &machines});
    reader.finish();
  }
  const std::size_t called = called_component(root, draft);
  if (plans[called].count.value_or(design->components[called].count) != 1) {
    entries.error(fmt::format("clients call {}, so it must have one instance, on any servers",
                              design->components[called].name));
  }
  if (!root.errors().none() || !fits_ids(entries, *design, machines.nodes, plans)) return;
  draft.scenario.placement =
      std::make_shared<const Placement>(place_components(*design, machines.nodes, plans, called));
  if (!draft.workload) return;
  for (const NodeId n : draft.scenario.placement->components.front().nodes)
    draft.workload->servers.push_back(n);
}

}  // namespace seedbed::detail
