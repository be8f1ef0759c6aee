// seedbed bench SCENARIO...: compares measurements with published results or, if the scenario has
// none, compares protocols and settings with each other.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/host/comparison/limit_search.h"
#include "sim/host/comparison/sequential.h"
#include "sim/host/comparison/variations.h"
#include "sim/host/drivers/stored_runs.h"
#include "sim/host/interrupts.h"
#include "sim/host/limits.h"
#include "sim/host/named_files.h"
#include "sim/report/comparison/bench_data.h"
#include "sim/report/comparison/comparison_page.h"
#include "sim/report/comparison/comparison_tables.h"
#include "sim/run/plugin.h"
#include "sim/scenario/keys/protocol_forms.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/summaries/bench_text.h"

namespace seedbed::cli {

namespace {

struct BenchOptions : ComparisonOptions, ResultOptions {
  std::optional<std::uint64_t> trials;
  std::string csv;  // a file
  std::string find_limit;
  bool until_decided = false;
};

struct BenchFiles {
  Output csv;
  Output summary;
  Output report;
};

BenchFiles open_bench_files(const BenchOptions& options, const std::vector<BenchRow>& rows) {
  std::set<std::string> inputs;
  for (const BenchRow& row : rows) {
    for (std::string& path : inputs_of(*row.scenario)) inputs.insert(std::move(path));
  }
  Outputs outputs(std::vector<std::string>(inputs.begin(), inputs.end()));
  outputs.open("--out", options.out, FileKind::kDatabase);
  return {outputs.open("--csv", options.csv, FileKind::kCsv),
          outputs.open("--summary", options.summary, FileKind::kSummary),
          outputs.open("--report", options.report, FileKind::kReport)};
}

std::uint64_t trials_of(const BenchOptions& options, const BenchRow& row) {
  return row.scenario->published ? options.trials.value_or(row.scenario->published->trials) : 0;
}

void run_trials_of(const BenchOptions& options, BenchRow& row) {
  const auto start = std::chrono::steady_clock::now();
  const Published& published = *row.scenario->published;
  row.trials = run_trials(*row.scenario, trials_of(options, row), [] {
    begin_next_run();
    return interrupted();
  });
  if (!interrupted()) row.comparison = compare(published, row.trials);
  row.wall_s = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

SweptScenario as_swept(const BenchRow& row, std::size_t place) {
  std::uint64_t hash = row.text_hash;
  for (const Measurable& what : row.wanted) hash = hash_of(hash, hash_text(what.name));
  return {fmt::format("{}: {}", place + 1, row.title()),
          row.options.file,
          fmt::format("{}", fmt::join(row.options.settings, "\n")),
          row.options.mutant,
          row.scenario->first_expected(),
          hash,
          files_named_by(*row.scenario)};
}

RunRow run_seed(const BenchRow& row, Job job, Workplace& place) {
  row.scenario->world.seed = job.seed + row.seed_offset;
  const MeasuredRun measured = measure_to_end(place.begin(row.scenario), row.wanted);
  RunRow ended = row_of(job, measured.result);
  ended.figures = measured.figures.text();
  return ended;
}

void take_run(BenchRow& row, const RunRow& ended) {
  RunFigures run = RunFigures::parse(ended.figures);
  if (ended.figures.empty() || ended.check == kOutlivesCheck) {  // No metrics are available.
    run = {};
    run.add("seed", ended.job.seed + row.seed_offset);
    run.add("verdict", static_cast<int>(Verdict::kFail));
  }
  const bool misses_slo =
      row.has_slo() && ended.ending == Ending::kFail && ended.check == kSloCheck;
  const bool is_unavailable = ended.check == kProgressCheck || ended.check == kRecoveryCheck;
  const bool failed = run.count("verdict") == static_cast<int>(Verdict::kFail);
  row.is_unsafe |= failed && !misses_slo && !is_unavailable;
  if (ended.ending != Ending::kPass && !misses_slo &&
      (!row.trouble || run.seed() < row.trouble->seed)) {
    row.trouble = {run.seed(), ended.check, ended.message};
  }
  row.wall_s += static_cast<double>(ended.wall_us) / 1e6;
  // The runs end in any order.
  row.outcomes += hash_of(run.seed(), hash_text(ended.figures));
  row.runs.push_back(std::move(run));
}

/// All rows run with the same seeds, so all files that specify seeds must agree.
std::string seeds_named_by(const std::vector<BenchRow*>& rows) {
  std::set<std::string> named;
  for (const BenchRow* row : rows) named.insert(row->scenario->compare.seeds);
  named.erase("");
  if (named.size() > 1) {
    throw BadInput(
        fmt::format("the scenarios specify different seeds ({}); choose a range with --seeds",
                    fmt::join(named, " and ")));
  }
  return named.empty() ? "1..20" : *named.begin();
}

SeedRange seeds_for(const BenchOptions& options, const std::vector<BenchRow*>& rows) {
  return options.seeds.empty() ? parse_seeds(seeds_named_by(rows)) : seeds_of(options);
}

/// Runs what the store lacks, and gives each row all of its runs.
void survey_rows(ResultStore& store, const BenchOptions& options,
                 const std::vector<BenchRow*>& rows) {
  const unsigned jobs = jobs_of(options.jobs);
  Workers workers(
      jobs, limits_of(options.scenario, jobs),
      [&](Job job, Workplace& place) { return run_seed(*rows[job.scenario], job, place); },
      !loaded_plugins().empty());
  for (BenchRow* row : rows)
    row->trouble.reset(), row->runs.clear(), row->outcomes = 0, row->wall_s = 0;
  Console console;
  const Completed completed = complete(store, workers, options, console, [&](const RunRow& ended) {
    take_run(*rows[ended.job.scenario], ended);
  });
  for (BenchRow* row : rows) {
    std::ranges::sort(row->runs, {}, &RunFigures::seed);
    row->survey = survey_of(row->runs, row->wanted);
    row->missing = completed.total / rows.size() - row->runs.size();
  }
}

/// Runs seed by seed, so that all rows have equal progress if the comparison is interrupted.
/// Returns the error rate for the analysis.
double run_surveys(BenchOptions options, const std::vector<BenchRow*>& rows,
                   std::vector<BenchRow>& all) {
  SeedRange seeds = seeds_for(options, rows);
  if (options.until_decided) seeds = first_look_at(seeds);
  SweepHeader header{.version = kVersion, .seeds = seeds, .compares = true};
  for (const BenchRow* row : rows)
    header.scenarios.push_back(as_swept(*row, header.scenarios.size()));
  // One shard is not a valid comparison, so the environment alone never enables sharding.
  if (options.shard.empty() && options.shards == 0) options.shard = "1/1";
  header.plugins = options.scenario.plugins;
  Console console;
  ResultStore store = open_store(options, std::move(header), console);
  if (store.header().shard.count > 1)
    console.note("warning: this answer covers one shard; `merge` all of them, and use --resume");
  if (!options.until_decided) return survey_rows(store, options, rows), kFalseAlarms;
  return survey_until_decided(store, all, options.budget, [&](const std::string& budget) {
    options.budget = budget;
    survey_rows(store, options, rows);
  });
}

/// Rejects options that do not apply to published results, whose trials run in one process.
void refuse_for_trials(const BenchOptions& o, const BenchRow& row) {
  if ((o.report + o.summary + o.out + o.shard + o.budget).empty() && !o.resume && o.shards == 0 &&
      !o.until_decided)
    return;
  throw BadInput(
      row.options.file +
      ": this scenario reproduces published results, but --report, --summary, --out, --resume, "
      "--until-decided, --shard and --budget apply only to comparisons; add --measure NAME to run "
      "it as a comparison");
}

/// Drops measures that have no value in any run, such as election time without an election, unless
/// the user requested them.
void drop_empty_measures(std::vector<BenchRow>& rows) {
  const auto found = [&rows](std::string_view name) {
    return std::any_of(rows.begin(), rows.end(), [&](const BenchRow& row) {
      return row.survey && std::any_of(row.survey->samples.begin(), row.survey->samples.end(),
                                       [&](const Sample& sample) {
                                         return sample.what.name == name && !sample.values.empty();
                                       });
    });
  };
  for (BenchRow& row : rows) {
    if (!row.survey) continue;
    std::vector<Sample> kept;
    for (const Sample& sample : row.survey->samples) {
      if (found(sample.what.name)) kept.push_back(sample);
    }
    row.survey->samples = std::move(kept);
  }
}

int exit_code_of(const std::vector<BenchRow>& rows) {
  // Comparing settings against an SLO is expected to rule some out, as long as one remains.
  std::set<const BenchRow*> ruled_out;
  for (const Recommendation& r : recommend(rows)) {
    const auto may_meet_it = [](const BenchRow* row) {
      return row->meets_slo() || (row->missing > 0 && row->survey->unexpected == 0);
    };
    if (!r.by_slo || std::ranges::none_of(r.rows, may_meet_it)) continue;
    for (const BenchRow* row : r.rows) {
      if (!row->is_unsafe) ruled_out.insert(row);
    }
  }
  int code = kAsExpected;
  for (const BenchRow& row : rows) {
    if (row.missing > 0) code = kUndecided;
    if (row.holds() || ruled_out.contains(&row)) continue;
    const bool undecided = row.survey && (row.survey->unexpected == 0 ||
                                          (row.survey->fail == 0 && row.survey->unknown > 0));
    if (!undecided) return kNotAsExpected;
    code = kUndecided;
  }
  return code;
}

int run_trials_and_report(const BenchOptions& options, const BenchFiles& files,
                          std::vector<BenchRow>& rows, double error_rate) {
  for (BenchRow& row : rows) {
    if (row.scenario->published) run_trials_of(options, row);
  }
  std::erase_if(rows, [](const BenchRow& row) { return !row.comparison && !row.survey; });
  if (options.measures.empty()) drop_empty_measures(rows);
  find_differences(rows, error_rate);
  if (options.json) {
    fmt::print(result_stream(), "{}\n", bench_json(rows));
  } else {
    print_wrapped(result_stream(),
                  bench_text(rows, screen_width(result_stream()),
                             {options.verbose, !options.measures.empty(), options.until_decided}));
  }
  if (files.csv) files.csv.write(bench_csv(rows));
  if (files.summary) files.summary.write(comparison_markdown(rows));
  if (files.report) files.report.write(comparison_page(rows));
  const int code = interrupted() ? kInterrupted : exit_code_of(rows);
  return code == kAsExpected && options.until_decided && !is_decided(rows) ? kUndecided : code;
}

/// The trials of all rows run sequentially, so the run count identifies the aborted one.
std::string aborted_trial(const BenchOptions& options, const std::vector<BenchRow>& rows,
                          const Death& death) {
  std::uint64_t seed = std::uint64_t{death.run} + 1;
  for (const BenchRow& row : rows) {
    if (seed <= trials_of(options, row)) {
      return fmt::format("{}, seed {}: {}: {}\n{}", row.title(), seed, name_of(death.ending),
                         death.message, repeat_command(row.options, seed));
    }
    seed -= trials_of(options, row);
  }
  return death.message;
}

int find_limit(const BenchOptions& options) {
  const LimitSearch search(options, options.find_limit);
  std::vector<BenchRow> rows = search.first_rows();
  const BenchFiles files = open_bench_files(options, rows);
  search.narrow(rows, [&](const std::vector<BenchRow*>& due, bool is_probe) {
    BenchOptions chosen = options;
    const auto [first, last] = seeds_for(options, due);
    if (is_probe)
      chosen.seeds =
          fmt::format("{}..{}", first, std::min(last, first + LimitSearch::kProbeSeeds - 1));
    run_surveys(chosen, due, rows);
  });
  if (interrupted()) return kInterrupted;  // Rows with too few seeds would distort the limit.
  return run_trials_and_report(options, files, rows, kFalseAlarms);
}

}  // namespace

static int bench(const BenchOptions& options) {
  load_plugins(options.scenario.plugins);
  heed_interrupts();
  if (!options.find_limit.empty()) return find_limit(options);
  std::vector<BenchRow> rows = rows_of(options);
  std::vector<BenchRow*> surveyed;
  for (BenchRow& row : rows) {
    row.scenario->published ? refuse_for_trials(options, row) : surveyed.push_back(&row);
  }
  const BenchFiles files = open_bench_files(options, rows);
  const double error_rate = surveyed.empty() ? kFalseAlarms : run_surveys(options, surveyed, rows);
  const auto report = [&] { return run_trials_and_report(options, files, rows, error_rate); };
  if (surveyed.size() == rows.size()) return report();
  Workplace place;
  const Outcome outcome =
      run_apart(limits_of(options.scenario, 1), place, [&] { return cli::exit_code_of(report); });
  if (!outcome.exit_code) throw RunAborted(aborted_trial(options, rows, outcome.death));
  return *outcome.exit_code;
}

void add_bench_command(CLI::App& app, int& exit_code) {
  auto [command, options] = add_command(
      app, "bench", "Compare protocols and settings with each other or with published results",
      bench, exit_code);
  command->add_option("scenarios", options.files, "scenario files (YAML)")->required();
  add_changes(*command, options.scenario);
  command->add_option(
      "--seeds", options.seeds,
      "seed range A..B for comparisons (default: the scenario's compare.seeds, or 1..20)");
  command
      ->add_option("--vary", options.vary,
                   "add one row per value, such as nodes=3,5,7; repeatable; the values of the "
                   "first --vary are compared with each other")
      ->type_name("PATH=VALUE,...")
      ->allow_extra_args(false)
      ->take_all();
  command
      ->add_option("--measure", options.measures,
                   "add a column for each of these measures and metrics; 'explain PROTOCOL' lists "
                   "them (default: all of the protocol's measures)")
      ->type_name("NAME,...")
      ->delimiter(',');
  command->add_option("--trials", options.trials, "number of trials (default: set by the scenario)")
      ->check(CLI::Range(std::uint64_t{1}, std::uint64_t{10'000'000}));
  command->add_flag("--json", options.json, kJsonHelp);
  command->add_option("--csv", options.csv, "write the results as CSV")->type_name("FILE");
  command->add_option("--summary", options.summary, "write the comparison as Markdown")
      ->type_name("FILE.md");
  command->add_option("--report", options.report, "write the comparison as an HTML report")
      ->type_name("FILE.html");
  command->add_flag("-v,--verbose", options.verbose, "print all rows and metrics after the answer");
  add_stored_runs(*command, options, "");
  command
      ->add_flag("--until-decided", options.until_decided,
                 "add seeds until every case is decided, or --budget ends (default: 60s)")
      ->excludes("--seeds", "--shard", "--shards");
  command
      ->add_option("--find-limit", options.find_limit,
                   "search a numeric key for the limit at which the scenario still meets its slo, "
                   "such as workload.rate=100/s..5000/s")
      ->type_name("PATH=LOW..HIGH")
      ->excludes("--until-decided", "--out", "--resume", "--shard", "--shards", "--budget");
}

}  // namespace seedbed::cli
