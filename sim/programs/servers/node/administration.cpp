// Runs the scenario's actions beside a server, and damages its files.
#include <fmt/format.h>

#include "sim/programs/servers/node/server.h"

namespace seedbed::servers {

void Server::on(Context& ctx, const RunAction& m) {
  constexpr std::size_t kMostAtOnce = 16;
  ActionRecord& record = server_journal(ctx).tests.actions[m.name];
  if (!is_running()) return;
  if (actions_.size() == kMostAtOnce) {
    return remark(ctx, fmt::format("the action {} is skipped; {} others have not ended", m.name,
                                   kMostAtOnce));
  }
  const Launch how = present_launch(ctx);
  for (const auto& [name, command] : parameters_.actions.entries()) {
    if (name != m.name) continue;
    tracer::JobOptions job = job_of(how, split_command(command));
    job.number = ++last_job_;
    job.seed = ctx.rng().next();
    actions_[job.number] = {name};
    ++record.started;
    remark(ctx, fmt::format("the action {} begins", name));
    return start_job(ctx, job);
  }
}

void Server::on_action(Context& ctx, const tracer::JobReport& report) {
  PendingAction& action = actions_.at(report.number);
  for (const std::string& line : action.output.add(report)) {
    remark(ctx, fmt::format("{}: {}", action.name, line));
  }
  if (!report.status) return;
  const std::string how = nodes::exit_text(*report.status);
  remark(ctx, fmt::format("the action {} {}", action.name, how));
  ActionRecord& record = server_journal(ctx).tests.actions[action.name];
  record.has_succeeded |= report.status == 0;
  const std::vector<std::string> output = action.output.excerpt();
  record.last_end = how + (output.empty() ? "" : ": " + nodes::printable(output.back()));
  actions_.erase(report.number);
}

std::vector<std::string> Server::find_files(const World& world, NodeId self,
                                            const std::string& pattern) const {
  const tracer::RealNode* const machine = ProgramNode::find(world, self);
  return machine == nullptr ? std::vector<std::string>{} : machine->find_files(pattern);
}

void Server::on(Context& ctx, const DamageFile& m) {
  remark(ctx, m.bytes > 0 ? fmt::format("cutting {} bytes from {}", m.bytes, m.path)
                          : fmt::format("flipping {} bits in {}", m.bits, m.path));
  ProgramNode(ctx)->damage_file(m.path, {m.bytes, m.bits, m.seed});
}

}  // namespace seedbed::servers
