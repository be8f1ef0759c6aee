#include "tools/cli/text/run_progress.h"

#include <fmt/format.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>

#include "tools/cli/text/progress.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

using Clock = std::chrono::steady_clock;
constexpr std::uint64_t kEventsBetween = 1 << 14;  // looks at the clock
constexpr std::chrono::milliseconds kMoment{500};
constexpr std::chrono::milliseconds kEachLook{100};

double wall_since(Clock::time_point start) {
  return std::chrono::duration<double>(Clock::now() - start).count();
}

double seconds_of(Duration d) { return static_cast<double>(d.count()) / 1e9; }

std::string line(const Run& run, double wall_s) {
  const Scenario& scenario = run.scenario();
  const double whole = seconds_of(scenario.end() - Time{});
  const double done = seconds_of(run.world().now() - Time{});
  const double share = whole > 0 ? done / whole : 1;
  const auto events = static_cast<double>(run.world().events());
  return fmt::format("{}{:.1f} of {:.1f} s, {:.1f}M events, {:.1f}M/s, {} left", bar(share), done,
                     whole, events / 1e6, events / 1e6 / wall_s,
                     rough_time(wall_s / std::max(share, 1e-9) - wall_s));
}

void run_with_bar(Run& run, Clock::time_point start) {
  Clock::time_point next = start + kMoment;
  std::uint64_t events = 0;
  while (run.step()) {
    if (++events % kEventsBetween != 0 || Clock::now() < next) continue;
    next = Clock::now() + kEachLook;
    print_diagnostic("\r\033[K{}", line(run, wall_since(start)));
  }
  if (next != start + kMoment) print_diagnostic("\r\033[K");
}

}  // namespace

void run_to_end(Run& run, RunCosts& costs) {
  const auto start = Clock::now();
  if (takes_escapes(STDERR_FILENO)) {
    run_with_bar(run, start);
  } else {
    run.to_end();
  }
  costs.wall_s = wall_since(start);
  costs.memory_bytes = os::peak_memory() - costs.before;
}

}  // namespace seedbed::cli
