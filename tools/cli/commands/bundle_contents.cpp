#include "tools/cli/commands/bundle_contents.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <map>
#include <memory>
#include <sstream>

#include "sim/host/format.h"
#include "sim/host/named_files.h"
#include "sim/programs/os/file_digest.h"
#include "sim/programs/servers/compose/outside_values.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/scenario/yaml/text_file.h"
#include "tools/cli/commands/reproductions.h"

namespace seedbed::cli {

namespace {

namespace fs = std::filesystem;

/// Collects the first path of each system call.
class PathRecorder final : public Observer {
 public:
  bool wants_syscalls() const override { return true; }
  void on_syscall(NodeId node, Time, std::string_view line) override {
    const std::size_t open = line.find('"'), close = line.find('"', open + 1);
    if (open == line.npos || close == line.npos) return;
    const std::string_view call = line.substr(0, open);
    const std::string path(line.substr(open + 1, close - open - 1));
    if (call.contains("execve")) executed[path].insert(node);
    if (call.contains("execve") || call.contains("open")) opened.insert(path);
  }

  std::set<std::string> opened;
  std::map<std::string, std::set<NodeId>> executed;
};

bool is_binary(const fs::path& file) {
  std::string magic(4, '\0');
  std::ifstream(file, std::ios::binary).read(magic.data(), std::ssize(magic));
  return magic == "\177ELF";
}

bool is_regular(const fs::path& file) {
  std::error_code missing;
  return fs::is_regular_file(file, missing);
}

/// Returns the files that a node's path may stand for. Each node has its own /scenario.
std::vector<fs::path> own_files_at(const std::string& path, const fs::path& project,
                                   const std::set<fs::path>& script_folders) {
  const auto below = [&](const fs::path& top) { return fs::path(path).lexically_relative(top); };
  if (path.starts_with("/.seedbed/up/")) return {project / below(tracer::kNestedProject)};
  if (path.starts_with("/project/")) return {project / below("/project")};
  if (!path.starts_with('/')) return {project / path};  // The project may be the working directory.
  std::vector<fs::path> files;
  for (const fs::path& folder : script_folders) {
    if (path.starts_with("/scenario/")) files.push_back(folder / below("/scenario"));
  }
  return files;
}

/// Adds the host's files that this path of a service with an image may have led to.
void add_mounted_files(const Scenario& scenario, const fs::path& path, std::set<fs::path>& files) {
  if (!scenario.application) return;
  for (const servers::ServiceSpec& service : scenario.application->services) {
    if (!service.container) continue;
    for (const tracer::Mount& mount : service.container->root.mounts) {
      if (mount.kind == tracer::Mount::Kind::kText || !mount.source.starts_with('/')) continue;
      // The working directory may be the mount.
      const fs::path inside = path.is_absolute() ? path.lexically_relative(mount.target) : path;
      const fs::path file = (mount.source / inside).lexically_normal();
      if (!inside.empty() && *inside.begin() != ".." && is_regular(file)) files.insert(file);
    }
  }
}

bool runs_image(const Scenario& scenario, NodeId node) {
  if (!scenario.application) return false;
  const servers::ServiceSpec* service = scenario.application->of(node);
  if (service == nullptr && scenario.workload && scenario.workload->suite)
    service = scenario.application->find(scenario.workload->suite->service);
  return service != nullptr && service->container &&
         service->container->image != servers::Container::kHost;
}

/// The scenario needs all of a layout, and each source of a mount, even one that no run reads.
void add_images_and_mounts(const Scenario& scenario, UsedFiles& used) {
  if (!scenario.application) return;
  for (const servers::ServiceSpec& service : scenario.application->services) {
    if (!service.container) continue;
    const std::string& image = service.container->image;
    std::error_code none;
    if (image.starts_with('/')) {
      for (const auto& entry :
           fs::recursive_directory_iterator(image.substr(0, image.rfind('#')), none)) {
        if (entry.is_regular_file()) used.scripts.insert(entry.path());
      }
    }
    for (const tracer::Mount& mount : service.container->root.mounts) {
      if (mount.kind == tracer::Mount::Kind::kText || !mount.source.starts_with('/')) continue;
      if (fs::is_directory(mount.source, none)) used.folders.insert(mount.source);
      if (compose::outside_values().find_file(mount.source)) used.scripts.insert(mount.source);
    }
  }
}

/// Returns the first file of that name in the caller's PATH, or an empty path.
fs::path found_in_path(const fs::path& name) {
  const char* const folders = std::getenv("PATH");
  std::istringstream search(folders != nullptr ? folders : "");
  for (std::string folder; std::getline(search, folder, ':');) {
    if (is_regular(folder / name)) return folder / name;
  }
  return {};
}

/// A node sees the caller's home, and the folders of the caller's PATH, under constant names.
fs::path host_file_at(const std::string& path) {
  if (path.starts_with(tracer::kCallersHome)) {
    return home_folder() + path.substr(std::string_view(tracer::kCallersHome).size());
  }
  return path.starts_with("/.seedbed/") ? found_in_path(fs::path(path).filename()) : fs::path(path);
}

/// Returns the installed distributions of which a module is among these files. Their metadata is a
/// folder beside the module, in which one of two files begins a line with the module's name.
std::set<std::string> python_libraries(const std::set<std::string>& opened) {
  std::map<fs::path, std::set<std::string>> modules;  // By the folder that may have been searched.
  for (const std::string& path : opened) {
    const bool is_module =
        path.starts_with('/') && (path.ends_with(".py") || path.ends_with(".pyc"));
    fs::path file = is_module ? host_file_at(path) : fs::path();
    if (!is_regular(file)) continue;
    if (file.parent_path().filename() == "__pycache__")
      file = file.parent_path().parent_path() / file.stem();
    for (; file.has_relative_path(); file = file.parent_path())
      modules[file.parent_path()].insert(file.stem());
  }
  std::set<std::string> libraries;
  std::error_code missing;
  for (const auto& [folder, names] : modules) {
    for (const fs::path& entry : fs::directory_iterator(folder, missing)) {
      if (entry.extension() != ".dist-info" && entry.extension() != ".egg-info") continue;
      std::ifstream list(entry / (is_regular(entry / "RECORD") ? "RECORD" : "top_level.txt"));
      for (std::string line; std::getline(list, line);) {
        if (names.contains(line.substr(0, line.find_first_of("/."))))
          libraries.insert(entry.stem());
      }
    }
  }
  return libraries;
}

std::string first_line_of(const std::string& command) {
  // NOLINTNEXTLINE(cert-env33-c): the callers quote every word.
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> output(popen(command.c_str(), "r"), pclose);
  std::string line;
  for (int c = 0; output && (c = std::fgetc(output.get())) != EOF && c != '\n';)
    line += static_cast<char>(c);
  return line;
}

/// The program itself is not asked, because it might start to serve.
std::string package_of(const fs::path& program) {
  const fs::path prefix = program.parent_path().parent_path();
  const std::string listed = fmt::format("\"{}\"", program.lexically_relative(prefix).string());
  std::error_code missing;
  for (const fs::directory_entry& entry : fs::directory_iterator(prefix / "conda-meta", missing)) {
    if (read_text_file(entry.path(), 64 << 20).text.find(listed) == std::string::npos) continue;
    return "conda " + entry.path().stem().string();
  }
  const std::string path = program;
  const std::string package = first_line_of(
      fmt::format("exec 2>/dev/null; dpkg-query -W -f '${{Package}} ${{Version}}\\n' "
                  "\"$(dpkg-query -S {} {} | head -n 1 | cut -d: -f1)\"",
                  host::shell_quoted(path),
                  host::shell_quoted(path.starts_with("/usr/") ? path.substr(4) : path)));
  return package.empty() ? "unknown" : "Debian " + package;
}

}  // namespace

std::string home_folder() {
  const char* const home = std::getenv("HOME");
  return home != nullptr ? home : "";
}

UsedFiles files_used_by(Run& run) {
  const Scenario scenario = run.scenario();
  PathRecorder paths;
  run.observers().add(paths);
  run.to_end();
  run.observe(nullptr);

  UsedFiles used;
  const fs::path project = project_folder(scenario);
  const auto is_installed = [&](const fs::path& file) {
    if (file.string().starts_with(project.string() + '/')) return false;
    return is_binary(file) || found_in_path(file.filename()) == file;
  };
  std::set<fs::path> folders;
  std::vector<std::string> named = host::inputs_of(scenario);
  std::erase(named, scenario.file);
  for (const std::string& file : scenario.data_files) named.push_back(fs::absolute(file));
  // The shell can replace a `.env` that only supplies variables by name.
  std::erase_if(named, [](const std::string& file) {
    const auto* const env_file = compose::outside_values().find_file(file);
    return env_file != nullptr && !env_file->is_passed_on;
  });
  if (scenario.workload && scenario.workload->suite) {
    for (const auto& commands : scenario.workload->suite->templates) {
      for (const servers::TestCommand& command : commands) {
        // In an image, only the script itself may be a file of the host.
        if (runs_image(scenario, {scenario.servers() + 1})) named.push_back(command.words.back());
        else named.insert(named.end(), command.words.begin(), command.words.end());
      }
    }
  }
  for (const fs::path file : named) {
    if (!file.is_absolute() || !is_regular(file)) continue;
    if (is_installed(file)) used.programs.insert(fs::canonical(file));
    if (is_installed(file) || file.string().starts_with("/usr/")) continue;
    used.scripts.insert(file.lexically_normal());
    folders.insert(file.parent_path());
  }
  for (const std::string& path : paths.opened) {
    for (const fs::path& file : own_files_at(path, project, folders)) {
      if (is_regular(file)) used.scripts.insert(file.lexically_normal());
    }
  }
  for (const std::string& path : paths.opened) add_mounted_files(scenario, path, used.scripts);
  add_images_and_mounts(scenario, used);
  used.libraries = python_libraries(paths.opened);
  for (const auto& [path, nodes] : paths.executed) {
    std::vector<fs::path> files = own_files_at(path, project, folders);
    if (!std::ranges::all_of(nodes, [&](NodeId n) { return runs_image(scenario, n); }))
      files.emplace_back(host_file_at(path));
    for (const fs::path& file : files) {
      if (is_regular(file) && is_binary(file)) used.programs.insert(fs::canonical(file));
    }
  }
  return used;
}

std::string table_of_images(const std::vector<ServerStatus>& servers) {
  std::set<std::string> rows;
  for (const ServerStatus& server : servers) {
    if (!server.image.empty())
      rows.insert(fmt::format("| `{}` | `{}` |\n", server.image, server.image_id));
  }
  return rows.empty() ? "" : fmt::format("| Image | Id |\n|---|---|\n{}\n", fmt::join(rows, ""));
}

std::string table_of_programs(const std::set<fs::path>& programs) {
  std::string table = "| Program | Package | SHA-256 |\n|---|---|---|\n";
  for (const fs::path& program : programs) {
    table += fmt::format("| `{}` | {} | `{}` |\n", program.filename().string(), package_of(program),
                         os::file_digest(program));
  }
  return table;
}

std::string list_of_libraries(const std::set<std::string>& libraries) {
  if (libraries.empty()) return "";
  return fmt::format("\nPython loaded these libraries: {}.\n", fmt::join(libraries, ", "));
}

}  // namespace seedbed::cli
