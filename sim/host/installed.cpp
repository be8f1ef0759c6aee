#include "sim/host/installed.h"

#include "sim/base/os/platform.h"

namespace seedbed::host {

namespace {

namespace fs = std::filesystem;

fs::path installed_folder() {
  return os::program_path().parent_path().parent_path() / "share/seedbed";
}

}  // namespace

fs::path folder_of_scenarios() {
  std::error_code none;
  return fs::is_directory("scenarios", none) ? fs::path() : installed_folder();
}

std::string installed_or_here(const std::string& name) {
  std::error_code none;
  if (!name.starts_with("scenarios/") || fs::exists(name, none)) return name;
  const fs::path installed = installed_folder() / name;
  return fs::exists(installed, none) ? installed.string() : name;
}

std::string manual_page(const std::string& name) {
  const std::string page = "tools/guides/" + name;
  std::error_code none;
  return fs::exists(installed_folder() / page, none) ? (installed_folder() / page).string() : page;
}

}  // namespace seedbed::host
