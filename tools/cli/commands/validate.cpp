// seedbed validate SCENARIO...: reads and checks scenarios without running them.
#include <fmt/format.h>

#include <cstdlib>

#include "sim/host/comparison/variations.h"
#include "sim/host/installed.h"
#include "sim/scenario/scenario_reader.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

struct ValidateOptions {
  std::vector<std::string> files;
  std::vector<std::string> plugins;
};

}  // namespace

static int validate(const ValidateOptions& options) {
  const auto& [files, plugins] = options;
  setenv("SEEDBED_PULL", "never", 1);
  load_plugins(plugins);
  std::size_t bad = 0;
  for (const std::string& file : files) {
    const ReadResult read = read_scenario_file(installed_or_here(file), {});
    for (const ScenarioError& error : read.errors) print_wrapped(stderr, error.text() + '\n');
    bad += !read.scenario.has_value();
    if (Console console; read.scenario) host::note_warnings(*read.scenario, console);
    if (!read.scenario || read.scenario->compare.keys.empty()) continue;
    ComparisonOptions comparison;
    comparison.files = {file};
    const int code = exit_code_of([&] {
      rows_of(comparison);  // This reads every variation.
      return kAsExpected;
    });
    bad += code != kAsExpected;
  }
  fmt::print(result_stream(), "{} of {} scenarios valid\n", files.size() - bad, files.size());
  return bad == 0 ? kAsExpected : kBadInput;
}

void add_validate_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "validate", "Validate scenarios without running them (loads their plugins)",
                  validate, exit_code);
  command->add_option("scenarios", options.files, "scenario files (YAML)")->required();
  add_plugins(*command, options.plugins);
}

}  // namespace seedbed::cli
