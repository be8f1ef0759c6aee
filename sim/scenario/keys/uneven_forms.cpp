#include "sim/scenario/keys/uneven_forms.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/scenario/keys/groups_form.h"
#include "sim/scenario/keys/runtime_keys.h"
#include "sim/scenario/yaml/yaml_line.h"

namespace seedbed::detail {

template <class F>
void fields(F& f, ClientGroup& group) {
  f("name", group.name, "name of the group, for results and selectors (default: its region)",
    kGroupNameForm);
  f("clients", group.clients, "number of clients (default: 1)", IntegerForm{1, 10'000});
  f("region", group.region, "region of these clients, from `network.topology.regions`",
    TextForm{true});
  f("rate", group.rate_millihertz,
    "total rate of these clients; if the workload has a `rate` too, the groups divide it in this "
    "proportion",
    RateForm{});
  f("think_time", group.think, "without `rate`: think time of these clients");
  f("mix", group.mix, "with `kv`: operation mix of these clients", MixForm{});
  f("routing", group.asks, "with `kv`: server that these clients contact first",
    ChoiceForm<Asks>{kAsks, "routing"});
}

namespace {

constexpr ListForm<MapForm<ClientGroup>> kClientGroups = {
    "a list of groups", {"a group, such as { region: eu, clients: 2 }"}, 1};

/// The checks ask the workload's mix which operations occur, so it becomes that of all groups.
void merge_mixes(WorkloadConfig& config) {
  if (std::ranges::none_of(config.groups, [](const auto& g) { return g.mix.has_value(); })) return;
  for (ClientGroup& group : config.groups) group.mix = group.mix.value_or(config.mix);
  for (const auto share : {&KvMix::read, &KvMix::write, &KvMix::cas, &KvMix::deletion}) {
    std::uint64_t sum = 0;
    for (const ClientGroup& group : config.groups)
      sum += std::uint64_t{(*group.mix.*share).ppb} * group.clients;
    config.mix.*share = {static_cast<std::uint32_t>(sum / config.clients)};
  }
}

void check_client_group(const Cursor& at, const ClientGroup& group, const Scenario& s) {
  const WorkloadConfig& w = *s.workload;
  const auto refuse = [&](bool is_wrong, std::string_view key, const char* why) {
    if (is_wrong && at.node().find(key) != nullptr) at.nearest(key).key_error(why);
  };
  refuse(w.kind != &kKvWorkload || w.maelstrom.groups, "mix",
         "requires the workload kv, with fixed `keys`");
  refuse(w.kind != &kKvWorkload || w.maelstrom.is_used, "routing",
         "requires Seedbed's own kv clients");
  refuse(w.rate_millihertz.has_value(), "think_time", "has no effect with `rate`");
  refuse(w.maelstrom.is_used && !w.maelstrom.open_loop, "rate", "requires `with.open_loop`");
  refuse(s.world.network.topology.regions == nullptr, "region",
         "requires `network.topology.regions`");
  if (group.rate_millihertz.has_value() != w.groups[0].rate_millihertz.has_value())
    at.error("either all groups or none must have a `rate`");
  auto others = std::ranges::count(w.groups, group.name, &ClientGroup::name) - 1;
  if (group.name != group.region)
    others += std::ranges::count(s.groups, group.name, &NodeGroup::name);
  if (others > 0 || is_taken(group.name, s.protocol) || group.name == "clients")
    at.nearest("name").error(in_quotes(group.name) +
                             " is already a group or a selector; set another `name`");
}

void check_clients(const Cursor& at, const Scenario& s) {
  const WorkloadConfig& w = *s.workload;
  detail::runtime_keys(*s.protocol).check_clients(at, w);
  if (w.burst > 1 && (w.rate_millihertz || w.kind->runs_commands))
    at.nearest("burst").key_error("has no effect with `rate`, `commands` or `http`");
  if (w.groups.empty()) return;
  if (w.kind->runs_commands)
    return at.nearest("groups").key_error(
        "is not supported by this workload, whose clients share one node");
  if (at.node().find("clients") != nullptr)
    at.nearest("clients").key_error("cannot be combined with `groups`, which count the clients");
  if (w.rate_millihertz && at.node().find("think_time") != nullptr)
    at.nearest("think_time").key_error("has no effect with `rate`");
  for (std::size_t i = 0; i < w.groups.size(); ++i)
    check_client_group(at.nearest("groups").item(i), w.groups[i], s);
}

/// Only the run tells which servers a restart selects, so any version may meet any upgrade.
class PossibleVersions {
 public:
  explicit PossibleVersions(Scenario& s) : s_(s), versions_{ServerVersion::of(s)} {}

  void add_group(const Cursor& at, const NodeGroup& group) {
    add(at, versions_[0].changed_by(group.change));
  }
  void add_upgrade(const Cursor& at, const Fault& fault) {
    const bool replaces_all = fault.who.kind == Selector::Kind::kAll;
    for (const ServerVersion& old : replaces_all ? std::exchange(versions_, {}) : versions_)
      add(at, old.changed_by(ServerVersion::of(fault)));
  }

 private:
  void add(const Cursor& at, ServerVersion version) {
    constexpr std::size_t kMost = 1'000;
    if (!at.errors().none() || std::ranges::count(versions_, version) > 0) return;
    if (versions_.size() == kMost)
      return at.error(fmt::format("the servers can have more than {} versions", kMost));
    std::vector<Value> values = versions_.emplace_back(std::move(version)).parameters(s_);
    if (values == s_.parameters) return;
    const bool by_group = s_.protocol->counts_groups() && !s_.groups.empty();
    const auto nodes = by_group ? static_cast<std::uint32_t>(s_.groups.size()) : s_.nodes;
    const auto validate = s_.protocol->validate;
    const std::string_view wrong = validate != nullptr ? validate(values, nodes) : "";
    if (!wrong.empty()) at.nearest("with").error(std::string(wrong));
    s_.other_parameters.push_back(std::move(values));
  }

  Scenario& s_;
  std::vector<ServerVersion> versions_;
};

}  // namespace

void ChangedParametersForm::read(const Cursor& at, ChangedParameters& out) const {
  WithForm{protocol}.read(at, out.values);
  out.text = to_line(at.node());
}

void ClientGroupsForm::read(const Cursor& at, WorkloadConfig& out) const {
  constexpr std::size_t kMost = 100;
  if (at.node().children.size() > kMost)
    return at.error(fmt::format("expected at most {} groups", kMost));
  kClientGroups.read(at, out.groups);
  if (!at.errors().clean(at.path())) return out.groups.clear();
  std::uint64_t rate = 0;
  out.clients = 0;
  for (std::size_t i = 0; i < out.groups.size(); ++i) {
    ClientGroup& group = out.groups[i];
    if (group.name.empty()) group.name = group.region;
    if (group.name.empty()) at.item(i).missing("name", "the name of the group");
    out.clients += group.clients;
    rate += group.rate_millihertz.value_or(0);
  }
  if (rate > 0 && !out.rate_millihertz) out.rate_millihertz = rate;
  merge_mixes(out);
}

Shape ClientGroupsForm::shape() const { return kClientGroups.shape(); }

std::vector<Regions::Place> places_of_groups(const Draft& draft) {
  std::vector<Regions::Place> places;
  for (std::size_t i = 0; draft.groups && i < draft.groups->size(); ++i) {
    const NodeGroup& group = (*draft.groups)[i];
    if (!group.region.empty()) places.push_back({group.region, group.count});
  }
  if (!places.empty()) places.back().nodes += draft.scenario.spares;
  return places;
}

void settle_uneven_keys(const Cursor& root, Scenario& s) {
  if (s.workload) check_clients(root.nearest("workload"), s);
  PossibleVersions versions(s);
  for (std::size_t i = 0; i < s.groups.size(); ++i) {
    const NodeGroup& group = s.groups[i];
    if (!group.region.empty() && s.world.network.topology.regions == nullptr)
      return root.nearest("groups").key_error("`region` requires `network.topology.regions`");
    if (group.change != ServerVersion{}) versions.add_group(root.nearest("groups").item(i), group);
  }
  for (std::size_t i = 0; i < s.chaos.size(); ++i) {
    for (const Fault& fault : s.chaos[i].one_of) {
      if (fault.info == &faults::kRollingRestartOfModel)
        versions.add_upgrade(root.nearest("chaos").item(i), fault);
    }
  }
}

}  // namespace seedbed::detail
