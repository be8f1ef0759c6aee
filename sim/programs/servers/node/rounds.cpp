// Makes each round of the workload `http` an operation, with its true outcome and server. So is
// each request of `verify` in an audit.
#include <fmt/format.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "sim/programs/servers/node/command_runner.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/programs/servers/traffic/round_report.h"

namespace seedbed::servers {

std::vector<std::string> CommandRunner::words_of_round(Context& ctx, Invocation& round) const {
  ServerJournal& journal = server_journal(ctx);
  std::vector<std::string> words = round.command->words;
  if (journal.phases.phase > Phase::kFaults) return words;
  for (traffic::RequestFault& fault : journal.own_traffic().faults) {
    if (!fault.is_of_client() || fault.left == 0) continue;
    std::string copies;
    const char digit = fault.kind == traffic::RequestFault::Kind::kRepeatRequest ? '2' : '0';
    for (const TestSuite::Request& request : config_->suite->round)
      copies += has_route(request, fault.pattern) ? digit : '1';
    --fault.left;
    round.fault = fault.record;
    fault.struck_at = ctx.true_now();
    const Duration repeats = fault.delay * std::ranges::count(copies, '2');
    journal.request_struck_at = std::max(journal.request_struck_at, fault.struck_at + repeats);
    words.at(1) = "repeat";
    words.insert(words.begin() + 2, {copies, in_milliseconds(fault.delay)});
    break;
  }
  return words;
}

bool CommandRunner::on_report(Context& ctx, Invocation& invocation, const std::string& line) const {
  if (!JobOutput::is_report(line)) return false;
  const std::string text = line.substr(1);
  if (line.starts_with(kAttemptMark)) {
    on_attempt(ctx, invocation, line);
  } else if (line.starts_with(kGuessMark)) {
    server_journal(ctx).tests.guesses.insert(text);
  } else if (!invocation.read) {
    invocation.read = ctx.history().invoke(ctx.true_now(), ctx.self(), kVerifyFunction,
                                           fmt::format("{:?}", text));
  } else {
    const OperationId read = *std::exchange(invocation.read, std::nullopt);
    unsigned status = 0;
    std::uint32_t address = 0;
    std::istringstream(text) >> status >> address;
    if (const std::optional<Address> peer = cluster_.find(address))
      ctx.history().note_request(read, peer->node);
    ctx.history().complete(ctx.true_now(), read,
                           status == 0 || status >= 500 ? Completion::kFail : Completion::kOk,
                           status == 0 ? "" : std::to_string(status));
  }
  return true;
}

void CommandRunner::on_attempt(Context& ctx, Invocation& round, const std::string& line) const {
  traffic::Attempt& attempt = round.attempt;
  std::uint32_t address = 0;
  std::istringstream fields(line.substr(kAttemptMark.size()));
  fields >> attempt.request >> address >> attempt.status >> attempt.is_accepted;
  SEEDBED_ASSERT(fields && attempt.request < config_->suite->round.size(), "malformed attempt");
  const std::optional<Address> peer = cluster_.find(address);
  attempt.server = peer && peer->node.value <= cluster_.servers ? peer->node : kNobody;
  attempt.round = round.operation;
  attempt.began_at = std::exchange(attempt.ended_at, ctx.true_now());
  traffic::Traffic& traffic = server_journal(ctx).own_traffic();
  traffic.attempts.push_back(attempt);
  // A round may end before the request that it is to repeat.
  for (traffic::RequestFault& fault : traffic.faults) {
    fault.strikes += fault.record == round.fault && attempt.status > kNotConnected &&
                     has_route(config_->suite->round[attempt.request], fault.pattern);
  }
}

/// A round ends at its first request that is not accepted.
Completion CommandRunner::end_round(Context& ctx, const Invocation& round) const {
  const traffic::Attempt& last = round.attempt;
  if (last.server) ctx.history().note_request(round.operation, last.server);
  if (last.is_accepted) return Completion::kOk;
  if (last.status == kNoResponse) return Completion::kInfo;
  ctx.history().note_refusal(round.operation);
  const bool is_definite = last.status == kNotConnected || last.status / 100 == 4;
  return is_definite && last.request == 0 ? Completion::kFail : Completion::kInfo;
}

void CommandRunner::on(Context& ctx, const detail::Extend& m) {
  if (phase_ != Phase::kFaults) return;  // A later BeginPhase has the new time.
  stops_at_ = stops_at_ + m.by;
  if (m.moves_faults) return on(ctx, NextCommand{});
  if (m.reduces_load) slowdown_ = 10;
  const auto round = std::ranges::find_if(*template_, &Command::is_round);
  if (round != template_->end() && !std::exchange(is_extended_, true)) {
    stop_own_commands(ctx);
    loops_.assign(config_->concurrency, {{&*round}, {}});
    for (std::size_t i = 0; i < loops_.size(); ++i) loops_[i].due = ctx.true_now() + pause(ctx, i);
    // A loop whose round is in flight waits for it, so no more than `clients` run at once.
    for (auto& [job, invocation] : running_) {
      if (!invocation.command->is_round()) invocation.loop.reset();
      if (invocation.loop) loops_.at(*invocation.loop).due = Time::never();
    }
  }
  on(ctx, NextCommand{});
}

}  // namespace seedbed::servers
