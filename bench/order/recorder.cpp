#include "bench/order/recorder.h"

#include <sys/resource.h>

#include <algorithm>
#include <map>
#include <numeric>

#include "sim/base/hash.h"
#include "sim/explore/runtime_search.h"
#include "sim/host/limits.h"
#include "sim/host/pilot_process.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/search/journal.h"
#include "sim/programs/servers/search/steps.h"

namespace seedbed::bench {

namespace {

using Hand = detail::ExperimentJournal::Hand;
using Outcome = ExperimentRecord::Outcome;

enum class Stratum : std::uint8_t { kRelevant, kOthers, kWalks, kSchedules };

std::int64_t cpu_us_of(int who) {
  rusage usage = {};
  getrusage(who, &usage);
  return (usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1'000'000 + usage.ru_utime.tv_usec +
         usage.ru_stime.tv_usec;
}
std::int64_t total_cpu_ms() { return (cpu_us_of(RUSAGE_SELF) + cpu_us_of(RUSAGE_CHILDREN)) / 1000; }
std::int64_t sum_of(const std::vector<std::int64_t>& v) { return std::reduce(v.begin(), v.end()); }

/// Returns the tracer's CPU time in the boot, and then in each experiment.
std::vector<std::int64_t> run_to_end(Run& run, const std::vector<std::string>& experiments) {
  std::vector<std::size_t> part_of_episode = {0};
  for (const std::string& text : experiments) {
    part_of_episode.push_back(part_of_episode.back() + 1);
    for (const auto& step : servers::ExperimentStep::parse(text)) {
      if (step.is_audit()) part_of_episode.push_back(part_of_episode.back());
    }
  }
  std::vector<std::int64_t> spent(experiments.size() + 1);
  std::int64_t since = cpu_us_of(RUSAGE_SELF);
  // The thorough audit at the end is a cost of the boot.
  auto episode = [&, brief = 0U]() mutable {
    const EpisodeState& state = run.world().history().shared<ServerJournal>().episodes;
    if (state.is_brief) brief = state.number;
    return brief == state.number && !state.is_brief ? 0 : state.number;
  };
  while (!run.over()) {
    const std::uint32_t current = episode();
    while (run.step() && episode() == current) continue;
    const std::int64_t now = cpu_us_of(RUSAGE_SELF);
    spent[experiments.empty() ? 0 : part_of_episode.at(current)] += now - std::exchange(since, now);
  }
  return spent;
}

class Recorder {
 public:
  Recorder(const BugRecord& bug, const host::ScenarioSource& source)
      : bug_(bug), source_(source), scenario_(source.read()) {}

  /// Records a boot of the stratum that is furthest behind its share.
  void add_boot(std::uint64_t seed) const {
    std::map<Stratum, std::int64_t> spent;
    for (const RecordedBoot& boot : bug_.boots) {
      const Stratum stratum =
          boot.is_schedule ? Stratum::kSchedules : stratum_of(boot.experiments.at(0));
      spent[stratum] += sum_of(boot.cpu_ms) * (boot.is_schedule ? 3 : 1);
    }
    Stratum strata[] = {Stratum::kRelevant, Stratum::kOthers, Stratum::kWalks, Stratum::kSchedules};
    std::ranges::stable_sort(strata, {}, [&](Stratum stratum) { return spent[stratum]; });
    for (const Stratum stratum : strata) {
      const auto hand = stratum == Stratum::kSchedules ? schedule(seed) : sample(stratum, seed);
      if (!hand) continue;
      host::Workplace place;
      const auto limits = host::limits_of(source_.options(), 1);
      if (host::run_apart(limits, place, [&] { return run(*hand), 0; }).exit_code == 0) return;
      throw host::BadInput("a run has broken down, with seed " + std::to_string(hand->like));
    }
    throw host::BadInput("the scenario has no experiments");
  }

 private:
  Stratum stratum_of(const ExperimentRecord& experiment) const {
    if (experiment.fault.starts_with("walk")) return Stratum::kWalks;
    return bug_.is_relevant(experiment) ? Stratum::kRelevant : Stratum::kOthers;
  }

  std::optional<Hand> schedule(std::uint64_t seed) const {
    for (std::uint64_t like = seed; like < seed + 8; ++like) {
      if (!servers::experiments_of_seed(*scenario_, {}, like)) return Hand{.like = like};
    }
    return std::nullopt;
  }

  /// Takes the experiments with the fewest tries. The journal is told that all others are done, so
  /// that it arranges these in a valid boot.
  std::optional<Hand> sample(Stratum stratum, std::uint64_t seed) const {
    const auto journal = source_.journal(*scenario_, {});
    std::map<std::string, int> tries;  // Of each experiment, and of each fault.
    for (const RecordedBoot& boot : bug_.boots) {
      for (const ExperimentRecord& e : boot.experiments) {
        journal->learn({.trigger = e.trigger, .fault = e.fault, .discoveries = e.discoveries});
        if (e.outcome != Outcome::kUntried) ++tries[name_of(e)], ++tries[e.fault];
      }
    }
    std::vector<ExperimentRecord> table = journal->records();
    std::ranges::sort(table, {}, [&](const ExperimentRecord& e) {
      return std::tuple(tries[name_of(e)], tries[e.fault], hash_of(seed, hash_text(name_of(e))));
    });
    constexpr std::size_t kPerBoot = 6;
    std::set<std::string> taken;
    for (const ExperimentRecord& e : table) {
      if (taken.size() < kPerBoot && stratum_of(e) == stratum) taken.insert(name_of(e));
      else journal->learn({e.trigger, e.fault, Outcome::kPassed, 1'000});
    }
    while (!taken.empty()) {
      const Hand dealt = journal->deal(seed);
      Hand hand = {.like = dealt.like};
      for (std::size_t i = 0; i < dealt.records.size(); ++i) {
        if (!taken.contains(name_of(dealt.records[i]))) continue;
        hand.experiments.push_back(dealt.experiments[i]);
        hand.records.push_back(dealt.records[i]);
        hand.conditions.push_back(dealt.conditions[i]);
      }
      if (!hand.records.empty()) return hand;
    }
    return std::nullopt;
  }

  void run(Hand hand) const {
    RecordedBoot boot = {.seed = hand.like, .is_schedule = hand.experiments.empty()};
    const std::int64_t began = total_cpu_ms();
    try {
      Run run(source_.swarm(*scenario_, boot.seed, hand.experiments).scenario);
      const auto watch = detail::runtime_search(*scenario_).watch(run, hand.experiments);
      boot.cpu_ms = run_to_end(run, hand.experiments);
      const Result result = judge(run);
      if (watch) boot.experiments = watch->records(result);
      for (const CheckResult& check : result.checks) {
        if (check.verdict == Verdict::kFail) boot.failed_checks.insert(check.name);
      }
    } catch (const CannotRun&) {  // The pilot run has booted, so a sweep fails such a seed.
      boot.failed_checks = {"healthy"};
      boot.experiments.resize(hand.experiments.size());
      boot.cpu_ms = {1};
      boot.cpu_ms.resize(hand.experiments.size() + 1);
    }
    // The time of the programs is known only once they have ended, so it is divided in proportion.
    const std::int64_t total = total_cpu_ms() - began, parts = sum_of(boot.cpu_ms);
    for (std::int64_t& part : boot.cpu_ms) part = part * total / parts;
    // Each experiment keeps all points that the pilot run lacks, because it may come first.
    const auto journal = source_.journal(*scenario_, {});
    hand.known_points = journal->deal(boot.seed).known_points;
    journal->complete(hand, boot.experiments);
    bug_.append(boot);
  }

  const BugRecord& bug_;
  const host::ScenarioSource& source_;
  std::shared_ptr<const Scenario> scenario_;
};

}  // namespace

void extend_record(const std::filesystem::path& file, host::ScenarioOptions installed,
                   std::int64_t budget_ms, std::uint64_t first_seed) {
  const BugRecord known(file);
  host::store_pilot(known.pilot);
  installed.pilot = known.pilot_id;
  const host::ScenarioSource source(std::move(installed));
  const host::PilotOutcome& pilot = source.pilot(*source.read());
  if (!pilot.pilot) throw host::BadInput("the pilot run has failed: " + pilot.why_no_start);
  if (known.pilot.empty()) known.append_pilot(pilot, total_cpu_ms());
  for (Rng seeds(first_seed);;) {
    const BugRecord bug(file);
    std::int64_t spent = 0;
    for (const RecordedBoot& boot : bug.boots) spent += sum_of(boot.cpu_ms);
    if (spent >= budget_ms && bug.boots.size() >= 3) return;  // Each stratum has had its turn.
    Recorder(bug, source).add_boot(seeds.below(1'000'000));
  }
}

}  // namespace seedbed::bench
