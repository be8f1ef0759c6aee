#include "sim/world/node_view.h"

#include <algorithm>
#include <map>
#include <ranges>

#include "sim/world/world.h"

namespace seedbed::detail {

namespace {

class NestedSink final : public FieldSink {
 public:
  NestedSink(std::string_view name, FieldSink& outer) : name_(name), outer_(outer) {}

  bool wants(std::string_view path) override { return outer_.wants(nested(path)); }
  void see(std::string_view path, const FieldValue& value) override {
    outer_.see(nested(path), value);
  }

 private:
  const std::string& nested(std::string_view path) {
    return path_.assign(name_).append(".").append(path);
  }

  std::string_view name_;
  FieldSink& outer_;
  std::string path_;
};

}  // namespace

std::vector<RoleChange> role_changes_of_nodes(const World& world) {
  const SharedLog<RoleChange>& changes = world.role_changes();
  std::vector<RoleChange> result;
  std::map<NodeId, std::map<ServiceId, RoleChange>> current;
  for (std::uint64_t i = changes.first_index(); i <= changes.last_index(); ++i) {
    const RoleChange& change = changes[i];
    result.push_back(change);
    if (!world.placement()) continue;
    auto& components = current[change.node];
    if (change.role == kDown) {
      components.clear();
      continue;
    }
    components[change.service] = change;
    const auto rank = [&](const RoleChange& c) {
      return std::ranges::find(world.placement()->roles, c.role);
    };
    result.back() = std::ranges::min(components | std::views::values, {}, rank);
    result.back().at = change.at;
  }
  return result;
}

void component_fields(std::string_view name, const ProcessBase& process, FieldSink& sink) {
  NestedSink nested(name, sink);
  if (nested.wants("role"))
    nested.see("role", {FieldValue::Kind::kWord, 0, std::string(process.role())});
  process.fields(nested);
}

template <class Visit>
void NodeView::for_each(Visit visit) const {
  for (const PlacedComponent& component : world_->placement()->components) {
    if (!component.nodes.contains(node_)) continue;
    if (const ProcessBase* process = world_->process(node_, component.id))
      visit(component.name, *process);
  }
}

std::string_view NodeView::role() const {
  const std::vector<std::string_view>& roles = world_->placement()->roles;
  auto first = roles.end();
  for_each([&](std::string_view, const ProcessBase& process) {
    first = std::find(roles.begin(), first, process.role());
  });
  return first == roles.end() ? std::string_view() : *first;
}

std::uint64_t NodeView::epoch() const {
  std::uint64_t highest = 0;
  for_each([&, own = role()](std::string_view, const ProcessBase& process) {
    if (process.role() == own) highest = std::max(highest, process.epoch());
  });
  return highest;
}

void NodeView::text(std::string& out) const {
  TextOutline unused;
  outlined_text(out, unused);
}

void NodeView::outlined_text(std::string& out, TextOutline& outline) const {
  const std::size_t begin = out.size();
  for_each([&](std::string_view name, const ProcessBase& process) {
    out.append(out.size() > begin ? " " : "").append(name).append("=");
    outline.open(TextPart::Kind::kField, name, out.size());
    out += '{';
    process.outlined_text(out, outline);
    out += '}';
    outline.close(out.size());
  });
}

void NodeView::fields(FieldSink& sink) const {
  for_each([&](std::string_view name, const ProcessBase& process) {
    component_fields(name, process, sink);
  });
}

void NodeView::measured_fields(const World& world, FieldSink& sink) const {
  for_each([&](std::string_view name, const ProcessBase& process) {
    NestedSink nested(name, sink);
    process.measured_fields(world, nested);
  });
}

bool NodeView::handles(const PayloadType& type) const {
  bool any = false;
  for_each([&](std::string_view, const ProcessBase& process) { any |= process.handles(type); });
  return any;
}

const ProcessBase* NodeView::lister_of(std::size_t& i) const {
  const ProcessBase* lister = nullptr;
  for_each([&](std::string_view, const ProcessBase& process) {
    if (lister != nullptr) return;
    std::size_t listed = 0;
    while (!process.handled(listed).empty()) ++listed;
    if (i < listed) lister = &process;
    else i -= listed;
  });
  return lister;
}

std::string_view NodeView::handled(std::size_t i) const {
  const ProcessBase* const lister = lister_of(i);
  return lister != nullptr ? lister->handled(i) : std::string_view();
}

bool NodeView::has_sender(std::size_t i) const {
  const ProcessBase* const lister = lister_of(i);
  return lister != nullptr && lister->has_sender(i);
}

void NodeView::identify(StateHasher& h) const {
  for_each([&](std::string_view, const ProcessBase& process) { process.identify(h); });
}

void NodeView::check_replay() const {
  for_each([](std::string_view, const ProcessBase& process) { process.check_replay(); });
}

}  // namespace seedbed::detail
