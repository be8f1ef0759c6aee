#include "sim/programs/tracer/kernel/go_stops.h"

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/stacks/go_sites.h"

namespace seedbed::tracer {

namespace {

constexpr std::uint64_t kMostTrapsOfSite = 1'000;  // A busy one must leave traps for the others.

using Sites = std::map<std::uint64_t, std::string>;

/// A sweep starts the same few programs again and again.
const Sites& sites_of(const Symbols& file) {
  thread_local std::map<std::string, Sites> known;
  const std::string build(file.section(".note.go.buildid"));
  const std::string key = build + std::to_string(file.section(".text").size());
  constexpr std::size_t kShortestBuildId = 32;  // A reproducible build may have an empty one.
  if (!known.contains(key) || build.size() < kShortestBuildId)
    known.insert_or_assign(key, go_sites_in(file));
  return known[key];
}

}  // namespace

void arm_go_stops(Task& task, const HoldRule& rule) {
  constexpr std::size_t kMostSites = 4'000;
  constexpr std::uint64_t kShares[] = {1, 1, 2, 8};
  ProcessLocks& locks = task.process.locks;
  if (locks.go_stops || task.has_left) return;
  locks.go_stops.emplace();
  for (const LoadedFile& file : loaded_files(task.id())) {
    if (!file.symbols.is_go()) continue;
    const Sites& sites = sites_of(file.symbols);
    const std::uint64_t share =
        std::max(kShares[rule.draw("share") % std::size(kShares)], sites.size() / kMostSites + 1);
    for (const auto& [address, site] : sites) {
      const bool is_wanted = (rule.options().names || rule.draw(site) % share == 0) &&
                             rule.stops_left(site, kMostTrapsOfSite) > 0;
      if (is_wanted && locks.breakpoints.insert(task.id(), file.bias + address))
        (*locks.go_stops)[file.bias + address] = site;
    }
  }
}

std::string on_go_breakpoint(Task& task, std::uint64_t address, const HoldRule& rule) {
  ProcessLocks& locks = task.process.locks;
  if (!locks.go_stops || !locks.go_stops->contains(address)) return "";
  const std::string& site = locks.go_stops->at(address);
  if (rule.stops_left(site, kMostTrapsOfSite) <= 1) locks.breakpoints.remove(task.id(), address);
  return site;
}

}  // namespace seedbed::tracer
