// The part of the test commands in a search for races. They start further drivers on demand. With
// the workload `http`, the rounds give way to jobs that send and judge the pairs of an interleaver.
#include <fmt/format.h>

#include "sim/programs/servers/node/command_runner.h"
#include "sim/programs/servers/traffic/round_report.h"

namespace seedbed::servers {

namespace {

bool is_serializable(const TestSuite& suite, const RequestPair& pair) {
  return suite.round.at(pair.first).is_serializable && suite.round.at(pair.second).is_serializable;
}

}  // namespace

void CommandRunner::on(Context& ctx, const races::StartDriver&) {
  constexpr std::ptrdiff_t kMostExtraDrivers = 3;
  const std::vector<const Command*> drivers = commands_of(Kind::kParallelDriver);
  const auto is_extra = [](const auto& entry) { return !entry.second.loop; };
  if (phase_ != Phase::kFaults || drivers.empty() || !config_->listed.empty() ||
      config_->operations || !queued_.empty() || !may_start(*drivers[0]) ||
      std::ranges::count_if(running_, is_extra) >= kMostExtraDrivers)
    return;
  const std::uint64_t bits = ctx.draw("extra driver", static_cast<std::uint64_t>(last_job_));
  queued_.push_back({drivers[bits % drivers.size()]});
  on(ctx, NextCommand{});
}

void CommandRunner::on(Context& ctx, const races::SendPairs&) {
  races::RaceRecord& record = server_journal(ctx).races;
  for (const RequestPair& pair : std::exchange(pairs_, {}))
    record.is_cut_short |= is_serializable(*config_->suite, pair);
  ctx.after({}, NextCommand{});
  if (!record.interleaver) {
    if (pair_job_) pair_job_->is_cut_short = true;
    return;
  }
  const auto& [first, second] = record.interleaver->plan().sides;
  if (!first.is_request() || !second.is_request()) return;
  for (std::uint64_t i = 0; i < record.orders_left; ++i) {
    std::ranges::copy(pairs_of_requests(*config_->suite, first.route, second.route),
                      std::back_inserter(pairs_));
  }
  record.sends_pairs = !pairs_.empty();
  if (record.sends_pairs) record.interleaver->await_announced_pairs();
}

/// Other rounds would change what the job reads back, so it waits for their end.
void CommandRunner::advance_pairs(Context& ctx) {
  races::RaceRecord& record = server_journal(ctx).races;
  if (pair_job_ && pair_job_->is_cut_short) kill_job(ctx, pair_job_->number);
  record.sends_pairs = pair_job_ || !pairs_.empty();
  const auto is_round = [](const auto& entry) { return entry.second.command->is_round(); };
  if (pair_job_ || pairs_.empty() || phase_ < Phase::kFaults ||
      std::ranges::any_of(running_, is_round))
    return;
  const RequestPair pair = pairs_.front();
  pairs_.pop_front();
  std::vector<std::string> words = std::ranges::find_if(*template_, &Command::is_round)->words;
  words.at(1) = "pair";
  words.insert(words.begin() + 2, {std::to_string(pair.first), std::to_string(pair.second),
                                   std::string(1, static_cast<char>(pair.identifiers)),
                                   in_milliseconds(record.interleaver.value().plan().within)});
  tracer::JobOptions job = job_of(launch_, words);
  job.number = ++last_job_;
  job.seed = ctx.draw("pair", static_cast<std::uint64_t>(job.number));
  pair_job_ = PairJob{job.number, pair, record.interleavings.size()};
  if (pair.identifiers == PairIdentifiers::kShared)
    record.misuses.push_back({ctx.true_now(), Time::never()});
  start_job(ctx, job);
}

void CommandRunner::on_pair_job(Context& ctx, const tracer::JobReport& report) {
  races::RaceRecord& record = server_journal(ctx).races;
  PairJob& job = pair_job_.value();
  for (std::string& line : job.output.add(report, &server_journal(ctx).observations.secrets)) {
    if (!JobOutput::is_report(line)) job.last_line = nodes::printable(line, kLongestLogLine);
    else if (record.interleaver) record.interleaver->expect_pair();
  }
  if (!report.status) return;
  if (job.pair.identifiers == PairIdentifiers::kShared) record.misuses.back().max = ctx.true_now();
  const auto& round = config_->suite->round;
  const auto &first = round[job.pair.first], &second = round[job.pair.second];
  const bool is_promised = is_serializable(*config_->suite, job.pair);
  const bool has_struck = record.interleavings.size() > job.earlier_interleavings;
  const int code = WIFEXITED(*report.status) ? WEXITSTATUS(*report.status) : -1;
  if (has_struck && code == 1) {
    record.anomalies.push_back({first.route, second.route, job.last_line, is_promised,
                                record.interleavings.size() - 1, ctx.true_now()});
    if (is_promised) pairs_.clear();
  } else if (is_promised && job.is_cut_short) {
    record.is_cut_short = true;
  } else if (is_promised && record.interleaver && record.interleaver->misses_orders()) {
    record.why_unjudged =
        "no call of gRPC could overtake the held one; give its server a second "
        "worker, or set a longer `within`";
  } else if (is_promised && code == 0) {
    record.has_judged_promise |= has_struck;
  } else if (is_promised) {
    record.why_unjudged = fmt::format("the orders of {} and {} could not be compared: {}",
                                      first.route, second.route, job.last_line);
  }
  pair_job_.reset();
  ctx.after({}, NextCommand{});
}

}  // namespace seedbed::servers
