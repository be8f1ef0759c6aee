// The services of a Compose file: which of them run, under which names, and in which order.
#include <fmt/format.h>

#include <algorithm>

#include "sim/base/ascii.h"
#include "sim/base/list_text.h"
#include "sim/programs/servers/compose/translation.h"
#include "sim/programs/servers/spec/container_forms.h"
#include "sim/programs/servers/spec/service_forms.h"

namespace seedbed::compose {

namespace {

using servers::ServiceDraft;

constexpr std::string_view kTranslated[] = {
    "build",       "command",    "configs",      "container_name",
    "depends_on",  "deploy",     "entrypoint",   "env_file",
    "environment", "expose",     "healthcheck",  "hostname",
    "image",       "links",      "network_mode", "networks",
    "platform",    "ports",      "profiles",     "pull_policy",
    "restart",     "scale",      "secrets",      "stop_grace_period",
    "stop_signal", "tmpfs",      "user",         "volumes",
    "working_dir", "extra_hosts"};

/// These limit, tune or describe a container, without changing what its programs do.
constexpr std::string_view kWithoutEffect[] = {"annotations",
                                               "attach",
                                               "blkio_config",
                                               "cap_add",
                                               "cap_drop",
                                               "cgroup",
                                               "cgroup_parent",
                                               "cpu_count",
                                               "cpu_percent",
                                               "cpu_period",
                                               "cpu_quota",
                                               "cpu_rt_period",
                                               "cpu_rt_runtime",
                                               "cpu_shares",
                                               "cpus",
                                               "cpuset",
                                               "develop",
                                               "dns",
                                               "dns_opt",
                                               "dns_search",
                                               "group_add",
                                               "init",
                                               "label_file",
                                               "labels",
                                               "logging",
                                               "mem_limit",
                                               "mem_reservation",
                                               "mem_swappiness",
                                               "memswap_limit",
                                               "oom_kill_disable",
                                               "oom_score_adj",
                                               "pids_limit",
                                               "read_only",
                                               "security_opt",
                                               "shm_size",
                                               "stdin_open",
                                               "storage_opt",
                                               "sysctls",
                                               "tty",
                                               "ulimits",
                                               "domainname",
                                               "external_links",
                                               "mac_address",
                                               "ipc"};

struct Refusal {
  std::string_view keys, reason;
  bool is_essential = false;  // The service is of no use without the key.
};
constexpr Refusal kRefusals[] = {
    {"pid, uts, volumes_from", "each instance has its own machine"},
    {"post_start, pre_start, pre_stop", "hooks do not run"},
    {"credential_spec, isolation, privileged, runtime, userns_mode",
     "no container engine grants privileges"},
    {"device_cgroup_rules, devices, gpus", "it needs a device of the host", true},
    {"models, provider, use_api_socket", "it needs a container engine", true}};

void note_no_effect(const Cursor& entry, Translation& t, std::string_view parents = "") {
  t.warn(entry.node().key_place, fmt::format("`{}{}` has no effect.", parents, entry.node().key));
}

void check_keys(const Cursor& service, Translation& t) {
  for (const Cursor& entry : entries_of(service)) {
    const std::string& key = entry.node().key;
    if (key.starts_with("x-") || std::ranges::count(kTranslated, key) > 0) continue;
    const auto* refusal = std::ranges::find_if(
        kRefusals, [&](const Refusal& r) { return list_contains(r.keys, key); });
    if (std::ranges::count(kWithoutEffect, key) > 0) {
      note_no_effect(entry, t);
    } else if (refusal == std::end(kRefusals)) {
      entry.key_error("unknown key" +
                      suggestion(key, {std::begin(kTranslated), std::end(kTranslated)}));
    } else if (key == "privileged" ? flag_of(service, key)
                                   : !entry.node().text.empty() || !entry.node().children.empty()) {
      t.refuse(service, entry, refusal->is_essential ? "" : key, std::string(refusal->reason));
    }
  }
  const std::string platform = text_of(service, "platform"),
                    mode = text_of(service, "network_mode");
  if (!platform.empty() && !list_contains("linux, linux/amd64, linux/x86_64, amd64", platform))
    t.refuse(service, service.nearest("platform"), "platform", "only linux/amd64 is simulated");
  if (!mode.empty() && mode != "bridge" && mode != "default") {
    t.refuse(service, service.nearest("network_mode"), "network_mode",
             "each instance has its own address on one network");
  }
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
  std::string active = "," + t.variable("COMPOSE_PROFILES").value_or("") + ",";
  std::erase_if(active, [](char c) { return c == ' ' || c == '\t'; });  // A name has no blanks.
  const std::vector<Cursor> profiles = items_of(service, "profiles");
  return profiles.empty() || active.contains(",*,") ||
         std::ranges::any_of(
             profiles, [&](const Cursor& p) { return active.contains("," + text_of(p) + ","); });
}

void translate_image(const Cursor& service, Translation& t, ServiceDraft& draft) {
  const bool is_built = find(service, "build").has_value();
  const std::string project = t.variable("COMPOSE_PROJECT_NAME").value_or("");
  std::string image = text_of(service, "image");
  if (image.empty() && !is_built && !find(service, "provider"))
    service.error("expected `image` or `build`");
  if (image.empty()) image = in_lower_case(project + "-" + service.node().key);
  if (!t.images.empty() && image != servers::Container::kHost) image = t.images + "#" + image;
  servers::ImageForm::check(draft.at("image"), draft.container.image = image);
  const std::string policy = text_of(service, "pull_policy", "missing");
  if (is_built || policy == "never") draft.container.may_pull = false;
  else if (policy != "missing" && policy != "if_not_present")
    note_no_effect(service.nearest("pull_policy"), t);
  if (is_built)
    t.project.notes.insert(
        "Seedbed builds no image. Run `docker compose build` after each change.");
}

void translate_restart(const Cursor& service, Translation& t, ServiceDraft& draft) {
  std::string policy = text_of(service, "restart", "no");
  if (policy == "false" || policy.empty()) policy = "no";
  const auto limit = [&](const Cursor& at, const std::string& text) {
    if (!number_in(text)) at.error("expected a number of restarts");
    draft.service.restart_limit = static_cast<std::uint32_t>(number_in(text).value_or(0));
  };
  if (policy.starts_with("on-failure:")) {
    limit(service.nearest("restart"), policy.substr(policy.find(':') + 1));
    policy.resize(policy.find(':'));
  }
  if (policy != "no" && policy != "always" && policy != "on-failure" &&
      policy != "unless-stopped") {
    service.nearest("restart").error("expected no, always, unless-stopped, or on-failure");
  }
  const std::optional<Cursor> deploy = find(service, "deploy");
  if (deploy) {
    allow_only(*deploy, {"replicas", "restart_policy", "mode", "endpoint_mode", "labels",
                         "placement", "resources", "rollback_config", "update_config"});
    for (const Cursor& entry : entries_of(*deploy)) {
      const std::string& key = entry.node().key;
      if (key != "replicas" && key != "restart_policy") note_no_effect(entry, t, "deploy.");
    }
  }
  if (const auto at = deploy ? find(*deploy, "restart_policy") : std::nullopt) {
    allow_only(*at, {"condition", "delay", "window", "max_attempts"});
    if (const auto most = find(*at, "max_attempts")) limit(*most, text_of(*most));
    const std::string condition = text_of(*at, "condition", "any");
    policy = condition == "any" ? "always" : condition == "none" ? "no" : condition;
    if (!list_contains("no, always, unless-stopped, on-failure", policy)) {
      at->nearest("condition").error("expected none, on-failure or any");
    }
    if (const auto delay = find(*at, "delay")) note_no_effect(*delay, t, "deploy.restart_policy.");
  }
  draft.given("restart", service.nearest("restart"));
  for (const auto& known : servers::kRestartPolicies) {
    if (known.name == policy) draft.service.restart = known.value;
  }
}

void translate_dependencies(const Cursor& service, const Translation& t, ServiceDraft& draft) {
  std::vector<servers::Dependency>& dependencies = draft.service.depends_on;
  draft.given("depends_on", service.nearest(find(service, "depends_on") ? "depends_on" : "links"));
  const auto add = [&](const Cursor& at, const std::string& name) {
    servers::Dependency dependency = {t.group_name(name)};
    if (const auto given = find(at, "condition"))
      servers::kConditionForm.read(*given, dependency.condition);
    std::erase_if(dependencies,
                  [&](const auto& other) { return other.service == dependency.service; });
    if (t.running.contains(name)) dependencies.push_back(std::move(dependency));
    else if (flag_of(at, "required", true) && !t.omitted.contains(name))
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
}

/// `linked` holds the names that the links of other services give to this one.
void translate_names(const Cursor& service, std::set<std::string> linked, Translation& t,
                     ServiceDraft& draft) {
  std::set<std::string> aliases = std::move(linked);
  aliases.insert({service.node().key, text_of(service, "container_name")});
  const std::uint32_t unnamed =
      find(service, "container_name") ? 0 : std::min(draft.service.count, 254U);
  for (std::uint32_t i = 1; i <= unnamed; ++i) {
    const std::string name = fmt::format(
        "{}-{}-{}", t.variable("COMPOSE_PROJECT_NAME").value_or(""), service.node().key, i);
    if (servers::kHostNameForm.complaint(name).empty()) aliases.insert(name);
  }
  const std::optional<Cursor> networks = find(service, "networks");
  if (networks)
    t.project.notes.insert("All services can reach each other, whatever their `networks`.");
  if (networks && networks->node().is_map()) {
    for (const Cursor& network : entries_of(*networks)) {
      allow_only(network, {"aliases", "priority", "gw_priority", "ipv4_address", "ipv6_address",
                           "mac_address", "interface_name", "driver_opts"});
      if (const auto at = find(network, "ipv6_address")) note_no_effect(*at, t, "networks.*.");
      for (const Cursor& alias : items_of(network, "aliases")) aliases.insert(text_of(alias));
      if (text_of(network, "ipv4_address").empty()) continue;
      if (draft.has("address"))
        t.refuse(service, network, "networks", "an instance has only one address");
      draft.given("address", network.nearest("ipv4_address"));
      servers::AddressForm{}.read(draft.at("address"), draft.service.address);
    }
  }
  aliases.erase("");
  aliases.erase(draft.service.name);
  for (const std::string& alias : aliases) {
    const std::string wrong = servers::kHostNameForm.complaint(alias);
    if (!wrong.empty()) service.key_error(wrong);
  }
  draft.service.aliases.assign(aliases.begin(), aliases.end());
  if (!text_of(service, "hostname").empty()) {
    servers::kHostNameForm.read(service.nearest("hostname"), draft.service.own_host_name);
  }
}

/// The host is not part of the simulation, so nothing answers at its address.
void translate_extra_hosts(const Cursor& service, Translation& t, ServiceDraft& draft) {
  const std::optional<Cursor> all = find(service, "extra_hosts");
  if (!all) return;
  std::vector<std::string> words;
  const auto add = [&](const std::string& name, std::string address) {
    std::erase_if(address, [](char c) { return c == '[' || c == ']'; });
    if (address == "host-gateway") {
      t.warn(all->node().place, "Nothing answers at `host-gateway`.");
      address = "172.17.0.1";
    }
    words.insert(words.end(), {name, address});
  };
  if (all->node().is_map()) {
    for (const Cursor& entry : entries_of(*all)) {
      for (const Cursor& at : items_of(*all, entry.node().key)) add(entry.node().key, text_of(at));
    }
  } else {
    for (const Cursor& at : items_of(service, "extra_hosts")) {
      const std::string line = text_of(at);
      const std::size_t end = line.find(line.contains('=') ? '=' : ':');
      add(line.substr(0, end), end == line.npos ? "" : line.substr(end + 1));
    }
  }
  draft.service.extra_hosts.number = keep_command(std::move(words)).number;
  draft.given("extra_hosts", *all);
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
        t.project.ports.emplace(t.group_name(service.node().key), *port);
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
                                            "volumes", "secrets", "configs",  "models"};
  for (const Cursor& entry : entries_of(root)) {
    const std::string& key = entry.node().key;
    if (key.starts_with("x-") || std::ranges::count(kSections, key) > 0) continue;
    if (all)
      entry.key_error("unknown key" +
                      suggestion(key, {std::begin(kSections), std::end(kSections)}));
  }
  if (!all && root.errors().none()) root.missing("services", "map from names to services");
  std::vector<Cursor> services;
  std::map<std::string, std::set<std::string>> linked;
  for (const Cursor& service : all ? entries_of(*all) : std::vector<Cursor>{}) {
    const std::string& name = service.node().key;
    if (t.omitted.contains(name)) continue;
    if (!is_enabled(service, t) || replicas_of(service) == 0) {
      t.warn(service.node().key_place,
             fmt::format("{} does not run, because of its profiles or replicas.", name));
      continue;
    }
    services.push_back(service);
    t.running.insert(name);
    for (const Cursor& at : items_of(service, "links")) {
      const std::string link = text_of(at);
      linked[link.substr(0, link.find(':'))].insert(link.substr(link.find(':') + 1));
    }
  }
  for (const Cursor& service : services) {
    const int replicas = service.errors().clean(service.path()) ? replicas_of(service) : 1;
    ServiceDraft& draft = t.add_service(service);
    draft.service.count = static_cast<std::uint32_t>(replicas);
    check_keys(service, t);
    translate_image(service, t, draft);
    translate_process(service, t, draft);
    translate_storage(root, service, t, draft);
    translate_names(service, linked[service.node().key], t, draft);
    translate_dependencies(service, t, draft);
    translate_restart(service, t, draft);
    translate_extra_hosts(service, t, draft);
    list_ports(service, t);
  }
  share_volumes(t);
}

}  // namespace seedbed::compose
