// seedbed test -- COMMAND: sweeps a scenario whose only program is an existing test.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/base/hash.h"
#include "sim/base/list_text.h"
#include "sim/base/os/cache_folder.h"
#include "sim/base/os/scratch.h"
#include "tools/cli/commands/sweep_results.h"
#include "tools/cli/commands/test_scenario.h"
#include "tools/cli/commands/test_screen.h"
#include "tools/cli/common/strict_values.h"

namespace seedbed::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kQuietSeed = 32;  // By default, its multiples have no holds.

struct TestOptions : SweepOptions, ResultOptions {
  std::vector<std::string> command, variables;
  std::string file;  // For the scenario.
  bool keeps_going = false;
};

std::string bytes_of_file(const fs::path& file) {
  std::ostringstream text;
  text << std::ifstream(file, std::ios::binary).rdbuf();
  return text.str();
}

fs::path folder_of_tests() { return os::cache_folder() + "/tests"; }

void create_in_cache(const fs::path& folder) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) {
    throw BadInput(fmt::format("{}: {}; set XDG_CACHE_HOME to a folder that you can write to",
                               folder.string(), error.message()));
  }
}

/// `go test` removes its program afterwards, so a replay needs a copy. Returns "" for any other.
fs::path path_of_copy(const std::string& program) {
  if (!program.contains("/go-build") || !fs::is_regular_file(program)) return {};
  return folder_of_tests() / fmt::format("{:016x}", hash_text(bytes_of_file(program))) /
         fs::path(program).filename();
}

/// A runner asks for such a list before the tests, and may allow only a few seconds for it.
bool lists_tests(const std::string& word) {
  return list_contains("--gtest_list_tests, -test.list, --list, --list-tests, --collect-only",
                       word.substr(0, word.find('=')));
}

/// The parts of one database must share a scenario, so its name then omits the date.
std::string path_of_scenario(const TestOptions& options, const TestScenario& scenario) {
  if (!options.file.empty()) return options.file;
  const std::uint64_t hash = options.out.empty()
                                 ? hash_text(scenario.without_holds() + options.seeds)
                                 : scenario.hash_of_command();
  return folder_of_tests() / fmt::format("{:08x}.yaml", hash >> 32);
}

/// Writes the scenario, after a run without holds that measures the test. Returns that run. The
/// sweep must not miss its failure, so the scenario then has no holds, unless that run is a part of
/// it.
std::optional<TestRun> prepare_scenario(const TestOptions& options, const TestScenario& scenario) {
  const std::string& path = options.files[0];
  const bool is_kept = (options.resume || !options.shard.empty()) && fs::exists(path);
  if (is_kept && !scenario.has_command_of(bytes_of_file(path))) {
    throw BadInput(fmt::format(
        "{}: --resume and --shard keep this scenario, but it has another command, folder or --env",
        path));
  }
  const auto write = [&](const std::string& file, const std::string& text) {
    Outputs().open("--scenario", file, FileKind::kScenario).write(text);
  };
  ScenarioOptions of_pilot = options.scenario;
  of_pilot.file = os::new_name("test.yaml");
  write(of_pilot.file, scenario.without_holds());
  const SeedRange seeds = seeds_of(options);
  const std::uint64_t to_quiet_seed = (kQuietSeed - seeds.first % kQuietSeed) % kQuietSeed;
  const bool is_part = options.keeps_going && options.scenario.settings.empty() &&
                       to_quiet_seed <= seeds.last - seeds.first;
  std::optional<TestRun> pilot =
      run_test(of_pilot, seeds.first + (is_part ? to_quiet_seed : 0),
               options.budget.empty() ? std::nullopt : duration_of(options.budget, "--budget"));
  if (is_kept) return pilot;
  write(path, pilot && pilot->verdict == Verdict::kFail && !is_part
                  ? scenario.without_holds()
                  : scenario.with_holds(pilot ? pilot->calls : tracer::CallCounts{}));
  return pilot;
}

int sweep_test(const TestOptions& given) {
  TestOptions options = given;
  for (std::string& word : options.command) word.erase(0, word.starts_with(kVerbatim) ? 1 : 0);
  const fs::path copy = path_of_copy(options.command[0]);
  const bool is_new = !copy.empty() && !fs::exists(copy);
  if (is_new || given.file.empty())
    create_in_cache(is_new ? copy.parent_path() : folder_of_tests());
  if (is_new) fs::copy_file(options.command[0], copy, fs::copy_options::skip_existing);
  if (!copy.empty()) options.command[0] = copy;
  if (std::string& program = options.command[0]; program.contains('/')) {
    if (!fs::is_regular_file(program)) throw BadInput(fmt::format("{}: no such file", program));
    program = fs::absolute(program).lexically_normal();
  }
  const TestScenario scenario(options.command, options.variables);
  options.files = {path_of_scenario(options, scenario)};
  options.until_failure = !options.keeps_going;
  if (options.seeds.empty() && options.budget.empty()) options.seeds = "1..100";
  if (given.seeds.empty() && std::ranges::any_of(options.command, lists_tests))
    options.seeds = fmt::format("{0}..{0}", kQuietSeed);
  const std::optional<TestRun> pilot = prepare_scenario(options, scenario);
  std::optional<TestScreen> screen;
  if (!options.json) screen.emplace(options.variables, options.verbose);
  const int code = sweep_and_report(
      options, options, [&](const SweepReport& report) { return screen.value()(report, pilot); });
  const bool is_named_elsewhere = given.json || !(given.file + given.out + given.report).empty();
  if (code == 0 && !is_named_elsewhere) {
    fs::remove(options.files[0]);
    if (is_new) fs::remove_all(copy.parent_path());
  }
  return code;
}

}  // namespace

void add_test_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "test", "Run an existing test with many seeds, to reproduce a flaky failure",
                  sweep_test, exit_code);
  command->add_option("command", options.command, "the test's program and its arguments, after --")
      ->required();
  command->add_option("--seeds", options.seeds,
                      "seed range A..B (default: 1..100, or unbounded with --budget)");
  command
      ->add_option("--env", options.variables,
                   "set a variable for the test, or keep its value secret; repeatable")
      ->type_name("NAME[=VALUE]")
      ->allow_extra_args(false)
      ->take_all();
  command->add_flag("--keep-going", options.keeps_going, "run the remaining seeds after a failure");
  command
      ->add_option("--scenario", options.file,
                   "write the scenario to this file instead of the cache")
      ->type_name("FILE");
  add_changes(*command, options.scenario);
  add_stored_runs(*command, options, "");
  add_results(*command, options);
}

}  // namespace seedbed::cli
