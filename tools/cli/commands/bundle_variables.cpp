#include "tools/cli/commands/bundle_variables.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdlib>
#include <set>

#include "sim/base/known_secrets.h"
#include "sim/programs/servers/compose/outside_values.h"
#include "tools/cli/common/outputs.h"

namespace seedbed::cli {

void export_needed_variables() {
  for (const auto& [name, value] : compose::outside_values().variables)
    setenv(name.c_str(), value.c_str(), 1);
  unsetenv("COMPOSE_ENV_FILES");  // The variables take the place of those files.
}

BundleVariables::~BundleVariables() {
  std::error_code missing;
  for (const std::filesystem::path& file : lent_) std::filesystem::remove(file, missing);
}

bool BundleVariables::lend_if_secret(const std::filesystem::path& file, std::string_view contents,
                                     const std::filesystem::path& bundle,
                                     const std::filesystem::path& name) {
  const auto* const env_file = compose::outside_values().find_file(file);
  const std::string place = name.lexically_normal().string();
  if (env_file != nullptr && !env_file->names.empty()) {
    list_of_files_ +=
        fmt::format("- in a new file {}: {}\n", place, fmt::join(env_file->names, ", "));
  } else if (detail::holds_credential(contents)) {
    list_of_files_ +=
        fmt::format("- in your own copy of {}, which is omitted because it holds one\n", place);
  } else {
    return false;
  }
  Outputs().open("--out", (bundle / name).parent_path(), FileKind::kFolder).create_folder();
  std::filesystem::copy_file(file, lent_.emplace_back(bundle / name));
  return true;
}

std::string BundleVariables::instructions() const {
  std::set<std::string> names;
  for (const auto& [name, value] : compose::outside_values().variables) names.insert(name);
  if (names.empty() && lent_.empty()) return "";
  return "\nThe bundle omits the values of these variables. Before a replay, set them\n\n" +
         (names.empty() ? "" : fmt::format("- in the shell: {}\n", fmt::join(names, ", "))) +
         list_of_files_;
}

}  // namespace seedbed::cli
