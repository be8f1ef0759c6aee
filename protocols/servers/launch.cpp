#include "protocols/servers/launch.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "sim/external/environment.h"
#include "sim/external/platform.h"
#include "sim/protocol/protocol.h"

namespace seedbed::servers {

namespace {

using Variables = std::vector<std::string>;

void set_variable(Variables& variables, std::string_view name, std::string_view value) {
  const std::string prefix = fmt::format("{}=", name);
  std::erase_if(variables, [&](const std::string& line) { return line.starts_with(prefix); });
  variables.push_back(prefix + std::string(value));
}

/// Returns the folder of the module `seedbed_adapter`, in the build tree or an installation, or "".
std::string python_modules() {
  const std::filesystem::path here = external::program_path().parent_path();
  std::error_code failed;
  for (const auto& folder : {here / "python", here.parent_path() / "tools/python",
                             here.parent_path() / "share/seedbed/python"}) {
    if (std::filesystem::is_directory(folder, failed)) return folder;
  }
  return "";
}

std::string variable_in(const Variables& variables, std::string_view name) {
  const std::string prefix = fmt::format("{}=", name);
  for (const std::string& line : variables) {
    if (line.starts_with(prefix)) return line.substr(prefix.size());
  }
  return "";
}

Variables environment_of(const Parameters& parameters, const Cluster& cluster, NodeId node) {
  Variables variables = external::environment();
  set_variable(variables, "HOME", "/data");
  set_variable(variables, "TMPDIR", "/tmp");
  set_variable(variables, "TZ", "UTC");
  set_variable(variables, "NODE", cluster.name_of(node));
  set_variable(variables, "NODES", cluster.node_names());
  set_variable(variables, "ADDRESS", external::ip_text(cluster.ip_of(node)));
  for (const auto& [name, value] : parameters.env.entries()) set_variable(variables, name, value);
  if (const std::string ours = python_modules(); node.value > cluster.servers && !ours.empty()) {
    const std::string theirs = variable_in(variables, "PYTHONPATH");
    set_variable(variables, "PYTHONPATH", theirs.empty() ? ours : theirs + ":" + ours);
  }
  return variables;
}

bool is_installed(const std::string& name, const Variables& variables) {
  if (name.starts_with('/')) return access(name.c_str(), F_OK) == 0;
  std::istringstream path(variable_in(variables, "PATH"));
  for (std::string folder; std::getline(path, folder, ':');) {
    if (access(fmt::format("{}/{}", folder, name).c_str(), X_OK) == 0) return true;
  }
  return false;
}

void check_needs(const Parameters& parameters, const Variables& variables) {
  std::string missing;
  for (const auto& [name, command] : parameters.needs.entries()) {
    if (is_installed(name, variables)) continue;
    missing += fmt::format("{}{} is not installed; install it with: {}",
                           missing.empty() ? "" : "\n", name, command);
  }
  if (!missing.empty()) throw CannotRun(missing);
}

/// The scenario reader has made the names of files absolute.
bool is_script(const std::string& word) {
  std::error_code failed;
  if (!word.starts_with('/') || !std::filesystem::is_regular_file(word, failed)) return false;
  std::string magic(4, '\0');
  std::ifstream(word, std::ios::binary).read(magic.data(), std::ssize(magic));
  return magic != "\177ELF";
}

/// Returns the folder of the command's script, and renames the files in it to /scenario/NAME. A run
/// then depends neither on where the scenario file is nor on where the project was checked out.
std::string mount_scenario(std::vector<std::string>& words) {
  const auto script = std::ranges::find_if(words, is_script);
  if (script == words.end()) return "";
  std::string folder = script->substr(0, script->rfind('/'));
  if (folder.empty()) return "";
  for (std::string& word : words) {
    if (word.starts_with(folder + '/')) word.replace(0, folder.size(), "/scenario");
  }
  return folder;
}

}  // namespace

Launch launch_of(const Parameters& parameters, const Cluster& cluster, NodeId node,
                 std::uint64_t seed) {
  if (!parameters.command) {
    throw CannotRun("missing command that starts a server: set `with: { command: ... }`");
  }
  if (cluster.clients > 0 && !parameters.client) {
    throw CannotRun("a workload needs an adapter for its clients: set `with: { client: ... }`");
  }
  if (std::max(cluster.servers, cluster.clients) > kMostMachines) {
    throw CannotRun(fmt::format("expected at most {0} servers and {0} clients, got {1} and {2}",
                                kMostMachines, cluster.servers, cluster.clients));
  }
  const bool is_server = node.value <= cluster.servers;
  std::vector<std::string> words = (is_server ? parameters.command : parameters.client).words();
  const auto processors = static_cast<int>(parameters.processors);
  Launch launch;
  launch.machine = {.name = cluster.name_of(node),
                    .ip = cluster.ip_of(node),
                    .hosts = cluster.hosts(),
                    .scenario = mount_scenario(words),
                    .processors = processors,
                    .seed = seed,
                    .split = parameters.split};
  external::ProgramOptions& program = launch.program;
  // The shell finds the program on the machine's PATH, and logs why it cannot be started.
  program.command = {"/bin/sh", "-c", R"(exec "$@")", "sh"};
  program.output_to_log = is_server;
  program.command.insert(program.command.end(), words.begin(), words.end());
  program.environment = environment_of(parameters, cluster, node);
  program.seed = seed;
  program.processors = processors;
  program.shuffle = parameters.shuffle;
  program.memory = std::uint64_t{parameters.memory} << 20;
  program.cpu_limit = 60;  // Some servers compute for a long time when they start.
  program.go_monitor_sleep = parameters.go_monitor_sleep.count();
  program.go_direct_io = parameters.go_direct_io;
  check_needs(parameters, program.environment);
  return launch;
}

}  // namespace seedbed::servers
