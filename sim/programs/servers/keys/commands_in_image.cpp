#include "sim/programs/servers/keys/commands_in_image.h"

#include <fmt/format.h>

#include "sim/programs/os/rooted_path.h"
#include "sim/programs/servers/image/container.h"
#include "sim/programs/servers/image/engine.h"
#include "sim/programs/servers/spec/test_folder.h"

namespace seedbed::servers {

namespace {

/// Returns the real folder that the container has at kSuiteInImage, or "".
std::string suite_folder_of(const Container& container) {
  const std::string wanted = kSuiteInImage;
  std::string folder;
  std::size_t longest = 0;
  for (const tracer::Mount& mount : container.root.mounts) {
    if (!(wanted + "/").starts_with(mount.target + "/") || !mount.source.starts_with('/') ||
        mount.target.size() < longest)
      continue;
    longest = mount.target.size();
    folder = mount.source + wanted.substr(longest);
  }
  if (longest > 0 || container.image == Container::kHost) return folder;
  return os::find_rooted(files_of_image(container), wanted).value_or("");
}

TestSuite suite_in_image(const Cursor& at, const Container& container) {
  const std::string folder = suite_folder_of(container);
  if (std::error_code missing; !std::filesystem::is_directory(folder, missing)) {
    at.error(fmt::format("its image has no {}; name a `folder` or a `command`", kSuiteInImage));
    return {};
  }
  TestSuite suite = read_test_folder(at, folder, true);
  for (TestTemplate& commands : suite.templates) {
    for (TestCommand& command : commands)
      command.words.back().replace(0, folder.size(), kSuiteInImage);
  }
  suite.folder.clear();
  return suite;
}

}  // namespace

void settle_commands_in_image(const Cursor& workload, Scenario& scenario) {
  WorkloadConfig& config = *scenario.workload;
  const std::string name = service_of_commands(config);
  if (name.empty()) return;
  const Cursor at = workload.nearest("service");
  const ServiceSpec* const service =
      scenario.application ? scenario.application->find(name) : nullptr;
  if (service == nullptr || !service->container)
    return at.error(in_quotes(name) + " is not a service with an image");
  try {
    TestSuite suite = config.suite ? *config.suite : suite_in_image(at, *service->container);
    suite.service = name;
    config.suite = std::make_shared<const TestSuite>(std::move(suite));
  } catch (const CannotRun& error) {
    if (!is_pulling_forbidden() || service->container->image.starts_with('/'))
      return at.error(error.what());
    // A run reports the missing image at its boot.
    scenario.warnings.push_back(
        at.path() + ": the test commands were not read, because this machine lacks the image");
  }
}

}  // namespace seedbed::servers
