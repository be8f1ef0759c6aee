#include "sim/host/drivers/boot_failure.h"

#include <memory>
#include <utility>

#include "sim/host/worker.h"
#include "sim/run/run.h"

namespace seedbed::host {

bool boots_with_other_seeds(const Scenario& scenario, std::uint64_t seed) {
  constexpr std::uint64_t kOtherSeeds = 3;
  for (std::uint64_t other = 1; other <= kOtherSeeds; ++other) {
    const auto control = std::make_shared<Scenario>(scenario);
    control->world.seed = seed + other;
    begin_next_run();
    try {
      Run(control).to_end();
      return true;
    } catch (const CannotRun&) {
      continue;
    }
  }
  return false;
}

RunRow row_without_boot(Job job, std::string message) {
  RunRow row;
  row.job = job;
  row.ending = Ending::kUnknown;
  row.check = "boot";
  row.message = std::move(message);
  return row;
}

}  // namespace seedbed::host
