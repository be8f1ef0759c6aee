#include "sim/programs/servers/image/container.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <fstream>
#include <set>
#include <sstream>

#include "sim/programs/os/rooted_path.h"
#include "sim/programs/servers/image/image.h"
#include "sim/programs/servers/spec/container_forms.h"
#include "sim/protocol/protocol.h"

namespace seedbed::servers {

namespace {

using Fields = std::vector<std::string>;

std::optional<std::uint32_t> id_in(const std::string& text) {
  std::uint32_t id = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), id);
  return error == std::errc() && *end == '\0' ? std::optional(id) : std::nullopt;
}

/// Returns the line of the image's /etc/passwd or /etc/group for a name or a number. A number needs
/// no line. The id is the third field.
Fields account_entry(const std::string& root, const std::string& file, const std::string& name) {
  constexpr std::size_t kFields = 7;
  std::ifstream lines(os::find_rooted(root, file).value_or(""));
  for (std::string line; std::getline(lines, line);) {
    Fields fields(kFields);
    std::istringstream parts(line);
    for (std::string& field : fields) std::getline(parts, field, ':');
    if (fields[id_in(name) ? 2 : 0] == name && id_in(fields[2])) return fields;
  }
  if (name == "root") return account_entry(root, file, "0");
  if (!id_in(name)) throw ImageError(fmt::format("{} has no entry for {}", file, name));
  return {"", "", name, "0", "", "/", ""};
}

/// The user is written as USER or USER:GROUP. Returns its home folder.
std::string choose_account(const std::string& user, tracer::RootOptions& root) {
  const std::size_t colon = user.find(':');
  const Fields entry =
      account_entry(root.image, "/etc/passwd", user.empty() ? "0" : user.substr(0, colon));
  const std::string group =
      colon == user.npos ? entry[3]
                         : account_entry(root.image, "/etc/group", user.substr(colon + 1))[2];
  root.account = {id_in(entry[2]).value_or(0), id_in(group).value_or(0), entry[2] == "0"};
  return entry[5];
}

CommandLine health_check_of(Fields test) {
  if (test.size() < 2) return {};
  if (test[0] == "CMD-SHELL") return keep_command({"/bin/sh", "-c", test[1]});
  return keep_command({test.begin() + 1, test.end()});
}

/// As in Docker, each key that the service lacks is taken from its image.
void complete_health_check(HealthCheck& check, const Container& container,
                           const ImageConfig& config) {
  const auto inherit = [](auto& own, auto other) {
    if (own == decltype(other){}) own = other;
  };
  if (!container.has_own_health_check) {
    check.test = health_check_of(config.health_check);
    if (!check.keeps_image_test) check.timeout = config.health_timeout;
    inherit(check.timeout, 30_s);
  }
  HealthSchedule& schedule = check.schedule;
  inherit(schedule.interval, config.health_schedule.interval);
  inherit(schedule.interval, HealthSchedule::kUsualInterval);
  inherit(schedule.start_period, config.health_schedule.start_period);
  inherit(schedule.start_interval, config.health_schedule.start_interval);
  inherit(schedule.retries, config.health_schedule.retries);
}

void complete_from_image(ServiceSpec& service, Container& container) {
  Image image = {"/", {}};
  image.config.workdir = "/data";
  if (container.image != Container::kHost) {
    image = open_image(container.image, container.may_pull);
  }
  const ImageConfig& config = image.config;
  container.root.image = image.root, container.image_id = image.id;
  for (const std::string& volume : config.volumes) {
    const std::string path =
        std::filesystem::path("/" + volume + "/").lexically_normal().parent_path();
    const auto covers = [&](const tracer::Mount& mount) {
      return mount.target == path ||
             (mount.kind == tracer::Mount::Kind::kTmpfs && path.starts_with(mount.target + "/"));
    };
    if (std::ranges::none_of(container.root.mounts, covers) && may_be_mounted(path))
      container.root.mounts.push_back({tracer::Mount::Kind::kVolume, path});
  }
  Fields words = container.entrypoint.value_or(config.entrypoint);
  if (words == Fields{""}) words.clear();
  const Fields command =
      container.command.value_or(container.entrypoint ? Fields{} : config.command);
  words.insert(words.end(), command.begin(), command.end());
  if (words.empty()) throw ImageError("neither it nor its image has a command");
  service.command = keep_command(std::move(words));
  if (!service.workdir)
    service.workdir = keep_command({config.workdir.empty() ? "/" : config.workdir});
  complete_health_check(service.health_check, container, config);
  if (!container.has_own_stop_signal && !config.stop_signal.empty()) {
    const StopSignal* const signal = find_stop_signal(config.stop_signal);
    if (signal == nullptr) {
      throw ImageError(
          fmt::format("its image stops with {}, which is not supported; set `stop_signal`",
                      config.stop_signal));
    }
    service.stop_signal = signal->number;
  }
  if (!container.root.is_foreign()) return;
  const std::string& user = container.user.empty() ? config.user : container.user;
  container.image_environment = {
      "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
      "HOME=" + choose_account(user, container.root)};
  std::ranges::copy(config.environment, std::back_inserter(container.image_environment));
}

void require_health_checks(const Application& application) {
  for (const ServiceSpec& service : application.services) {
    for (const auto& [name, condition] : service.depends_on) {
      if (condition != Dependency::Condition::kHealthy) continue;
      if (application.find(name)->health_check.test) continue;
      throw CannotRun(fmt::format(
          "the service {} waits until {} is healthy, but neither that service nor its image has a "
          "health check",
          service.name, name));
    }
  }
}

std::string advice_for(const std::vector<MissingImage>& missing) {
  std::set<std::string> names, commands, reasons;
  for (const MissingImage& image : missing) {
    names.insert(image.name), reasons.insert(image.what());
    commands.insert(image.may_pull ? "docker pull --platform linux/amd64 " + image.name
                                   : "docker compose build");
  }
  return fmt::format(
      "no installed tool can provide these images: {0}{1}\n"
      "On a machine with Docker, run:\n  {2}\n  docker save -o images.tar {0}\n"
      "Then name that file in `compose.images`, or as `image: ./images.tar#NAME`.\n"
      "To run this machine's own programs instead, give a service `image: host` or `like`.",
      fmt::join(names, " "), fmt::join(reasons, ""), fmt::join(commands, "\n  "));
}

}  // namespace

std::string files_of_image(const Container& container) {
  try {
    return open_image(container.image, container.may_pull).root;
  } catch (const MissingImage& missing) {
    throw CannotRun(advice_for({missing}));
  } catch (const ImageError& error) {
    throw CannotRun(error.what());
  }
}

std::shared_ptr<const Application> with_images(std::shared_ptr<const Application> application) {
  const auto has_image = [](const ServiceSpec& s) { return s.container.has_value(); };
  if (std::ranges::none_of(application->services, has_image)) return application;
  auto completed = std::make_shared<Application>(*application);
  std::vector<MissingImage> missing;
  std::string errors;
  for (ServiceSpec& service : completed->services) {
    try {
      if (service.container) complete_from_image(service, *service.container);
    } catch (const MissingImage& image) {
      missing.push_back(image);
    } catch (const ImageError& error) {
      if (!service.name.empty())
        errors += fmt::format("\nthe service {}: {}", service.name, error.what());
    }
  }
  tidy_image_cache();
  if (!missing.empty()) errors += "\n" + advice_for(missing);
  if (!errors.empty()) throw CannotRun(errors.substr(1));
  require_health_checks(*completed);
  return completed;
}

}  // namespace seedbed::servers
