// Runs the commands that print a member's view, or add or remove another member.
#include <fmt/format.h>

#include <sstream>

#include "sim/base/hash.h"
#include "sim/programs/servers/node/server.h"

namespace seedbed::servers {

namespace {

constexpr std::size_t kLargestView = 1 << 20;

/// Two views have the same facts only if they have the same lines, and each equally often.
verdict::MemberReading::Facts facts_of_view(const std::string& view) {
  constexpr std::size_t kLongestQuote = 300;
  std::map<std::string, std::size_t> counts;
  std::istringstream lines(view);
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty()) ++counts[line];
  }
  verdict::MemberReading::Facts facts;
  for (const auto& [line, count] : counts) {
    const std::string quote = nodes::printable(line, kLongestQuote);
    const std::string subject =
        quote == line
            ? fmt::format("the line `{}`", line)
            : fmt::format("the line `{}...` with the hash {:016x}", quote, hash_text(line));
    facts[subject] = count == 1 ? "present" : fmt::format("present {} times", count);
  }
  return facts;
}

}  // namespace

Launch Server::present_launch(Context& ctx, std::uint64_t seed) const {
  const ServerJournal& journal = server_journal(ctx);
  Launch how = launch_of(parameters_, cluster_, ctx.self(), seed, journal.of(ctx.self()).upgrades);
  if (!parameters_.changes_members()) return how;
  const bool is_added = journal.cluster.added.contains(ctx.self());
  std::string members;
  for (NodeId n{1}; n.value <= cluster_.servers; ++n.value) {
    if (ctx.has_joined(n) || n == ctx.self())
      members += (members.empty() ? "" : " ") + cluster_.name_of(n);
  }
  how.program.environment.push_back("MEMBERS=" + members);
  if (is_added) how.program.environment.emplace_back("ADDED=1");
  return how;
}

void Server::on(Context& ctx, const RunClusterCommand& m) {
  using Kind = RunClusterCommand::Kind;
  if (!is_running()) {
    server_journal(ctx).cluster.answers[m.ticket].error = "the server was not running";
    return;
  }
  const CommandLine command = m.kind == Kind::kView  ? parameters_.view
                              : m.kind == Kind::kAdd ? parameters_.add_member
                                                     : parameters_.remove_member;
  SEEDBED_ASSERT(bool(command), "only a declared command is requested");
  tracer::JobOptions job = job_of(present_launch(ctx), command.words());
  if (m.kind != Kind::kView) {
    job.environment.push_back("MEMBER=" + cluster_.name_of(m.member));
    job.environment.push_back("MEMBER_ADDRESS=" + tracer::ip_text(cluster_.ip_of(m.member)));
    remark(ctx, fmt::format("{} {}", m.kind == Kind::kAdd ? "adding" : "removing",
                            cluster_.name_of(m.member)));
  }
  job.number = ++last_job_;
  job.seed = ctx.rng().next();
  commands_[job.number] = {m};
  ctx.after(RunClusterCommand::kTimeout, ClusterCommandDue{job.number});
  start_job(ctx, job);
}

void Server::on(Context& ctx, const ClusterCommandDue& m) {
  const auto pending = commands_.find(m.job);
  if (pending == commands_.end() || !is_running()) return;
  pending->second.has_timed_out = true;
  kill_job(ctx, m.job);
}

void Server::on_cluster_command(Context& ctx, const tracer::JobReport& report) {
  PendingCommand& pending = commands_.at(report.number);
  const bool is_view = pending.command.kind == RunClusterCommand::Kind::kView;
  for (const std::string& line : pending.output.add(report)) {
    if (!is_view) remark(ctx, line);
  }
  if (is_view && pending.view.size() <= kLargestView) pending.view += report.output;
  if (!report.status) return;
  MemberAnswer& answer = server_journal(ctx).cluster.answers[pending.command.ticket];
  answer.at = ctx.true_now();
  const std::vector<std::string> output = pending.output.excerpt();
  if (pending.view.size() > kLargestView) {
    answer.error = "the command printed more than the limit of 1 MiB";
  } else if (report.status == 0 && !(is_view && output.empty())) {
    answer.facts = facts_of_view(pending.view);
  } else {
    answer.error = fmt::format(
        "the command {}{}", pending.has_timed_out ? "timed out" : nodes::exit_text(*report.status),
        output.empty() ? ", and printed nothing" : ": " + nodes::printable(output.back(), 300));
    remark(ctx, answer.error);
  }
  commands_.erase(report.number);
}

/// Many servers exit when they learn of their removal, or until the others know of them. A command
/// by which a server leaves cannot be repeated after its exit, so the code of that exit decides.
void Server::exit_outside_cluster(Context& ctx, int status) const {
  remark(ctx, fmt::format("the server {}, and is no member", nodes::exit_text(status)));
  ClusterRecord& record = server_journal(ctx).cluster;
  for (MemberChange& change : record.changes) {
    if (change.member != ctx.self() || !change.is_in_progress()) continue;
    if (!change.adds && record.remove_on != CommandHost::kMember) continue;
    if (change.adds || status != 0 || change.attempts == 0)
      ctx.after(parameters_.restart, Relaunch{});
    else change.has_succeeded = true, change.ended_at = ctx.true_now();
  }
}

}  // namespace seedbed::servers
