#include "sim/explore/results/sweep_summary.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/base/hash.h"
#include "sim/explore/results/failure_causes.h"
#include "sim/explore/results/failure_identity.h"

namespace seedbed {

Tally& Tally::operator+=(const Tally& other) {
  runs += other.runs;
  pass += other.pass;
  fail += other.fail;
  unknown += other.unknown;
  crash += other.crash;
  timeout += other.timeout;
  memory += other.memory;
  expected += other.expected;
  partly += other.partly;
  tiny_worlds += other.tiny_worlds;
  return *this;
}

SweepSummary::SweepSummary(std::vector<SweptScenario> scenarios)
    : scenarios_(std::move(scenarios)),
      tallies_(scenarios_.size()),
      coverage_(scenarios_.size()),
      details_(scenarios_.size()) {
  for (std::uint32_t i = 0; i < scenarios_.size(); ++i)
    add_experiments(i, scenarios_[i].journal.table);
}

void SweepSummary::add_experiments(std::uint32_t scenario,
                                   std::span<const ExperimentRecord> records) {
  for (const ExperimentRecord& record : records) {
    details_[scenario].outcomes[{record.trigger, record.fault}].add(record);
  }
}

bool SweptScenario::accepts(const RunRow& row, std::uint64_t fingerprint) const {
  return is_explained_by(journal.accepted, row.details, fingerprint);
}

bool SweptScenario::accepts(const RunRow& row) const {
  const auto is_named = [&](std::uint64_t print) { return accepts(row, print); };
  return row.ending == Ending::kFail && row.fingerprint && is_named(*row.fingerprint) &&
         std::ranges::all_of(row.details.later_failures, is_named, &LaterFailure::fingerprint);
}

bool SweepSummary::is_expected(const RunRow& row) const {
  if (scenarios_[row.job.scenario].accepts(row)) return true;
  const std::string& wanted = scenarios_[row.job.scenario].expect_violates;
  return row.ending == Ending::kFail && !wanted.empty() && row.check == wanted;
}

/// A run that is undecided only because of idle faults or unmet duties passes as soon as other runs
/// have applied or met them.
void SweepSummary::add_details(const RunRow& row) {
  Details& all = details_[row.job.scenario];
  const std::vector<ServerTally>& servers = row.details.servers;
  for (std::size_t i = 0; i < servers.size(); ++i) {
    if (i == all.servers.size()) all.servers.push_back({.name = servers[i].name});
    all.servers[i] += servers[i];
  }
  all.gaps.insert(row.details.gaps.begin(), row.details.gaps.end());
  for (const auto& [goal, is_met] : row.details.goals) all.goals[goal] |= is_met;
  for (const auto& [what, why] : row.details.duties) {
    // The empty reason of a duty that is met precedes all others, whatever the order of the rows.
    std::string& known = all.duties.emplace(what, why).first->second;
    known = std::min(known, why);
  }
  add_experiments(row.job.scenario, row.details.outcomes);
  for (const auto& [shape, text] : row.details.warnings) {
    RunRow& first = all.warnings.try_emplace(shape, row).first->second;
    if (row.job < first.job) first = row;
  }
  if (row.ending == Ending::kUnknown) {
    Undecided& same = all.undecided[row.details.idle_entries];
    if (++same.count == 1 || row.job < same.first.job) same.first = row;
  }
  const std::set<std::uint64_t>& applied = row.details.applied_entries;
  all.applied_entries.insert(applied.begin(), applied.end());
  std::erase_if(all.undecided, [&](const auto& entry) {
    const auto& [idle, runs] = entry;
    if (idle.empty() || !std::ranges::includes(all.applied_entries, idle)) return false;
    tallies_[row.job.scenario].unknown -= runs.count;
    tallies_[row.job.scenario].pass += runs.count;
    return true;
  });
}

const RunRow* SweepSummary::first_undecided(std::uint32_t scenario) const {
  const RunRow* first = nullptr;
  for (const auto& [idle, runs] : details_[scenario].undecided) {
    if (first == nullptr || runs.first.job < first->job) first = &runs.first;
  }
  return first;
}

void SweepSummary::add(const RunRow& row) {
  if (row.details.tiny_seed && row.details.tiny_seed != row.job.seed) {
    RunRow tiny = row;  // It is listed under the seed that reproduces it.
    tiny.job.seed = *row.details.tiny_seed;
    return add(tiny);
  }
  Tally& tally = tallies_[row.job.scenario];
  ++tally.runs;
  tally.tiny_worlds += row.details.tiny_worlds;
  coverage_[row.job.scenario].add(row.coverage);
  tally.pass += row.ending == Ending::kPass;
  tally.unknown += row.ending == Ending::kUnknown;
  tally.crash += row.ending == Ending::kCrash;
  tally.timeout += row.ending == Ending::kTimeout;
  tally.memory += row.ending == Ending::kMemory;
  add_details(row);
  if (row.ending == Ending::kPass) {
    for (const std::string& line : row.details.lines) {
      if (usual_lines_.insert(line).second) groups_.reset();
    }
  }
  if (!is_failure(row.ending)) return;
  ++tally.fail;
  tally.expected += is_expected(row);
  tally.partly += is_expected(row) && row.details.has_other_violations;
  add_to_group(row, false);
  if (row.details.later_failures.empty()) return;
  RunRow later = row;
  later.ending = Ending::kFail;
  for (LaterFailure& failure : std::exchange(later.details.later_failures, {})) {
    later.fingerprint = failure.fingerprint;
    later.check = std::move(failure.check);
    later.message = std::move(failure.message);
    add_to_group(later, true);
  }
}

void SweepSummary::add_to_group(const RunRow& row, bool is_later) {
  const StoredJournal& journal = scenarios_[row.job.scenario].journal;
  const std::uint64_t fingerprint = row.fingerprint.value_or(0);
  const bool is_accepted =
      row.ending == Ending::kFail && scenarios_[row.job.scenario].accepts(row, fingerprint);
  std::uint64_t lines = 0;
  for (const std::string& line : row.details.lines) lines = hash_of(lines, hash_text(line));
  absorb(variants_[fingerprint][lines],
         {.parts = {{row.job.scenario, {1, row, is_later}}},
          .cheapest = row,
          .count = 1,
          .unexpected = !is_expected(row) && !is_accepted,
          .is_later = is_later,
          .is_known = is_explained_by(journal.known, row.details, fingerprint),
          .is_accepted = is_accepted,
          .lines = {},
          .experiments = failed_experiments(row)});
  groups_.reset();
}

std::vector<external::Gap> SweepSummary::gaps(std::uint32_t scenario) const {
  return {details_[scenario].gaps.begin(), details_[scenario].gaps.end()};
}

std::vector<external::Gap> SweepSummary::gaps() const {
  std::set<external::Gap> all;
  for (const Details& details : details_) all.insert(details.gaps.begin(), details.gaps.end());
  return {all.begin(), all.end()};
}

Tally SweepSummary::total() const {
  Tally total;
  for (const Tally& tally : tallies_) total += tally;
  return total;
}

std::vector<CheckCoverage> SweepSummary::checks(std::uint32_t scenario) const {
  return coverage_[scenario].checks();
}

std::vector<CheckCoverage> SweepSummary::checks() const {
  SweepCoverage all;
  for (const SweepCoverage& one : coverage_) all += one;
  return all.checks();
}

std::vector<const FailureGroup*> SweepSummary::groups() const {
  if (!groups_) {
    groups_.emplace();
    for (const auto& [fingerprint, variants] : variants_)
      groups_->append_range(groups_by_cause(variants, usual_lines_));
    fold_explained_groups(*groups_);
  }
  std::vector<const FailureGroup*> groups;
  for (const FailureGroup& group : *groups_) groups.push_back(&group);
  std::ranges::stable_sort(groups, {}, [](const FailureGroup* group) {
    return std::tuple(group->unexpected == 0, group->is_known, group->is_later,
                      group->cheapest.details.longest_hold, ~group->count);
  });
  return groups;
}

Verdict SweepSummary::verdict(std::uint32_t scenario) const {
  const Tally& tally = tallies_[scenario];
  if (tally.fail > tally.expected) return Verdict::kFail;
  const auto is_its = [&](const Straggler& s) { return s.job.scenario == scenario; };
  if (open_ || std::ranges::any_of(stragglers_, is_its)) return Verdict::kUnknown;
  if (!scenarios_[scenario].expect_violates.empty()) {
    if (tally.expected > tally.partly) return Verdict::kPass;
    return tally.unknown > 0 || tally.runs == 0 ? Verdict::kUnknown : Verdict::kFail;
  }
  return tally.unknown > 0 || tally.runs == 0 ? Verdict::kUnknown : Verdict::kPass;
}

Verdict SweepSummary::verdict() const {
  Verdict all = Verdict::kPass;
  for (std::uint32_t i = 0; i < tallies_.size(); ++i) all = worse(all, verdict(i));
  return all;
}

}  // namespace seedbed
