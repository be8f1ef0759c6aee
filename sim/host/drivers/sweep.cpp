#include "sim/host/drivers/sweep.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/hash.h"
#include "sim/explore/requested_experiments.h"
#include "sim/explore/results/exercised.h"
#include "sim/explore/results/failure_identity.h"
#include "sim/explore/runtime_search.h"
#include "sim/explore/tiny_worlds.h"
#include "sim/host/drivers/boot_failure.h"
#include "sim/host/drivers/fewer_faults.h"
#include "sim/host/limits.h"
#include "sim/host/named_files.h"
#include "sim/host/tiny_runs.h"
#include "sim/run/plugin.h"
#include "sim/run/run.h"

namespace seedbed::host {

namespace {

/// The check in the row of a run whose scenario cannot start with any seed, which ends the sweep.
constexpr std::string_view kCannotRun = "cannot_run";

std::string join_lines(const std::vector<std::string>& lines) {
  return fmt::format("{}", fmt::join(lines, "\n"));
}

std::string join_lines(const std::vector<Setting>& settings) {
  std::vector<std::string> lines;
  for (const Setting& s : settings) lines.push_back(s.path + "=" + s.value);
  return join_lines(lines);
}

std::vector<ScenarioSource> read_sources(const SweepOptions& options) {
  std::vector<ScenarioSource> sources;
  for (const std::string& file : options.files) {
    if (std::count(options.files.begin(), options.files.end(), file) > 1) {
      throw BadInput(file + ": specified more than once");
    }
    ScenarioOptions one = options.scenario;
    one.file = file;
    sources.emplace_back(std::move(one));
  }
  return sources;
}

/// The first run of a CI job has no journal yet, so a missing file is no error.
std::vector<ResultStore> open_journals(const SweepOptions& options, Listener& listener) {
  if (!options.journals.empty() && !options.swarm) throw BadInput("--journal: requires --swarm");
  std::vector<ResultStore> stores;
  for (const std::string& path : options.journals) {
    if (path == options.out) throw BadInput("--journal: must be another file than --out");
    if (auto store = ResultStore::open(path)) stores.push_back(std::move(*store));
    else listener.note(fmt::format("note: there is no journal {}, so it is skipped", path));
  }
  return stores;
}

std::set<std::uint64_t> accepted_fingerprints(const SweepOptions& options) {
  std::set<std::uint64_t> all;
  for (const std::string& text : options.accepted) {
    if (text.size() != 16 || text.find_first_not_of("0123456789abcdefABCDEF") != text.npos) {
      throw BadInput(fmt::format(
          "--accept {}: expected the 16 hexadecimal digits that follow a failure's check", text));
    }
    all.insert(std::stoull(text, nullptr, 16));
  }
  return all;
}

/// All scenarios of a sweep, loaded: what a worker runs.
class Loaded {
 public:
  Loaded(const SweepOptions& options, Listener& listener)
      : swarm_(options.swarm),
        simplifies_(!options.until_failure),
        records_exercised_(options.swarm && !options.scenario.like) {
    load_plugins(options.scenario.plugins);
    std::string errors;
    for (ScenarioSource& source : sources_ = read_sources(options)) {
      try {
        note_warnings(*scenarios_.emplace_back(source.read()), listener);
      } catch (const BadInput& e) {
        errors += (errors.empty() ? "" : "\n") + std::string(e.what());
      }
    }
    if (!errors.empty()) throw BadInput(errors);
    for (std::ptrdiff_t i = 0; swarm_ && i < std::ssize(sources_); ++i) {
      const auto source = sources_.begin() + i;
      const auto scenario = scenarios_.begin() + i;
      const std::string& why = source->pilot(**scenario, &listener).why_no_start;
      if (!options.skips_unavailable) continue;
      const std::string state = why.empty() ? "ready" : "skipped: " + why.substr(0, why.find('\n'));
      listener.note(fmt::format("{}: {}", (*scenario)->name, state));
      if (why.empty()) continue;
      sources_.erase(source);
      scenarios_.erase(scenario);
      --i;
    }
    if (sources_.empty()) throw CannotRun("none of these systems can start on this machine");
  }

  std::vector<SweptScenario> described() const {
    std::map<std::string, int> names;
    for (const auto& scenario : scenarios_) ++names[scenario->name];
    std::vector<SweptScenario> all;
    for (std::size_t i = 0; i < scenarios_.size(); ++i) {
      const Scenario& s = *scenarios_[i];
      const ScenarioOptions& o = sources_[i].options();
      const std::string settings = join_lines(o.settings);
      const bool unique = names[s.name] == 1;
      all.push_back(
          {unique ? s.name : o.file, o.file, settings, o.mutant, s.first_expected(),
           hash_of(hash_text(sources_[i].text()), hash_text(settings), hash_text(s.mutant))});
      all.back().files = files_named_by(s);
      if (!swarm_) continue;
      for (const std::string& steps : o.experiments)
        all.back().hash = hash_of(all.back().hash, hash_text(steps));
      all.back().pilot = sources_[i].pilot(s).id;
      all.back().journal.pilot = sources_[i].pilot(s).recording;
    }
    return all;
  }

  Dealer::Journals journals(Shard shard, bool until_tried) const {
    Dealer::Journals all(sources_.size());
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (swarm_) all[i] = sources_[i].journal(*scenarios_[i], shard);
      if (!until_tried) continue;
      if (!all[i]) {
        throw BadInput(
            "--until-tried: requires --swarm and real servers, without --experiment or --like");
      }
      all[i]->deal_each_row_once();
    }
    return all;
  }

  RunRow run(Job job, Workplace& place) const {
    const std::vector<std::string>& hand = place.experiments;
    const ScenarioOptions& options = sources_[job.scenario].options();
    const Scenario& scenario = *scenarios_[job.scenario];
    if (swarm_ && !options.like &&
        detail::allows_tiny_worlds(scenario, sources_[job.scenario].pinned())) {
      RunRow row = run_with_tiny_worlds(
          scenario, sources_[job.scenario].pinned(), job.seed, place,
          [&](std::uint64_t seed) { return run({seed, job.scenario}, place, {}); });
      row.job = job;
      return row;
    }
    RunRow row = run(job, place, hand.empty() ? options.experiments : hand);
    if (!options.experiments.empty())
      detail::require_strikes(std::exchange(row.details.outcomes, {}), row.details);
    const std::vector<ExperimentRecord>& outcomes = row.details.outcomes;
    const auto failed = std::ranges::find(outcomes, ExperimentRecord::Outcome::kFailed,
                                          &ExperimentRecord::outcome);
    if (failed == outcomes.end() || hand.empty()) return row;
    // The later experiments have had no effect on the run.
    row.details.dealt.assign(hand.begin(), hand.begin() + (failed - outcomes.begin()) + 1);
    return with_fewer_faults(
        std::move(row), place, simplifies_ ? &detail::runtime_search(scenario) : nullptr,
        [&](const std::vector<std::string>& experiments) { return run(job, place, experiments); });
  }

  RunRow run(Job job, Workplace& place, const std::vector<std::string>& experiments) const {
    std::shared_ptr<Scenario> scenario = scenarios_[job.scenario];
    SwarmDraw draw;
    if (swarm_) {
      auto swarmed = sources_[job.scenario].swarm(*scenario, job.seed, experiments);
      draw = std::move(swarmed.draw);
      scenario = std::move(swarmed.scenario);
    }
    scenario->world.seed = job.seed;
    Run& run = place.begin(scenario);
    std::optional<HandlerWatch> handlers;
    if (records_exercised_) handlers.emplace(run);
    const bool is_search = swarm_ || !experiments.empty();
    const auto watch =
        is_search ? detail::runtime_search(*scenario).watch(run, experiments) : nullptr;
    if (watch && experiments == place.experiments) {
      watch->on_audit = [&](std::vector<ExperimentRecord> records) {
        RunRow so_far{.job = job};
        so_far.details.outcomes = std::move(records);
        place.send_provisional(so_far);
      };
    }
    try {
      run.to_end();
    } catch (const CannotRun& refused) {
      RunRow row = row_without_boot(job, refused.what());
      row.settings = join_lines(draw.settings);
      row.details.dealt = experiments;
      row.details.outcomes.resize(experiments.size());
      if (booted_.contains(job.scenario) ||
          boots_with_other_seeds(*scenarios_[job.scenario], job.seed)) {
        booted_.insert(job.scenario);
      } else {
        row.check = kCannotRun;
      }
      return row;
    }
    booted_.insert(job.scenario);
    Result result;
    try {
      result = judge(run);
    } catch (const CannotRun& refused) {
      RunRow row = row_without_boot(job, refused.what());
      row.check = kCannotRun;
      return row;
    }
    RunRow row = row_of(job, result);
    if (!result.as_expected && !row.check.empty() && row.check == scenario->first_expected() &&
        row.ending == Ending::kFail) {
      row.message += kPartlyAsExpected;
    }
    const bool is_free = swarm_ && sources_[job.scenario].options().experiments.empty();
    add_chaos_entries(row.details, run, result, swarm_,
                      is_free ? scenarios_[job.scenario].get() : nullptr);
    row.details.dealt = experiments;
    if (watch) row.details.outcomes = watch->records(result);
    add_later_failures(row.details, *scenario, result);
    detail::runtime_search(*scenario).add_details(run, result, row.details);
    if (!is_search) row.details.faults.clear();
    add_faults_to_fingerprints(row);
    row.settings = join_lines(draw.settings);
    row.details.lacks_a_draw = !draw.rejected.empty();
    if (handlers) row.exercised = exercised_by(*scenario, result, *handlers);
    return row;
  }

  /// Tells the user of the runs for which the scenario rejected a draw, with an example.
  void note_lacking(const std::vector<Job>& jobs, Listener& listener) const {
    if (jobs.empty()) return;
    const auto [seed, i] = std::ranges::min(
        jobs, {}, [](const Job& job) { return std::pair(job.scenario, job.seed); });
    listener.note(fmt::format(
        "note: runs in which a --swarm setting conflicted with the scenario: {}", jobs.size()));
    listener.note(
        fmt::format("note: the first is seed {} of {}", seed, sources_[i].options().file));
    note_rejected(sources_[i].swarm(*scenarios_[i], seed).draw, listener);
  }

 private:
  bool swarm_;
  bool simplifies_;  // A sweep that ends at its first failure has none to tell apart.
  bool records_exercised_;
  std::vector<ScenarioSource> sources_;
  std::vector<std::shared_ptr<Scenario>> scenarios_;
  mutable std::set<std::uint32_t> booted_;  // The scenarios that this worker has seen boot.
};

}  // namespace

Swept run_sweep(const SweepOptions& options, Listener& listener,
                const std::function<void(const SweepHeader&)>& on_loaded) {
  const std::set<std::uint64_t> accepted = accepted_fingerprints(options);
  const Loaded loaded(options, listener);
  SweepHeader header{kVersion, 0, options.swarm, seeds_of(options), {}, loaded.described()};
  header.plugins = options.scenario.plugins;
  header.like = options.scenario.like;
  for (const SweptScenario& scenario : header.scenarios) {
    if (!accepted.empty() && !scenario.expect_violates.empty())
      throw BadInput("--accept: cannot be combined with `expect.violates`, in " + scenario.file);
  }
  if (on_loaded) on_loaded(header);
  const unsigned jobs = jobs_of(options.jobs);
  Workers workers(
      jobs, limits_of(options.scenario, jobs),
      [&](Job job, Workplace& place) { return loaded.run(job, place); }, !loaded_plugins().empty());
  std::vector<ResultStore> earlier = open_journals(options, listener);
  ResultStore store = open_store(options, std::move(header), listener);
  for (std::uint32_t i = 0; i < store.header().scenarios.size() && !accepted.empty(); ++i) {
    StoredJournal journal = store.header().scenarios[i].journal;
    journal.accepted = accepted;
    store.set_journal(i, std::move(journal));
  }
  Dealer dealer(store, loaded.journals(store.header().shard, options.until_tried),
                std::move(earlier));
  // With a budget, the machine decides anyway which experiments run. With the whole table, it does
  // not matter how soon a result adds rows.
  constexpr std::size_t kWindowOfWholeTable = 128;
  if (!options.budget.empty()) dealer.widen_window(std::size_t{2} * jobs);
  if (options.until_tried) dealer.widen_window(kWindowOfWholeTable);
  std::vector<SweptScenario> scenarios = store.header().scenarios;
  for (SweptScenario& scenario : scenarios) scenario.journal.table.clear();  // It is added below.
  SweepSummary summary(std::move(scenarios));
  std::vector<Job> lacking;
  const auto add = [&](const RunRow& row) {
    if (row.check == kCannotRun) {
      const std::vector<SweptScenario>& all = summary.scenarios();
      const std::string which = all.size() > 1 ? " of " + all[row.job.scenario].name : "";
      throw CannotRun(fmt::format("seed {}{}: {}", row.job.seed, which, row.message));
    }
    summary.add(row);
    if (row.details.lacks_a_draw) lacking.push_back(row.job);
  };
  const Completed completed = complete(store, workers, options, listener, add, &dealer);
  for (std::uint32_t i = 0; i < summary.scenarios().size(); ++i)
    summary.add_experiments(i, store.header().scenarios[i].journal.table);
  loaded.note_lacking(lacking, listener);
  for (const Straggler& straggler : store.stragglers()) summary.add_straggler(straggler);
  return {std::move(store), std::move(summary), completed};
}

}  // namespace seedbed::host
