#include "sim/explore/why/past.h"

#include <iterator>

namespace seedbed {

namespace {

// The last checkpoint's distance from the end, in events. It doubles for each earlier one.
constexpr std::uint64_t kNearest = 64;
constexpr std::uint32_t kLargestCluster = 5000;  // Larger runs are too big for several copies.

void go_on(Run& run, std::uint64_t events) {
  while (run.world().events() < events && run.step()) {
  }
}

}  // namespace

Past::Past(std::shared_ptr<const Scenario> scenario, std::uint64_t last) {
  Run run(std::move(scenario));
  kept_.emplace(0, run);
  if (run.world().nodes() > kLargestCluster) return;
  std::uint64_t back = kNearest;
  while (back * 2 < last) back *= 2;
  for (; back >= kNearest && back < last; back /= 2) {
    go_on(run, last - back);
    kept_.emplace(run.world().events(), run);
  }
}

Run Past::before(std::uint64_t event) const {
  SEEDBED_ASSERT(event > 0, "events are numbered from 1");
  Run run = std::prev(kept_.upper_bound(event - 1))->second;
  go_on(run, event - 1);
  return run;
}

std::uint64_t Past::distance(std::uint64_t event) const {
  return event - 1 - std::prev(kept_.upper_bound(event - 1))->first;
}

}  // namespace seedbed
