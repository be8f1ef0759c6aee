#include "sim/programs/servers/keys/service_keys.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>

#include "sim/base/known_secrets.h"
#include "sim/programs/servers/compose/project.h"
#include "sim/programs/servers/compose/variables.h"
#include "sim/programs/servers/spec/container_forms.h"
#include "sim/programs/servers/spec/service_catalogue.h"
#include "sim/programs/servers/spec/service_forms.h"
#include "sim/scenario/keys/groups_form.h"

namespace seedbed::servers {

namespace {

constexpr auto kSignalChoices = [] {
  std::array<Choice<int>, std::size(kStopSignals)> all = {};
  std::ranges::transform(kStopSignals, all.begin(),
                         [](StopSignal s) { return Choice<int>{s.name, s.number, ""}; });
  return all;
}();

struct LikeForm {
  static std::vector<Word> words() {
    std::vector<Word> all;
    for (const CatalogueService& known : service_catalogue()) {
      all.push_back({known.name, known.field("about")});
    }
    return all;
  }
  void read(const Cursor& at, const CatalogueService*& out) const {
    if (const auto i = read_word(at, words(), "server")) out = &service_catalogue()[*i];
  }
  Shape shape() const { return shape_of(words()); }
};

constexpr ListForm<NameForm> kAliases = {"a list of host names", kHostNameForm};

/// The keys that only a service with an image has. complete_container lists them, too.
template <class F>
void container_fields(F& f, Container& c) {
  using enum tracer::Mount::Kind;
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
  f("tmpfs", c.root.mounts, "folders in the image that are empty at each start",
    MountsForm{kTmpfs});
  f("shared", c.root.mounts,
    "map from paths in the image to names of volumes, or to files or folders of the host, that all "
    "instances with the same value share",
    MountsForm{kShared});
}

template <class F>
void service_fields(F& f, ServiceDraft& group) {
  ServiceSpec& s = group.service;
  detail::group_fields(f, s.name, s.count, group.region);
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
  f("responses", group.responses,
    "with `like: stub`: map from routes such as `POST /charges` to an optional status and a body",
    ResponsesForm{});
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
    f("disk", group.container.root.mounts, kDisk, MountsForm{tracer::Mount::Kind::kVolume});
  else f("disk", s.disk, kDisk, WordsForm{WordList::kNodeFolders});
  f("hostname", s.own_host_name, "host name that the service's programs see", kAliases.item);
  f("aliases", s.aliases, "further names under which other services reach it", kAliases);
  f("address", s.address, "fixed IPv4 address", AddressForm{});
  f("extra_hosts", s.extra_hosts, "map from further host names to addresses", VariablesForm{});
  f("restart_limit", s.restart_limit, "most restarts after exits (default: no limit)",
    IntegerForm{1, 1'000'000});
  f("restart", s.restart,
    "what follows an exit (default: always, or no if another service awaits its completion)",
    ChoiceForm<RestartPolicy>{kRestartPolicies, "policy"});
  f("stop_signal", s.stop_signal, "signal of a graceful stop (default: SIGTERM)",
    ChoiceForm<int>{kSignalChoices, "signal"});
  f("stop_grace_period", s.stop_grace_period, "time from that signal to SIGKILL (default: 10s)");
}

/// The catalogue's servers are no containers, and have their own health checks and signals.
void leave_container(const Cursor& entry, ServiceDraft& draft) {
  const std::optional<std::vector<std::string>> words = std::exchange(draft.container, {}).command;
  if (words && !words->empty() && entry.node().find("command") == nullptr) {
    draft.service.command = command_of_words(entry.in_project(), *words);
  }
  draft.service.workdir = {};
  draft.service.health_check = {};
  draft.service.stop_signal = ServiceSpec().stop_signal;
  std::erase_if(draft.places, [](const auto& place) {
    return !place.first.empty() && !list_contains("command, depends_on, restart", place.first);
  });
}

/// Each key of the entry replaces what the draft has, except for `env`, which adds to it.
void read_service(const Cursor& entry, ServiceDraft& draft) {
  if (!entry.expect_map(detail::kGroupWanted)) return;
  const auto has = [&](std::string_view key) { return entry.node().find(key) != nullptr; };
  if (has("like")) leave_container(entry, draft);
  if (has("image")) draft.container.may_pull = true;
  if (has("depends_on")) draft.service.depends_on.clear();
  if (has("healthcheck")) draft.service.health_check = {};
  for (const auto& key : kMountKeys) {
    std::erase_if(draft.container.root.mounts,
                  [&](const auto& m) { return m.kind == key.second && has(key.first); });
  }
  std::erase_if(draft.container.root.mounts, [&](const tracer::Mount& m) {
    return m.kind == tracer::Mount::Kind::kShared && has(m.source[0] == '/' ? "mounts" : "disk");
  });
  compose::Variables variables(draft.service.env.entries());
  Reader reader(entry);
  service_fields(reader, draft);
  reader.finish();
  for (const auto& [name, value] : draft.service.env.entries()) variables.define(name, value);
  draft.service.env = variables.text_map();
  for (const YamlNode& key : entry.node().children) draft.given(key.key, entry.child(key));
}

void read_service_list(const Cursor& list, std::vector<ServiceDraft>& drafts) {
  if (!detail::expect_groups(list)) return;
  const std::ptrdiff_t composed = std::ssize(drafts);
  for (std::size_t i = 0; i < list.node().children.size(); ++i) {
    const Cursor entry = list.item(i);
    const std::string& name = entry.nearest("name").node().text;
    auto draft = std::find_if(drafts.begin(), drafts.begin() + composed,
                              [&](const ServiceDraft& d) { return d.service.name == name; });
    if (draft == drafts.begin() + composed) {
      draft = drafts.emplace(drafts.end());
      draft->given("", entry);
    }
    read_service(entry, *draft);
  }
}

/// A Compose file may spell out credentials, and a variable may hold the name of a service.
void note_secrets(const Application& application) {
  for (const ServiceSpec& service : application.services) {
    for (const auto& [name, value] : service.env.entries())
      detail::keep_credentials_in(fmt::format("{}={}", name, value));
    if (service.container && service.container->command)
      detail::keep_credentials_in(to_text(*service.container->command));
  }
  for (const ServiceSpec& service : application.services) detail::forget_secret(service.name);
}

void define_application(const Cursor& root, compose::Project& project, Scenario& scenario) {
  const bool has_command = root.nearest("with").node().find("command") != nullptr;
  Application application =
      application_from(std::move(project.services), has_command, scenario.protocol->max_nodes);
  note_secrets(application);
  std::vector<std::string> hosts;
  for (const ServiceSpec& service : application.services) {
    for (NodeId n = service.first; service.contains(n); ++n.value)
      hosts.push_back(service.host_name(n));
  }
  scenario.application = std::make_shared<const Application>(std::move(application));
  scenario.host_names = keep_command(std::move(hosts));
}

}  // namespace

void read_services(const Cursor& root, Draft& draft) {
  if (draft.compose.empty() && root.node().find("groups") == nullptr) return;
  compose::Project project;
  if (!draft.compose.empty()) {
    const std::filesystem::path folder = root.in_project().directory();
    detail::ComposeKey key = draft.compose;
    for (std::string& file : key.files) file = (folder / file).lexically_normal();
    if (!key.images.empty()) key.images = std::filesystem::absolute(folder / key.images);
    project = compose::read_project(key, *draft.scenario.protocol);
    for (const std::string& file : project.files) root.note_data_file(file);
    for (const ScenarioError& warning : project.warnings)
      draft.scenario.warnings.push_back(warning.text());
  }
  draft.groups.emplace();
  std::vector<ServiceDraft>& drafts = project.services;
  if (!project.has_errors()) {
    if (root.node().find("groups") != nullptr) read_service_list(root.nearest("groups"), drafts);
    for (const ServiceDraft& d : drafts) {
      detail::add_group(d.at("name"), {d.service.name, d.service.count, d.region}, draft);
    }
  }
  const auto is_service = [](const ServiceDraft& d) {
    return std::ranges::any_of(d.places, [](const auto& place) {
      return !place.first.empty() && !list_contains("name, count, role, hardware", place.first);
    });
  };
  if (!project.has_errors() && root.errors().clean("groups") &&
      std::ranges::any_of(drafts, is_service)) {
    define_application(root, project, draft.scenario);
  }
  for (const ScenarioError& e : project.take_errors()) {
    root.errors().add_elsewhere(e.file, e.line, e.column, e.path, e.message);
  }
}

std::vector<FieldShape> service_keys() {
  ShapeWriter writer;
  ServiceDraft scratch;
  service_fields(writer, scratch);
  return writer.take();
}

}  // namespace seedbed::servers
