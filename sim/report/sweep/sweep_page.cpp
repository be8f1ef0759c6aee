#include "sim/report/sweep/sweep_page.h"

#include <fmt/format.h>

#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "sim/host/interrupts.h"
#include "sim/report/masking.h"
#include "sim/report/page.h"
#include "sim/report/result_json.h"
#include "sim/report/run_page.h"
#include "sim/report/sweep/features.h"
#include "sim/run/run.h"
#include "sim/run/runtime.h"

namespace seedbed::host {

namespace {

using SweepJson = nlohmann::ordered_json;

constexpr std::size_t kMostRuns = 8;  // Runs embedded in the report.
constexpr std::uint64_t kMaxEventsPerRun = 6'000;
constexpr std::size_t kMaxBytesPerRun = 1 << 20;
constexpr WhyBudget kBudgetPerRun = {.story = 300'000, .no_return = 600'000};
constexpr std::uint64_t kLongRun = 10'000'000;  // In events. Longer runs are too slow to replay.

/// Counts swarm settings per scenario, for passing runs and for each failure signature.
class SwarmSettingCounts {
 public:
  explicit SwarmSettingCounts(ResultStore& store) {
    store.each([&](const RunRow& row) {
      const std::uint64_t way = is_failure(row.ending) ? row.fingerprint.value_or(0) : kPassed;
      if (row.ending != Ending::kUnknown) runs_[{row.job.scenario, way}].add(row.settings);
    });
  }

  SweepJson telling_of(const RunRow& failed) {
    const Features& with = runs_[{failed.job.scenario, failed.fingerprint.value_or(0)}];
    const Features& without = runs_[{failed.job.scenario, kPassed}];
    SweepJson list = SweepJson::array();
    for (const Telling& t : telling(with, without)) {
      list.push_back({{"feature", t.feature}, {"failed", t.failed}, {"passed", t.passed}});
    }
    return {{"failed", with.runs}, {"passed", without.runs}, {"features", std::move(list)}};
  }

 private:
  static constexpr std::uint64_t kPassed = ~std::uint64_t{0};
  std::map<std::pair<std::uint32_t, std::uint64_t>, Features> runs_;
};

/// Returns the run's report data, or null if it cannot be replayed here: `merge` may lack the
/// scenario's files or have different ones.
SweepJson run_of(const SweepReport& report, const RunRow& row, Listener& listener) {
  ScenarioOptions options = options_of(report, row);
  options.seed = row.job.seed;
  std::vector<std::string> drawn;
  std::shared_ptr<const Scenario> scenario;
  const auto omitted = [&](std::string_view why) {
    listener.note(fmt::format("the report omits the run of seed {}: {}", row.job.seed, why));
    return SweepJson();
  };
  if (options.file == "-") return omitted("its scenario was read from stdin");
  try {
    scenario = load_scenario(options, listener, &drawn);
  } catch (const BadInput& e) {
    return omitted(e.what());
  }
  const RunCosts costs;
  const auto memory = detail::runtime_of(*scenario).remember_runs();  // The page replays it again.
  Run run(scenario);
  const bool is_slow = row.wall_us >= 1'000'000;
  if (is_slow) listener.note(fmt::format("replaying seed {} for the report", row.job.seed));
  while (run.world().events() <= row.events && run.step()) {
    if (!is_slow) continue;
    if (interrupted()) return omitted("the sweep was interrupted");
    if (run.world().events() % (row.events / 10 + 1) != 0) continue;
    listener.prepare(fmt::format("the report has replayed {}% of seed {}",
                                 run.world().events() * 100 / row.events, row.job.seed));
  }
  if (!run.over() || run.world().digest() != row.digest) {
    return omitted("the replay differs from the run in the sweep");
  }
  const Result result = judge(run);
  return SweepJson::parse(run_data({.scenario = scenario,
                                    .run = run,
                                    .result = result,
                                    .json = result_json(run, result, costs, drawn),
                                    .command = command_of(report, row),
                                    .file = "-",
                                    .until = Time::never(),
                                    .why = kBudgetPerRun},
                                   kMaxEventsPerRun, kMaxBytesPerRun));
}

}  // namespace

std::string sweep_page(const SweepReport& report, ResultStore& store, Listener& listener) {
  SweepJson data{{"result", SweepJson::parse(sweep_json(report))},
                 {"swarm", report.header->swarm},
                 {"extent", extent_text(report)},
                 {"failures", SweepJson::array()}};
  for (const auto& [key, heading] : kPartKinds) data["headings"][std::string(key)] = heading;
  const bool settings_differ = report.header->swarm && !report.header->like;
  SwarmSettingCounts drawn(store);
  std::size_t runs = 0;
  for (const FailureGroup* group : report.summary->groups()) {
    const RunRow& row = group->cheapest;
    const bool is_shown =
        row.ending == Ending::kFail && !is_storm(row) && row.events < kLongRun && runs < kMostRuns;
    runs += is_shown ? 1 : 0;
    data["failures"].push_back(
        {{"shrink", repeat_command(options_of(report, row), row.job.seed, "shrink")},
         {"drawn", settings_differ ? drawn.telling_of(row) : SweepJson()},
         {"run", is_shown ? run_of(report, row, listener) : SweepJson()}});
  }
  const std::string json = data.dump(-1, ' ', false, SweepJson::error_handler_t::replace);
  return page(fmt::format("Sweep: {}", name_of(verdict_of(report))), "sweep.js",
              has_real_servers(report) ? Masker().json(json) : json,
              {"pictures.css", "cluster.css"});
}

}  // namespace seedbed::host
