#include "sim/scenario/keys/swarm_form.h"

#include <algorithm>

#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/fault_form.h"
#include "sim/scenario/yaml/yaml_line.h"

namespace seedbed {

namespace {

// Settings and faults stay text here. They are read with the run that draws them.
struct SwarmSettingsForm {
  void read(const Cursor& at, std::vector<std::pair<std::string, std::string>>& out) const {
    if (!at.expect_map("paths with their values, such as { with.lease: true }")) return;
    for (const YamlNode& node : at.node().children) out.emplace_back(node.key, to_line(node));
  }
  Shape shape() const { return {.kind = Shape::Kind::kMap, .open = true}; }
};

struct SwarmFaultForm {
  void read(const Cursor& at, std::string& out) const {
    if (at.expect_map("a fault, as under chaos")) out = to_line(at.node());
  }
  Shape shape() const { return {.kind = Shape::Kind::kMap, .open = true}; }
};

void check_omission(const Cursor& at, std::string_view name, const Protocol* protocol) {
  std::vector<std::string_view> known = fault_names(protocol);
  known.insert(known.end(),
               {"faults", "parameters", "variant", "with", "nodes", "groups", "network", "clocks",
                "cpu", "disk", "fault_points", "tie_break", "workload"});
  if (std::ranges::count(known, name.substr(0, name.find('.'))) > 0) return;
  at.error(in_quotes(name) + " is not a fault or a setting that a swarm draws" +
           suggestion(name, known));
}

}  // namespace

template <class F>
void fields(F& f, SwarmItem& item) {
  f("chance", item.chance, "the share of the seeds that have this item (25%)");
  f("set", item.set, "paths and values, as --set takes them; the swarm does not draw these paths",
    SwarmSettingsForm{});
  f("chaos", item.chaos, "faults that are added to the drawn ones",
    ListForm<SwarmFaultForm>{"a list of faults"});
  f("without", item.without,
    "faults, actions and settings that the swarm does not draw; `faults` and `parameters` mean all",
    ListForm<TextForm>{"a list of names", {true}});
}

static constexpr ListForm<MapForm<SwarmItem>> kSwarmItems = {
    "a list of items", {"an item, such as { chance: 20%, set: { with.lease: true } }"}};

void SwarmForm::read(const Cursor& at, std::vector<SwarmItem>& out) const {
  kSwarmItems.read(at, out);
  if (!at.errors().clean(at.path())) return;
  for (std::size_t i = 0; i < out.size(); ++i) {
    for (std::size_t k = 0; k < out[i].without.size(); ++k) {
      check_omission(at.item(i).nearest("without").item(k), out[i].without[k], protocol);
    }
  }
}

Shape SwarmForm::shape() const { return kSwarmItems.shape(); }

}  // namespace seedbed
