// Starts a server once its dependencies allow it, stalls its threads, and stops it.
#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

#include "sim/programs/servers/node/server.h"
#include "sim/programs/tracer/machine/host_files.h"

namespace seedbed::servers {

namespace {

/// Programs compute in no time, so one that needs no other node is listening after this long.
constexpr Duration kHeadStart = 100_ms;

bool is_met(Dependency::Condition condition, const ServerRecord& record, Time now) {
  using enum Dependency::Condition;
  if (condition == kCompleted) return record.has_completed;
  if (condition == kHealthy) return record.has_been_ready;
  return record.is_start_delayed || record.starts > 1 ||
         (record.starts == 1 && now - record.started_at >= kHeadStart);
}

}  // namespace

/// The services of an application may need longer than the warm-up. Faults then wait for them.
void Server::deploy(const Deployment& deployment) {
  Host::deploy(deployment);
  must_be_available_at_ = Time{} + parameters_.warmup;
  if (cluster_.application->is_awaited) {
    must_be_available_at_ =
        must_be_available_at_ + (deployment.clients_stop - must_be_available_at_) / 2;
  }
}

void Server::start(Context& ctx, const Recovered&) {
  if (!image_error_.empty()) throw CannotRun(image_error_);
  service_ = cluster_.service_of(ctx.self());
  if (const auto& container = service_.container; container && container->root.is_foreign()) {
    ServerRecord& record = server_journal(ctx).of(ctx.self());
    record.image = container->image, record.image_id = container->image_id;
    if (record.image.starts_with('/'))
      record.image.erase(0, record.image.rfind('/', record.image.rfind('#')) + 1);
  }
  has_completed_ = server_journal(ctx).of(ctx.self()).has_completed;
  // The machine must exist for the packets that arrive while the server waits for others.
  if (awaits_dependencies(ctx) || has_completed_) {
    const Launch how = launch_of(parameters_, cluster_, ctx.self(), ctx.rng().next());
    power_on(ctx, how.machine);
  }
  const bool is_awaited = cluster_.application->is_awaited ||
                          (service_.health_check.test && ctx.self().value <= cluster_.nodes);
  server_journal(ctx).calendar.limit_to(parameters_.latest_date);
  BootState& boot = server_journal(ctx).boot;
  boot.setup_timeout = parameters_.setup_timeout;
  boot.has_long_waits |= boot.setup_timeout > Duration{} ||
                         (service_.health_check.test && service_.health_check.schedule.is_set());
  const Duration left = must_be_available_at_ - boot.clock(ctx.true_now());
  if (is_awaited && (left > Duration{} || is_booting(ctx))) {
    ctx.after(std::max(left, Duration{}), WarmupEnded{});
  }
  // A fault at the time 0 must apply from a test's first instruction.
  if (parameters_.test) ctx.after(1_ms, Relaunch{});
  else on(ctx, Relaunch{});
}

/// As in Compose, only the first start waits.
bool Server::awaits_dependencies(Context& ctx) const {
  const ServerJournal& journal = server_journal(ctx);
  if (journal.of(ctx.self()).starts > 0) return false;
  return std::ranges::any_of(service_.depends_on, [&](const Dependency& dependency) {
    const ServiceSpec& other = *cluster_.application->find(dependency.service);
    return !std::ranges::all_of(
        std::span(journal.servers).subspan(other.first.value - 1, other.count),
        [&](const auto& record) { return is_met(dependency.condition, record, ctx.true_now()); });
  });
}

void Server::on(Context& ctx, const Relaunch&) {
  if (stop_) stop_->is_followed_by_start = true;
  if (is_running() || has_completed_) return;
  if (awaits_dependencies(ctx))
    return void(ctx.after(kHeadStart / (parameters_.slow_start ? 20 : 2), Relaunch{}));
  if (delays_start(ctx)) return;
  role_ = {};
  actions_.clear();
  commands_.clear();
  ServerJournal& journal = server_journal(ctx);
  journal.ends_early = parameters_.ends_early;
  journal.is_single_test = parameters_.test;
  journal.has_brief_audits = parameters_.ends_early && parameters_.brief_audits;
  journal.audits_episodes |= parameters_.audits_episodes;
  journal.is_audit_repeatable = parameters_.repeat_audit != RepeatAudit::kNever;
  journal.is_audit_harmless = parameters_.repeat_audit == RepeatAudit::kAlways;
  journal.cluster.add_on = parameters_.add_member_on;
  journal.cluster.remove_on = parameters_.remove_member_on;
  ServerRecord& record = journal.of(ctx.self());
  if (++record.starts == 1) {
    record.start_period = service_.health_check.schedule.start_period;
    const Duration allowance =
        service_.health_check.test ? service_.health_check.schedule.allowance() : Duration{};
    record.boot_deadline =
        journal.boot.clock(ctx.true_now()) +
        std::max(must_be_available_at_ - Time{} + allowance, parameters_.setup_timeout);
  }
  record.started_at = started_at_ = ctx.true_now();
  record.is_ready = record.has_given_up = false;
  record.unanswered.clear();
  const Launch how = present_launch(ctx, ctx.rng().next());
  power_on(ctx, how.machine);
  if (std::exchange(record.is_being_deployed, false) && service_.container) recreate_container(ctx);
  begin_health_checks(ctx, how);
  launch(ctx, how);
}

/// The log names what is lost, except for files that are meant to be temporary.
void Server::recreate_container(Context& ctx) {
  std::vector<std::string> lost = ProgramNode(ctx)->recreate_container();
  std::erase_if(lost, [](const std::string& path) {
    constexpr const char* kTemporary[] = {"/run",     "/tmp",     "/var/cache",
                                          "/var/log", "/var/run", "/var/tmp"};
    return path.ends_with(".pyc") || path.ends_with(".pid") ||
           std::ranges::any_of(kTemporary,
                               [&](const char* top) { return tracer::is_below(path, top); });
  });
  if (lost.empty()) return;
  const std::string files =
      lost.size() == 1 ? lost[0] : fmt::format("{} and {} more", lost[0], lost.size() - 1);
  remark(ctx, "the new container has lost the files outside its volumes: " + files);
  server_journal(ctx).of(ctx.self()).lost_in_deployment = nodes::printable(files, 200);
}

bool Server::is_available(Time now, Duration margin) const {
  if (has_completed_) return true;
  if (!is_running() || stop_ || health_check_) return false;
  return is_checked_ || now - started_at_ >= margin;
}

void Server::on(Context& ctx, const WarmupEnded&) {
  const ServerJournal& journal = server_journal(ctx);
  const ServerRecord& record = journal.of(ctx.self());
  const bool may_be_late = cluster_.application->is_awaited;
  if (journal.ready_at || (may_be_late && journal.available_at)) return;
  if (may_be_late) ctx.after(1_s, WarmupEnded{});
  if (is_available(ctx.true_now(), {}) || record.starts == 0) return;
  const Time now = journal.boot.clock(ctx.true_now());
  if (may_be_late && now + kHeadStart < record.boot_deadline) return;  // Clocks drift.
  const std::string limit =
      may_be_late ? fmt::format("{} (if it needs longer, raise `with.warmup` and `duration`)",
                                to_text(record.boot_deadline))
                  : "the warm-up of " + to_text(parameters_.warmup);
  // The check comes last, because a long log would hide it.
  const bool has_check = !record.pending_health_check.empty();
  fail_boot(ctx, {.shape = "a service does not start",
                  .message = fmt::format(
                      "the server on {} did not {} within {}{}{}{}{}{}",
                      cluster_.name_of(ctx.self()), has_check ? "pass its health check" : "stay up",
                      limit, workdir_remark(ctx), own_gaps(ctx), quoted_log(log_excerpt()),
                      has_check ? "\n" : "", record.pending_health_check)});
}

/// The run decides whether an application has a bug, or cannot start with any seed.
void Server::fail_boot(Context& ctx, BootState::Failure failure) const {
  if (!cluster_.application->is_awaited) throw CannotRun(failure.message);
  failure.node = ctx.self();
  server_journal(ctx).boot.failure = std::move(failure);
}

// --- Stalls

void Server::on(Context& ctx, const StallThread&) {
  ProgramNode(ctx)->stall();
  run(ctx);
}

void Server::on(Context& ctx, const EndOfStall&) {
  run(ctx);  // This brings the clocks up to date.
  ProgramNode(ctx)->end_stall();
  run(ctx);
}

// --- Stopping

void Server::on(Context& ctx, const Terminate&) {
  ctx.after({}, Terminated{});
  health_check_.reset();
  if (stop_) ctx.cancel(std::exchange(stop_, std::nullopt)->grace_period);
  kill(ctx);
}

void Server::on(Context& ctx, const Upgrade& m) {
  server_journal(ctx).of(ctx.self()).is_being_deployed = true;
  if (m.command || m.env.number != 0 || m.is_next_version)
    server_journal(ctx).of(ctx.self()).upgrades.push_back(m);
}

void Server::on(Context& ctx, const StopGracefully& m) {
  if (stop_) return;
  const Duration grace = m.grace > Duration{} ? m.grace : service_.stop_grace_period;
  stop_ = PendingStop{ctx.true_now(), ctx.after(grace, GracePeriodEnded{})};
  remark(ctx, fmt::format("sending {}", nodes::signal_name(service_.stop_signal)));
  send_signal(ctx, service_.stop_signal);
}

void Server::on(Context& ctx, const GracePeriodEnded&) {
  remark(ctx, "the grace period has ended; sending SIGKILL");
  ++server_journal(ctx).of(ctx.self()).forced_stops;
  health_check_.reset();
  kill(ctx);
  finish_stop(ctx);
}

void Server::finish_stop(Context& ctx) {
  const PendingStop stop = *std::exchange(stop_, std::nullopt);
  ctx.cancel(stop.grace_period);
  was_stopped_ = true;
  ServerJournal& journal = server_journal(ctx);
  journal.stops_ended_at = journal.of(ctx.self()).stopped_at = ctx.true_now();
  if (stop.is_followed_by_start) ctx.after({}, Relaunch{});
}

}  // namespace seedbed::servers
