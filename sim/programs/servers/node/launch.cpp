#include "sim/programs/servers/node/launch.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "sim/programs/os/rooted_path.h"
#include "sim/programs/servers/compose/variables.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/servers/spec/reference_text.h"
#include "sim/programs/tracer/environment.h"
#include "sim/programs/tracer/machine/disk_folder.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/programs/tracer/machine/sdk_files.h"
#include "sim/protocol/protocol.h"

namespace seedbed::servers {

namespace {

using Variables = std::vector<std::string>;

void set_variable(Variables& variables, std::string_view name, std::string_view value) {
  const std::string prefix = fmt::format("{}=", name);
  std::erase_if(variables, [&](const std::string& line) { return line.starts_with(prefix); });
  variables.push_back(prefix + std::string(value));
}

void set_variables(Variables& variables, TextMap more) {
  for (const auto& [name, value] : more.entries()) set_variable(variables, name, value);
}

std::string variable_in(const Variables& variables, std::string_view name) {
  const std::string prefix = fmt::format("{}=", name);
  for (const std::string& line : variables) {
    if (line.starts_with(prefix)) return line.substr(prefix.size());
  }
  return "";
}

/// The image's variables replace those that describe the host.
void use_image_environment(Variables& variables, const Container& container) {
  std::erase_if(variables, [](const std::string& line) {
    return line.starts_with("LANG=") || line.starts_with("TMPDIR=") ||
           std::ranges::count(tracer::inherited_variables(), line) > 0;
  });
  for (const std::string& line : container.image_environment) {
    const std::size_t equals = line.find('=');
    if (equals != line.npos)
      set_variable(variables, line.substr(0, equals), line.substr(equals + 1));
  }
}

/// These replace the user's, which are meant for local runs and would hide the assertions.
void set_sdk_variables(Variables& variables) {
  set_variable(variables, "ANTITHESIS_OUTPUT_DIR", tracer::kSdkFolder);
  set_variable(variables, "ANTITHESIS_SDK_LOCAL_OUTPUT", tracer::kSdkFile);
  set_variable(variables, "ANTITHESIS_STOP_FAULTS", tracer::kStopFaultsScript);
}

bool inherits_variables(const Parameters& parameters) {
  return !parameters.inherits.entries().empty();
}

Variables environment_of_test(const Parameters& parameters) {
  Variables variables = tracer::runtime_variables();
  for (const auto& [name, checksum] : parameters.inherits.entries()) {
    if (const std::optional<std::string> value = compose::shell_variable(std::string(name)))
      set_variable(variables, name, name == "PATH" ? tracer::callers_path() : *value);
  }
  if (parameters.workdir) set_variable(variables, "PWD", nodes::only_word(parameters.workdir));
  set_variables(variables, parameters.env);
  set_sdk_variables(variables);
  return variables;
}

Variables environment_of(const Parameters& parameters, const Cluster& cluster, NodeId node) {
  if (inherits_variables(parameters)) return environment_of_test(parameters);
  const ServiceSpec& service = cluster.service_of(node);
  Variables variables = tracer::node_environment();
  set_variable(variables, "HOME", "/data");
  set_variable(variables, "TMPDIR", "/tmp");
  if (service.workdir) set_variable(variables, "PWD", nodes::only_word(service.workdir));
  if (parameters.user) set_variable(variables, "USER", nodes::only_word(parameters.user));
  set_variable(variables, "NODE", cluster.name_of(node));
  set_variable(variables, "NODES", cluster.node_names(node));
  set_variable(variables, "ADDRESS", tracer::ip_text(cluster.ip_of(node)));
  if (cluster.watches_logs) set_variable(variables, "PYTHONUNBUFFERED", "1");
  if (cluster.application->has_host_names) {
    set_variable(variables, "HOSTNAME", cluster.name_of(node));
    set_variable(variables, "RESOLV_MULTI", "on");  // A lookup returns all of a name's addresses.
  }
  if (cluster.runs_commands && node.value > cluster.servers) {
    set_variable(variables, "SHARED", service.container ? kSharedFolder : "/data");
    set_variable(variables, "PYTEST_ADDOPTS", "-p no:cacheprovider");  // It writes to /project.
  }
  if (parameters.padding > 0 && node.value > cluster.servers)
    set_variable(variables, "PADDING", std::to_string(parameters.padding));
  if (cluster.accounts > 0) {
    set_variable(variables, "ACCOUNTS", std::to_string(cluster.accounts));
    set_variable(variables, "BALANCE", std::to_string(cluster.bank.balance));
  }
  if (!service.own_host_name.empty()) set_variable(variables, "HOSTNAME", service.own_host_name);
  if (service.container && service.container->root.is_foreign()) {
    use_image_environment(variables, *service.container);
  }
  set_variables(variables, parameters.env);
  set_variables(variables, service.env);
  set_sdk_variables(variables);
  return variables;
}

bool is_installed(const std::string& name, const Variables& variables) {
  if (name.starts_with('/')) return access(name.c_str(), F_OK) == 0;
  std::istringstream path(variable_in(variables, "PATH"));
  for (std::string folder; std::getline(path, folder, ':');) {
    const std::string file = fmt::format("{}/{}", folder, name);
    if (access(tracer::callers_file(file).value_or(file).c_str(), X_OK) == 0) return true;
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

/// Returns the folder of the command's script, or "".
std::string script_folder(const std::vector<std::string>& words) {
  const auto script = std::ranges::find_if(words, is_script);
  return script == words.end() ? "" : script->substr(0, script->rfind('/'));
}

/// Scripts in subfolders keep their place in the project, so that they find its other files.
std::vector<std::string> words_on(const tracer::MachineOptions& machine,
                                  std::vector<std::string> words) {
  if (machine.project != machine.scenario) nodes::rename_files(words, machine.project, "/project");
  nodes::rename_files(words, machine.scenario, "/scenario");
  return words;
}

void append_to_path(Variables& variables, std::string_view name, const std::string& folder) {
  const std::string before = variable_in(variables, name);
  set_variable(variables, name, before.empty() ? folder : before + ":" + folder);
}

/// The first two variables are for programs that would not read any trust store.
void provide_tls(const Cluster& cluster, Launch& launch) {
  tracer::TlsOptions& tls = launch.machine.tls;
  for (NodeId n{1}; n.value <= cluster.servers; ++n.value) {
    const ServiceSpec& service = cluster.service_of(n);
    if (!service.is_stub()) continue;
    std::vector<std::string>& names = tls.servers[cluster.ip_of(n)] = service.aliases;
    names.insert(names.end(), {service.name, cluster.name_of(n)});
    if (!service.own_host_name.empty()) names.push_back(service.own_host_name);
  }
  if (tls.servers.empty()) return;
  Variables& variables = launch.program.environment;
  for (const char* name : {"NODE_EXTRA_CA_CERTS", "SSL_CERT_FILE"}) {
    if (variable_in(variables, name).empty()) set_variable(variables, name, tracer::kAuthorityFile);
    tls.trust_stores.push_back(variable_in(variables, name));
  }
  for (const char* name : {"AWS_CA_BUNDLE", "CURL_CA_BUNDLE", "REQUESTS_CA_BUNDLE"})
    tls.trust_stores.push_back(variable_in(variables, name));
  tls.trust_stores.emplace_back(tracer::kAuthorityFile);
}

/// `scripts` is the folder that the node sees as /scenario.
Launch launch_with(const Parameters& parameters, const Cluster& cluster, NodeId node,
                   const std::string& scripts, const std::vector<std::string>& command,
                   std::uint64_t seed) {
  const bool is_server = node.value <= cluster.servers;
  const ServiceSpec& service = cluster.service_of(node);
  const auto processors = static_cast<int>(parameters.processors);
  const std::vector<std::string>& project = parameters.project.words();
  Launch launch;
  launch.machine = {.name = cluster.name_of(node),
                    .ip = cluster.ip_of(node),
                    .hosts = cluster.hosts(),
                    .scenario = parameters.test ? "" : scripts,
                    .processors = processors,
                    .seed = seed,
                    .split = parameters.split};
  launch.machine.segments = {parameters.segment, parameters.merge_writes};
  launch.machine.append_block = parameters.append_block;
  launch.machine.shuffled_hosts = cluster.service_hosts();
  if (service.container && service.container->root.is_foreign())
    launch.machine.hosts += "::1 localhost ip6-localhost ip6-loopback\n";  // As in Docker.
  for (const auto& [name, address] : service.extra_hosts.entries())
    launch.machine.hosts += fmt::format("{} {}\n", address, name);
  launch.machine.disk = service.disk.words();
  if (!project.empty() && project[0] != "/") launch.machine.project = project[0];
  launch.machine.writable = parameters.writable.words();
  if (parameters.user) launch.machine.user = nodes::only_word(parameters.user);
  if (!service.own_host_name.empty()) launch.machine.name = service.own_host_name;
  if (service.container) launch.machine.root = service.container->root;
  const tracer::RootOptions& root = launch.machine.root;
  if (root.is_set()) launch.machine.scenario = launch.machine.project;
  tracer::ProgramOptions& program = launch.program;
  // The shell finds the program on the machine's PATH, and logs why it cannot be started.
  // An image may have no shell.
  if (!root.is_foreign()) program.command = {"/bin/sh", "-c", R"(exec "$@")", "sh"};
  if (parameters.test && !root.is_foreign()) program.command[2] += " </dev/null";
  for (const auto& [name, checksum] : parameters.inherits.entries()) {
    if (needs_bash(name) && !root.is_foreign()) program.command[0] = "/bin/bash";
  }
  // A test finds its files where they are on the host.
  std::ranges::copy(root.is_set() || parameters.test ? command : words_on(launch.machine, command),
                    std::back_inserter(program.command));
  program.output_to_log = is_server && !parameters.test;
  program.charges_computing = program.keeps_output = is_server && parameters.test;
  program.environment = environment_of(parameters, cluster, node);
  if (inherits_variables(parameters))
    launch.machine.callers_home = variable_in(program.environment, "HOME");
  program.directory = nodes::only_word(service.workdir);
  program.pauses_after_log_line = cluster.watches_logs && !parameters.test;
  program.pauses_at_points = cluster.watches_points && is_server;
  if (!is_server) append_to_path(program.environment, "PYTHONPATH", tracer::kPythonModules);
  // Without a script, Python looks for modules in the working directory, which is /data here.
  if (script_folder(command).empty() && !root.is_set() && !parameters.test) {
    append_to_path(program.environment, "PYTHONPATH", "/project");
  }
  program.seed = seed;
  program.processors = processors;
  program.shuffle = parameters.shuffle;
  program.memory = std::uint64_t{parameters.memory} << 20;
  program.cpu_limit = nodes::whole_seconds(parameters.cpu_limit);
  program.go_monitor_sleep = parameters.go_monitor_sleep.count();
  program.go_direct_io = parameters.go_direct_io;
  launch.machine.uses_name_server = cluster.application->has_host_names;
  provide_tls(cluster, launch);
  if (!root.is_foreign()) check_needs(parameters, program.environment);
  return launch;
}

}  // namespace

Launch launch_of(const Parameters& parameters, const Cluster& cluster, NodeId node,
                 std::uint64_t seed, std::span<const Upgrade> upgrades) {
  const ServiceSpec& service = cluster.service_of(node);
  if (node.value <= cluster.servers && !service.command) {
    throw CannotRun("missing command that starts a server: set `with: { command: ... }`");
  }
  if (cluster.clients > 0 && !cluster.runs_commands && !parameters.client) {
    throw CannotRun("a workload needs an adapter for its clients: set `with: { client: ... }`");
  }
  if (std::max(cluster.servers, cluster.clients) > kMostMachines) {
    throw CannotRun(fmt::format("expected at most {0} servers and {0} clients, got {1} and {2}",
                                kMostMachines, cluster.servers, cluster.clients));
  }
  for (const std::string& folder : service.disk.words()) {
    const std::string problem = tracer::disk_folder_problem(folder);
    if (!problem.empty()) throw CannotRun(fmt::format("with.disk: {}: {}", folder, problem));
  }
  CommandLine command = service.command;
  for (const Upgrade& upgrade : upgrades) {
    if (upgrade.command) command = upgrade.command;
    if (upgrade.is_next_version) command = parameters.upgrade;
  }
  Launch launch = launch_with(parameters, cluster, node, script_folder(service.command.words()),
                              command.words(), seed);
  for (const Upgrade& upgrade : upgrades) {
    set_variables(launch.program.environment, upgrade.env);
    set_sdk_variables(launch.program.environment);
  }
  return launch;
}

Launch launch_of_commands(const Parameters& parameters, const Cluster& cluster, NodeId node,
                          std::uint64_t seed, const std::string& folder) {
  return launch_with(parameters, cluster, node, folder, {"/bin/sh", "-c", "read line"}, seed);
}

tracer::JobOptions job_of(const Launch& launch, std::vector<std::string> words) {
  const tracer::RootOptions& root = launch.machine.root;
  tracer::JobOptions job = {.command = {"/bin/sh", "-c", R"(exec "$@" </dev/null)", "sh"},
                            .environment = launch.program.environment,
                            .directory = launch.program.directory};
  if (root.is_foreign() && !os::find_rooted(root.image, "/bin/sh")) job.command.clear();
  std::ranges::copy(words_on(launch.machine, std::move(words)), std::back_inserter(job.command));
  return job;
}

std::string relative_project_path(const Launch& launch) {
  if (launch.machine.project.empty()) return "";
  for (std::string word : launch.program.command) {
    std::ranges::replace_if(
        word, [](char c) { return std::string_view(":=,*'\"").contains(c); }, ' ');
    std::istringstream parts(word);
    for (std::string part; parts >> part;) {
      if (part.starts_with('-')) part.erase(0, 2);
      if (part.empty() || part.starts_with('/')) continue;
      if (access((launch.machine.project + "/" + part).c_str(), F_OK) == 0) return part;
    }
  }
  return "";
}

Launch installation_of(const Parameters& parameters, Cluster cluster, NodeId node) {
  cluster.clients = 0;
  cluster.watches_logs = false;
  const ServiceSpec& service = cluster.service_of(node);
  return launch_with(parameters, cluster, node, script_folder(service.command.words()),
                     service.install.words(), 0);
}

}  // namespace seedbed::servers
