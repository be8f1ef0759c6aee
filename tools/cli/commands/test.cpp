// seedbed test -- COMMAND: sweeps a scenario whose only program is an existing test.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "sim/base/hash.h"
#include "sim/base/known_secrets.h"
#include "sim/base/os/cache_folder.h"
#include "sim/base/os/scratch.h"
#include "sim/host/format.h"
#include "sim/host/process.h"
#include "sim/programs/servers/spec/reference_text.h"
#include "sim/report/gap_report.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "tools/cli/commands/sweep_replays.h"
#include "tools/cli/commands/sweep_results.h"
#include "tools/cli/common/strict_values.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/summaries/sweep_screen.h"
#include "tools/cli/text/summaries/sweep_text.h"

namespace seedbed::cli {

namespace {

namespace fs = std::filesystem;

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

/// A scenario would take the words of a list for files. So the shell gets them, in quotes.
std::string script_of(const std::vector<std::string>& command) {
  std::string script = "exec";
  for (const std::string& word : command) script += " " + host::single_quoted(word);
  return script;
}

std::string text_of_test(const std::vector<std::string>& command,
                         const std::vector<std::string>& variables) {
  std::map<std::string, std::string> values = {{"TMPDIR", "/var/tmp"}};  // It is on the disk.
  for (const std::string& variable : variables) {
    const std::size_t equals = variable.find('=');
    if (equals == variable.npos && std::getenv(variable.c_str()) == nullptr)
      throw BadInput(fmt::format("--env {}: this variable is not set", variable));
    if (equals == variable.npos) detail::keep_secret(variable, std::getenv(variable.c_str()));
    if (equals == variable.npos && std::ranges::any_of(command, detail::holds_secret)) {
      throw BadInput(
          fmt::format("--env {0}: the command holds this secret, and would be stored; "
                      "let the test read it, as in sh -c 'test \"${0}\"'",
                      variable));
    }
    values[variable.substr(0, equals)] = equals == variable.npos
                                             ? "${" + variable + "}"
                                             : servers::literal_value(variable.substr(equals + 1));
  }
  std::string environment;
  for (const auto& [name, value] : values)
    environment += fmt::format("\n    {}: {}", text_to_line(name), text_to_line(value));
  return fmt::format(
      "name: test\nprotocol: servers\nnodes: 1\n"
      "duration: 11min    # By then, `go test` has printed the stacks of a test that hangs.\n"
      "progress: off\nabout: A test must exit with code 0, however late its threads are.\n"
      "with:\n  test: true\n  command: [/bin/sh, -c, {}]\n  workdir: {}\n  project: /\n  env:{}\n"
      "  processors: 4\n  shuffle: true\n  go_direct_io: false\n  warmup: 0s\n"
      "chaos: [{{ at: 0s, hold_threads: n1 }}]\n",
      text_to_line(script_of(command)), text_to_line(fs::current_path().string()), environment);
}

/// Runs one seed again, and returns its result.
nlohmann::json run_again(const ScenarioOptions& options, std::uint64_t seed,
                         const std::vector<std::string>& more) {
  std::vector<std::string> words = options.arguments();
  words.insert(words.begin(), {"run", "--json", "--seed", std::to_string(seed)});
  words.insert(words.end(), more.begin(), more.end());
  host::ChildProcess child(words, /*errors_too=*/true);
  std::string output;
  for (std::string line; child.read_line(line);) output += line + '\n';
  const nlohmann::json result = result_in(output);
  return result.is_object() ? result : nlohmann::json::object();
}

struct TestOutput {
  std::string log;  // Each line begins with its time.
  std::string notes;
};

TestOutput output_of(const ScenarioOptions& options, std::uint64_t seed) {
  const fs::path logs = os::new_name("logs");
  const nlohmann::json result = run_again(options, seed, {"--logs", logs.string()});
  TestOutput output = {bytes_of_file(logs / "n1.log"), ""};
  for (const std::string& note : result.value("notes", std::vector<std::string>())) {
    if (note != kReplaysExactly) output.notes += "note: " + note + '\n';
  }
  return output;
}

/// `go test` and CTest read what a test prints.
std::string screen_without_failure(const SweepReport& report) {
  RunRow first;
  first.job.seed = report.header->seeds.first;
  // A test that has exceeded the budget with its first seed is not run to its end again.
  const bool has_ended = report.summary->tallies().at(0).runs > 0;
  std::istringstream log(has_ended ? output_of(options_of(report, first), first.job.seed).log : "");
  std::string output;
  for (std::string line; std::getline(log, line);) output += line.substr(line.find(' ') + 1) + '\n';
  return output + gap_section(report.summary->gaps()) + open_seeds_text(report) +
         totals_text(report);
}

std::string remark_if_broken(const ScenarioOptions& options, std::uint64_t seed) {
  constexpr std::uint64_t kControls = 8;
  for (std::uint64_t i = 1; i <= kControls; ++i) {
    const nlohmann::json result =
        run_again(options, seed + i, {"--set", "chaos=[]", "--set", "with.shuffle=false"});
    if (result.value("verdict", "") != "fail") return "";
  }
  return fmt::format(
      "{} further seeds fail without any hold, so the test is not flaky. Either it is\n"
      "broken, or it needs a variable (see --env) or something that is not simulated.\n",
      kControls);
}

std::string test_screen(const SweepReport& report) {
  if (report.summary->groups().empty()) return screen_without_failure(report);
  const RunRow& row = report.summary->groups().front()->cheapest;
  const ScenarioOptions options = options_of(report, row);
  auto [text, notes] = output_of(options, row.job.seed);
  if (!text.empty())
    text = fmt::format("The output of the test with seed {}:\n{}\n", row.job.seed, text);
  text += sweep_screen(report) + wrapped(notes, screen_width(result_stream()));
  const std::string remark = remark_if_broken(options, row.job.seed);
  if (!remark.empty()) return text + remark;
  return text + fmt::format("why:    {}\nshrink: {}\n",
                            repeat_command(options, row.job.seed, "why"),
                            repeat_command(options, row.job.seed, "shrink"));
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
  const std::string text = text_of_test(options.command, options.variables);
  options.files = {
      given.file.empty()
          ? (folder_of_tests() / fmt::format("{:08x}.yaml", hash_text(text) >> 32)).string()
          : given.file};
  Outputs().open("--scenario", options.files[0], FileKind::kScenario).write(text);
  options.until_failure = !options.keeps_going;
  if (options.seeds.empty() && options.budget.empty()) options.seeds = "1..100";
  const int code = sweep_and_report(options, options, test_screen);
  if (code == 0 && is_new && given.file.empty()) fs::remove_all(copy.parent_path());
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
                   "set a variable for the test, or pass it on; repeatable")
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
