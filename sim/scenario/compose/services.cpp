// The services of a Compose file: which of them run, under which names, and in which order.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "sim/scenario/compose/translation.h"

namespace seedbed::compose {

namespace {

constexpr std::string_view kTranslated[] = {
    "build",       "command", "configs",      "container_name",
    "depends_on",  "deploy",  "entrypoint",   "env_file",
    "environment", "expose",  "healthcheck",  "hostname",
    "image",       "links",   "network_mode", "networks",
    "platform",    "ports",   "profiles",     "pull_policy",
    "restart",     "scale",   "secrets",      "stop_grace_period",
    "stop_signal", "tmpfs",   "user",         "volumes",
    "working_dir"};

/// These limit, tune or describe a container, without changing what its programs do.
constexpr std::string_view kWithoutEffect[] = {
    "annotations",    "attach",        "blkio_config",
    "cap_add",        "cap_drop",      "cgroup",
    "cgroup_parent",  "cpu_count",     "cpu_percent",
    "cpu_period",     "cpu_quota",     "cpu_rt_period",
    "cpu_rt_runtime", "cpu_shares",    "cpus",
    "cpuset",         "develop",       "dns",
    "dns_opt",        "dns_search",    "group_add",
    "init",           "label_file",    "labels",
    "logging",        "mem_limit",     "mem_reservation",
    "mem_swappiness", "memswap_limit", "oom_kill_disable",
    "oom_score_adj",  "pids_limit",    "read_only",
    "security_opt",   "shm_size",      "stdin_open",
    "storage_opt",    "sysctls",       "tty",
    "ulimits"};

struct Refusal {
  std::string_view keys, reason;
};
constexpr Refusal kRefusals[] = {
    {" extends include ", "name the output of `docker compose config` instead, which resolves it"},
    {" ipc pid uts volumes_from ", "each instance has its own machine"},
    {" domainname external_links extra_hosts mac_address ",
     "the simulated network holds only the services, at addresses that Seedbed assigns"},
    {" post_start pre_start pre_stop ", "put the hook's command into the service's own"},
    {" credential_spec device_cgroup_rules devices gpus isolation models privileged provider "
     "runtime use_api_socket userns_mode ",
     "it needs a container engine or the host's devices"}};

bool refuse_known(const Cursor& entry) {
  const auto* found = std::ranges::find_if(kRefusals, [&](const Refusal& r) {
    return r.keys.find(" " + entry.node().key + " ") != r.keys.npos;
  });
  if (found != std::end(kRefusals))
    entry.key_error(fmt::format("not supported: {}", found->reason));
  return found != std::end(kRefusals);
}

void note_no_effect(const std::string& key, Translation& t) {
  t.project.notes.insert(fmt::format("`{}` has no effect.", key));
}

void check_keys(const Cursor& service, Translation& t) {
  for (const Cursor& entry : entries_of(service)) {
    const std::string& key = entry.node().key;
    if (key.starts_with("x-") || std::ranges::count(kTranslated, key) > 0) continue;
    if (std::ranges::count(kWithoutEffect, key) > 0) {
      note_no_effect(key, t);
    } else if (!(key == "privileged" && !flag_of(service, key)) && !refuse_known(entry)) {
      entry.key_error("unknown key" +
                      suggestion(key, {std::begin(kTranslated), std::end(kTranslated)}));
    }
  }
  const std::string platform = text_of(service, "platform", "linux");
  if (platform != "linux" && platform != "linux/amd64" && platform != "linux/x86_64") {
    service.nearest("platform").error("only linux/amd64 is supported");
  }
  if (text_of(service, "network_mode", "bridge") != "bridge") {
    service.nearest("network_mode")
        .error("not supported: each instance has its own machine on one network");
  }
}

std::optional<int> number_in(std::string_view text) {
  int number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_whole = error == std::errc() && end == text.data() + text.size();
  return is_whole && number >= 0 ? std::optional(number) : std::nullopt;
}

int replicas_of(const Cursor& service) {
  const std::optional<Cursor> deploy = find(service, "deploy");
  std::optional<int> replicas;
  for (const auto& at :
       {find(service, "scale"), deploy ? find(*deploy, "replicas") : std::nullopt}) {
    if (!at) continue;
    const std::optional<int> count = number_in(text_of(*at));
    if (!count) at->error("expected a number of instances");
    else if (replicas && replicas != count) at->error("must equal `scale`");
    replicas = count;
  }
  return replicas.value_or(1);
}

bool is_enabled(const Cursor& service, const Translation& t) {
  const std::string active = "," + t.variable("COMPOSE_PROFILES").value_or("") + ",";
  const std::vector<Cursor> profiles = items_of(service, "profiles");
  return profiles.empty() || active == ",*," || std::ranges::any_of(profiles, [&](const Cursor& p) {
           return active.find("," + text_of(p) + ",") != active.npos;
         });
}

void translate_image(const Cursor& service, Translation& t, YamlNode& group) {
  const bool is_built = find(service, "build").has_value();
  const std::string project = t.variable("COMPOSE_PROJECT_NAME").value_or("");
  std::string image = text_of(service, "image");
  if (image.empty() && !is_built) service.error("expected `image` or `build`");
  if (image.empty()) {
    image = project + "-" + service.node().key;
    for (char& c : image) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  put(group, "image", node_of(image.starts_with('.') ? t.host_path(image) : image));
  const std::string policy = text_of(service, "pull_policy", "missing");
  if (is_built || policy == "never") put(group, "pull", plain_node("false"));
  else if (policy != "missing" && policy != "if_not_present") note_no_effect("pull_policy", t);
  if (is_built)
    t.project.notes.insert(
        "Seedbed builds no image. Run `docker compose build` after each change.");
}

void translate_restart(const Cursor& service, Translation& t, YamlNode& group) {
  std::string policy = text_of(service, "restart", "no");
  if (policy == "false") policy = "no";
  if (policy != "no" && policy != "always" && policy != "on-failure" &&
      policy != "unless-stopped") {
    service.nearest("restart").error(
        "expected no, always, unless-stopped, or on-failure without a limit");
  }
  const std::optional<Cursor> deploy = find(service, "deploy");
  if (deploy) {
    allow_only(*deploy, {"replicas", "restart_policy", "mode", "endpoint_mode", "labels",
                         "placement", "resources", "rollback_config", "update_config"});
    for (const Cursor& entry : entries_of(*deploy)) {
      const std::string& key = entry.node().key;
      if (key != "replicas" && key != "restart_policy") note_no_effect("deploy." + key, t);
    }
  }
  if (const auto at = deploy ? find(*deploy, "restart_policy") : std::nullopt) {
    allow_only(*at, {"condition", "delay", "window"});
    const std::string condition = text_of(*at, "condition", "any");
    policy = condition == "any" ? "always" : condition == "none" ? "no" : "on-failure";
    if (policy == "on-failure" && condition != policy) {
      at->nearest("condition").error("expected none, on-failure or any");
    }
    if (find(*at, "delay")) note_no_effect("deploy.restart_policy.delay", t);
  }
  put(group, "restart", node_of(policy));
}

void translate_dependencies(const Cursor& service, const Translation& t, YamlNode& group) {
  Variables conditions;
  const auto add = [&](const Cursor& at, const std::string& name) {
    const std::string condition = text_of(at, "condition", "service_started");
    if (condition != "service_started" && condition != "service_healthy" &&
        condition != "service_completed_successfully") {
      at.nearest("condition").error("unknown condition " + in_quotes(condition));
    }
    if (t.names.contains(name)) define(conditions, t.names.at(name), condition);
    else if (flag_of(at, "required", true))
      at.error(in_quotes(name) + " is not a service that runs");
  };
  for (const Cursor& at : items_of(service, "links")) {
    const std::string link = text_of(at);
    add(at, link.substr(0, link.find(':')));
  }
  if (const auto all = find(service, "depends_on"); all && all->node().is_map()) {
    for (const Cursor& at : entries_of(*all)) {
      allow_only(at, {"condition", "required", "restart"});
      add(at, at.node().key);
    }
  } else {
    for (const Cursor& at : items_of(service, "depends_on")) add(at, text_of(at));
  }
  if (!conditions.empty()) put(group, "depends_on", node_of(conditions));
}

/// `linked` holds the names that the links of other services give to this one.
void translate_names(const Cursor& service, std::set<std::string> linked, Translation& t,
                     YamlNode& group) {
  std::set<std::string> aliases = std::move(linked);
  aliases.insert({service.node().key, text_of(service, "container_name")});
  const std::optional<Cursor> networks = find(service, "networks");
  if (networks)
    t.project.notes.insert("All services can reach each other, whatever their `networks`.");
  if (networks && networks->node().is_map()) {
    for (const Cursor& network : entries_of(*networks)) {
      allow_only(network, {"aliases", "priority", "gw_priority"});
      for (const Cursor& alias : items_of(network, "aliases")) aliases.insert(text_of(alias));
    }
  }
  aliases.erase("");
  aliases.erase(t.names.at(service.node().key));
  if (!aliases.empty()) put(group, "aliases", node_of(std::vector(aliases.begin(), aliases.end())));
  if (const std::string name = text_of(service, "hostname"); !name.empty()) {
    put(group, "hostname", node_of(name));
  }
}

/// Of a range, only the first port is listed.
void list_ports(const Cursor& service, Translation& t) {
  for (const char* key : {"ports", "expose"}) {
    for (const Cursor& at : items_of(service, key)) {
      std::string text = at.node().is_map()
                             ? text_of(at, "target") + "/" + text_of(at, "protocol", "tcp")
                             : text_of(at);
      text.erase(0, text.rfind(':') + 1);
      const std::optional<int> port = number_in(text.substr(0, text.find_first_of("-/")));
      if (!port) at.error("expected a port, such as 80 or 8080:80");
      else if (!text.ends_with("/udp"))
        t.project.ports.emplace(t.names.at(service.node().key), *port);
    }
  }
  if (find(service, "ports")) {
    t.project.notes.insert(
        "No port is published. Tests call a service by its name, on the container's own port.");
  }
}

}  // namespace

void translate_compose(const Cursor& root, Translation& t) {
  const std::optional<Cursor> all = find(root, "services");
  constexpr std::string_view kSections[] = {"version", "name",    "services", "networks",
                                            "volumes", "secrets", "configs"};
  for (const Cursor& entry : entries_of(root)) {
    const std::string& key = entry.node().key;
    if (key.starts_with("x-") || std::ranges::count(kSections, key) > 0 || refuse_known(entry))
      continue;
    if (all)
      entry.key_error("unknown key" +
                      suggestion(key, {std::begin(kSections), std::end(kSections)}));
  }
  if (!all && root.errors().none()) root.missing("services", "map from names to services");
  std::vector<Cursor> services;
  std::map<std::string, std::set<std::string>> linked;
  for (const Cursor& service : all ? entries_of(*all) : std::vector<Cursor>{}) {
    const std::string& name = service.node().key;
    if (!is_enabled(service, t) || replicas_of(service) == 0) {
      t.project.notes.insert(
          fmt::format("{} does not run, because of its profiles or replicas.", name));
      continue;
    }
    services.push_back(service);
    t.names[name] = t.group_name(name);
    for (const Cursor& at : items_of(service, "links")) {
      const std::string link = text_of(at);
      linked[link.substr(0, link.find(':'))].insert(link.substr(link.find(':') + 1));
    }
  }
  for (const Cursor& service : services) {
    YamlNode& group = t.project.groups.children.emplace_back();
    const int replicas = service.errors().clean(service.path()) ? replicas_of(service) : 1;
    check_keys(service, t);
    put(group, "name", node_of(t.names.at(service.node().key)));
    if (replicas > 1) put(group, "count", plain_node(std::to_string(replicas)));
    translate_image(service, t, group);
    translate_process(service, t, group);
    translate_storage(root, service, replicas, t, group);
    translate_names(service, linked[service.node().key], t, group);
    translate_dependencies(service, t, group);
    translate_restart(service, t, group);
    list_ports(service, t);
  }
}

}  // namespace seedbed::compose
