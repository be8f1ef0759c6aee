#include "sim/scenario/keys/groups_form.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <set>

#include "sim/protocol/application.h"
#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/container_forms.h"
#include "sim/scenario/keys/draft.h"
#include "sim/scenario/keys/folders.h"
#include "sim/scenario/keys/service_catalogue.h"
#include "sim/scenario/keys/service_forms.h"

namespace seedbed::detail {

namespace {

/// `role:` of a group has one word so far, so nothing stores it.
enum class NodeRole : std::uint8_t { kServer };
constexpr Choice<NodeRole> kNodeRoles[] = {{"server", NodeRole::kServer, "the protocol's servers"}};

constexpr Choice<RestartPolicy> kRestartPolicies[] = {
    {"always", RestartPolicy::kAlways, "it is started again after every exit"},
    {"unless-stopped", RestartPolicy::kAlways, "the same"},
    {"on-failure", RestartPolicy::kOnFailure, "it is a job, which is repeated until it succeeds"},
    {"no", RestartPolicy::kNo, "it is a job, which must succeed"}};

constexpr auto kSignalChoices = [] {
  std::array<Choice<int>, std::size(kStopSignals)> all = {};
  std::ranges::transform(kStopSignals, all.begin(), [](StopSignal s) {
    return Choice<int>{s.name, s.number, ""};
  });
  return all;
}();

struct LikeForm {
  static std::vector<Word> words() {
    std::vector<Word> all;
    for (const CatalogueService& known : service_catalogue()) {
      all.push_back({known.name, known.about});
    }
    return all;
  }
  void read(const Cursor& at, const CatalogueService*& out) const {
    if (const auto i = read_word(at, words(), "server")) out = &service_catalogue()[*i];
  }
  Shape shape() const { return shape_of(words()); }
};

struct GroupDraft {
  ServiceSpec service;
  const CatalogueService* like = nullptr;
  CommandLine init;
  Container container;
};

constexpr ListForm<NameForm> kAliases = {"a list of host names",
                                         {"-_.", false, true, "a host name"}};

/// The keys that only a service with an image has. complete_container lists them, too.
template <class F>
void container_fields(F& f, Container& c) {
  using enum external::Mount::Kind;
  f("image", c.image,
    "for real servers, like the keys below: container image that the service runs: a name such as "
    "redis:7, the path of a `docker save` "
    "archive or an OCI layout, or `host` for this machine's own files",
    ImageForm{});
  f("pull", c.may_pull, "whether a missing image may be downloaded (default: true)");
  f("entrypoint", c.entrypoint, "replaces the image's entrypoint and its command",
    ImageCommandForm{});
  f("user", c.user, "replaces the image's user: USER or USER:GROUP, as names or numbers",
    TextForm{true});
  f("mounts", c.root.mounts,
    "map from paths in the image to files or folders of the host, of which each instance gets its "
    "own copy; an empty value is an empty folder",
    MountsForm{kBind});
  f("files", c.root.mounts, "map from paths in the image to their contents", MountsForm{kText});
  f("tmpfs", c.root.mounts, "folders in the image that a crash empties", MountsForm{kTmpfs});
}

template <class F>
void fields(F& f, GroupDraft& group) {
  constexpr std::int64_t kMostServers = 10'000'000;
  ServiceSpec& s = group.service;
  NodeRole role = NodeRole::kServer;
  f("name", s.name, "name of the group, for use in selectors; a service's host name",
    NameForm{"-_", false, false, "a group name"}, Need::kRequired);
  f("count", s.count, "number of nodes", IntegerForm{1, kMostServers});
  f("role", role, "role of the nodes; currently every protocol has only one",
    ChoiceForm<NodeRole>{kNodeRoles, "role"});
  container_fields(f, group.container);
  const bool has_image = !group.container.image.empty();
  constexpr std::string_view kCommand =
      "command that starts the service; with `like`, the server's options; with `image`, the "
      "arguments of its entrypoint";
  if (has_image) f("command", group.container.command, kCommand, ImageCommandForm{});
  else f("command", s.command, kCommand, WordsForm{});
  f("like", group.like, "server of the catalogue that the service runs", LikeForm{});
  f("init", group.init, "with `like: postgres` or `mariadb`: SQL files that prepare the database",
    WordsForm{WordList::kHostPaths});
  f("env", s.env, "environment variables, in addition to `with.env`", VariablesForm{});
  f("depends_on", s.depends_on, "services that its first start waits for", DependenciesForm{});
  f("healthcheck", s.health_check, "command that succeeds on the node once the service works",
    HealthCheckForm{has_image});
  f("install", s.install, "command that prepares each node's disk, as `with.install` does",
    WordsForm{});
  f("workdir", s.workdir, "working directory (default: `with.workdir`)",
    WordsForm{WordList::kNodeFolder});
  constexpr std::string_view kDisk =
      "further folders on the disk (default: `with.disk`); with `image`, its volumes";
  if (has_image)
    f("disk", group.container.root.mounts, kDisk, MountsForm{external::Mount::Kind::kVolume});
  else f("disk", s.disk, kDisk, WordsForm{WordList::kNodeFolders});
  f("hostname", s.own_host_name, "host name that the service's programs see", kAliases.item);
  f("aliases", s.aliases, "further names under which other services reach it", kAliases);
  f("restart", s.restart,
    "what follows an exit (default: always, or no if another service awaits its completion)",
    ChoiceForm<RestartPolicy>{kRestartPolicies, "policy"});
  f("stop_signal", s.stop_signal, "signal of a graceful stop (default: SIGTERM)",
    ChoiceForm<int>{kSignalChoices, "signal"});
  f("stop_grace_period", s.stop_grace_period, "time from that signal to SIGKILL (default: 10s)");
}

constexpr ListForm<MapForm<GroupDraft>> kGroupList = {
    "a list of groups", {"a group, such as { name: east, count: 3 }"}, 1};

/// Returns the first key that only a service has, or null.
const YamlNode* service_key_in(const YamlNode& group) {
  const auto found = std::ranges::find_if(group.children, [](const YamlNode& child) {
    return child.key != "name" && child.key != "count" && child.key != "role";
  });
  return found == group.children.end() ? nullptr : &*found;
}

CommandLine catalogue_command(const CatalogueService& like, std::string_view script,
                              std::span<const std::string> arguments = {}) {
  std::vector<std::string> words = {
      "/bin/sh", "-c",
      fmt::format("{0}\ncommand -v {1} >/dev/null ||\n"
                  "  {{ echo '{1} is not installed; install it with: {2}' >&2; exit 127; }}\n{3}",
                  like.prelude, like.program, like.installation, script),
      "sh"};
  words.insert(words.end(), arguments.begin(), arguments.end());
  return keep_command(std::move(words));
}

/// Fills in what the group leaves to its entry of the catalogue.
void complete_from_catalogue(const Cursor& at, GroupDraft& group) {
  const CatalogueService& like = *group.like;
  ServiceSpec& service = group.service;
  std::span<const std::string> options = service.command.words();
  if (!options.empty() && options[0] == like.program) {
    options = options.subspan(1);
  } else if (!options.empty() && !options[0].starts_with('-')) {
    at.nearest("command").error(
        fmt::format("with `like`, expected options of {}, without shell syntax", like.program));
  }
  std::vector<std::string> files;
  for (const std::string& file : group.init.words()) {
    std::error_code missing;
    files.push_back(std::filesystem::canonical(file, missing));
    if (missing) at.nearest("init").error(in_quotes(file) + ": no such file");
  }
  if (!like.install.empty() && service.install) {
    at.nearest("install").key_error("cannot be combined with this `like`; use `init`");
  }
  service.command = catalogue_command(like, like.start, options);
  if (!like.install.empty()) service.install = catalogue_command(like, like.install, files);
  if (at.node().find("healthcheck") == nullptr) {
    service.health_check.test = catalogue_command(like, like.health_check);
  }
  if (at.node().find("stop_signal") == nullptr) {
    service.stop_signal = find_stop_signal(std::string(like.stop_signal))->number;
  }
}

void complete_container(const Cursor& at, GroupDraft& group) {
  using enum external::Mount::Kind;
  const auto refuse = [&](std::initializer_list<const char*> keys, const char* reason) {
    for (const char* key : keys) {
      if (at.node().find(key) != nullptr) at.nearest(key).key_error(reason);
    }
  };
  Container& container = group.container;
  if (container.image.empty()) {
    return refuse({"pull", "entrypoint", "user", "mounts", "files", "tmpfs"}, "requires `image`");
  }
  refuse({"like", "install"}, "cannot be combined with `image`");
  for (const external::Mount& outer : container.root.mounts) {
    for (const external::Mount& inner : container.root.mounts) {
      if (outer.kind != kTmpfs || inner.kind != kVolume) continue;
      if (!(inner.target + "/").starts_with(outer.target + "/")) continue;
      at.nearest("disk").error(fmt::format("{} lies in the tmpfs {}", inner.target, outer.target));
    }
  }
  container.has_own_health_check = at.node().find("healthcheck") != nullptr;
  container.has_own_stop_signal = at.node().find("stop_signal") != nullptr;
  group.service.container = std::move(container);
}

/// Whether `service` waits for `awaited`, directly or through others.
bool waits_for(const Application& application, const ServiceSpec& service, std::string_view awaited,
               std::set<std::string>& seen) {
  return std::ranges::any_of(service.depends_on, [&](const Dependency& dependency) {
    const ServiceSpec* const next = application.find(dependency.service);
    if (next == nullptr || !seen.insert(next->name).second) return false;
    return next->name == awaited || waits_for(application, *next, awaited, seen);
  });
}

void resolve_dependencies(const Cursor& groups, Application& application, std::size_t index) {
  using enum Dependency::Condition;
  const ServiceSpec& service = application.services[index];
  const Cursor at = groups.item(index).nearest("depends_on");
  std::vector<std::string_view> names;
  for (const ServiceSpec& other : application.services) names.push_back(other.name);
  for (const auto& [name, condition] : service.depends_on) {
    const auto place = static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
    if (place == names.size()) {
      return at.error("unknown service " + in_quotes(name) + suggestion(name, names));
    }
    ServiceSpec& other = application.services[place];
    const bool may_inherit_check = other.container && !other.container->has_own_health_check;
    if (condition == kHealthy && !other.health_check.test && !may_inherit_check) {
      return at.error(in_quotes(name) + " has no `healthcheck`, so it never becomes healthy");
    }
    if (condition != kCompleted || other.restart != RestartPolicy::kAlways) continue;
    if (groups.item(place).node().find("restart") != nullptr) {
      return at.error(in_quotes(name) + " is restarted after every exit, so it never completes");
    }
    other.restart = RestartPolicy::kNo;
  }
  if (std::set<std::string> seen; waits_for(application, service, service.name, seen)) {
    at.error(in_quotes(service.name) + " depends on itself, so it would never start");
  }
}

void define_application(const Cursor& at, std::vector<GroupDraft> groups, Scenario& scenario) {
  const std::uint32_t most = scenario.protocol->max_nodes;
  Application application;
  std::vector<std::string> hosts;
  std::set<std::string> taken = {"localhost", "clients"};
  for (std::size_t i = 0; i < groups.size(); ++i) {
    GroupDraft& group = groups[i];
    if (group.init && (group.like == nullptr || group.like->install.empty())) {
      at.item(i).nearest("init").key_error("requires `like: postgres` or `like: mariadb`");
    }
    complete_container(at.item(i), group);
    if (group.like != nullptr) complete_from_catalogue(at.item(i), group);
    ServiceSpec& service = application.services.emplace_back(std::move(group.service));
    if (hosts.size() + service.count > most) return;  // A later rule reports this.
    service.first = {static_cast<std::uint32_t>(hosts.size() + 1)};
    std::set<std::string> names = {service.name, service.name + "-1"};
    for (NodeId n = service.first; service.contains(n); ++n.value) {
      names.insert(hosts.emplace_back(service.host_name(n)));
    }
    const bool is_duplicate = application.find(service.name) != &service;  // It is reported, too.
    for (const std::string& name : names) {
      if (taken.insert(name).second || is_duplicate) continue;
      return at.item(i).nearest("name").error("the host name " + in_quotes(name) + " is taken");
    }
  }
  for (std::size_t i = 0; i < groups.size(); ++i) resolve_dependencies(at, application, i);
  scenario.application = std::make_shared<const Application>(std::move(application));
  scenario.host_names = keep_command(std::move(hosts));
}

}  // namespace

void GroupsForm::read(const Cursor& at, Draft& draft) const {
  std::vector<GroupDraft> groups;
  kGroupList.read(at, groups);
  draft.groups.emplace();
  for (const GroupDraft& g : groups) draft.groups->push_back({g.service.name, g.service.count});
  const Protocol* const protocol = draft.scenario.protocol;
  if (protocol == nullptr || !at.errors().clean(at.path())) return;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const YamlNode* const key = service_key_in(at.item(i).node());
    if (key == nullptr) continue;
    if (protocol->network_servers != nullptr) {
      return define_application(at, std::move(groups), draft.scenario);
    }
    return at.item(i).child(*key).key_error("requires `protocol: servers`");
  }
}

Shape GroupsForm::shape() const { return kGroupList.shape(); }

}  // namespace seedbed::detail
