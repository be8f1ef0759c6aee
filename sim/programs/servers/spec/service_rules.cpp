// The defaults of services, and the rules between their keys and between each other.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <set>

#include "sim/programs/servers/spec/service_catalogue.h"
#include "sim/programs/servers/spec/service_draft.h"
#include "sim/programs/servers/spec/service_forms.h"

namespace seedbed::servers {

namespace {

void complete_from_catalogue(ServiceDraft& draft) {
  const CatalogueService& like = *draft.like;
  ServiceSpec& service = draft.service;
  const std::string_view program = like.field("program"), signal = like.field("stop_signal");
  std::span<const std::string> options = service.command.words();
  if (!options.empty() && options[0] == program) {
    options = options.subspan(1);
  } else if (!options.empty() && !options[0].starts_with('-')) {
    draft.at("command").error(
        fmt::format("with `like`, expected options of {}, without shell syntax", program));
  }
  std::vector<std::string> files;
  for (const std::string& file : draft.init.words()) {
    std::error_code missing;
    files.push_back(std::filesystem::canonical(file, missing));
    if (missing) draft.at("init").error(in_quotes(file) + ": no such file");
  }
  if (like.has_data_to_prepare() && service.install) {
    draft.at("install").key_error("cannot be combined with this `like`; use `init`");
  }
  service.like = like.name;
  std::vector<std::string> words(options.begin(), options.end());
  words.insert(words.end(), draft.responses.begin(), draft.responses.end());
  service.command = like.command("start", words);
  if (like.has_data_to_prepare()) service.install = like.command("prepare", files);
  if (!draft.has("healthcheck")) service.health_check.test = like.command("check");
  if (!draft.has("stop_signal") && !signal.empty()) {
    service.stop_signal = find_stop_signal(std::string(signal))->number;
  }
}

void complete_container(ServiceDraft& draft) {
  using enum tracer::Mount::Kind;
  const auto refuse = [&](std::initializer_list<const char*> keys, const char* reason) {
    for (const char* key : keys) {
      if (draft.has(key)) draft.at(key).key_error(reason);
    }
  };
  Container& container = draft.container;
  if (container.image.empty()) {
    return refuse({"pull", "entrypoint", "user", "mounts", "files", "tmpfs", "shared"},
                  "requires `image`");
  }
  refuse({"like", "install"}, "cannot be combined with `image`");
  std::ranges::stable_sort(container.root.mounts, {}, [](const tracer::Mount& mount) {
    return std::tuple(mount.kind == kVolume, mount.kind == kTmpfs, mount.kind == kText);
  });
  for (const tracer::Mount& outer : container.root.mounts) {
    for (const tracer::Mount& inner : container.root.mounts) {
      if (outer.kind != kTmpfs || inner.kind != kVolume) continue;
      if (!(inner.target + "/").starts_with(outer.target + "/")) continue;
      draft.at("disk").error(fmt::format("{} lies in the tmpfs {}", inner.target, outer.target));
    }
  }
  container.has_own_health_check =
      draft.has("healthcheck") && !draft.service.health_check.keeps_image_test;
  container.has_own_stop_signal = draft.has("stop_signal");
  draft.service.container = container;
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

void resolve_dependencies(const std::vector<ServiceDraft>& drafts, Application& application,
                          std::size_t index) {
  using enum Dependency::Condition;
  const ServiceSpec& service = application.services[index];
  const Cursor& at = drafts[index].at("depends_on");
  const auto names = application.services | std::views::transform(&ServiceSpec::name) |
                     std::ranges::to<std::vector<std::string_view>>();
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
    if (drafts[place].has("restart")) {
      return at.error(in_quotes(name) + " is restarted after every exit, so it never completes");
    }
    other.restart = RestartPolicy::kNo;
  }
  if (std::set<std::string> seen; waits_for(application, service, service.name, seen)) {
    at.error(in_quotes(service.name) + " depends on itself, so it would never start");
  }
}

void check_addresses(const std::vector<ServiceDraft>& drafts, const Application& application) {
  std::set<std::uint32_t> taken;
  for (std::size_t i = 0; i < drafts.size(); ++i) {
    const ServiceSpec& service = application.services[i];
    for (const auto& [name, address] : service.extra_hosts.entries()) {
      const bool is_valid = address_in(address) != 0 ||
                            (address.contains(':') &&
                             address.find_first_not_of("0123456789abcdefABCDEF:.") == address.npos);
      if (!is_valid || !kHostNameForm.complaint(name).empty())
        drafts[i]
            .at("extra_hosts")
            .error("expected a host name and an address, got " + in_quotes(name + " " + address));
    }
    const std::uint32_t address = address_in(service.address);
    if (address == 0) continue;
    const bool is_assigned = address >> 8 == 0x0a0001 &&
                             application.of({address & 0xff}) != nullptr &&
                             application.of({address & 0xff})->address.empty();
    if (service.count > 1) drafts[i].at("address").error("requires a single instance");
    else if (!taken.insert(address).second || is_assigned || address == 0x0a000201)
      drafts[i].at("address").error("another node has this address");
  }
}

}  // namespace

Application application_from(std::vector<ServiceDraft> drafts, bool has_default_command,
                             std::uint32_t most_nodes) {
  Application application;
  std::set<std::string> taken = {"localhost", "clients"};
  NodeId next{1};
  for (ServiceDraft& draft : drafts) {
    if (draft.init && (draft.like == nullptr || !draft.like->has_data_to_prepare())) {
      draft.at("init").key_error("requires `like: postgres` or `like: mariadb`");
    }
    if (draft.has("responses") && (draft.like == nullptr || draft.like->name != "stub"))
      draft.at("responses").key_error("requires `like: stub`");
    complete_container(draft);
    if (draft.like != nullptr) complete_from_catalogue(draft);
    ServiceSpec& service = application.services.emplace_back(std::move(draft.service));
    if (!service.command && !service.container && !has_default_command) {
      draft.at().missing("command", "command that starts the service, or `like` or `image`");
    }
    if (next.value - 1 + service.count > most_nodes) return {};  // A later rule reports this.
    std::set<std::string> names = {service.name, service.name + "-1"};
    for (service.first = next; service.contains(next); ++next.value) {
      names.insert(service.host_name(next));
    }
    for (const std::string& name : names) {
      if (taken.insert(name).second) continue;
      draft.at("name").error("the host name " + in_quotes(name) + " is taken");
      return {};
    }
  }
  for (std::size_t i = 0; i < drafts.size(); ++i) resolve_dependencies(drafts, application, i);
  check_addresses(drafts, application);
  return application;
}

}  // namespace seedbed::servers
