// Runs a server's health check after a start and in the audit, until the check passes.
#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

#include "sim/programs/servers/node/server.h"

namespace seedbed::servers {

void Server::begin_health_checks(Context& ctx, const Launch& how) {
  const HealthCheck& check = service_.health_check;
  const bool is_warming_up = ctx.self().value <= cluster_.nodes && !server_journal(ctx).ready_at &&
                             ctx.true_now() < Time{} + parameters_.warmup;
  const bool follows_stop = std::exchange(was_stopped_, false);
  is_checked_ = check.test && (check.follows_every_start || is_warming_up || follows_stop);
  if (is_checked_) check_health(ctx, how);
}

void Server::on(Context& ctx, const CheckHealthAgain&) {
  if (!service_.health_check.test || !is_running() || stop_ || health_check_) return;
  check_health(ctx, present_launch(ctx));
}

void Server::check_health(Context& ctx, const Launch& how) {
  const HealthCheck& check = service_.health_check;
  ServerJournal& journal = server_journal(ctx);
  ServerRecord& record = journal.of(ctx.self());
  health_check_ = PendingHealthCheck{
      .job = job_of(how, check.test.words()),
      .follows_schedule = check.schedule.is_set() && !record.has_been_ready && is_booting(ctx),
      .began_at = journal.boot.clock(ctx.true_now())};
  if (service_.container) {  // Its words name files of the image, and not of the project.
    std::vector<std::string>& words = health_check_->job.command;
    std::ranges::copy_backward(check.test.words(), words.end());
  }
  record.pending_health_check = "No run of the health check has ended.";
  await_next_check(ctx);
}

void Server::await_next_check(Context& ctx) {
  const HealthCheck& spec = service_.health_check;
  PendingHealthCheck& check = *health_check_;
  const Duration uptime = server_journal(ctx).boot.clock(ctx.true_now()) - check.began_at;
  const Duration longest =
      std::min(spec.longest_pause, spec.schedule.pause_after(spec.schedule.start_period));
  check.pause = check.follows_schedule
                    ? spec.schedule.pause_after(uptime)
                    : std::min(std::max(check.pause * 2, spec.first_pause), longest);
  ctx.cancel(health_timer_);
  health_timer_ = ctx.after(check.pause, HealthCheckDue{});
}

/// Compose gives up on the services that wait for an unhealthy one. Docker goes on checking it.
void Server::count_failed_check(Context& ctx) {
  const HealthSchedule& schedule = service_.health_check.schedule;
  PendingHealthCheck& check = *health_check_;
  if (!check.follows_schedule || check.attempted_at - check.began_at < schedule.start_period)
    return;
  if (server_journal(ctx).boot.is_slow(ctx.true_now())) return;
  const ServiceSpec* const waiting =
      cluster_.application->awaiting(service_.name, Dependency::Condition::kHealthy);
  if (++check.failures != schedule.retries || waiting == nullptr) return;
  fail_boot(
      ctx, {.shape = "a service is unhealthy at its start",
            .message = fmt::format(
                "the server on {} failed its health check as often as `retries: {}` allows, so {} "
                "cannot start{}{}\n{}",
                cluster_.name_of(ctx.self()), schedule.retries, waiting->name, own_gaps(ctx),
                quoted_log(log_excerpt()), server_journal(ctx).of(ctx.self()).pending_health_check),
            .is_final = true});
}

void Server::on(Context& ctx, const HealthCheckDue&) {
  if (!health_check_) return;
  PendingHealthCheck& check = *health_check_;
  check.has_timed_out = std::exchange(check.is_running, true);
  if (check.has_timed_out) return kill_job(ctx, check.job.number);
  check.output = {};
  check.attempted_at = server_journal(ctx).boot.clock(ctx.true_now());
  check.job.number = ++last_job_;
  check.job.seed = ctx.rng().next();
  health_timer_ = ctx.after(service_.health_check.timeout, HealthCheckDue{});
  start_job(ctx, tracer::JobOptions(check.job));  // The turn may end the pending check.
}

void Server::on_job(Context& ctx, const tracer::JobReport& report) {
  if (actions_.contains(report.number)) return on_action(ctx, report);
  if (commands_.contains(report.number)) return on_cluster_command(ctx, report);
  if (!health_check_ || report.number != health_check_->job.number) return;
  PendingHealthCheck& check = *health_check_;
  check.output.add(report);
  if (!report.status) return;
  ctx.cancel(health_timer_);
  if (report.status == 0) {
    const bool is_audit = server_journal(ctx).of(ctx.self()).is_ready;
    remark(ctx, is_audit ? "the health check still passes" : "the health check has passed");
    health_check_.reset();
    return on_ready(ctx);
  }
  const std::string how = check.has_timed_out ? "timed out" : nodes::exit_text(*report.status);
  const std::vector<std::string> output = check.output.excerpt();
  std::string failure = fmt::format("The health check last {}, and printed{}", how,
                                    output.empty() ? " nothing." : ":");
  for (const std::string& line : output) failure += "\n    " + line;
  std::string& latest = server_journal(ctx).of(ctx.self()).pending_health_check;
  if (std::exchange(latest, failure) != failure) {
    remark(ctx, "the health check " + how);
    for (const std::string& line : output) remark(ctx, "health check: " + line);
  }
  check.is_running = false;
  if (ServerRecord& record = server_journal(ctx).of(ctx.self()); !record.is_ready)
    record.unready_at = check.attempted_at - server_journal(ctx).boot.gained;
  count_failed_check(ctx);
  await_next_check(ctx);
}

void Server::on_ready(Context& ctx) {
  ServerJournal& journal = server_journal(ctx);
  ServerRecord& record = journal.of(ctx.self());
  record.is_ready = record.has_been_ready = true;
  record.pending_health_check.clear();
  const auto first_servers = std::span(journal.servers).first(cluster_.nodes);
  if (parameters_.setup_timeout > Duration{}) return;
  if (std::ranges::all_of(first_servers, &ServerRecord::is_ready)) skip_warmup(ctx);
}

}  // namespace seedbed::servers
