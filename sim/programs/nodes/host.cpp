#include "sim/programs/nodes/host.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/wait.h>

#include <algorithm>
#include <climits>
#include <csignal>
#include <utility>

#include "sim/programs/nodes/replay_warning.h"
#include "sim/programs/tracer/environment.h"
#include "sim/protocol/protocol.h"

namespace seedbed::nodes {

void Host::launch(Context& ctx, const tracer::MachineOptions& machine,
                  const tracer::ProgramOptions& program) {
  is_running_ = true;
  log_ = {};
  for (const std::string& variable : tracer::inherited_variables()) {
    const auto has_its_value = [&](const std::string& own) { return own.starts_with(variable); };
    if (std::ranges::none_of(program.environment, has_its_value)) continue;
    observations(ctx).inherited.insert(variable.substr(0, variable.find('=')));
  }
  const auto start = [&](ProgramNode node) {
    node.start(machine, program);
    on_launch(ctx);
  };
  take_turn(ctx, start, true);
}

void Host::kill(Context& ctx) {
  is_running_ = false;
  take_turn(ctx, [](ProgramNode node) { node.terminate(); });
}

void Host::run(Context& ctx) {
  take_turn(ctx, [](ProgramNode node) { node.run(); });
}

void Host::send_signal(Context& ctx, int signal) {
  ProgramNode(ctx)->send_signal(signal);
  run(ctx);
}

void Host::start_job(Context& ctx, const tracer::JobOptions& job) {
  run(ctx);  // This brings the clocks up to date.
  take_turn(ctx, [&](ProgramNode node) {
    node->start_job(job);
    node.run();
  });
}

void Host::kill_job(Context& ctx, int number) {
  ProgramNode(ctx)->kill_job(number);
  run(ctx);
}

void Host::on(Context& ctx, const ProgramSynced& synced) {
  take_turn(ctx, [&](ProgramNode node) { node.resume(synced); });
}

void Host::on(Context& ctx, const SyncFailed& failed) {
  take_turn(ctx, [&](ProgramNode node) { node.resume(failed); });
}

std::string Host::own_gaps(Context& ctx) const {
  return gaps_remark(observations(ctx).gaps_of(ctx.self()));
}

void Host::take_turn(Context& ctx, const std::function<void(ProgramNode)>& step, bool is_launch) {
  try {
    step(ProgramNode(ctx, skipped_time(ctx), has_instant_syncs(ctx)));
    send_traffic(ctx);
  } catch (const os::NotTraceable& reason) {
    throw CannotRun(refusal_text(reason));
  } catch (const os::ProgramFailed& failed) {
    record_turn(ctx);
    if (dynamic_cast<const os::OutOfCpuTime*>(&failed) != nullptr) {
      observations(ctx).nondeterminism.insert("reached `with.cpu_limit`");
      throw os::NotSimulated(fmt::format(
          "{}{}; it may be in an endless loop, or need a higher `with.cpu_limit` on this host",
          failed.what(), own_gaps(ctx)));
    }
    check_setup(ctx, failed, is_launch);
    throw AssertionFailed(kExceedsLimit,
                          fmt::format("the program {}{}", failed.what(), own_gaps(ctx)));
  } catch (...) {
    record_turn(ctx);  // The run ends here, and the log of this turn may say why.
    throw;
  }
  record_turn(ctx);
  handle_output(ctx);
}

void Host::record_turn(Context& ctx) {
  ProgramNode node(ctx);
  const std::vector<std::string> lines = node->take_log();
  // Each write of a backtrace may be a point, and so have a turn of its own.
  constexpr Duration kPauseOfLog = 1_ms;
  if (!lines.empty())
    log_.add(lines, ctx.true_now() - std::exchange(logged_at_, ctx.true_now()) < kPauseOfLog);
  for (const std::string& line : lines) {
    ctx.after({}, programs::Said{printable(line, longest_log_line_)});
    on_log(ctx, line);
  }
  if (const std::string bytes = node->take_sdk_output(); !bytes.empty()) on_sdk_output(ctx, bytes);
  Observations& seen = observations(ctx);
  if (!node->refused().empty()) seen.refused.insert(node->refused());
  observe(seen, ctx.self(), node->nondeterminism(), node->incidents());
  on_incidents(ctx, node->incidents());
}

void Host::handle_output(Context& ctx) {
  ProgramNode node(ctx, skipped_time(ctx));
  node.schedule(wake_, Wake{});
  for (const tracer::JobReport& job : node->take_jobs()) on_job(ctx, job);
  for (const std::string& line : node->take_lines()) on_output(ctx, line);
  if (is_running_ && has_exited(ctx)) on_exit(ctx, node->ended().value_or(0));
}

void observe(Observations& seen, NodeId node, const std::string& nondeterminism,
             const tracer::Incidents& incidents) {
  constexpr std::ptrdiff_t kMostPaths = 16;
  if (!nondeterminism.empty()) seen.nondeterminism.insert(nondeterminism);
  for (const external::Gap& gap : incidents.gaps) {
    seen.gaps[node].insert({gap.kind, printable(gap.name)});
  }
  for (const auto& changed : incidents.outside_paths) {
    auto& changes = seen.host_changes[node];
    const auto is_same_kind = [&](const auto& other) { return other.second == changed.second; };
    if (std::ranges::count_if(changes, is_same_kind) == kMostPaths) continue;
    changes.emplace(printable(changed.first, PATH_MAX), changed.second);
  }
}

std::vector<std::string> notes_on(const Observations& observations, std::string_view reachable) {
  std::vector<std::string> all = {replay_warning(observations)};
  if (all[0].empty()) all[0] = kReplaysExactly;
  if (!observations.inherited.empty()) {
    all.push_back(fmt::format("the programs inherit {} from this shell; a replay needs the same",
                              fmt::join(observations.inherited, ", ")));
  }
  if (!observations.refused.empty()) {
    all.push_back(fmt::format("refused connections to {}; {}",
                              fmt::join(observations.refused, ", "), reachable));
  }
  return all;
}

std::string refusal_text(const os::NotTraceable& reason) {
  return fmt::format("real programs cannot run here: {} (see `seedbed explain servers`)",
                     reason.what());
}

std::string signal_name(int signal) {
  constexpr std::pair<int, std::string_view> kNames[] = {
      {SIGSEGV, "SIGSEGV"}, {SIGABRT, "SIGABRT"}, {SIGBUS, "SIGBUS"},   {SIGILL, "SIGILL"},
      {SIGFPE, "SIGFPE"},   {SIGTRAP, "SIGTRAP"}, {SIGKILL, "SIGKILL"}, {SIGTERM, "SIGTERM"},
      {SIGPIPE, "SIGPIPE"}, {SIGINT, "SIGINT"},   {SIGQUIT, "SIGQUIT"}, {SIGHUP, "SIGHUP"}};
  for (const auto& [number, name] : kNames) {
    if (number == signal) return std::string(name);
  }
  return fmt::format("signal {}", signal);
}

std::string death_by(int signal) { return "died of " + signal_name(signal); }

std::string exit_text(int status) {
  return WIFSIGNALED(status) ? death_by(WTERMSIG(status))
                             : fmt::format("exited with code {}", WEXITSTATUS(status));
}

}  // namespace seedbed::nodes
