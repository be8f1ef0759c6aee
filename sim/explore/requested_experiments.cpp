#include "sim/explore/requested_experiments.h"

#include <fmt/format.h>

#include "sim/base/hash.h"
#include "sim/verdict/rules.h"

namespace seedbed::detail {

namespace {

/// It is empty if the experiment has struck.
std::string reason_for_miss(const ExperimentRecord& record) {
  if (record.strikes > 0) return "";
  return record.reason.empty() ? "the run ended before it" : record.reason;
}

}  // namespace

void require_strikes(std::span<const ExperimentRecord> records, Result& result) {
  const auto is_progress = [](const auto& check) { return check.name == verdict::kProgress; };
  for (std::size_t i = 0; i < records.size() && result.verdict == Verdict::kPass; ++i) {
    const std::string reason = reason_for_miss(records[i]);
    if (reason.empty()) continue;
    std::erase_if(result.checks, is_progress);
    std::erase_if(result.not_checked, is_progress);
    result.verdict = Verdict::kUnknown;
    result.as_expected = false;
    result.checks.push_back({std::string(verdict::kProgress),
                             "run",
                             result.verdict,
                             fmt::format("experiment {} was not injected: {}", i + 1, reason),
                             {}});
  }
}

void require_strikes(std::span<const ExperimentRecord> records, RunDetails& details) {
  for (std::size_t i = 0; i < records.size(); ++i) {
    const std::string duty = fmt::format("carried out experiment {}", i + 1);
    details.duties.emplace(duty, reason_for_miss(records[i]));
    if (records[i].strikes > 0) details.applied_entries.insert(hash_text(duty));
  }
}

}  // namespace seedbed::detail
