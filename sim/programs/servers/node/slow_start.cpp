// Implements `with.slow_start`. The server starts late, and its threads stall at the points of its
// boot. Its health check runs at each of them, so one boot finds the earliest moment at which that
// passes. The stalls become long once other services may call it.
#include <algorithm>

#include "sim/base/text.h"
#include "sim/programs/servers/node/server.h"

namespace seedbed::servers {

namespace {

// All of these add up to at most five seconds, which a caller that retries should outlast.
constexpr Range<Duration> kDelayOfStart = {300_ms, 1'500_ms}, kLongStall = {300_ms, 800_ms};
constexpr Duration kAllLongStalls = 2'500_ms, kShortStall = 5_ms;
constexpr std::size_t kMostSlowPoints = 200;

Duration slow_down(Context& ctx, Range<Duration> lengths) {
  const Duration length = ctx.rng().between(lengths) / 1'000'000 * 1'000'000;
  BootState& boot = server_journal(ctx).boot;
  boot.slow_until = boot.clock(ctx.true_now()) + BootState::kTimeAfterSlowStart;
  return length;
}

}  // namespace

bool Server::delays_start(Context& ctx) {
  ServerRecord& record = server_journal(ctx).of(ctx.self());
  if (record.starts > 0 || record.is_start_delayed ||
      std::ranges::count(parameters_.slow_start.words(), service_.name) == 0)
    return false;
  record.is_start_delayed = true;
  slow_start_ = SlowStart{.left = kAllLongStalls};
  power_on(ctx, launch_of(parameters_, cluster_, ctx.self(), ctx.rng().next()).machine);
  const Duration delay = slow_down(ctx, kDelayOfStart);
  remark(ctx, "slow start: the program begins in " + to_text(delay));
  ctx.after(delay, Relaunch{});
  return true;
}

void Server::slow_boot(Context& ctx, const tracer::Incidents& incidents) {
  if (!slow_start_ || !is_booting(ctx)) return;
  SlowStart& slow = *slow_start_;
  // A reply shows that the server works, and may be the one that its health check waits for.
  const bool stalls = !incidents.point.empty() && !incidents.point.starts_with("reply ") &&
                      slow.point.empty() && slow.left > Duration{} &&
                      slow.seen.size() < kMostSlowPoints &&
                      slow.seen.insert(incidents.point).second;
  if (stalls) {
    slow.point = incidents.point;
    ctx.after({}, StallThread{});
    ctx.after(slow_down(ctx, {kShortStall, kShortStall}), SlowPointEnded{.may_go_on = true});
  }
  if ((stalls || !incidents.listening_ports.empty()) && health_check_ &&
      !health_check_->is_running) {
    ctx.cancel(health_timer_);
    health_timer_ = ctx.after(10_us, HealthCheckDue{});
  }
}

void Server::on(Context& ctx, const SlowPointEnded& m) {
  SEEDBED_ASSERT(slow_start_ && !slow_start_->point.empty(), "a thread is stalled");
  SlowStart& slow = *slow_start_;
  const ServerRecord& record = server_journal(ctx).of(ctx.self());
  const bool is_awaited =
      cluster_.application->awaiting(service_.name, Dependency::Condition::kHealthy) != nullptr;
  if (m.may_go_on && (record.is_ready || (!is_awaited && !record.first_listen.empty()))) {
    const Duration length = std::min(slow_down(ctx, kLongStall), slow.left);
    slow.left = slow.left - length;
    remark(ctx, "slow start: a thread waits for " + to_text(length) + " at `" + slow.point + "`");
    return void(ctx.after(length, SlowPointEnded{}));
  }
  slow.point.clear();
  on(ctx, EndOfStall{});
}

}  // namespace seedbed::servers
