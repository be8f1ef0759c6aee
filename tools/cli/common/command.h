// What the subcommands share. Each has its own file, which declares its options and adds it to the
// parser.
#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/host/drivers/stored_runs.h"
#include "sim/host/limits.h"
#include "sim/host/named_files.h"
#include "tools/cli/common/main.h"
#include "tools/cli/common/outputs.h"
#include "tools/cli/text/progress.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

// Each of these adds a subcommand, which sets `exit_code` when the parser executes it.
void add_bench_command(CLI::App& app, int& exit_code);
void add_sweep_command(CLI::App& app, int& exit_code);
void add_experiments_command(CLI::App& app, int& exit_code);
void add_test_command(CLI::App& app, int& exit_code);
void add_hunt_command(CLI::App& app, int& exit_code);
void add_shrink_command(CLI::App& app, int& exit_code);
void add_bundle_command(CLI::App& app, int& exit_code);
void add_merge_command(CLI::App& app, int& exit_code);
void add_trace_command(CLI::App& app, int& exit_code);
void add_why_command(CLI::App& app, int& exit_code);
void add_debug_command(CLI::App& app, int& exit_code);
void add_exhaust_command(CLI::App& app, int& exit_code);
void add_crashes_command(CLI::App& app, int& exit_code);
void add_diff_command(CLI::App& app, int& exit_code);
void add_check_command(CLI::App& app, int& exit_code);
void add_new_command(CLI::App& app, int& exit_code);
void add_new_protocol_command(CLI::App& app, int& exit_code);
void add_maelstrom_command(CLI::App& app, int& exit_code);
void add_verify_command(CLI::App& app, int& exit_code);
void add_list_command(CLI::App& app, int& exit_code);
void add_explain_command(CLI::App& app, int& exit_code);
void add_validate_command(CLI::App& app, int& exit_code);
void add_schema_command(CLI::App& app, int& exit_code);

/// Adds a subcommand that calls `execute`. Returns it with its options, which the parser owns.
template <class Options>
std::pair<CLI::App*, Options&> add_command(CLI::App& app, const std::string& name,
                                           const std::string& about, int (*execute)(const Options&),
                                           int& exit_code) {
  const auto options = std::make_shared<Options>();
  CLI::App* command = app.add_subcommand(name, about);
  command->callback([options, execute, &exit_code] { exit_code = execute(*options); });
  return {command, *options};
}

inline constexpr const char* kJsonHelp = "print only a JSON document on stdout";
inline constexpr const char* kVerboseHelp = "print all results, not only those that fit one screen";
inline constexpr const char* kJobsHelp = "number of worker processes (default: one per CPU)";
inline constexpr const char* kLogStderrHelp = "print the standard error of real programs on stderr";
inline constexpr const char* kLogSendHelp = "print each message on stderr when it is sent";
inline constexpr const char* kLogReceiveHelp = "print each message on stderr when it arrives";

/// How `sweep`, `merge` and `bench` report what was found.
struct ResultOptions {
  bool json = false;
  bool verbose = false;
  std::string junit;    // a file
  std::string summary;  // a file
  std::string report;   // an HTML file
};

// Groups of options that several subcommands take.
void add_plugins(CLI::App& command, std::vector<std::string>& plugins);
void add_overrides(CLI::App& command, ScenarioOptions& options);
/// Adds the overrides of a scenario and the limits of its runs.
void add_changes(CLI::App& command, ScenarioOptions& options);
void add_like(CLI::App& command, std::optional<std::uint64_t>& like, bool& swarm);
void add_experiment(CLI::App& command, ScenarioOptions& options, bool& swarm);
void add_journal(CLI::App& command, SweepOptions& options);
void add_scenario(CLI::App& command, ScenarioOptions& options, bool with_seed);
void add_stored_runs(CLI::App& command, SweepOptions& options, const std::string& of_shards);
void add_results(CLI::App& command, ResultOptions& options);

/// Prints the notes and progress of a driver on stderr. During a sweep, Ctrl-C keeps the results.
class Console : public Listener {
 public:
  void note(std::string_view text) override;
  void prepare(std::string_view stage) override;
  void begin(std::optional<std::uint64_t> total, std::uint64_t done,
             std::optional<std::chrono::nanoseconds> budget) override;
  void tick(std::uint64_t done, std::uint64_t failures) override {
    progress_->tick(done, failures);
  }
  void searching(std::string_view experiments, std::string_view run) override {
    progress_->set_search(experiments, run);
  }
  void end() override { progress_->end(); }

 private:
  std::optional<Progress> progress_;
  std::chrono::steady_clock::time_point created_ = std::chrono::steady_clock::now();
};

/// Calls load_scenario, and prints its notes.
std::shared_ptr<const Scenario> load(const ScenarioOptions& options,
                                     std::vector<std::string>* drawn = nullptr);

/// Opens the folder of `--logs` and each server's log in it.
void open_logs(Outputs& outputs, const std::string& folder, const Scenario& scenario);

/// Returns the result of `body`. If that throws, prints the exception and returns its exit code.
int exit_code_of(const std::function<int()>& body);

/// Calls run_repeating with the limits in `options`, and turns exceptions into exit codes.
Outcome run_within_limits(const ScenarioOptions& options,
                          const std::function<int(Workplace& place, bool repeated)>& body);

/// Parses the command line and runs the subcommand that it names.
int parse_and_run(int argc, char** argv);

/// Returns the exit code that Maelstrom has for the same outcome.
int maelstrom_exit_code(int code);

}  // namespace seedbed::cli
