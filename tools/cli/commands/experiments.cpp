// seedbed experiments SCENARIO|FILE.db: lists the table that a swarm of real servers works through.
#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <iomanip>

#include "sim/explore/runtime_search.h"
#include "sim/report/sweep/experiment_report.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

struct ExperimentsOptions {
  ScenarioOptions scenario;
  bool json = false;
};

bool is_database(const std::string& path) {
  std::string magic;
  if (std::error_code none; !std::filesystem::is_regular_file(path, none)) return false;
  std::ifstream(path) >> std::setw(8) >> magic;
  return magic == "SQLite";
}

SweepSummary stored_table(const std::string& path) {
  std::optional<ResultStore> store = ResultStore::open(path);
  if (!store) throw BadInput(path + ": no sweep database found");
  SweepSummary summary(store->header().scenarios);
  store->each([&](const RunRow& row) { summary.add(row); });
  return summary;
}

SweepSummary fresh_table(const ScenarioOptions& options) {
  load_plugins(options.plugins);
  const ScenarioSource source(options);
  const std::shared_ptr<const Scenario> scenario = source.read();
  Console console;
  const PilotOutcome& pilot = source.pilot(*scenario, &console);
  if (!pilot.why_no_start.empty()) throw CannotRun(pilot.why_no_start);
  SweptScenario swept;
  swept.name = scenario->name;
  if (const auto journal = source.journal(*scenario, {}))
    swept.journal = {.table = journal->records(), .omissions = journal->omissions()};
  return SweepSummary({swept});
}

/// Lists the faults of each trigger, grouped by their outcomes.
std::string table_text(const ExperimentRecords& records) {
  std::map<std::string, std::map<std::string, std::string>> groups;
  for (const auto& [name, record] : records) {
    std::string outcome(text_of(record.outcome));
    if (!record.reason.empty()) outcome += fmt::format(" ({})", record.reason);
    std::string& faults = groups[record.trigger][outcome];
    faults += fmt::format("{}{}", faults.empty() ? "" : ", ", record.fault);
  }
  std::string text;
  for (const auto& [trigger, outcomes] : groups) {
    text += trigger + '\n';
    for (const auto& [outcome, faults] : outcomes)
      text += fmt::format("    {}: {}\n", outcome, faults);
  }
  return text;
}

int list_experiments(const ExperimentsOptions& options) {
  const std::string& file = options.scenario.file;
  const SweepSummary summary =
      is_database(file) ? stored_table(file) : fresh_table(options.scenario);
  std::string text;
  for (std::uint32_t i = 0; i < summary.scenarios().size(); ++i) {
    if (summary.outcomes(i).empty()) continue;
    text += (text.empty() ? "" : "\n") + table_text(summary.outcomes(i)) + '\n';
    for (const std::string& line : experiment_lines(summary, i)) text += line + '\n';
  }
  if (text.empty())
    throw BadInput(file + ": there are no experiments; only a swarm of real servers has some");
  fmt::print(result_stream(), "{}",
             options.json ? experiments_json(summary) + '\n'
                          : wrapped(shown(text), screen_width(result_stream())));
  return kAsExpected;
}

}  // namespace

void add_experiments_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "experiments", "List the experiments of a swarm of real servers",
                  list_experiments, exit_code);
  command
      ->add_option("scenario", options.scenario.file, "scenario file (YAML), or a sweep's database")
      ->required();
  add_changes(*command, options.scenario);
  command->add_flag("--json", options.json, "print the table as JSON");
}

}  // namespace seedbed::cli
