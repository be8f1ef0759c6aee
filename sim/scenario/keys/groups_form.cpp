#include "sim/scenario/keys/groups_form.h"

#include <algorithm>

#include "sim/scenario/keys/runtime_keys.h"
namespace seedbed::detail {

namespace {

constexpr const char* kRequiresServers = "requires `protocol: servers`";

template <class F>
void version_fields(F& f, ServerVersion& change, const Protocol* protocol) {
  f("variant", change.variant, "of a model: variant of these servers, or `none`",
    OrNoneForm<VariantForm>{{protocol}});
  f("mutant", change.mutant, "of a model: mutant of these servers, or `none`",
    OrNoneForm<MutantForm>{{protocol}});
  f("with", change.with, "of a model: parameters in which these servers differ",
    WithForm{protocol});
}

void read_plain_group(const Cursor& entry, Draft& draft) {
  if (!entry.expect_map(kGroupWanted)) return;
  NodeGroup group = {"", 1};
  Reader reader(entry);
  const Protocol* const protocol = draft.scenario.protocol;
  group_fields(reader, group.name, group.count, group.region);
  version_fields(reader, group.change, protocol);
  if (protocol != nullptr) detail::runtime_keys(*protocol).check_group(entry, group);
  add_group(entry.nearest("name"), group, draft);
  for (const YamlNode& child : entry.node().children) {
    if (std::ranges::count(reader.known(), child.key) > 0) continue;
    if (child.key == "cpu" || child.key == "disk")
      return entry.child(child).key_error("belongs under the group's `hardware`");
    const std::vector<FieldShape> keys = GroupsForm().shape().parts[0].fields;
    if (std::ranges::count(keys, child.key, &FieldShape::name) == 0) return reader.finish();
    if (draft.scenario.protocol != nullptr) entry.child(child).key_error(kRequiresServers);
    return;
  }
}

}  // namespace

bool expect_groups(const Cursor& at) {
  if (!at.expect_list("a list of groups")) return false;
  if (at.node().children.empty()) at.error("the list must not be empty");
  return true;
}

void add_group(const Cursor& name, NodeGroup group, Draft& draft) {
  if (!group.name.empty() && is_taken(group.name, draft.scenario.protocol)) {
    name.error(in_quotes(group.name) + " is a reserved selector in `chaos`; choose another name");
  } else if (!group.name.empty() &&
             std::ranges::count(*draft.groups, group.name, &NodeGroup::name) > 0) {
    name.error(in_quotes(group.name) + " is already the name of another group");
  }
  draft.groups->push_back(std::move(group));
}

void read_groups(const Cursor& root, Draft& draft) {
  const Protocol* const protocol = draft.scenario.protocol;
  if (protocol != nullptr && runtime_keys(*protocol).read_groups(root, draft)) return;
  if (protocol != nullptr && !draft.compose.empty())
    root.nearest("compose").key_error(kRequiresServers);
  if (root.node().find("groups") == nullptr) return;
  draft.groups.emplace();
  const Cursor list = root.nearest("groups");
  if (!expect_groups(list)) return;
  for (std::size_t i = 0; i < list.node().children.size(); ++i)
    read_plain_group(list.item(i), draft);
}

Shape GroupsForm::shape() const {
  ShapeWriter writer;
  NodeGroup scratch;
  group_fields(writer, scratch.name, scratch.count, scratch.region);
  Shape group = {.kind = Shape::Kind::kMap, .fields = writer.take()};
  for (const Runtime* runtime : all_runtimes()) runtime_keys(*runtime).describe_group(group);
  ShapeWriter of_models;
  version_fields(of_models, scratch.change, nullptr);
  for (FieldShape& field : of_models.take()) group.fields.push_back(std::move(field));
  return Shape::list_of(std::move(group), 1);
}

}  // namespace seedbed::detail
