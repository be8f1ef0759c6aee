#include "tools/cli/commands/fixes.h"

#include <fmt/format.h>
#include <sys/mman.h>
#include <unistd.h>

#include <filesystem>

#include "sim/host/process.h"
#include "sim/scenario/scenario_reader.h"
#include "tools/cli/commands/reproductions.h"
#include "tools/cli/common/command.h"

namespace seedbed::cli {

namespace {

/// Two builds of a plugin have the same symbols, so the fixed one needs a process of its own.
/// It reports on stderr if it refuses the plugin or the scenario.
bool passes_in_another_process(std::vector<std::string> words, const Scenario& origin,
                               Reproduction source, std::uint64_t seed) {
  const int file = memfd_create("scenario", 0);
  const std::string path = fmt::format("/dev/fd/{}", file);
  source.root = without(std::move(source.root), "plugin");
  move_to(path, origin, source);
  const std::string document = document_of(source);
  if (write(file, document.data(), document.size()) != std::ssize(document))
    throw std::runtime_error("cannot pass a scenario to another process");
  words.insert(words.begin(), {"run", path, "--json", "--seed", std::to_string(seed)});
  host::ChildProcess child(words);
  for (std::string ignored; child.read_line(ignored);) continue;
  close(file);
  return child.wait() == kAsExpected;
}

}  // namespace

shrinking::Fix fix_of(const std::vector<std::string>& settings, const std::string& plugin,
                      const Scenario& origin, const Reproduction& start) {
  shrinking::Fix fix;
  std::vector<std::string> words = {"--plugin", plugin};
  for (const std::string& text : settings) {
    const std::size_t equals = text.find('=');
    if (equals == text.npos || equals == 0)
      throw BadInput(fmt::format("--passes-with {}: expected PATH=VALUE", text));
    fix.settings.push_back({text.substr(0, equals), text.substr(equals + 1)});
    words.insert(words.end(), {"--set", text});
  }
  if (plugin.empty()) {
    const ReadResult read = read_scenario(start.file, document_of(start), fix.settings);
    if (!read.scenario) throw BadInput("--passes-with: " + read.errors.front().text());
    return fix;
  }
  if (!std::filesystem::is_regular_file(plugin))
    throw BadInput(fmt::format("--passes-with-plugin {}: no such file", plugin));
  fix.passes_elsewhere = [words, &origin](const Reproduction& source, std::uint64_t seed) {
    return passes_in_another_process(words, origin, source, seed);
  };
  return fix;
}

}  // namespace seedbed::cli
