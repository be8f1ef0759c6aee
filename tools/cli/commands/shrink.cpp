// seedbed shrink SCENARIO --seed N: the smallest scenario that still fails in the same way.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "sim/base/text.h"
#include "sim/explore/runtime_search.h"
#include "sim/host/drivers/shrink_driver.h"
#include "sim/host/installed.h"
#include "sim/host/interrupts.h"
#include "sim/host/limits.h"
#include "sim/host/process.h"
#include "sim/programs/servers/checks/single_test.h"
#include "sim/run/plugin.h"
#include "sim/run/run.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "tools/cli/commands/fixes.h"
#include "tools/cli/commands/reproductions.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

struct ShrinkOptions {
  ScenarioOptions scenario;
  std::string out;  // a file; "": stdout
  std::optional<std::string> budget;
  std::optional<std::size_t> runs;
  unsigned jobs = 0;
  bool json = false;
  std::vector<std::string> passes_with;
  std::string passes_with_plugin;
};

using Json = nlohmann::ordered_json;

/// Says of itself what it is, once it is found.
void describe(Reproduction& r, const Scenario& origin, const RunRow& failure) {
  r.root = with(std::move(r.root), "name",
                fmt::format("{}-{:08x}", origin.name, *failure.fingerprint >> 32));
  r.root = with(std::move(r.root), "about",
                text_to_line(fmt::format("Shrunk from {}, seed {}: {}", origin.name,
                                         origin.world.seed, failure.message)));
}

/// The fingerprint of the file's run in a fresh process.
std::optional<std::string> fingerprint_in_fresh_process(const std::string& file,
                                                        const ShrinkOptions& options,
                                                        std::uint64_t seed) {
  std::vector<std::string> words{
      "sweep", file, "--json", "--jobs", "1", "--seeds", std::to_string(seed)};
  for (const std::string& p : options.scenario.plugins) words.insert(words.end(), {"--plugin", p});
  const ScenarioOptions& given = options.scenario;
  if (!given.timeout.empty()) words.insert(words.end(), {"--timeout", given.timeout});
  if (!given.memory.empty()) words.insert(words.end(), {"--memory", given.memory});
  ChildProcess child(words);
  std::string text, line;
  while (child.read_line(line)) text += line;
  child.wait();
  const Json json = Json::parse(text, nullptr, false);
  if (json.is_discarded() || json["failures"].empty()) return std::nullopt;
  return json["failures"][0]["fingerprint"].get<std::string>();
}

Json size_json(const ReproductionSize& size) {
  return {{"faults", size.faults},
          {"operations", size.operations},
          {"nodes", size.nodes},
          {"simulated_s", static_cast<double>(size.simulated.count()) / 1e9},
          {"decisions", size.decisions}};
}

std::string size_text(const ReproductionSize& size) {
  return fmt::format("{}, {}, {}, {} simulated{}", count_of(size.faults, "fault"),
                     count_of(size.operations, "operation"), count_of(size.nodes, "node"),
                     to_text(size.simulated),
                     size.decisions == 0 ? "" : ", " + count_of(size.decisions, "message fault"));
}

ShrinkBudget budget_of(const ShrinkOptions& options) {
  ShrinkBudget budget{.runs = options.runs, .keep_timeout = !options.scenario.timeout.empty()};
  if (options.budget) budget.time = duration_of(*options.budget, "--budget");
  return budget;
}

/// Counts what its faults choose while they run, such as the holds of threads.
std::size_t choices_in(const Reproduction& reproduction) {
  const auto scenario = scenario_of(reproduction);
  std::size_t count = 0;
  for (const auto& choices : detail::runtime_search(*scenario).choices_of(scenario))
    count += choices.items.size();
  return count;
}

std::string why_not_smaller(const Reproduction& start, const Shrunk& shrunk,
                            const ReproductionSize& before, const ReproductionSize& after) {
  if (!shrunk.why_not_listed.empty())
    return "the faults could not be listed one by one, because " + shrunk.why_not_listed;
  const bool is_smaller = after.faults < before.faults || after.operations < before.operations ||
                          after.nodes < before.nodes || after.decisions < before.decisions;
  if (is_smaller || before.nodes == 0 || choices_in(shrunk.found) < choices_in(start)) return "";
  return shrunk.cut_short ? "nothing was removed before the budget expired"
                          : "nothing was removed, because no scenario with fewer faults, "
                            "operations or nodes had the same failure";
}

struct Shrinking {
  Reproduction start;
  RunRow failure;
  Shrunk shrunk;
};

void report(const ShrinkOptions& options, const Output& out, const Shrinking& s,
            const std::string& document) {
  const bool has_end = can_be_written_down(s.failure);
  const auto before = has_end ? size_of(s.start) : ReproductionSize{};
  const auto after = has_end ? size_of(s.shrunk.found) : ReproductionSize{};
  const std::string why = why_not_smaller(s.start, s.shrunk, before, after);
  if (options.json) {
    Json json{{"scenario", s.start.file},
              {"seed", s.start.seed},
              {"check", s.failure.check},
              {"fingerprint", fmt::format("{:016x}", *s.failure.fingerprint)},
              {"before", has_end ? size_json(before) : Json(nullptr)},
              {"after", has_end ? size_json(after) : Json(nullptr)},
              {"runs", s.shrunk.runs},
              {"wall_s", s.shrunk.seconds},
              {"cut_short", s.shrunk.cut_short},
              {"why_not_smaller", why.empty() ? Json(nullptr) : Json(why)},
              {"file", !out ? Json(nullptr) : Json(options.out)}};
    if (!out) json["document"] = document;
    fmt::print(result_stream(), "{}\n", json.dump(2, ' ', false, Json::error_handler_t::replace));
    return;
  }
  if (!out) fmt::print(result_stream(), "{}", document);
  print_diagnostic("{}: {}\n", s.failure.check, s.failure.message);
  const auto without_digits = [](std::string text) {
    std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
    return text;
  };
  if (s.failure.check == servers::kTestCheck &&
      without_digits(s.shrunk.failure.message) != without_digits(s.failure.message)) {
    print_diagnostic("after shrinking, {}\n", s.shrunk.failure.message);
    print_wrapped(stderr,
                  "note: if that is another failure, shrink with --set 'with.symptoms=\"TEXT\"', "
                  "where TEXT is a part of a line that only the first one prints\n");
  }
  if (has_end) print_diagnostic("before: {}\nafter:  {}\n", size_text(before), size_text(after));
  print_diagnostic("{} in {:.1f} s{}\n", count_of(s.shrunk.runs, "run"), s.shrunk.seconds,
                   s.shrunk.cut_short
                       ? "; the budget expired, so raise --runs or --budget for a smaller scenario"
                       : "");
  if (!why.empty()) print_wrapped(stderr, "note: " + why + '\n');
  if (out.is_file() && s.failure.ending == Ending::kUnknown) {
    print_diagnostic("{}: leaves the check unknown for the same reason\n", options.out);
  } else if (out.is_file()) {
    print_diagnostic("{}: reproduces the failure in a fresh process\n", options.out);
  }
}

}  // namespace

static int shrink(const ShrinkOptions& options) {
  Shrinking s{reproduction_of(options.scenario), {}, {}};
  const std::shared_ptr<Scenario> origin = scenario_of(s.start);
  if (origin == nullptr) throw std::runtime_error("cannot reload the scenario");
  origin->world.seed = s.start.seed;
  std::vector<std::string> inputs = inputs_of(*origin);
  inputs.push_back(installed_or_here(options.scenario.file));
  const Output out = Outputs(std::move(inputs))
                         .open("--out", options.out == "-" ? "" : options.out, FileKind::kScenario);
  const Pool pool{jobs_of(options.jobs), limits_of(options.scenario, jobs_of(options.jobs))};
  s.failure = outcome_of(origin, pool);
  if (!s.failure.fingerprint && !options.scenario.experiments.empty()) {
    s.start = reproduction_of(requiring_strikes(options.scenario));
    s.failure = outcome_of(scenario_of(s.start), pool);
  }
  Console console;
  if (!s.failure.fingerprint) {
    note_warnings(*origin, console);
    print_diagnostic("{}: seed {} does not fail, so there is nothing to shrink\n",
                     options.scenario.file, s.start.seed);
    return kBadInput;
  }
  heed_interrupts();
  s.shrunk =
      shrink_failure(s.start, s.failure, pool, budget_of(options), &console,
                     fix_of(options.passes_with, options.passes_with_plugin, *origin, s.start));
  Reproduction& found = s.shrunk.found;
  describe(found, *origin, s.shrunk.failure);
  const std::string document = document_for(out.is_file() ? options.out : "", *origin, found);
  if (out) out.write(document);
  if (out.is_file() && s.failure.ending != Ending::kUnknown) {
    const auto again = fingerprint_in_fresh_process(options.out, options, found.seed);
    const bool same = again == fmt::format("{:016x}", *s.failure.fingerprint);
    if (!same && s.failure.ending != Ending::kFail && s.failure.ending != Ending::kCrash) {
      throw RunAborted(
          fmt::format("{}: written, but it does not exceed the limit in every run", options.out));
    }
    if (!same && !loaded_plugins().empty()) {
      throw NotDeterministic(fmt::format(
          "{}: fails after other runs in the same process, but not alone: state leaks between "
          "runs, for example through a static variable; seedbed verify shows where",
          options.out));
    }
    if (!same) {
      throw std::runtime_error(fmt::format("{}: has a different fingerprint in a fresh process: {}",
                                           options.out, again.value_or("none")));
    }
  }
  report(options, out, s, document);
  return interrupted() ? kInterrupted : kAsExpected;
}

void add_shrink_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "shrink", "Reduce a failing run to a minimal scenario with the same failure",
                  shrink, exit_code);
  add_scenario(*command, options.scenario, true);
  command->add_option("--out,-o", options.out, "output file (default: stdout)")
      ->type_name("FILE.yaml");
  command->add_option("--budget", options.budget,
                      "time limit; when it expires, write the smallest scenario found (default: "
                      "none)");
  command
      ->add_option("--passes-with", options.passes_with,
                   "setting that fixes the bug, such as with.retries=0; every candidate must pass "
                   "with it; repeatable")
      ->type_name("PATH=VALUE")
      ->allow_extra_args(false)
      ->take_all();
  command
      ->add_option(
          "--passes-with-plugin", options.passes_with_plugin,
          "build of the plugin in which the bug is fixed; every candidate must pass with it")
      ->type_name("FILE");
  command
      ->add_option("--runs", options.runs,
                   "number of smaller scenarios to try (default: 100 for real programs, 2000 for "
                   "`seedbed test`, otherwise as many as have 200 million events)")
      ->check(CLI::Range(1U, 1'000'000'000U));
  command->add_option("--jobs,-j", options.jobs, kJobsHelp)->check(CLI::Range(1U, 4096U));
  command->add_flag("--json", options.json, kJsonHelp);
}

}  // namespace seedbed::cli
