#include "sim/programs/servers/search/simpler_steps.h"

#include <algorithm>
#include <vector>

#include "sim/programs/servers/search/steps.h"

namespace seedbed::servers {

namespace {

using Steps = std::vector<ExperimentStep>;

ExperimentStep without_trigger(const ExperimentStep& step) {
  return step.without("after").without("occurrence").without("wait");
}

/// Repairs what referred to an omitted step. `first` has the keys that concern the whole run.
std::string text_of_rest(Steps steps, const ExperimentStep& first) {
  const auto are_audits = [](const auto& a, const auto& b) { return a.is_audit() && b.is_audit(); };
  steps.erase(std::ranges::unique(steps, are_audits).begin(), steps.end());
  if (steps.back().is_audit()) steps.pop_back();
  if (!steps.empty() && steps.front().is_audit()) steps.erase(steps.begin());
  if (steps.empty()) return "";
  ExperimentStep& head = steps.front();
  if (head.text(kDuringKey) == kDuringOperation) head = head.without(kDuringKey);
  for (const YamlNode& key : std::vector(head.node().children)) {
    if (key.text == "it" && !head.has("after")) head = head.with(key.key, "random");
  }
  for (const std::string_view key : {kAuditsKey, kLikeKey}) {
    if (first.has(key)) head = head.led_by(key, first.text(key));
  }
  return ExperimentStep::text_of(steps);
}

}  // namespace

void simplify_experiment(const std::string& experiment,
                         const std::function<bool(const std::string&)>& still_fails) {
  Steps steps = ExperimentStep::parse(experiment);
  const ExperimentStep first = steps.front();
  std::vector<std::string> tried = {"", text_of_rest(steps, first)};
  const auto adopt = [&](Steps fewer) {
    const std::string text = fewer.empty() ? "" : text_of_rest(fewer, first);
    if (std::ranges::contains(tried, text) || !still_fails(tried.emplace_back(text))) return false;
    steps = std::move(fewer);
    return true;
  };
  if (adopt({without_trigger(steps.back())})) return;
  for (std::size_t i = steps.size(); i-- > 0;) {
    if (steps[i].is_audit()) continue;
    Steps fewer = steps, untriggered = steps;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
    untriggered[i] = without_trigger(steps[i]);
    if (!adopt(std::move(fewer))) adopt(std::move(untriggered));
  }
}

}  // namespace seedbed::servers
