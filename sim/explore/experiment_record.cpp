#include "sim/explore/experiment_record.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <sstream>
#include <tuple>

namespace seedbed {

namespace {

constexpr std::array<std::string_view, 5> kOutcomeNames = {"untried", "not struck", "passed",
                                                           "undecided", "failed"};

std::string as_field(std::string text) {
  std::ranges::replace(text, '\n', ' ');
  std::ranges::replace(text, '\t', ' ');
  return text + '\t';
}

/// Keeps the order, because a row must follow the one that has led to it.
void unite(std::vector<ExperimentRecord>& all, const std::vector<ExperimentRecord>& more) {
  std::map<std::pair<std::string, std::string>, std::size_t> places;
  for (std::size_t i = 0; i < all.size(); ++i) places[{all[i].trigger, all[i].fault}] = i;
  for (const ExperimentRecord& record : more) {
    const auto known = places.find({record.trigger, record.fault});
    if (known == places.end()) all.push_back(record);
    else if (record.strikes > all[known->second].strikes) all[known->second] = record;
  }
}

}  // namespace

void ExperimentRecord::add(const ExperimentRecord& other) {
  trigger = other.trigger;
  fault = other.fault;
  strikes += other.strikes;
  misses += other.misses;
  if (std::tie(other.outcome, other.reason) <= std::tie(outcome, reason)) return;
  outcome = other.outcome;
  reason = other.reason;
}

std::string_view name_of(ExperimentRecord::Outcome outcome) {
  return kOutcomeNames.at(static_cast<std::size_t>(outcome));
}

std::string_view text_of(ExperimentRecord::Outcome outcome) {
  return outcome == ExperimentRecord::Outcome::kNotStruck ? "not injected" : name_of(outcome);
}

std::string counts_of(const ExperimentRecords& records) {
  using enum ExperimentRecord::Outcome;
  std::map<ExperimentRecord::Outcome, std::size_t> counts;
  for (const auto& [name, record] : records) ++counts[record.outcome];
  std::string text;
  for (const auto outcome : {kPassed, kFailed, kUndecided, kNotStruck, kUntried}) {
    if (outcome == kUndecided && counts[outcome] == 0) continue;
    text += fmt::format("{}{} {}", text.empty() ? "" : ", ", counts[outcome], text_of(outcome));
  }
  return text;
}

std::string encode_experiments(std::span<const ExperimentRecord> records) {
  std::string text;
  for (const ExperimentRecord& r : records) {
    text += fmt::format("experiment {} {} {} {}{}{}", static_cast<int>(r.outcome), r.strikes,
                        r.misses, as_field(r.trigger), as_field(r.fault), as_field(r.reason));
    for (const std::string& discovery : r.discoveries) text += as_field(discovery);
    text += '\n';
  }
  return text;
}

std::vector<ExperimentRecord> decode_experiments(std::string_view text) {
  std::vector<ExperimentRecord> records;
  std::istringstream lines{std::string(text)};
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("experiment ")) continue;
    std::istringstream in(line.substr(line.find(' ')));
    ExperimentRecord r;
    std::size_t outcome = 0;
    (in >> outcome >> r.strikes >> r.misses).ignore();
    for (std::string* field : {&r.trigger, &r.fault, &r.reason}) std::getline(in, *field, '\t');
    if (!in || outcome >= kOutcomeNames.size()) continue;
    r.outcome = static_cast<ExperimentRecord::Outcome>(outcome);
    for (std::string field; std::getline(in, field, '\t');) r.discoveries.push_back(field);
    records.push_back(std::move(r));
  }
  return records;
}

std::string encode_failed_runs(const FailedRuns& runs) {
  std::string text;
  for (const auto& [row, run] : runs) {
    text += fmt::format("{} {}{}", run.seed, as_field(row.first), as_field(row.second));
    for (const std::string& experiment : run.experiments) text += as_field(experiment);
    text += '\n';
  }
  return text;
}

FailedRuns decode_failed_runs(std::string_view text) {
  FailedRuns runs;
  std::istringstream lines{std::string(text)};
  for (std::string line, trigger, fault; std::getline(lines, line);) {
    std::istringstream in(line);
    FailedRun run;
    std::getline(std::getline((in >> run.seed).ignore(), trigger, '\t'), fault, '\t');
    for (std::string field; std::getline(in, field, '\t');) run.experiments.push_back(field);
    if (!run.experiments.empty()) runs[{trigger, fault}] = std::move(run);
  }
  return runs;
}

void StoredJournal::add(const StoredJournal& other) {
  if (pilot.empty()) pilot = other.pilot;
  if (omissions.empty()) omissions = other.omissions;
  if (pilot_failure.empty()) pilot_failure = other.pilot_failure;
  if (doubt.empty()) doubt = other.doubt;
  known.insert(other.known.begin(), other.known.end());
  accepted.insert(other.accepted.begin(), other.accepted.end());
  earlier_failures.insert(other.earlier_failures.begin(), other.earlier_failures.end());
  unite(inherited, other.inherited);
  unite(table, other.table);
}

}  // namespace seedbed
