#include "sim/scenario/keys/draft.h"

#include <array>
#include <numeric>

#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/adversary_form.h"
#include "sim/scenario/keys/allow_form.h"
#include "sim/scenario/keys/chaos_form.h"
#include "sim/scenario/keys/compare_form.h"
#include "sim/scenario/keys/components_form.h"
#include "sim/scenario/keys/decisions_form.h"
#include "sim/scenario/keys/exhaust_form.h"
#include "sim/scenario/keys/extra_operations_form.h"
#include "sim/scenario/keys/groups_form.h"
#include "sim/scenario/keys/lost_writes_form.h"
#include "sim/scenario/keys/progress_form.h"
#include "sim/scenario/keys/promise_form.h"
#include "sim/scenario/keys/published_form.h"
#include "sim/scenario/keys/slo_form.h"
#include "sim/scenario/keys/swarm_form.h"
#include "sim/scenario/keys/world_fields.h"

namespace seedbed {

namespace {

constexpr std::int64_t kMostServers = 10'000'000;

constexpr Choice<OnViolation> kOnViolation[] = {
    {"stop", OnViolation::kStop, "stop the run at the first violation"},
    {"continue", OnViolation::kContinue, "continue to the end of the run"},
};

constexpr Choice<bool> kAutomatic[] = {
    {"auto", true, "the protocol's recovery time, plus time for about 30 requests"}};

struct CalmForm {
  void read(const Cursor& at, Draft& draft) const {
    draft.calm_is_auto = at.node().is_scalar() && at.node().text == kAutomatic[0].name;
    if (draft.calm_is_auto) return;
    const auto text = at.scalar("a duration or `auto`");
    if (!text) return;
    if (text->find_first_of("0123456789") == text->npos) {
      return at.error("expected a duration, such as 10s, or `auto`, got " + in_quotes(*text));
    }
    DurationForm{}.read(at, draft.scenario.calm);
  }
  Shape shape() const {
    return Shape::either({DurationForm{}.shape(), ChoiceForm<bool>{kAutomatic}.shape()});
  }
};
}  // namespace

std::optional<std::vector<NodeGroup>> service_groups(const Draft& draft) {
  if (!draft.workload || !draft.workload->calls.services) return std::nullopt;
  const calls::ServiceGraph& services = *draft.workload->calls.services;
  std::vector<NodeGroup> groups;
  for (std::uint32_t i = 0; i < services.size(); ++i) {
    groups.push_back({services[i].name, services[i].instances});
  }
  return groups;
}

Who who_of(const Draft& draft) {
  const TopologyConfig& topology = draft.scenario.world.network.topology;
  Who who;
  who.nodes = draft.nodes.value_or(topology.nodes().value_or(draft.scenario.nodes));
  if (const auto groups = draft.groups ? draft.groups : service_groups(draft)) {
    who.groups = *groups;
    who.nodes = 0;
    for (const NodeGroup& g : *groups) who.nodes += g.count;
  }
  who.placement = draft.scenario.placement.get();
  if (who.placement != nullptr) who.nodes = who.placement->servers;
  who.spares = draft.scenario.spares;
  who.first_node = draft.scenario.first_node;
  who.host_names = draft.scenario.host_names;
  if (topology.regions != nullptr) who.regions = topology.regions->places;
  who.clients = draft.workload ? draft.workload->clients : 0;
  for (std::size_t i = 0; draft.workload && i < draft.workload->groups.size(); ++i) {
    const detail::ClientGroup& group = draft.workload->groups[i];
    who.client_groups.push_back({group.name, group.clients});
  }
  who.protocol = draft.scenario.protocol;
  who.certain = draft.errors != nullptr && who.protocol != nullptr &&
                (who.protocol->components.empty() || who.placement != nullptr) &&
                !(draft.groups && (draft.nodes || draft.groups->empty())) &&
                draft.errors->clean("nodes") && draft.errors->clean("groups") &&
                draft.errors->clean("spares") && draft.errors->clean("first_node") &&
                draft.errors->clean("workload") && draft.errors->clean("network.topology");
  return who;
}

constexpr Choice<std::uint32_t> kFirstNodes[] = {
    {"n0", 0, "servers are n0, n1, ..., as in Maelstrom"},
    {"n1", 1, "servers are n1, n2, ..."},
};

/// The keys that determine the verdict of a run.
template <class F>
void verdict_fields(F& f, Draft& d) {
  Scenario& s = d.scenario;
  const Judged judged{s.protocol, d.workload ? d.workload->kind : nullptr, d.errors == nullptr};
  f("check", s, "checks to run, and custom properties (default: all applicable checks)",
    CheckForm{judged, d.groups ? std::span(*d.groups) : std::span<NodeGroup>(), s.placement.get()});
  f("rules", s.rules,
    "whether to also check the protocol's internal rules, which finds bugs sooner but runs slower "
    "(default: false)");
  f("expect", s, "expected verdict: `pass`, or the checks that must fail",
    ExpectForm{judged, s.properties});
  f("progress", s,
    "progress requirement: the longest allowed time without a successful operation, or `off` if no "
    "operation can succeed",
    ProgressForm{});
  f("availability", s.availability,
    "fraction of all operations that must be served, which the check `availability` verifies");
  f("promise", s.promise,
    "what the system owes at the end of the run, which the check `recovery` verifies",
    PromiseForm{});
  f("lost_writes", s, LostWritesForm::kAbout, LostWritesForm{});
  f("allow", s.allowed,
    "types of notes whose bad news is by design; any other keeps a run from passing",
    ListForm<detail::NoteTypeForm>{"a list of types of notes, such as [refusals]"});
  f("targets", d.has_targets,
    "whether to check `availability`, `slo` except `amplification`, `progress.within` and the "
    "temporal properties with a deadline; a swarm turns them off, because they hold only for the "
    "scenario's own faults (default: true)");
  f("slo", s.slo,
    "service level objectives, which each run must meet and by which `bench` ranks settings",
    SloForm{});
}

template <class F>
static void design_fields(F& f, Draft& d) {
  detail::ServiceForm usual;
  f("replication", usual, "of a design: the form of its services (default: ideal)",
    detail::ReplicationForm{});
  f("components", d,
    "of a design: for each component by its name, its `count`, the servers that it runs `on`, its "
    "`replicas` and its `replication`",
    detail::ComponentsForm{d.scenario.protocol});
  if constexpr (std::same_as<F, Reader>) detail::read_components(f.at(), usual, d);
}

template <class F>
static void sweep_fields(F& f, Scenario& s) {
  f("published", s.published, "published results for `bench` to compare against",
    PublishedForm{s.protocol});
  f("compare", s.compare, "settings, faults and seeds for `bench` to compare", CompareForm{});
  f("swarm", s.swarm, "settings and faults that --swarm applies together in a fraction of its runs",
    SwarmForm{s.protocol});
  f("tiny_worlds", s.tiny_worlds,
    "fraction of a swarm's simulated events that goes to tiny worlds; more than 99% counts as 99% "
    "(default: 15%)");
}

template <class F>
void fields(F& f, Draft& d) {
  Scenario& s = d.scenario;
  const NameForm name{"-", true, true, "a scenario name"};
  f("name", s.name,
    "name of the scenario: lowercase letters, digits and '-' (default: the file name)", name);
  f("about", s.about, "description of the scenario");
  f("plugin", s.plugin, "shared library that defines the protocol, relative to this file",
    PluginForm{d.protocol});
  f("protocol", s.protocol, "protocol that the servers run", ProtocolForm{}, Need::kRequired);
  f("variant", s.variant, "named preset of protocol parameters", VariantForm{s.protocol});
  f("mutant", s.mutant, "deliberate bug to enable in the protocol", MutantForm{s.protocol});
  f("with", d.with, "protocol parameters", WithForm{s.protocol});
  f("nodes", d.nodes, "number of servers, named n1, n2, ...", IntegerForm{1, kMostServers});
  f("first_node", s.first_node, "name of the first server (default: n1)",
    ChoiceForm<std::uint32_t>{kFirstNodes, "name"});
  f("compose", d.compose,
    "Compose file or Procfile whose services become groups; an entry of `groups` with a service's "
    "name overrides its keys",
    detail::ComposeForm{});
  f("groups", d, "named groups of servers, or an application's services; an alternative to `nodes`",
    detail::GroupsForm{});
  if constexpr (std::same_as<F, Reader>) detail::read_groups(f.at(), d);
  f("spares", s.spares,
    "number of spare servers that can join later; they are numbered after `nodes`",
    IntegerForm{0, kMostServers});
  f("duration", s.duration,
    "length of the main phase of the run, after which all faults are healed", DurationForm{1_ns});
  f("calm", d,
    "length of the recovery phase, in which clients continue after `duration` without faults on a "
    "reliable network so that liveness can be checked; `auto` allows for the protocol's recovery "
    "time (default: 0s)",
    CalmForm{});
  f("settle", s.settle, "length of the fault-free settling period at the end of the run");
  f("seed", s.world.seed, "random seed; --seed overrides it", IntegerForm{});
  f("tie_break", s.world.tie_break, "order of events that are scheduled for the same time",
    ChoiceForm<TieBreak>{kTieBreaks});
  f("clocks", s.world.clocks, "clock skew, drift, synchronization and start date");
  f("cpu", s.world.cpu, "CPU cost and cores of the nodes");
  f("disk", s.world.disk, "disk latency and crash behaviour");
  f("fault_points", s.world.fault_points,
    "cooperative fault injection: rare but legal behaviour at points marked in the protocol's code",
    FaultPointsForm{s.protocol});
  f("workload", d.workload, "clients and the operations that they issue", WorkloadForm{});
  design_fields(f, d);
  f("network", s.world.network, "network conditions: latency, loss, topology and more",
    NetworkForm{&d});
  f("chaos", s.chaos, "faults to inject, and their schedule", ChaosForm{who_of(d)});
  f("adversary", s,
    "an adversary that starts and ends faults at the protocol's own steps, and sends requests to "
    "every server that claims to lead; --swarm sets it for most seeds (default: false)",
    AdversaryForm{});
  verdict_fields(f, d);
  sweep_fields(f, s);
  f("on_violation", s.on_violation, "whether the run stops or continues after a violation",
    ChoiceForm<OnViolation>{kOnViolation});
  f("decisions", s.world.network.decisions, "scripted delivery outcomes for individual messages",
    DecisionsForm{who_of(d)});
  f("extra_operations", s.extra_operations,
    "operations that clients start in addition to a workload with a `rate`; `shrink` writes the "
    "requests of an adversary here",
    detail::ExtraOperationsForm{who_of(d)});
  f("exhaust", s.exhaust, "bounds within which `exhaust` explores every order", ExhaustForm{});
  f("schedule", s.schedule, "exact order of all events, as in a counterexample of `exhaust`",
    ScheduleForm{who_of(d)});
}

void read_keys(const Cursor& root, Draft& draft) {
  draft.errors = &root.errors();
  if (const YamlNode* protocol = root.node().find("protocol")) draft.protocol = protocol->text;
  MapForm<Draft>{"a scenario (a map with keys such as protocol, nodes and chaos)"}.read(root,
                                                                                        draft);
}

Shape scenario_shape() {
  Shape whole = MapForm<Draft>{}.shape();
  constexpr std::array kOfProtocol = {"variant", "mutant",       "with",     "check",
                                      "expect",  "fault_points", "published"};
  for (const Protocol* protocol : all_protocols()) {
    Draft draft;
    draft.scenario.protocol = protocol;
    ShapeWriter writer;
    // Of those keys alone: the shape of `chaos` takes long, and is the same for all.
    const auto own = [&](std::string_view name, auto&&... rest) {
      if (std::ranges::count(kOfProtocol, name) > 0) writer(name, rest...);
    };
    fields(own, draft);
    whole.cases.push_back({"protocol", std::string(protocol->name), writer.take(), {}});
  }
  return whole;
}

/// The keys of the workloads that the protocol supports.
static Shape workload_shape_for(const Protocol& protocol) {
  Shape shape{.kind = Shape::Kind::kMap};
  shape.fields.push_back({"kind", "", true, WorkloadKindForm{}.shape()});
  for (const Workload* workload : all_workloads()) {
    if (!protocol.offers(workload->service)) continue;
    for (FieldShape& field : keys_of(*workload)) shape.fields.push_back(std::move(field));
  }
  return shape;
}

Shape scenario_shape_for(const Protocol& protocol, std::string_view key) {
  Draft draft;
  draft.scenario.protocol = &protocol;
  Shape whole{.kind = Shape::Kind::kMap};
  const auto add = [&](std::string_view name, auto&&... rest) {
    FieldShape& field = whole.fields.emplace_back(FieldShape{.name = std::string(name)});
    if (name != key) return;
    if (name == "workload") return void(field.shape = workload_shape_for(protocol));
    ShapeWriter writer;
    writer(name, rest...);
    field = std::move(writer.take().front());
  };
  fields(add, draft);
  return whole;
}

}  // namespace seedbed
