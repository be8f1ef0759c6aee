#include "sim/explore/results/failure_causes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <string_view>
#include <tuple>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/assert.h"
#include "sim/explore/results/failure_identity.h"

namespace seedbed {

namespace {

/// A group prefers the runs in which its check failed first, because `shrink` follows that check. A
/// run without an end has counted no events, but is not cheap.
auto cost_of(const FailureGroup& group) {
  const RunRow& row = group.cheapest;
  return std::tuple(group.is_later, row.events == 0, row.details.longest_hold, row.events,
                    row.job.scenario, row.job.seed);
}

struct Variant {
  const FailureGroup* runs = nullptr;
  std::set<std::string_view> lines;  // The telling ones.
  std::string_view title = {};       // The first of them that speaks of a failure, if any.
};

/// Without telling lines, a variant is described by the `common` ones, which all have printed.
bool has_cause_of(const Variant& first, const Variant& other, std::size_t common) {
  if (first.lines.empty()) return other.lines.size() <= common;
  if (!first.title.empty() && !other.lines.contains(first.title)) return false;
  const auto shared = std::ranges::count_if(
      first.lines, [&](std::string_view line) { return other.lines.contains(line); });
  return 2 * shared >= std::ssize(first.lines);
}

}  // namespace

std::map<std::string, RunRow> failed_experiments(const RunRow& row) {
  std::map<std::string, RunRow> all;
  for (const ExperimentRecord& record : row.details.outcomes) {
    if (record.outcome == ExperimentRecord::Outcome::kFailed && !record.trigger.empty())
      all.emplace(fmt::format("{}: {}", record.trigger, record.fault), row);
  }
  return all;
}

void absorb(FailureGroup& group, FailureGroup other) {
  constexpr std::size_t kMostExperiments = 10;
  for (const auto& [name, row] : other.experiments) {
    RunRow& first = group.experiments.try_emplace(name, row).first->second;
    if (row.job < first.job) first = row;
  }
  while (group.experiments.size() > kMostExperiments)
    group.experiments.erase(std::prev(group.experiments.end()));
  if (group.count == 0 || cost_of(other) < cost_of(group))
    group.cheapest = std::move(other.cheapest);
  group.count += other.count;
  group.unexpected += other.unexpected;
  group.is_later &= other.is_later;
  group.is_known &= other.is_known;
  group.is_accepted = other.is_accepted && (group.is_accepted || group.count == other.count);
  for (auto& [scenario, more] : other.parts) {
    FailureGroup::Part& part = group.parts[scenario];
    if (part.count == 0 ||
        std::pair(more.is_later, more.first.job) < std::pair(part.is_later, part.first.job))
      part.first = std::move(more.first);
    part.count += more.count;
    part.is_later &= more.is_later;
  }
}

std::string lines_remark(const FailureGroup& group) {
  if (group.lines.empty()) return "";
  return fmt::format(" ({})", fmt::join(group.lines | std::views::take(2), "; "));
}

std::vector<FailureGroup> groups_by_cause(const std::map<std::uint64_t, FailureGroup>& variants,
                                          const std::set<std::string>& usual) {
  SEEDBED_ASSERT(!variants.empty(), "a fingerprint has at least one run");
  std::vector<Variant> all;
  std::map<std::string_view, std::size_t> printers;
  for (const auto& [hash, runs] : variants) {
    Variant& variant = all.emplace_back(&runs);
    for (const std::string& line : runs.cheapest.details.lines) {
      if (!usual.contains(line) && variant.lines.insert(line).second) ++printers[line];
    }
  }
  std::size_t common = 0;
  for (Variant& variant : all) {
    common = std::erase_if(variant.lines, [&](auto line) { return printers[line] == all.size(); });
    const std::vector<std::string>& printed = variant.runs->cheapest.details.lines;
    const auto title = std::ranges::find_if(printed, [&](const std::string& line) {
      return variant.lines.contains(line) && in_lower_case(line).contains("fail");
    });
    if (title != printed.end()) variant.title = *title;
  }
  std::ranges::sort(all, {}, [](const Variant& variant) {
    return std::pair(variant.lines.size(), cost_of(*variant.runs));
  });
  std::vector<const Variant*> firsts;
  std::vector<FailureGroup> groups;
  for (const Variant& variant : all) {
    const auto is_like = [&](const Variant* first) {
      return has_cause_of(*first, variant, common);
    };
    const auto i = static_cast<std::size_t>(std::ranges::find_if(firsts, is_like) - firsts.begin());
    if (i == firsts.size()) firsts.push_back(&variant), groups.emplace_back();
    absorb(groups[i], *variant.runs);
  }
  for (std::size_t i = 0; groups.size() > 1 && i < groups.size(); ++i) {
    for (const std::string& line : groups[i].cheapest.details.lines) {
      if (firsts[i]->lines.contains(line)) groups[i].lines.push_back(line);
    }
  }
  return groups;
}

void fold_explained_groups(std::vector<FailureGroup>& groups) {
  const auto faults_of = [](const FailureGroup& g) { return g.cheapest.details.faults.size(); };
  std::ranges::stable_sort(groups, {}, faults_of);
  for (FailureGroup& group : std::exchange(groups, {})) {
    const RunRow& row = group.cheapest;
    const auto wider = std::ranges::find_if(groups, [&](const FailureGroup& other) {
      return faults_of(group) > 0 && other.cheapest.fingerprint != row.fingerprint &&
             is_explained_by({other.cheapest.fingerprint.value_or(0)}, row.details,
                             row.fingerprint.value_or(0));
    });
    if (wider == groups.end()) {
      groups.push_back(std::move(group));
      continue;
    }
    // The group keeps its fingerprint, and the command with the fewest faults.
    group.cheapest = wider->cheapest;
    for (auto& [scenario, part] : group.parts) part.first.fingerprint = wider->cheapest.fingerprint;
    absorb(*wider, std::move(group));
  }
}

}  // namespace seedbed
