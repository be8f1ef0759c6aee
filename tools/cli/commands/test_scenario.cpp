#include "tools/cli/commands/test_scenario.h"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <ranges>

#include "sim/base/hash.h"
#include "sim/base/known_secrets.h"
#include "sim/base/list_text.h"
#include "sim/host/errors.h"
#include "sim/host/format.h"
#include "sim/programs/servers/keys/inherited.h"
#include "sim/programs/servers/spec/reference_text.h"
#include "sim/scenario/yaml/yaml_line.h"

namespace seedbed::cli {

namespace {

using TestVariables = std::map<std::string, std::string>;

/// A scenario would take the words of a list for files. So the shell gets them, in quotes.
std::string script_of(const std::vector<std::string>& command) {
  std::string script = "exec";
  for (const std::string& word : command) script += " " + host::single_quoted(word);
  return script;
}

TestVariables given_variables(const std::vector<std::string>& command,
                              const std::vector<std::string>& variables) {
  TestVariables values;
  if (std::getenv("TMPDIR") == nullptr) values["TMPDIR"] = "/var/tmp";  // It is on the disk.
  for (const std::string& variable : variables) {
    if (const std::size_t equals = variable.find('='); equals != variable.npos) {
      values[variable.substr(0, equals)] = servers::literal_value(variable.substr(equals + 1));
      continue;
    }
    const char* const value = std::getenv(variable.c_str());
    if (value == nullptr)
      throw host::BadInput(fmt::format("--env {}: this variable is not set", variable));
    detail::keep_secret(variable, value);
    if (std::ranges::any_of(command, detail::holds_secret)) {
      throw host::BadInput(
          fmt::format("--env {0}: the command holds this secret, and would be stored; "
                      "let the test read it, as in sh -c 'test \"${0}\"'",
                      variable));
    }
    values[variable] = "${" + variable + "}";
  }
  return values;
}

/// It omits those that a shell changes from one command to the next.
TestVariables checksums_of_environment(const TestVariables& given) {
  TestVariables checksums = {{"PATH", servers::checksum_of_variable("PATH", "")}};
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view line = *entry;
    const std::string name(line.substr(0, line.find('=')));
    if (name.size() == line.size() || given.contains(name) ||
        list_contains("_, OLDPWD, PWD, SHLVL", name))
      continue;
    checksums[name] = servers::checksum_of_variable(name, line.substr(name.size() + 1));
  }
  return checksums;
}

std::string lines_of_variables(std::string_view key, const TestVariables& variables) {
  std::string text = variables.empty() ? "" : fmt::format("  {}:\n", key);
  for (const auto& [name, value] : variables)
    text += fmt::format("    {}: {}\n", text_to_line(name), text_to_line(value));
  return text;
}

}  // namespace

TestScenario::TestScenario(const std::vector<std::string>& command,
                           const std::vector<std::string>& variables) {
  // The last second before the run is free for the files that change later.
  const auto start = std::chrono::ceil<std::chrono::seconds>(std::chrono::system_clock::now()) +
                     std::chrono::seconds(1);
  const TestVariables given = given_variables(command, variables);
  const TestVariables inherited = checksums_of_environment(given);
  const bool needs_bash = std::ranges::any_of(inherited | std::views::keys, servers::needs_bash);
  command_ = fmt::format("  command: [/bin/{}, -c, {}]\n  workdir: {}\n{}",
                         needs_bash ? "bash" : "sh", text_to_line(script_of(command)),
                         text_to_line(std::filesystem::current_path().string()),
                         lines_of_variables("env", given));
  surroundings_ = fmt::format("{}clocks: {{ start: \"{:%FT%TZ}\" }}\n",
                              lines_of_variables("inherits", inherited),
                              fmt::gmtime(std::chrono::system_clock::to_time_t(start)));
}

std::string TestScenario::with_holds(tracer::CallCounts calls) const {
  // Steps take time, so a short test gets enough for an interpreter's loops only if it has one.
  constexpr std::uint64_t kLeastSteps = 10'000, kStepsPerCall = 4, kMostSteps = 100'000;
  const std::uint64_t steps = calls.has_long_loop
                                  ? kMostSteps
                                  : std::min(kLeastSteps + kStepsPerCall * calls.all, kMostSteps);
  return text(
      fmt::format(", calls: {}, boot_calls: {}, steps: {}", calls.all, calls.of_boot, steps));
}

std::uint64_t TestScenario::hash_of_command() const { return hash_text(command_); }

std::string TestScenario::text(const std::string& keys_of_fault) const {
  return fmt::format(
      "name: test\nprotocol: servers\nnodes: 1\n"
      "duration: 11min    # By then, `go test` has printed the stacks of a test that hangs.\n"
      "progress: off\nabout: A test must exit with code 0, however late its threads are.\n"
      "chaos: [{{ at: 0s, hold_threads: n1{} }}]\n"
      "with:\n  test: true\n{}  project: /\n"
      "  processors: 4\n  shuffle: true\n  go_direct_io: false\n  warmup: 0s\n{}",
      keys_of_fault, command_, surroundings_);
}

}  // namespace seedbed::cli
