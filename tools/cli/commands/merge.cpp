// seedbed merge OUT.db A.db B.db...: the databases of a sweep's shards in one.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/explore/results/result_store.h"
#include "sim/host/format.h"
#include "sim/host/pilot_process.h"
#include "tools/cli/commands/sweep_results.h"
#include "tools/cli/common/command.h"

namespace seedbed::cli {

namespace {

struct MergeOptions : ResultOptions {
  std::string out;
  std::vector<std::string> inputs;
  std::vector<std::string> plugins;  // instead of those that the databases name
};

constexpr std::size_t kMostNamed = 10;

/// "4/8, 6/8": the shards that none of the databases is of.
std::string absent_shards(const std::vector<std::string>& inputs) {
  std::vector<Shard> known;
  for (const std::string& path : inputs) known.push_back(ResultStore::open(path)->header().shard);
  const std::uint64_t count =
      std::max_element(known.begin(), known.end(), [](const Shard& a, const Shard& b) {
        return a.count < b.count;
      })->count;
  std::vector<std::string> absent;
  for (std::uint64_t i = 1; i <= count && absent.size() < kMostNamed; ++i) {
    const bool there = std::any_of(known.begin(), known.end(), [&](Shard s) { return s.has(i); });
    if (!there) absent.push_back(fmt::format("{}/{}", i, count));
  }
  return fmt::format("{}", fmt::join(absent, ", "));
}

/// The seeds of which some run is in none of the databases.
std::string absent_seeds(SweepPlan plan) {
  std::vector<std::uint64_t> seeds;
  while (const std::optional<Job> job = plan.next()) {
    if (seeds.empty() || seeds.back() != job->seed) seeds.push_back(job->seed);
    if (seeds.size() > kMostNamed) break;
  }
  const bool more = seeds.size() > kMostNamed;
  if (more) seeds.pop_back();
  return fmt::format("{}{}", fmt::join(seeds, ", "), more ? " and more" : "");
}

/// What a sweep has and the joined databases lack, or "". Where its seeds have no end, a shard has
/// as many as it had time for.
std::string missing_of(ResultStore& store, const MergeOptions& options) {
  const SweepHeader& header = store.header();
  const std::string shards = absent_shards(options.inputs);
  const std::string named = shards.empty() ? "" : "shard " + shards;
  if (header.seeds.last == kMostSeed) return named;
  const SweepPlan plan(header.seeds, header.shard,
                       static_cast<std::uint32_t>(header.scenarios.size()), store.done());
  const std::string seeds = absent_seeds(plan);
  if (seeds.empty()) return "";
  return fmt::format("{}{}seeds {}", named, named.empty() ? "" : "; ", seeds);
}

/// The printed commands name these recordings. Those of two types of machine may well differ.
void restore_pilots(const SweepHeader& all, const std::vector<std::string>& inputs) {
  for (const SweptScenario& swept : all.scenarios) store_pilot(swept.journal.pilot);
  for (const std::string& path : inputs) {
    if (std::ranges::equal(ResultStore::open(path)->header().scenarios, all.scenarios, {},
                           &SweptScenario::pilot, &SweptScenario::pilot)) {
      continue;
    }
    Console().note(fmt::format(
        "warning: {} has another pilot run, so its programs or its machine were different", path));
  }
}

/// The report replays runs, so it also reads the files that the databases name.
std::vector<std::string> inputs_of_merge(const MergeOptions& options) {
  std::vector<std::string> paths = options.plugins;
  for (const std::string& database : options.inputs) {
    paths.push_back(database);
    const std::optional<ResultStore> store = ResultStore::open(database);
    if (!store) continue;
    const auto named = inputs_of(store->header().scenarios, store->header().plugins);
    paths.insert(paths.end(), named.begin(), named.end());
  }
  return paths;
}

}  // namespace

static int merge(const MergeOptions& options) {
  Outputs outputs(inputs_of_merge(options));
  outputs.open("", options.out, FileKind::kDatabase);
  const ResultFiles files = open_results(outputs, options);
  ResultStore store = merge_results(options.out, options.inputs);
  restore_pilots(store.header(), options.inputs);
  SweepSummary summary = store.summary();
  const SweepPlan plan(store.header().seeds, store.header().shard,
                       static_cast<std::uint32_t>(summary.scenarios().size()), {});
  const auto& plugins = options.plugins.empty() ? store.header().plugins : options.plugins;
  SweepReport report{&store.header(), &summary, plugins, options.out};
  report.total = plan.total();
  report.bounded = store.header().seeds.last != kMostSeed;
  report.missing = missing_of(store, options);
  report.gaps = store.exercised().gaps();
  if (!report.missing.empty()) summary.leave_open();
  const int code = write_results(options, files, report, store);
  if (store.header().compares) {
    Console().note(fmt::format(
        "This verdict covers the runs of all settings. For the answer of the comparison, repeat "
        "its `bench` command with --out {} --resume.",
        shell_quoted(options.out)));
  }
  return code;
}

void add_merge_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "merge", "Merge the result databases of a sharded sweep", merge, exit_code);
  command->add_option("out", options.out, "database to create")->required();
  command->add_option("databases", options.inputs, "shard databases to merge")->required();
  add_plugins(*command, options.plugins);
  add_results(*command, options);
}

}  // namespace seedbed::cli
