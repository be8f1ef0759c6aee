#include "sim/host/drivers/fewer_faults.h"

#include <utility>

#include "sim/base/assert.h"
#include "sim/explore/results/failure_identity.h"
#include "sim/host/limits.h"

namespace seedbed::host {

RunRow with_fewer_faults(RunRow row, Workplace& place, const detail::RuntimeSearch* search,
                         const std::function<RunRow(const std::vector<std::string>&)>& run) {
  const std::vector<std::string> all = row.details.dealt;
  SEEDBED_ASSERT(!all.empty(), "an experiment has failed");
  const auto symptom = [](const RunRow& r) {
    return symptom_of(r.details, r.fingerprint.value_or(0));
  };
  const auto adopt = [&](const std::vector<std::string>& experiments, bool needs_same_symptom) {
    place.send_provisional(row);  // The budget may end during this run.
    begin_next_run();
    RunRow fewer = run(experiments);
    if (!repeats_failures(row, fewer) || (needs_same_symptom && symptom(fewer) != symptom(row)))
      return false;
    fewer.details.outcomes = std::move(row.details.outcomes);
    row = std::move(fewer);
    return true;
  };
  for (std::ptrdiff_t kept = 1; kept <= 2 && kept < std::ssize(all); ++kept) {
    if (adopt({all.end() - kept, all.end()}, false)) break;
  }
  if (search == nullptr || row.details.dealt.size() > 1 || row.details.faults.empty() ||
      has_own_cause(row.details, row.fingerprint.value_or(0)))
    return row;
  search->simplify(all.back(), [&](const std::string& simpler) { return adopt({simpler}, true); });
  return row;
}

}  // namespace seedbed::host
