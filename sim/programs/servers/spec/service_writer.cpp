// Writes services as entries of `groups`, for `seedbed new app`.
#include <algorithm>

#include "sim/base/text.h"
#include "sim/programs/servers/spec/reference_text.h"
#include "sim/programs/servers/spec/service_draft.h"
#include "sim/programs/servers/spec/service_forms.h"

namespace seedbed::servers {

namespace {

YamlNode node_of(std::string_view text, bool quoted = true) {
  return {.kind = YamlNode::Kind::kScalar, .quoted = quoted, .text = std::string(text)};
}

YamlNode node_of(const std::vector<std::string>& items) {
  YamlNode list = {.kind = YamlNode::Kind::kSequence};
  for (const std::string& item : items) list.children.push_back(node_of(item));
  return list;
}

void put(YamlNode& map, std::string_view key, YamlNode value) {
  map.kind = YamlNode::Kind::kMap;
  map.children.emplace_back(std::move(value)).key = key;
}

void put_unless_empty(YamlNode& map, std::string_view key, YamlNode value) {
  if (!value.text.empty() || !value.children.empty()) put(map, key, std::move(value));
}

YamlNode health_check_node(const HealthCheck& check) {
  std::vector<std::string> test = check.test.words();
  test.insert(test.begin(), test.empty() ? "NONE" : "CMD");
  YamlNode map;
  if (!check.keeps_image_test) put(map, "test", node_of(test));
  const HealthSchedule& schedule = check.schedule;
  for (const auto& [key, time] : {std::pair{"timeout", check.timeout},
                                  {"interval", schedule.interval},
                                  {"start_period", schedule.start_period},
                                  {"start_interval", schedule.start_interval}}) {
    if (time > Duration{}) put(map, key, node_of(to_text(time)));
  }
  if (schedule.retries > 0) put(map, "retries", node_of(std::to_string(schedule.retries), false));
  return map;
}

YamlNode mounts_node(const Container& container, tracer::Mount::Kind kind) {
  using enum tracer::Mount::Kind;
  YamlNode node = {.kind = YamlNode::Kind::kSequence};
  for (const tracer::Mount& mount : container.root.mounts) {
    if (mount.kind != kind) continue;
    if (kind != kVolume && kind != kTmpfs) put(node, mount.target, node_of(mount.source));
    else node.children.push_back(node_of(mount.target));
  }
  return node;
}

YamlNode group_from(const ServiceDraft& draft) {
  const ServiceSpec& s = draft.service;
  const Container& c = draft.container;
  const auto name_in = [](const auto& choices, auto value) {
    return node_of(std::ranges::find(choices, value, &Choice<decltype(value)>::value)->name);
  };
  YamlNode group, env, hosts, dependencies;
  for (const auto& [name, address] : s.extra_hosts.entries()) {
    if (hosts.find(name) == nullptr) put(hosts, name, node_of(address));
  }
  for (const auto& [name, value] : s.env.entries()) put(env, name, node_of(literal_value(value)));
  for (const auto& [name, when] : s.depends_on) put(dependencies, name, name_in(kConditions, when));
  put(group, "name", node_of(s.name));
  if (s.count > 1) put(group, "count", node_of(std::to_string(s.count), false));
  put(group, "image", node_of(c.image));
  if (!c.may_pull) put(group, "pull", node_of("false", false));
  if (c.entrypoint) put(group, "entrypoint", node_of(*c.entrypoint));
  if (c.command) put(group, "command", node_of(*c.command));
  put_unless_empty(group, "env", env);
  put_unless_empty(group, "user", node_of(c.user));
  if (s.workdir) put(group, "workdir", node_of(s.workdir.words()[0]));
  if (draft.has("healthcheck")) put(group, "healthcheck", health_check_node(s.health_check));
  if (draft.has("stop_signal")) {
    put(group, "stop_signal", node_of(find_stop_signal(std::to_string(s.stop_signal))->name));
  }
  if (s.stop_grace_period != ServiceSpec().stop_grace_period) {
    put(group, "stop_grace_period", node_of(to_text(s.stop_grace_period)));
  }
  for (const auto& [key, kind] : kMountKeys) put_unless_empty(group, key, mounts_node(c, kind));
  put_unless_empty(group, "aliases", node_of(s.aliases));
  put_unless_empty(group, "hostname", node_of(s.own_host_name));
  put_unless_empty(group, "address", node_of(s.address));
  put_unless_empty(group, "extra_hosts", hosts);
  put_unless_empty(group, "depends_on", dependencies);
  if (draft.has("restart")) put(group, "restart", name_in(kRestartPolicies, s.restart));
  if (s.restart_limit > 0)
    put(group, "restart_limit", node_of(std::to_string(s.restart_limit), false));
  return group;
}

}  // namespace

YamlNode groups_from(const std::vector<ServiceDraft>& drafts) {
  YamlNode groups = {.kind = YamlNode::Kind::kSequence};
  std::ranges::transform(drafts, std::back_inserter(groups.children), group_from);
  return groups;
}

}  // namespace seedbed::servers
