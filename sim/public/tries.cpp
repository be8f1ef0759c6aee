#include "sim/public/tries.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <utility>

#include "sim/base/command_line.h"
#include "sim/base/os/platform.h"
#include "sim/base/text.h"
#include "sim/check/history/check_report.h"
#include "sim/explore/swarm.h"
#include "sim/explore/swarm_source.h"
#include "sim/host/drivers/shrink_driver.h"
#include "sim/host/errors.h"
#include "sim/host/named_files.h"
#include "sim/host/output/output_guard.h"
#include "sim/host/tiny_runs.h"
#include "sim/report/analysis/exhaust_report.h"
#include "sim/report/result_json.h"
#include "sim/report/run_page.h"
#include "sim/run/evaluation/lookups.h"
#include "sim/run/result.h"
#include "sim/scenario/yaml/text_file.h"
#include "sim/scenario/yaml/yaml_line.h"

namespace seedbed {

namespace {

using Clock = std::chrono::steady_clock;

/// A scenario and its source text, if any.
struct Source {
  Scenario scenario;
  std::string file;
  std::optional<YamlNode> root;
  std::string text = {};
  std::vector<Setting> settings = {};  // `scenario` and `root` already include them.
  std::shared_ptr<const detail::SwarmSource> tree = {};
};

Source parse(const std::string& file, const std::string& text, std::vector<Setting> settings) {
  ReadResult found = read_scenario(file, text, settings);
  if (!found.scenario) {
    std::string all;
    for (const ScenarioError& error : found.errors) all += error.text() + '\n';
    throw std::invalid_argument(all);
  }
  Errors errors({file});
  std::optional<YamlNode> root = parse_yaml(text, 0, "", errors);
  auto tree = std::make_shared<const detail::SwarmSource>(file, *root);
  apply_settings(settings, *root, errors);
  return {std::move(*found.scenario), file,           std::move(root), text,
          std::move(settings),        std::move(tree)};
}

Source read(const std::string& file, std::vector<Setting> settings, std::string_view mutant) {
  if (!mutant.empty()) settings.push_back({"mutant", text_to_line(mutant)});
  const FileText text = read_text_file(file, kMostBytes);
  if (!text.error.empty()) throw std::invalid_argument(file + ": " + text.error);
  return parse(file, text.text, std::move(settings));
}

/// Returns the scenario with the settings that the swarm chooses for this seed, and all settings.
std::pair<Scenario, std::vector<Setting>> swarmed(const Source& source, std::uint64_t seed) {
  auto [draw, read] = source.tree->read(source.settings, [&](const auto& objection) {
    return draw_swarm(source.scenario, seed, source.settings, objection);
  });
  if (!read.scenario) throw std::invalid_argument(read.errors.front().text());
  draw.settings.insert(draw.settings.begin(), source.settings.begin(), source.settings.end());
  return {std::move(*read.scenario), std::move(draw.settings)};
}

Source for_seed(const Source& source, std::uint64_t seed, const Tries& tries) {
  return tries.swarm ? parse(source.file, source.text, swarmed(source, seed).second) : source;
}

/// Renders the conflicting operations, if the violation is in the history.
std::string picture_of(const Run& run, const Result& result) {
  const bool of_history = std::any_of(
      result.checks.begin(), result.checks.end(),
      [](const CheckResult& c) { return c.verdict == Verdict::kFail && c.kind == "history"; });
  if (!of_history) return "";
  const std::string text = recorded_history(run);
  const Recognised model = recognise({text, "jepsen-edn"});
  if (model.check == nullptr) return "";
  const CheckOptions options{.level = "", .init = model.init};
  return judge_levels(*model.check, {text, "jepsen-edn", ""}, options, model.levels).picture;
}

std::string text_of(const Run& run, const Result& result) {
  if (!result.first_violation) {
    for (const CheckResult& check : result.checks) {
      if (check.verdict == Verdict::kUnknown) {
        return fmt::format("{} is undecided: {}\n", check.name, check.note);
      }
    }
    return fmt::format("the run passed, but was expected to violate {}\n",
                       run.scenario().first_expected());
  }
  const Violation& v = *result.first_violation;
  std::string nodes;
  for (const NodeId n : v.nodes) {
    nodes += (nodes.empty() ? " on " : ", ") + run.world().names()(n);
  }
  return fmt::format("{} at {}, event {}{}:\n{}\n", v.check, to_text(v.at), v.event, nodes,
                     v.message);
}

bool has_crashed(const RunRow& row) {
  return is_failure(row.ending) && row.ending != Ending::kFail;
}

std::string crash_text(const RunRow& row) {
  return fmt::format("{}: {}\n", name_of(row.ending), row.message);
}

/// There is no memory limit, because a test may be built with a sanitizer.
host::Pool pool_of(const Tries& tries) {
  if (!tries.jobs) return {};
  return {*tries.jobs != 0 ? *tries.jobs : os::usable_cpus(), {std::chrono::minutes(5)}};
}

std::shared_ptr<const Scenario> with_seed(Scenario scenario, std::uint64_t seed) {
  auto one = std::make_shared<Scenario>(std::move(scenario));
  one->world.seed = seed;
  return one;
}

/// Describes the violation of a scenario, with the conflicting operations.
std::string replayed(std::shared_ptr<const Scenario> scenario) {
  Run run(std::move(scenario));
  run.to_end();
  const Result result = judge(run);
  return text_of(run, result) + picture_of(run, result);
}

/// A long scenario would bury the failure in a test's log, so it goes into the current folder.
std::string inline_or_in_file(const std::string& document, const Scenario& origin) {
  constexpr std::ptrdiff_t kMostLines = 60;
  const std::ptrdiff_t lines = std::ranges::count(document, '\n');
  if (lines <= kMostLines) return document;
  const std::string file =
      std::filesystem::absolute(fmt::format("shrunk-{:08x}.yaml", hash_text(document) >> 32));
  try {
    host::OutputGuard(host::inputs_of(origin)).open("", file, host::FileKind::kScenario);
    host::write_file(file, document);
  } catch (const std::exception&) {
    return document;
  }
  return fmt::format("the shrunk scenario has {} lines: {}\n", lines, file);
}

/// Describes the smallest scenario found with the same failure, and its result.
std::string smallest_of(const Source& source, std::uint64_t seed, const Tries& tries) {
  const RunRow failure = host::outcome_of(with_seed(source.scenario, seed), pool_of(tries));
  if (!failure.fingerprint) return "\nthe failure did not recur in a second run\n";
  const Reproduction start{source.file, *source.root, seed, nullptr};
  constexpr std::uint64_t kEventsPerMillisecond = 5'000;
  const auto events = kEventsPerMillisecond * static_cast<std::uint64_t>(tries.budget.count());
  host::ShrinkBudget budget{.events = events};
  if (!host::can_be_written_down(failure)) budget.time = tries.budget;
  const host::Shrunk shrunk = host::shrink_failure(start, failure, pool_of(tries), budget);
  const bool crashed = has_crashed(shrunk.failure);
  const Reproduction& small = shrunk.found;
  return fmt::format("\nin the shrunk scenario: {}\n{}",
                     crashed ? crash_text(shrunk.failure) : replayed(scenario_of(small)),
                     inline_or_in_file(document_of(small), source.scenario));
}

/// Writes the HTML report of a seed, if one is wanted. Returns a line that says where it is.
std::string write_report(const Source& source, std::uint64_t seed, const Tries& tries) {
  if (tries.report.empty()) return "";
  // It is opened only now, because a refused report must not hide the failure that it describes.
  try {
    host::OutputGuard guard(host::inputs_of(source.scenario));
    guard.open("", tries.report, host::FileKind::kReport);
  } catch (const host::BadInput& e) {
    return fmt::format("\nreport: not written: {}\n", e.what());
  }
  const RunRow written = host::run_once(pool_of(tries), [&](Job job, host::Workplace& place) {
    const host::RunCosts costs;
    Run& run = place.begin(with_seed(source.scenario, seed));
    run.to_end();
    const Result result = judge(run);
    RunRow row = row_of(job, result);
    // The run's own scenario stops before an event that crashed an earlier worker.
    const std::string html = host::run_page(
        {.scenario = std::make_shared<const Scenario>(run.scenario()),
         .run = run,
         .result = result,
         .json = host::result_json(run, result, costs, {}),
         .command = fmt::format("SEEDBED_SEED={} {}", seed, os::program_path().string()),
         .file = source.file,
         .until = Time::never(),
         .why = has_crashed(row) || is_storm(row) ? WhyBudget{0, 0} : WhyBudget{}});
    row.check = "report";
    row.message = tries.report;
    try {
      host::write_file(tries.report, html);
    } catch (const std::runtime_error& e) {
      row.message = e.what();
    }
    return row;
  });
  return fmt::format("\nreport: {}{}\n",
                     written.check == "report" ? "" : "not written: ", written.message);
}

struct Found {
  std::optional<RunRow> row;  // Its job has the seed.
  std::uint64_t tried = 0;
  std::string remark;  // The last message of the other rows.
};

/// Runs the pinned seeds and then the range, and returns the first row that did not pass.
Found first_failure(const Source& source, const Tries& tries,
                    const std::function<RunRow(Job, const Run&, const Result&)>& to_row) {
  const Clock::time_point until = Clock::now() + tries.budget;
  const std::uint64_t pinned = tries.pinned.size();
  const auto seed_at = [&](std::uint64_t i) {
    return i < pinned ? tries.pinned[i] : tries.seeds.first + (i - pinned);
  };
  const auto exists = [&](std::uint64_t i) {
    return i < pinned || (seed_at(i) <= tries.seeds.last && (i == 0 || Clock::now() < until));
  };
  const auto run_one = [&](Job job, host::Workplace& place) {
    const std::uint64_t own = seed_at(job.seed);
    const auto run_seed = [&](std::uint64_t seed) {
      Run& run =
          place.begin(with_seed(tries.swarm ? swarmed(source, seed).first : source.scenario, seed));
      run.to_end();
      const Result result = judge(run);
      // A tiny world counts only if it violates a check.
      RunRow row = run.scenario().breakdown                ? row_of(job, result)
                   : seed == own || result.first_violation ? to_row(job, run, result)
                                                           : RunRow{.job = job};
      row.events = result.events;
      return row;
    };
    if (!tries.swarm) return run_seed(own);
    return host::run_with_tiny_worlds(source.scenario, source.settings, own, place, run_seed);
  };
  Found found;
  const auto matches = [&](const RunRow& row) {
    ++found.tried;
    if (row.ending != Ending::kPass) return true;
    if (!row.message.empty()) {
      found.remark = fmt::format("; with seed {} {}", seed_at(row.job.seed), row.message);
    }
    return false;
  };
  found.row = host::first_match(pool_of(tries), {exists, run_one, matches});
  if (auto& row = found.row)
    row->job.seed = row->details.tiny_seed.value_or(seed_at(row->job.seed));
  return found;
}

/// Returns a row that passes if the run ended as expected, and otherwise describes the failure.
RunRow row_if_unexpected(Job job, const Run& run, const Result& result) {
  if (result.as_expected) return {.job = job};
  RunRow row = row_of(job, result);
  if (has_crashed(row)) return row;
  row.ending = Ending::kFail;
  row.message = text_of(run, result);
  if (result.first_violation && run.scenario().expects_violation_of(row.check)) {
    row.message += fmt::format("but the scenario expects all of {} to fail\n",
                               fmt::join(run.scenario().expected_violations, ", "));
  }
  return row;
}

Tried try_all(const Source& source, Tries tries) {
  const char* only = std::getenv("SEEDBED_SEED");
  if (only != nullptr && *only != '\0') {
    char* end = nullptr;
    tries.pinned = {std::strtoull(only, &end, 10)};
    tries.seeds = {1, 0};
    if (*end != '\0') return {false, fmt::format("SEEDBED_SEED: invalid seed '{}'\n", only), 0};
  }
  const Found found =
      first_failure(source, tries, [&](Job job, const Run& run, const Result& result) {
        RunRow row = row_if_unexpected(job, run, result);
        if (row.ending == Ending::kFail && !source.root) row.message += picture_of(run, result);
        return row;
      });
  if (!found.row) {
    return {found.tried > 0, fmt::format("{} seed{}", found.tried, found.tried == 1 ? "" : "s"), 0};
  }
  const RunRow& row = *found.row;
  std::string text = fmt::format("seed {} of {}: {}", row.job.seed, source.scenario.name,
                                 has_crashed(row) ? crash_text(row) : row.message);
  const Source failing = for_seed(source, row.job.seed, tries);
  if (row.fingerprint && source.root) text += smallest_of(failing, row.job.seed, tries);
  return {false, text + write_report(failing, row.job.seed, tries), row.job.seed};
}

}  // namespace

Tried try_seeds(const std::string& file, const Tries& tries) {
  return try_all(read(file, tries.settings, ""), tries);
}

Tried try_seeds(const Scenario& scenario, const Tries& tries) {
  if (tries.swarm) throw std::invalid_argument("a swarm needs a scenario file, not a Scenario");
  return try_all({scenario, scenario.file, std::nullopt}, tries);
}

Tried try_mutant(const std::string& file, std::string_view mutant, const Tries& tries) {
  const Source source = read(file, tries.settings, mutant);
  std::string_view wanted;
  for (const MutantInfo& info : source.scenario.protocol->mutants) {
    if (info.name == mutant) wanted = info.dies_by;
  }
  const Found found = first_failure(source, tries, [&](Job job, const Run&, const Result& result) {
    RunRow row{.job = job};
    const auto check = std::ranges::find(result.checks, wanted, &CheckResult::name);
    if (check != result.checks.end() && check->verdict == Verdict::kFail)
      row.ending = Ending::kFail;
    const auto skipped = std::ranges::find(result.not_checked, wanted, &NotChecked::name);
    if (skipped != result.not_checked.end()) row.message = "it was not checked: " + skipped->reason;
    return row;
  });
  if (!found.row) {
    return {false,
            fmt::format("the mutant {} survived: no seed violated {} ({} tried){}", mutant, wanted,
                        found.tried, found.remark),
            0};
  }
  const std::uint64_t seed = found.row->job.seed;
  const bool killed = !has_crashed(*found.row) || found.row->check == wanted;
  const std::string text = killed ? fmt::format("seed {} violates {}", seed, wanted)
                                  : fmt::format("seed {}: {}", seed, crash_text(*found.row));
  return {killed, text + write_report(for_seed(source, seed, tries), seed, tries), seed};
}

Tried try_every_order(const std::string& file, const Exploration& exploration,
                      std::string_view mutant) {
  const Source source = read(file, exploration.settings, mutant);
  const Clock::time_point deadline = Clock::now() + exploration.budget;
  const auto has_time = [&](const ExhaustProgress&) { return Clock::now() < deadline; };
  const ExhaustResult result =
      exhaust(source.scenario, {.memory = exploration.memory, .goes_on = has_time});
  std::string text = fmt::format("{}: {}\n{}", source.scenario.name, host::exhaust_headline(result),
                                 host::exhaust_details(result));
  if (result.violation) text += "\n" + counterexample_document(file, source.root.value(), result);
  return {mutant.empty() ? result.as_expected : result.violation.has_value(), text,
          source.scenario.world.seed};
}

std::string test_command(std::uint64_t seed, const std::string& test) {
  return fmt::format("SEEDBED_SEED={} {} --gtest_filter={}", seed, os::program_path().string(),
                     test);
}

}  // namespace seedbed
