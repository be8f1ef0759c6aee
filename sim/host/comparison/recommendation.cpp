#include "sim/host/comparison/recommendation.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <limits>
#include <map>
#include <set>
#include <tuple>

#include "sim/host/format.h"

namespace seedbed::host {

namespace {

using CaseRows = std::vector<const BenchRow*>;

std::string contender_of(const BenchRow& row) {
  return row.contender.empty() ? row.label : row.contender;
}

std::string contenders_of(const CaseRows& rows) {
  constexpr std::size_t kMaxNames = 8;
  std::vector<std::string> names;
  for (const BenchRow* row : rows) {
    if (names.size() < kMaxNames) names.push_back(contender_of(*row));
  }
  if (rows.size() > kMaxNames) names.push_back(fmt::format("{} more", rows.size() - kMaxNames));
  return fmt::format("{}", fmt::join(names, ", "));
}

std::size_t runs_that_pass(const BenchRow& row, const std::string& check) {
  return static_cast<std::size_t>(
      std::ranges::count_if(row.runs, [&](const RunFigures& run) { return run.passed(check); }));
}

/// Returns why a row must not win, or "". It may look better only because it has left work undone:
/// it left a check open that a rival always passed, or it never passed one that a rival did.
std::string missing_evidence(const BenchRow& row, const CaseRows& rivals) {
  std::set<std::string> open;
  for (const RunFigures& run : row.runs) {
    for (std::string& check : run.open_checks()) open.insert(std::move(check));
  }
  for (const std::string& check : open) {
    const std::size_t own = runs_that_pass(row, check);
    for (const BenchRow* rival : rivals) {
      const std::size_t theirs = runs_that_pass(*rival, check);
      if (theirs == 0 || (own > 0 && theirs < rival->runs.size())) continue;
      return fmt::format("{} left `{}` unchecked in {} of {}, whereas {} passed it",
                         contender_of(row), check, row.runs.size() - own,
                         count_of(row.runs.size(), "run"), contender_of(*rival));
    }
  }
  return "";
}

constexpr std::string_view kLessChecked = "No winner: the best setting passed fewer checks";

/// Returns the fraction of the objective's allowance that the value uses; more than 1 is a miss.
double allowance_used(const Objective& objective, std::int64_t value) {
  const auto ratio = [](std::int64_t used, std::int64_t allowed) {
    if (allowed == 0) return used == 0 ? 0 : std::numeric_limits<double>::infinity();
    return static_cast<double>(used) / static_cast<double>(allowed);
  };
  if (objective.metric == Objective::Metric::kSuccessRate) {
    return ratio(Probability::kOne - value, Probability::kOne - objective.target);
  }
  return objective.is_minimum() ? ratio(objective.target, value) : ratio(value, objective.target);
}

double allowance_used(const Attainment& a) { return allowance_used(a.objective, a.worst.value); }

/// Sorts rows by their worst seeds. The tightest objective decides, and the others break ties.
auto slo_rank_of(const BenchRow* row) {
  std::vector<double> used;
  for (const Attainment& a : row->objectives) used.push_back(allowance_used(a));
  std::ranges::sort(used, std::greater());
  const auto missed = std::ranges::count_if(row->objectives, &Attainment::missed);
  return std::tuple(!row->meets_slo(), row->is_unsafe, row->trouble.has_value(), missed, used);
}

/// Describes the winner's margin, and whether the seeds tell it apart from the runner-up.
void explain_margin(const BenchRow& winner, const BenchRow& second, Recommendation& r) {
  const Attainment& tightest = *std::ranges::max_element(
      winner.objectives, {}, [](const Attainment& a) { return allowance_used(a); });
  const Objective& objective = tightest.objective;
  r.reasons.push_back(
      fmt::format("{} has the widest margin: its tightest objective is {}, with {} against {} on "
                  "its worst seed",
                  contender_of(winner), objective.name(), objective.text_of(tightest.worst.value),
                  objective.target_text()));
  for (const Attainment& other : second.objectives) {
    const RankSumTest test = rank_sum_test(tightest.values, other.values);
    if (other.objective.metric != objective.metric) continue;
    if (test.p <= kFalseAlarms && test.higher == objective.is_minimum()) return;
    r.reasons.push_back(fmt::format("its {} is not significantly better than that of {}",
                                    objective.name(), contender_of(second)));
  }
}

void explain_misses(Recommendation& r) {
  const BenchRow& closest = *r.rows.front();
  std::vector<std::string> misses;
  for (const Attainment& a : closest.objectives) {
    if (a.missed == 0) continue;
    misses.push_back(fmt::format("{} ({} against {} on its worst seed)", a.objective.name(),
                                 a.objective.text_of(a.worst.value), a.objective.target_text()));
  }
  std::string problem = fmt::format("misses {}", fmt::join(misses, " and "));
  if (const auto& t = closest.trouble) {
    problem = fmt::format("does not pass {} with seed {}", t->check, t->seed);
  } else if (misses.empty()) {
    problem = "has no run in which the objectives could be measured";
  }
  r.reasons.push_back(r.rows.size() == 1 ? "it " + problem
                                         : fmt::format("the closest is {}, which {}",
                                                       contender_of(closest), problem));
}

void recommend_by_slo(Recommendation& r) {
  std::ranges::stable_sort(r.rows, {}, slo_rank_of);
  CaseRows meeting = r.rows;
  std::erase_if(meeting, [](const BenchRow* row) { return !row->meets_slo(); });
  const bool alone = r.rows.size() == 1;
  if (meeting.empty()) {
    r.headline = alone ? "The SLO is not met" : "No winner: no setting meets the SLO on every seed";
    return explain_misses(r);
  }
  const std::string seeds = count_of(meeting.front()->runs.size(), "seed");
  if (alone) {
    r.winner = meeting.front();
    r.headline = fmt::format("The SLO is met in every run ({})", seeds);
    return;
  }
  r.reasons.push_back(fmt::format(
      "{} of {} settings {} the SLO in every run ({}): {}", meeting.size(), r.rows.size(),
      meeting.size() == 1 ? "meets" : "meet", seeds, contenders_of(meeting)));
  for (const BenchRow* row : CaseRows(meeting)) {
    std::string why = missing_evidence(*row, r.rows);
    if (why.empty()) continue;
    r.reasons.push_back(std::move(why));
    std::erase(meeting, row);
  }
  if (meeting.empty()) {
    r.headline = kLessChecked;
    return;
  }
  std::stable_partition(r.rows.begin(), r.rows.end(),
                        [&](const BenchRow* row) { return std::ranges::count(meeting, row) > 0; });
  const BenchRow& best = *meeting.front();
  if (meeting.size() > 1 && slo_rank_of(meeting[0]) == slo_rank_of(meeting[1])) {
    r.headline = "No single winner: several settings meet the SLO with the same margin";
    return;
  }
  r.winner = &best;
  r.headline = "Recommended: " + contender_of(best);
  if (meeting.size() > 1) explain_margin(best, *meeting[1], r);
}

/// The metrics in which one row differs significantly from another.
struct HeadToHead {
  std::vector<std::string> better, worse;
  bool dominates() const { return !better.empty() && worse.empty(); }
};

/// An advantage must survive Holm's correction. A disadvantage counts without it, so that a
/// trade-off is not mistaken for a win.
HeadToHead head_to_head(const BenchRow& row, const BenchRow& rival) {
  std::vector<double> p;
  std::vector<std::pair<std::string, bool>> is_better;
  for (const Estimate& e : row.estimates) {
    const Estimate* other = rival.estimate(e.column.key);
    if (other == nullptr || e.column.is_measure()) continue;
    const RankSumTest test = rank_sum_test(e.values, other->values);
    if (test.higher ? other->at_least : e.at_least) continue;
    p.push_back(test.p);
    is_better.emplace_back(e.column.heading, test.higher == e.column.higher_is_better());
  }
  const std::vector<bool> real = holm(p, kFalseAlarms);
  HeadToHead found;
  for (std::size_t i = 0; i < p.size(); ++i) {
    if (is_better[i].second && real[i]) found.better.push_back(is_better[i].first);
    if (!is_better[i].second && p[i] <= kFalseAlarms) found.worse.push_back(is_better[i].first);
  }
  return found;
}

void explain_draw(const BenchRow& row, const BenchRow& rival, Recommendation& r) {
  const HeadToHead found = head_to_head(row, rival);
  const auto advantage = [&](const BenchRow& of, const std::vector<std::string>& metrics) {
    return fmt::format("{} is better in {}", contender_of(of), fmt::join(metrics, ", "));
  };
  if (found.better.empty()) {
    r.headline = "No winner: the runs do not separate the best settings";
    r.reasons.push_back(
        fmt::format("neither {} nor {} is significantly better in throughput, latency, "
                    "availability or cost over {}",
                    contender_of(row), contender_of(rival), count_of(row.runs.size(), "seed")));
    return;
  }
  r.headline = found.worse.empty() ? "No winner: no setting is better than all others"
                                   : "No winner: there is a trade-off";
  r.reasons.push_back(advantage(row, found.better));
  if (!found.worse.empty()) r.reasons.push_back(advantage(rival, found.worse));
  r.reasons.emplace_back("state your objectives under `slo:` to rank the settings");
}

void recommend_by_dominance(Recommendation& r) {
  CaseRows passing = r.rows;
  std::erase_if(passing, [](const BenchRow* row) { return !row->always_passes(); });
  if (passing.empty()) {
    r.headline = "No winner: every setting has runs that do not pass";
    return;
  }
  if (passing.size() < r.rows.size()) {
    r.reasons.push_back(fmt::format("only {} {} every check in every run", contenders_of(passing),
                                    passing.size() == 1 ? "passes" : "pass"));
  }
  // A row that dominates all others replaces any earlier candidate, and is never replaced.
  const BenchRow* best = passing.front();
  for (const BenchRow* row : passing) {
    if (head_to_head(*row, *best).dominates()) best = row;
  }
  std::erase(passing, best);
  for (const BenchRow* rival : passing) {
    if (head_to_head(*best, *rival).dominates()) continue;
    const bool swap = head_to_head(*best, *rival).better.empty();
    return swap ? explain_draw(*rival, *best, r) : explain_draw(*best, *rival, r);
  }
  if (std::string why = missing_evidence(*best, r.rows); !why.empty()) {
    r.headline = kLessChecked;
    r.reasons.push_back(std::move(why));
    return;
  }
  r.winner = best;
  r.headline = "Recommended: " + contender_of(*best);
  if (passing.empty()) return;
  r.reasons.push_back(fmt::format(
      "it is significantly better than {} in throughput, latency, availability or cost, and "
      "significantly worse in none of these",
      contenders_of(passing)));
}

}  // namespace

std::vector<Recommendation> recommend(const std::vector<BenchRow>& rows) {
  std::map<std::size_t, CaseRows> by_baseline;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (rows[i].survey) by_baseline[rows[i].baseline.value_or(i)].push_back(&rows[i]);
  }
  std::vector<Recommendation> all;
  for (auto& [baseline, in_case] : by_baseline) {
    const bool by_slo = std::ranges::all_of(in_case, &BenchRow::has_slo);
    if (!by_slo && in_case.size() == 1) continue;
    all.push_back({rows[baseline].in_case, by_slo, std::move(in_case)});
    by_slo ? recommend_by_slo(all.back()) : recommend_by_dominance(all.back());
  }
  return all;
}

}  // namespace seedbed::host
