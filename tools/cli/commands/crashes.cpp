// seedbed crashes: checks the states in which a power failure can leave a program's files.
#include "sim/programs/crashes/crashes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "sim/host/interrupts.h"
#include "sim/host/option_values.h"
#include "sim/host/version.h"
#include "sim/programs/crashes/crash_report.h"
#include "sim/programs/crashes/disk_folders.h"
#include "sim/programs/crashes/masked_failures.h"
#include "sim/programs/servers/compose/project_env.h"
#include "sim/programs/tracer/crash_states/rules.h"
#include "sim/programs/tracer/machine/disk_folder.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/secret_files.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

struct CrashesOptions {
  crashes::CrashOptions search;
  std::string file_system = "ext4";
  std::vector<std::string> skipped;
  std::string budget, accepted_share = "100%", out;
  unsigned jobs = 0;
  ResultOptions results;
};

template <class Table>
std::vector<std::string> names_in_table(const Table& table) {
  std::vector<std::string> names;
  names.reserve(std::size(table));
  for (const auto& row : table) names.emplace_back(row.name);
  return names;
}

crashes::CrashOptions search_of(const CrashesOptions& options) {
  crashes::CrashOptions search = options.search;
  search.folder = std::filesystem::current_path();
  search.budget = duration_of(options.budget, "--budget");
  search.accepted_share = share_of(options.accepted_share, "--accept");
  search.jobs = jobs_of(options.jobs);
  for (const tracer::crash::Rules& rules : tracer::crash::kRules) {
    if (rules.name == options.file_system) search.file_system = rules.file_system;
  }
  for (std::size_t i = 0; i < crashes::kCrashStages.size(); ++i) {
    if (std::ranges::count(options.skipped, crashes::kCrashStages.at(i).name) > 0)
      search.skipped.insert(static_cast<crashes::CrashStage>(i));
  }
  search.skips_single_stores = std::ranges::count(options.skipped, crashes::kSingleStores) > 0;
  for (const std::string& folder : search.disk) {
    if (const std::string problem = tracer::disk_folder_problem(folder); !problem.empty())
      throw BadInput(fmt::format("--disk {}: {}", shown(folder), problem));
  }
  return search;
}

/// The scenario's only server runs the command on a copy of the damaged files, as an assertion.
constexpr const char* kReplayScenario = R"(name: crash-state
protocol: servers
with: { command: sh replay.sh, warmup: 10ms }
nodes: 1
duration: 620s
)";
constexpr const char* kReplayScript = R"sh(# replay.yaml runs this in a simulated machine.
test -d /.seedbed && here=$(cd "$(dirname "$0")" && pwd) || exit
for folder in /data{}; do cp -R "$here/disk$folder/." "$folder" || exit; done
timeout 600 sh -c {} <"$here/output.txt" && holds=true || holds=false
echo '{{"antithesis_assert": {{"message": "check", "assert_type": "always", "hit": true,' \
  '"must_hit": true, "condition": '$holds'}}}}' >>"$ANTITHESIS_OUTPUT_DIR/sdk.jsonl"
exec sleep infinity
)sh";

void write_crash_failure(const crashes::CrashOptions& search, const crashes::CrashFailure& failure,
                         const std::string& folder, Outputs& outputs) {
  const auto write = [&](const char* name, const std::string& text) {
    outputs.open("--out", folder + "/" + name, FileKind::kNew).write(text);
  };
  outputs.open("--out", folder, FileKind::kEmptyFolder).create_folder();
  crashes::write_disk(failure.disk, folder + "/disk", search.folder);
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder + "/disk")) {
    if (std::filesystem::is_regular_file(entry.symlink_status()))
      overwrite_secrets_in_data(entry.path());
  }
  write("output.txt", failure.input);
  const bool is_run = failure.message.starts_with("the second run");
  const std::string& command = is_run ? search.run : search.check;
  std::string folders, scenario = kReplayScenario;
  for (const std::string& folder_on_disk : search.disk)
    folders += " " + shell_quoted(folder_on_disk);
  if (!search.disk.empty())
    scenario.insert(scenario.find("warmup"),
                    fmt::format("disk: {}, ", nlohmann::json(search.disk).dump()));
  write("replay.sh", fmt::format(fmt::runtime(kReplayScript), folders, shell_quoted(command)));
  write("replay.yaml", scenario);
  write("README.txt",
        fmt::format("{}\n{}\n\nSeedbed {} has found this with:\n\n  {}\n\ndisk/ holds the files "
                    "after the crash, and "
                    "output.txt what the run had printed.\n"
                    "The command may repair the files, so repeat the failure in a copy:\n\n"
                    "  cp -a disk/data copy && cd copy && sh -c {} < ../output.txt\n",
                    crashes::crash_failure_text(failure, 200), crashes::kCrashLegend, kVersion,
                    crashes::crashes_command_line(search), shell_quoted(command)));
}

void print_crashes(const CrashesOptions& options, const crashes::CrashOptions& search,
                   const crashes::CrashResult& result) {
  constexpr const char* kWords[] = {"PASS", "FAIL", "UNKNOWN"};
  constexpr std::size_t kMostFailures = 3;
  std::string text;
  if (result.calls > 0)
    text = fmt::format("recorded {}, {} among them\n", count_of(result.calls, "disk call"),
                       count_of(result.syncs, "sync"));
  for (std::size_t i = 0; i < crashes::kCrashStages.size(); ++i) {
    const auto [planned, done] = result.stages.at(i);
    if (planned > 0)
      text += fmt::format("  {} of {} {}\n", grouped(done), grouped(planned),
                          crashes::kCrashStages.at(i).about);
  }
  for (std::size_t i = 0; i < result.failures.size(); ++i) {
    const std::string failure =
        crashes::crash_failure_text(result.failures[i], options.results.verbose ? 1'000 : 12);
    const bool is_whole = options.results.verbose || i < kMostFailures;
    text += fmt::format("{}{}. {}", i <= kMostFailures || is_whole ? "\n" : "", i + 1,
                        is_whole ? failure : failure.substr(0, failure.find('\n') + 1));
  }
  if (!text.empty()) text += "\n";
  for (const std::string& note : result.notes) text += fmt::format("note: {}\n", note);
  if (!result.gaps.empty())
    text += fmt::format("note: The code behind these gaps was not tested: {}.\n",
                        shown(fmt::to_string(fmt::join(result.gaps, ", "))));
  text += fmt::format("{}  {}\n", styled(result.verdict, kWords[static_cast<int>(result.verdict)]),
                      shown(crashes::crashes_headline(search, result)));
  if (!result.failures.empty())
    text += options.out.empty() ? "to save the damaged files, add -o DIR\n"
                                : fmt::format("the damaged files are in {}\n", shown(options.out));
  print_wrapped(result_stream(), text);
}

int crashes_command(const CrashesOptions& options) {
  const crashes::CrashOptions search = search_of(options);
  Outputs outputs;
  const Output out = outputs.open("--out", options.out, FileKind::kEmptyFolder);
  const Output junit = outputs.open("--junit", options.results.junit, FileKind::kJunit);
  const Output report = outputs.open("--report", options.results.report, FileKind::kReport);
  Console console;
  compose::read_project_env(search.folder);
  crashes::CrashResult result = crashes::check_crashes(search, console);
  crashes::mask_secrets(result);
  if (out) out.create_folder();
  for (std::size_t i = 0; out && i < result.failures.size(); ++i) {
    if (!result.failures[i].steps.empty())
      write_crash_failure(search, result.failures[i], fmt::format("{}/{}", options.out, i + 1),
                          outputs);
  }
  if (junit) junit.write(crashes::crashes_junit(search, result));
  if (report) report.write(crashes::crashes_page(search, result));
  if (options.results.json)
    fmt::print(result_stream(), "{}", crashes::crashes_json(search, result));
  else print_crashes(options, search, result);
  if (result.verdict == Verdict::kFail) return kNotAsExpected;
  if (interrupted()) return kInterrupted;
  return result.verdict == Verdict::kPass ? kAsExpected : kUndecided;
}

}  // namespace

void add_crashes_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "crashes", "Check that a program's files survive power failures",
                  crashes_command, exit_code);
  crashes::CrashOptions& search = options.search;
  command
      ->add_option("--setup", search.setup,
                   "shell command that prepares the files; all of its changes are durable")
      ->type_name("COMMAND");
  command
      ->add_option("--run", search.run,
                   "shell command that changes the files, and prints what it has completed")
      ->type_name("COMMAND")
      ->required();
  command
      ->add_option(
          "--check", search.check,
          "shell command that must succeed in each state; its input is what the run had printed")
      ->type_name("COMMAND")
      ->required();
  command->add_option("--fs", options.file_system, "file system whose crash states are checked")
      ->transform(CLI::IsMember(names_in_table(tracer::crash::kRules), CLI::ignore_case))
      ->capture_default_str();
  command
      ->add_option("--disk", search.disk,
                   "absolute folder that is on the simulated disk, besides the current one")
      ->type_name("DIR");
  std::vector<std::string> skippable = names_in_table(crashes::kCrashStages);
  skippable.emplace_back(crashes::kSingleStores);
  command->add_option("--skip", options.skipped, "stages to leave out")
      ->delimiter(',')
      ->transform(CLI::IsMember(skippable, CLI::ignore_case));
  command->add_option("--budget", options.budget, "time limit, such as 60s (default: none)");
  command
      ->add_option("--accept", options.accepted_share,
                   "share of the search that suffices for a pass, if the budget ends it")
      ->type_name("SHARE")
      ->capture_default_str();
  command->add_flag("--until-failure", search.until_failure, "stop at the first failure");
  command->add_option("--jobs,-j", options.jobs, "number of checks at once (default: one per CPU)");
  command->add_option("--seed", search.seed, "seed of the random bytes that the commands get")
      ->capture_default_str();
  command
      ->add_option("--out,-o", options.out,
                   "new or empty folder for the damaged files of each failure")
      ->type_name("DIR");
  command->add_flag("--json", options.results.json, kJsonHelp);
  command->add_flag("--verbose,-v", options.results.verbose, kVerboseHelp);
  command->add_option("--junit", options.results.junit, "write a JUnit report")
      ->type_name("FILE.xml");
  command->add_option("--report", options.results.report, "write an HTML report")
      ->type_name("FILE.html");
}

}  // namespace seedbed::cli
