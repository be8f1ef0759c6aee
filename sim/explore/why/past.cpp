#include "sim/explore/why/past.h"

#include <algorithm>
#include <iterator>

#include "sim/explore/copies.h"

namespace seedbed {

namespace {

// The last checkpoint's distance from the end, in events. It doubles for each earlier one.
constexpr std::uint64_t kNearest = 64;
constexpr std::uint32_t kLargestCluster = 5000;  // Larger runs are too big for several copies.
// Checkpoints up to this far from the end are replayed as a test.
constexpr std::uint64_t kFarthestReplayed = 16'384;

void go_on(Run& run, std::uint64_t events) {
  while (run.world().events() < events && run.step()) {
  }
}

}  // namespace

Past::Past(std::shared_ptr<const Scenario> scenario, std::uint64_t last)
    : scenario_(std::move(scenario)) {
  Run run(scenario_);
  kept_.emplace(0, run);
  const bool is_large = run.world().nodes() > kLargestCluster;
  std::map<std::uint64_t, std::uint64_t> hashes;
  // A short or large run needs no checkpoints, but it gets some for the test of its copies.
  const std::uint64_t nearest = last > kNearest ? kNearest : 1;
  std::uint64_t back = nearest;
  while (!is_large && back * 2 < last) back *= 2;
  for (; back >= nearest && back < last; back /= 2) {
    go_on(run, last - back);
    kept_.emplace(run.world().events(), run);
    hashes.emplace(run.world().events(), snapshot_hash(run.world()));
  }
  go_on(run, last);
  const std::uint64_t expected = snapshot_hash(run.world());
  has_independent_copies_ = std::ranges::all_of(hashes, [&](const auto& checkpoint) {
    const auto& [events, hash] = checkpoint;
    if (snapshot_hash(kept_.at(events).world()) != hash) return false;
    if (last - events > kFarthestReplayed) return true;
    Run copy = kept_.at(events);
    go_on(copy, last);
    return snapshot_hash(copy.world()) == expected;
  });
  if (!has_independent_copies_ || is_large || nearest == 1) {
    kept_.erase(std::next(kept_.begin()), kept_.end());
  }
}

Run Past::before(std::uint64_t event) const {
  SEEDBED_ASSERT(event > 0, "events are numbered from 1");
  Run run =
      has_independent_copies_ ? std::prev(kept_.upper_bound(event - 1))->second : Run(scenario_);
  go_on(run, event - 1);
  return run;
}

std::uint64_t Past::distance(std::uint64_t event) const {
  return event - 1 - std::prev(kept_.upper_bound(event - 1))->first;
}

}  // namespace seedbed
