// seedbed exhaust SCENARIO: explores every order of events within bounds.
#include "sim/explore/exhaust/exhaust.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "sim/explore/shrinking/reproduction.h"
#include "sim/host/interrupts.h"
#include "sim/host/limits.h"
#include "sim/report/analysis/exhaust_report.h"
#include "sim/run/plugin.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

/// An option that stands for a key of the scenario.
struct BoundOption {
  const char* name;
  const char* path;
  const char* about;
};
constexpr std::array kBoundOptions = {
    BoundOption{"--timeouts", "exhaust.timeouts", "number of timers that may fire, or `any`"},
    BoundOption{"--crashes", "exhaust.crashes", "number of crashes, or `any`"},
    BoundOption{"--duplicates", "exhaust.duplicates", "number of duplicated messages, or `any`"},
    BoundOption{"--losses", "exhaust.losses", "number of lost messages, or `any`"},
    BoundOption{"--slow-syncs", "exhaust.slow_syncs",
                "number of disk syncs that other events may overtake, or `any`"},
    BoundOption{"--actions", "exhaust.actions",
                "number of calls of administrative actions, or `any`"},
    BoundOption{"--operations", "workload.operations", "number of client operations"},
};

struct ExhaustOptions {
  ScenarioOptions scenario;
  std::array<std::string, kBoundOptions.size()> bounds;
  std::optional<std::uint32_t> depth;
  std::string budget;
  std::string out;
  bool json = false;
};

/// Shows the progress on stderr: one moving line on a terminal, and a line now and then elsewhere.
class SearchProgress {
 public:
  using Clock = std::chrono::steady_clock;

  explicit SearchProgress(std::optional<std::chrono::nanoseconds> budget) : budget_(budget) {}
  SearchProgress(const SearchProgress&) = delete;
  SearchProgress& operator=(const SearchProgress&) = delete;
  ~SearchProgress() {
    if (is_terminal_ && shown_ != start_) print_diagnostic("\r\x1b[K");
  }

  /// Returns whether the search may continue.
  bool tick(const ExhaustProgress& p) {
    const Clock::time_point now = Clock::now();
    if (now - shown_ >= std::chrono::milliseconds(is_terminal_ ? 250 : 10'000)) {
      shown_ = now;
      const std::string line =
          fmt::format("depth {}: {} states, {} to expand, {} MiB, {}", p.depth, grouped(p.states),
                      grouped(p.unexpanded), grouped((p.visited_bytes + p.frontier_bytes) >> 20),
                      rough_time(std::chrono::duration<double>(now - start_).count()));
      print_diagnostic("{}", is_terminal_ ? "\r" + line + "\x1b[K" : line + "\n");
    }
    return !interrupted() && (!budget_ || now - start_ < *budget_);
  }

 private:
  std::optional<std::chrono::nanoseconds> budget_;
  bool is_terminal_ = takes_escapes(STDERR_FILENO);
  Clock::time_point start_ = Clock::now();
  Clock::time_point shown_ = start_;
};

ExhaustResult search(const Scenario& scenario, const ExhaustOptions& options) {
  SearchProgress progress(duration_of(options.budget, "--budget"));
  ExhaustLimits limits{options.depth, limits_of(options.scenario, 1).memory};
  // By default, half of the machine's memory is left to others.
  if (options.scenario.memory.empty()) limits.memory /= 2;
  limits.goes_on = [&](const ExhaustProgress& p) { return progress.tick(p); };
  return exhaust(scenario, limits);
}

/// The counterexample names its plugin relative to the file that it is written to.
std::string document_for(const ScenarioSource& source, const ExhaustResult& result,
                         const std::string& out) {
  YamlNode root = source.tree();
  const std::string plugin = plugin_of(*result.scenario->protocol);
  if (!plugin.empty()) {
    const auto folder = std::filesystem::absolute(out.empty() ? "-" : out).parent_path();
    const std::string path = std::filesystem::proximate(plugin, folder).string();
    root = with(std::move(root), "plugin", text_to_line(path));
  }
  if (!result.violation) return goal_document(std::move(root), result, result.goals.front());
  return counterexample_document(out.empty() ? "counterexample.yaml" : out, std::move(root),
                                 result);
}

void print_exhaust_text(const ExhaustResult& result, const ExhaustOptions& options) {
  constexpr const char* kWords[] = {"PASS", "FAIL", "UNKNOWN"};
  const std::string headline = interrupted() && result.end == ExhaustEnd::kTime
                                   ? "interrupted before the search was complete"
                                   : exhaust_headline(result);
  print_wrapped(
      result_stream(),
      fmt::format("{}  {}: {}\n", styled(result.verdict, kWords[static_cast<int>(result.verdict)]),
                  shown(result.scenario->name), headline));
  fmt::print(result_stream(), "{}", exhaust_details(result));
  if (!result.violation && result.goals.empty()) return;
  if (options.out.empty())
    return fmt::print(result_stream(), "\nto save the schedule as a scenario, add -o FILE\n");
  fmt::print(result_stream(), "\nrun:    {0} run {1}\n{2:<8}{0} {3} {1}\n", program_called(),
             shell_quoted(options.out),
             result.violation ? "why:" : "go on:", result.violation ? "why" : "exhaust");
}

}  // namespace

static int explore(const ExhaustOptions& options, const ScenarioSource& source) {
  const auto scenario = source.read();
  const Output out = Outputs(inputs_of(*scenario)).open("--out", options.out, FileKind::kScenario);
  const ExhaustResult result = search(*scenario, options);
  ExhaustExtras extras{static_cast<double>(std::clock()) / CLOCKS_PER_SEC, "", ""};
  if (result.violation || !result.goals.empty()) {
    extras.document = document_for(source, result, out.is_file() ? options.out : "");
    extras.file = options.out;
    if (out) out.write(extras.document);
  }
  if (options.json) {
    fmt::print(result_stream(), "{}", exhaust_json(result, extras));
  } else {
    print_exhaust_text(result, options);
    if (result.verdict == Verdict::kPass && !result.as_expected) {
      fmt::print(result_stream(), "\nthe scenario expects a violation of {}\n",
                 scenario->first_expected());
    }
  }
  if (result.verdict == Verdict::kUnknown) return interrupted() ? kInterrupted : kUndecided;
  return result.as_expected ? kAsExpected : kNotAsExpected;
}

/// A plugin's code may end the process, so its search runs in another one.
static int exhaust_command(const ExhaustOptions& options) {
  ScenarioOptions given = options.scenario;
  for (std::size_t i = 0; i < kBoundOptions.size(); ++i) {
    if (options.bounds[i].empty()) continue;
    given.settings.push_back(fmt::format("{}={}", kBoundOptions[i].path, options.bounds[i]));
  }
  load_plugins(given.plugins);
  const ScenarioSource source(given);
  heed_interrupts();  // The other process ignores the signal, and learns of it from this one.
  if (is_built_in(*source.read()->protocol)) return explore(options, source);
  const Outcome outcome = run_repeating(
      {}, [&](Workplace&, bool) { return exit_code_of([&] { return explore(options, source); }); });
  if (outcome.exit_code) return *outcome.exit_code;
  if (interrupted()) return kInterrupted;  // SIGTERM has reached both processes.
  const std::string message =
      fmt::format("{} in some schedule; `sweep` can show the event", death_text(outcome.death));
  if (options.json) {
    const nlohmann::ordered_json json{
        {"verdict", "fail"}, {"as_expected", false}, {name_of(outcome.death.ending), message}};
    fmt::print(result_stream(), "{}\n", json.dump(2));
  } else {
    print_wrapped(result_stream(), fmt::format("{}  {}: {}\n", styled(Verdict::kFail, "FAIL"),
                                               name_of(outcome.death.ending), message));
  }
  return kNotAsExpected;
}

void add_exhaust_command(CLI::App& app, int& exit_code) {
  auto [command, options] = add_command(
      app, "exhaust", "Explore every order of events in a small world", exhaust_command, exit_code);
  ScenarioOptions& scenario = options.scenario;
  command->add_option("scenario", scenario.file, "scenario file (YAML)")->required();
  for (std::size_t i = 0; i < kBoundOptions.size(); ++i) {
    command->add_option(kBoundOptions[i].name, options.bounds[i], kBoundOptions[i].about)
        ->type_name("N");
  }
  command->add_option("--seed", scenario.seed, "random seed (default: the scenario's seed)");
  add_overrides(*command, scenario);
  command->add_option("--budget", options.budget, "wall-clock time limit, such as 60s");
  command->add_option("--memory", scenario.memory,
                      "memory limit for the states, such as 2GiB (default: half of the machine's)");
  command->add_option("--depth", options.depth, "stop after the schedules of this many steps");
  command
      ->add_option(
          "--out,-o", options.out,
          "write the counterexample, or the schedule of the first `sometimes`, as a scenario")
      ->type_name("FILE");
  command->add_flag("--json", options.json, kJsonHelp);
}

}  // namespace seedbed::cli
