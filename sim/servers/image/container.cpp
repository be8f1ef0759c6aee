#include "sim/servers/image/container.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <fstream>
#include <set>
#include <sstream>

#include "sim/os/rooted_path.h"
#include "sim/protocol/protocol.h"
#include "sim/servers/image/image.h"
#include "sim/servers/spec/container_forms.h"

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
  std::ifstream lines(external::find_rooted(root, file).value_or(""));
  for (std::string line; std::getline(lines, line);) {
    Fields fields(kFields);
    std::istringstream parts(line);
    for (std::string& field : fields) std::getline(parts, field, ':');
    if (fields[id_in(name) ? 2 : 0] == name && id_in(fields[2])) return fields;
  }
  if (name == "root") return account_entry(root, file, "0");
  if (!id_in(name)) throw external::ImageError(fmt::format("{} has no entry for {}", file, name));
  return {"", "", name, "0", "", "/", ""};
}

/// The user is written as USER or USER:GROUP. Returns its home folder.
std::string choose_account(const std::string& user, external::RootOptions& root) {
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
void complete_health_check(detail::HealthCheck& check, const detail::Container& container,
                           const external::ImageConfig& config) {
  const auto inherit = [](auto& own, auto other) {
    if (own == decltype(other){}) own = other;
  };
  if (!container.has_own_health_check) {
    check.test = health_check_of(config.health_check);
    if (!check.keeps_image_test) check.timeout = config.health_timeout;
    inherit(check.timeout, 30_s);
  }
  detail::HealthSchedule& schedule = check.schedule;
  inherit(schedule.interval, config.health_schedule.interval);
  inherit(schedule.interval, detail::HealthSchedule::kUsualInterval);
  inherit(schedule.start_period, config.health_schedule.start_period);
  inherit(schedule.start_interval, config.health_schedule.start_interval);
  inherit(schedule.retries, config.health_schedule.retries);
}

void complete_from_image(detail::ServiceSpec& service, detail::Container& container) {
  external::Image image = {"/", {}};
  image.config.workdir = "/data";
  if (container.image != detail::Container::kHost) {
    image = external::open_image(container.image, container.may_pull);
  }
  const external::ImageConfig& config = image.config;
  container.root.image = image.root, container.image_id = image.id;
  for (const std::string& volume : config.volumes) {
    const std::string path =
        std::filesystem::path("/" + volume + "/").lexically_normal().parent_path();
    const auto covers = [&](const external::Mount& mount) {
      return mount.target == path ||
             (mount.kind == external::Mount::Kind::kTmpfs && path.starts_with(mount.target + "/"));
    };
    if (std::ranges::none_of(container.root.mounts, covers) && detail::may_be_mounted(path))
      container.root.mounts.push_back({external::Mount::Kind::kVolume, path});
  }
  Fields words = container.entrypoint.value_or(config.entrypoint);
  if (words == Fields{""}) words.clear();
  const Fields command =
      container.command.value_or(container.entrypoint ? Fields{} : config.command);
  words.insert(words.end(), command.begin(), command.end());
  if (words.empty()) throw external::ImageError("neither it nor its image has a command");
  service.command = keep_command(std::move(words));
  if (!service.workdir)
    service.workdir = keep_command({config.workdir.empty() ? "/" : config.workdir});
  complete_health_check(service.health_check, container, config);
  if (!container.has_own_stop_signal && !config.stop_signal.empty()) {
    const detail::StopSignal* const signal = detail::find_stop_signal(config.stop_signal);
    if (signal == nullptr) {
      throw external::ImageError(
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

void require_health_checks(const detail::Application& application) {
  for (const detail::ServiceSpec& service : application.services) {
    for (const auto& [name, condition] : service.depends_on) {
      if (condition != detail::Dependency::Condition::kHealthy) continue;
      if (application.find(name)->health_check.test) continue;
      throw CannotRun(fmt::format(
          "the service {} waits until {} is healthy, but neither that service nor its image has a "
          "health check",
          service.name, name));
    }
  }
}

std::string advice_for(const std::vector<external::MissingImage>& missing) {
  std::set<std::string> names, commands, reasons;
  for (const external::MissingImage& image : missing) {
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

std::string files_of_image(const detail::Container& container) {
  try {
    return external::open_image(container.image, container.may_pull).root;
  } catch (const external::MissingImage& missing) {
    throw CannotRun(advice_for({missing}));
  } catch (const external::ImageError& error) {
    throw CannotRun(error.what());
  }
}

std::shared_ptr<const detail::Application> with_images(
    std::shared_ptr<const detail::Application> application) {
  const auto has_image = [](const detail::ServiceSpec& s) { return s.container.has_value(); };
  if (std::ranges::none_of(application->services, has_image)) return application;
  auto completed = std::make_shared<detail::Application>(*application);
  std::vector<external::MissingImage> missing;
  std::string errors;
  for (detail::ServiceSpec& service : completed->services) {
    try {
      if (service.container) complete_from_image(service, *service.container);
    } catch (const external::MissingImage& image) {
      missing.push_back(image);
    } catch (const external::ImageError& error) {
      if (!service.name.empty())
        errors += fmt::format("\nthe service {}: {}", service.name, error.what());
    }
  }
  external::tidy_image_cache();
  if (!missing.empty()) errors += "\n" + advice_for(missing);
  if (!errors.empty()) throw CannotRun(errors.substr(1));
  require_health_checks(*completed);
  return completed;
}

}  // namespace seedbed::servers
