#include "sim/programs/tracer/machine/host_paths.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <sstream>

#include "sim/base/os/platform.h"
#include "sim/programs/tracer/machine/sdk_files.h"

namespace seedbed::tracer {

namespace {

namespace fs = std::filesystem;

constexpr std::array<std::string_view, 2> kMergedPrefixes = {"/.seedbed/first/", "/.seedbed/last/"};

std::string first_line_of(const std::string& command) {
  std::FILE* pipe = popen(command.c_str(), "re");
  if (pipe == nullptr) return {};
  char line[4096] = {};
  const bool read = std::fgets(line, sizeof line, pipe) != nullptr;
  pclose(pipe);
  const std::string text = read ? line : "";
  return text.substr(0, text.find('\n'));
}

/// Version managers (pyenv, rbenv, nodenv) use shim scripts that spawn dozens of processes at each
/// start, so the real program's directory goes first.
std::string path_variable() {
  std::string path = callers_variable("PATH");
  if (path.empty()) path = "/usr/local/bin:/usr/bin:/bin";
  std::string out;
  for (std::size_t from = 0; from <= path.size();) {
    const std::size_t end = std::min(path.find(':', from), path.size());
    const fs::path folder = path.substr(from, end - from);
    const std::string manager = folder.parent_path().filename().string();
    if (folder.filename() == "shims" && manager.starts_with('.') && manager.ends_with("env")) {
      const std::string prefix = first_line_of(manager.substr(1) + " prefix 2>/dev/null");
      if (!prefix.empty()) out += prefix + "/bin:";
    }
    out += folder.string() + ":";
    from = end + 1;
  }
  out.pop_back();
  return out;
}

/// Returns the folders of the caller's PATH that each of kMergedPrefixes stands for.
std::array<std::vector<fs::path>, 2> merged_folders() {
  std::array<std::vector<fs::path>, 2> merged;
  std::size_t side = 0;
  std::istringstream list(callers_path());
  for (std::string folder; std::getline(list, folder, ':');) {
    while (folder.ends_with('/')) folder.pop_back();
    if (folder == "/usr/bin" || folder == "/bin") side = 1;
    const bool is_standard = std::string_view(kNodePath).contains(":" + folder + ":");
    if (folder.starts_with('/') && !is_standard) merged.at(side).emplace_back(folder);
  }
  return merged;
}

}  // namespace

std::string callers_variable(std::string_view name) {
  for (char** v = environ; *v != nullptr; ++v) {
    const std::string_view line = *v;
    if (line.size() > name.size() && line.starts_with(name) && line[name.size()] == '=') {
      return std::string(line.substr(name.size() + 1));
    }
  }
  return {};
}

const std::string& callers_path() {
  static const std::string path = path_variable();
  return path;
}

std::optional<std::string> callers_file(const std::string& path) {
  static const std::array<std::vector<fs::path>, 2> merged = merged_folders();
  static const std::string home = fs::path(callers_variable("HOME")).lexically_normal();
  if (!home.empty() && path.starts_with(kCallersHome) &&
      (path + "/").starts_with(kCallersHome + std::string("/"))) {
    return home + path.substr(std::string_view(kCallersHome).size());
  }
  for (std::size_t side = 0; side < merged.size(); ++side) {
    if (!path.starts_with(kMergedPrefixes.at(side))) continue;
    const std::string rest = path.substr(kMergedPrefixes.at(side).size());
    if (rest.empty() || rest == "bin" || rest == "bin/" || rest == "bin/.") break;
    for (const fs::path& folder : merged.at(side)) {
      // Scripts also look beside a program's folder, as in `$(dirname $(which java))/../lib`.
      const fs::path file =
          rest.starts_with("bin/") ? folder / rest.substr(4) : folder.parent_path() / rest;
      if (access(file.c_str(), F_OK) == 0) return file;
    }
  }
  return std::nullopt;
}

bool is_callers_program(std::string_view path) {
  return std::ranges::any_of(kMergedPrefixes,
                             [&](std::string_view prefix) { return path.starts_with(prefix); });
}

const std::vector<std::pair<std::string, std::string>>& seedbed_files() {
  static const auto files = [] {
    std::vector<std::pair<std::string, std::string>> found;
    const fs::path prefix = os::program_path().parent_path().parent_path();
    const auto add = [&](const char* seen, const std::string& name, const char* installed) {
      for (const fs::path& folder :
           {os::program_path().parent_path(), prefix / "tools", prefix / installed}) {
        if (access((folder / name).c_str(), F_OK) != 0) continue;
        found.emplace_back(seen, folder / name);
        return;
      }
    };
    add(kPythonModules, "python", "share/seedbed");
    add(kRandomDeviceLibrary, "libseedbed_chance.so", "lib/seedbed");
    add(kHttpProgram, "seedbed-http", "lib/seedbed");
    add(kSdkLibrary, "libseedbed_voidstar.so", "lib/seedbed");
    return found;
  }();
  return files;
}

}  // namespace seedbed::tracer
