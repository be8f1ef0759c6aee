#include "sim/host/tiny_runs.h"

#include "sim/explore/tiny_worlds.h"
#include "sim/host/worker.h"

namespace seedbed::host {

RunRow run_with_tiny_worlds(const Scenario& scenario, std::span<const Setting> pinned,
                            std::uint64_t seed, Workplace& place,
                            const std::function<RunRow(std::uint64_t seed)>& run) {
  const auto run_tiny = [&](std::uint64_t tiny_seed) {
    place.note_tiny_seed(tiny_seed);
    RunRow row = run(tiny_seed);
    if (!is_failure(row.ending)) place.end_run();  // A crash in a destructor belongs to this seed.
    row.details.tiny_seed = tiny_seed;
    return row;
  };
  if (const auto deadly = place.deadly_tiny_seed()) return run_tiny(*deadly);
  RunRow row = run(seed);
  if (is_failure(row.ending)) return row;
  place.end_run();
  detail::TinyWorlds worlds(scenario, pinned, seed, row.events);
  while (const auto tiny_seed = worlds.next()) {
    begin_next_run();
    RunRow tiny = run_tiny(*tiny_seed);
    tiny.details.tiny_worlds = worlds.count();
    if (is_failure(tiny.ending)) return tiny;
    worlds.spend(tiny.events);
  }
  place.note_tiny_seed(std::nullopt);
  row.details.tiny_worlds = worlds.count();
  return row;
}

}  // namespace seedbed::host
