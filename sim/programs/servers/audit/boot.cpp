#include "sim/programs/servers/audit/boot.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "sim/programs/servers/audit/control_runs.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/figures/figures.h"

namespace seedbed::servers {

namespace {

constexpr Duration kShortestUptime = 100_ms;  // A server in a restart loop exits sooner.

/// By this time on the boot's clock, a service that is late has reported its failure.
Time latest_deadline(const ServerJournal& journal) {
  Time latest = std::max(journal.boot.fails_at.value_or(Time{}), journal.boot.slow_until);
  for (const ServerRecord& record : journal.servers)
    latest = std::max(latest, record.boot_deadline);
  return latest + 2_s;
}

void notice_missing_setup(const Run& run, ServerJournal& journal) {
  BootState& boot = journal.boot;
  if (boot.failure || journal.setup_completed_at || boot.setup_timeout == Duration{}) return;
  const Time now = run.world().now();
  if (boot.clock(now) < boot.slow_until + boot.setup_timeout && now < run.scenario().clients_stop())
    return;
  boot.failure = {.node = {1},
                  .shape = "the setup does not complete",
                  .message = fmt::format(
                      "no service reported `setup_complete` within `with.setup_timeout` ({})",
                      to_text(boot.setup_timeout)),
                  .is_final = true};
}

}  // namespace

bool are_servers_available(const World& world, Duration margin) {
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (world.is_up(n) && world.is_member(n) && !is_available(world, n, margin)) return false;
  }
  return true;
}

bool has_booted(const World& world, const ServerJournal& journal) {
  if (journal.boot.is_slow(world.now())) return false;
  return journal.setup_completed_at || (journal.boot.setup_timeout == Duration{} &&
                                        are_servers_available(world, kShortestUptime));
}

/// Messages, syncs and the first moments of a server take true time. If a long wait is expected,
/// half of the warm-up is therefore kept for them.
void hasten_boot(Run& run, ServerJournal& journal) {
  const Time now = run.world().now();
  const Duration warmup = clients_start(run.scenario()) - Time{};
  const auto is_young = [&](const ServerRecord& record) {
    return record.starts > 0 && now - record.started_at < kShortestUptime;
  };
  if (now < Time{} + warmup / (journal.boot.has_long_waits ? 2 : 1) || journal.ready_at) return;
  if (has_booted(run.world(), journal) || std::ranges::any_of(journal.servers, is_young)) return;
  BootState& boot = journal.boot;
  boot.gained += run.world().hasten_timers(latest_deadline(journal) - boot.clock(now));
}

void judge_boot(Run& run, ServerJournal& journal) {
  constexpr int kPatience = 3;  // A service that is merely slow gets this many times as long.
  if (journal.phases.phase == Phase::kBoot) notice_missing_setup(run, journal);
  BootState& boot = journal.boot;
  std::optional<BootState::Failure> failure = std::exchange(boot.failure, std::nullopt);
  if (!failure || run.over()) return;
  if (!failure->is_final && boot.is_slow(run.world().now())) return;
  const Time now = boot.clock(run.world().now());
  if (!boot.fails_at) {
    // A fault during the boot may be the cause.
    std::vector<verdict::Disturbance> faults = detail::disturbances_of(run).faults;
    std::erase_if(faults, [](const auto& fault) { return !fault.has_struck; });
    const bool is_comparable = !journal.phases.is_control && faults.empty();
    if (!faults.empty()) {
      failure->message +=
          fmt::format("\nThe fault `{}` at {} came during the boot, and may be the cause.",
                      faults.back().name, to_text(faults.back().from));
    }
    if (!is_comparable || !starts_with_other_seeds(run.scenario()))
      throw CannotRun(failure->message);
    boot.fails_at = Time{} + (now - Time{}) * kPatience;
  }
  if (!failure->is_final && now < *boot.fails_at) return;
  const CommandLine slow = bind_parameters<Parameters>(run.scenario().parameters).slow_start;
  const std::string contrast = slow ? fmt::format("usually starts, but after a slow start of {},",
                                                  fmt::join(slow.words(), " and "))
                                    : "starts with other seeds, but here";
  run.report({verdict::kHealthy,
              fmt::format("the application {} {}", contrast, failure->message),
              std::move(failure->shape),
              {failure->node}});
  run.end_at(run.world().now());
  journal.phases.phase = Phase::kDone;
}

}  // namespace seedbed::servers
