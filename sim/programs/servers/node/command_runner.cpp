#include "sim/programs/servers/node/command_runner.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include <algorithm>
#include <sstream>
#include <string>
#include <utility>

#include "sim/programs/servers/traffic/round_report.h"

namespace seedbed::servers {

namespace {

template <class Items>
const auto& drawn_from(const Items& items, std::uint64_t bits) {
  return items[Rng(bits).below(items.size())];
}

/// The last line of the output tells a failed check from a broken script, such as one that misses a
/// file because `shrink` has removed the drivers. Values would make each failure unique.
std::string signature_of(const std::vector<std::string>& output) {
  constexpr int kWords = 3;
  std::istringstream line(output.empty() ? "" : output.back());
  std::string signature, word;
  for (int i = 0; i < kWords && line >> word; ++i) {
    if (word.find_first_of("0123456789") == word.npos) signature += " " + word;
  }
  return signature;
}

}  // namespace

void CommandRunner::deploy(const Deployment& deployment) {
  Host::deploy(deployment);
  config_ = std::make_shared<const WorkloadConfig>(*deployment.workload);
}

void CommandRunner::start(Context& ctx, const Recovered&) {
  if (!image_error_.empty()) throw CannotRun(image_error_);
  const TestSuite& suite = *config_->suite;
  template_ = &drawn_from(suite.templates, ctx.draw("template", 0));
  for (const ListedOperation& listed : config_->listed) {
    planned_.push_back({.command = suite.find(listed.value), .planned_at = listed.at});
  }
  std::ranges::stable_sort(planned_, {}, &Invocation::planned_at);
  for (const TestTemplate& commands : suite.templates) {
    const auto is_first_listed = [&](const Command& c) { return &c == planned_.front().command; };
    if (!planned_.empty() && std::ranges::any_of(commands, is_first_listed)) template_ = &commands;
  }
  TestRecord& tests = server_journal(ctx).tests;
  for (const Command& command : *template_) {
    tests.commands[command.name];
    tests.has_finished_a_driver |= command.is_driver() && may_never_end(command);
  }
  ctx.history().start(ctx.self());
  launch_ = launch_of_commands(parameters_, cluster_, ctx.self(), ctx.rng().next(), suite.folder);
  launch(ctx, launch_);
}

std::vector<const TestCommand*> CommandRunner::commands_of(Kind kind) const {
  std::vector<const Command*> found;
  for (const Command& command : *template_) {
    if (command.kind == kind) found.push_back(&command);
  }
  return found;
}

bool CommandRunner::may_never_end(const Command& command) const {
  return parameters_.waives("completed " + command.name);
}

// --- The phases

void CommandRunner::on(Context& ctx, const NextCommand&) {
  const Time now = ctx.true_now();
  std::vector<int> overdue;
  for (const auto& [job, invocation] : running_) {
    if (invocation.deadline <= now) overdue.push_back(job);
  }
  for (const int job : overdue) cancel(ctx, job);
  advance(ctx);
  ctx.cancel(timer_);
  const Time next = next_step_at();
  if (next != Time::never()) timer_ = ctx.after(std::max(next - now, 1_ns), NextCommand{});
}

void CommandRunner::on(Context& ctx, const BeginPhase& m) {
  phase_ = m.phase;
  // At that very time, the run decides whether the drivers go on.
  stops_at_ = m.drivers_stop + 1_ns;
  if (std::vector<const Command*> first = commands_of(Kind::kFirst);
      phase_ == Phase::kSetUp && !first.empty()) {
    // The user's command may prepare what the workload's own one needs.
    if (first.size() > 1 && first[0]->is_built_in)
      queued_.push_back({first[0]}), first.erase(first.begin());
    invoke(ctx, {drawn_from(first, ctx.draw("first", 0))});
  }
  if (phase_ == Phase::kFaults) begin_driving(ctx);
  if (phase_ == Phase::kAudit) begin_checking(ctx);
  on(ctx, NextCommand{});
}

void CommandRunner::advance(Context& ctx) {
  if (phase_ == Phase::kFaults && ctx.true_now() >= stops_at_) {
    phase_ = Phase::kRecover;
    stop_own_commands(ctx);
  }
  if (phase_ == Phase::kFaults) enqueue_due_commands(ctx);
  advance_pairs(ctx);
  // A command can end in the turn in which it starts, and the run must learn of a failure first.
  if (!queued_.empty() && may_start(*queued_.front().command) &&
      server_journal(ctx).tests.failures.empty()) {
    Invocation next = std::move(queued_.front());
    queued_.pop_front();
    invoke(ctx, std::move(next));
    ctx.after({}, NextCommand{});
  } else if (running_.empty() && queued_.empty()) {
    server_journal(ctx).tests.finished = phase_;
  }
}

/// A singleton is the only driver of its run.
void CommandRunner::begin_driving(Context& ctx) {
  SEEDBED_ASSERT(running_.empty(), "the commands of the previous phase have ended");
  // The loops count on after an audit, so that they do not repeat their draws.
  std::uint64_t count = 0;
  for (const Loop& loop : std::exchange(loops_, {})) count = std::max(count, loop.count);
  has_killed_ = is_extended_ = has_begun_audit_ = false;
  if (!config_->listed.empty()) return;
  std::vector<const Command*> drivers = commands_of(Kind::kParallelDriver);
  for (const Command* serial : commands_of(Kind::kSerialDriver)) drivers.push_back(serial);
  const std::vector<const Command*> singletons = commands_of(Kind::kSingletonDriver);
  if (!singletons.empty() && (drivers.empty() || ctx.draw("singleton", 0) % 2 == 0)) {
    queued_.push_back({drawn_from(singletons, ctx.draw("singleton", 1))});
  } else if (!drivers.empty()) {
    loops_.assign(config_->concurrency, {drivers, {}});
  }
  if (std::vector<const Command*> anytime = commands_of(Kind::kAnytime); !anytime.empty()) {
    loops_.push_back({std::move(anytime), {}});
  }
  for (std::size_t i = 0; i < loops_.size(); ++i) {
    loops_[i].count = count;
    loops_[i].due = ctx.true_now() + (i == 0 ? Duration{} : pause(ctx, i) / 2);
  }
}

void CommandRunner::enqueue_due_commands(Context& ctx) {
  const auto enqueue = [&](Invocation invocation) {
    if (invocation.command->is_driver()) queued_.push_back(std::move(invocation));
    else invoke(ctx, std::move(invocation));
  };
  for (; !planned_.empty() && planned_.front().planned_at <= ctx.true_now(); planned_.pop_front()) {
    enqueue(planned_.front());
  }
  for (std::size_t i = 0; i < loops_.size(); ++i) {
    Loop& loop = loops_[i];
    if (loop.due > ctx.true_now()) continue;
    loop.due = Time::never();
    if (config_->operations && drawn_++ >= *config_->operations) continue;
    enqueue({drawn_from(loop.commands, ctx.draw("command", hash_of(i, ++loop.count))), i});
  }
}

bool CommandRunner::may_start(const Command& command) const {
  if (command.is_driver() && (pair_job_ || !pairs_.empty())) return false;
  return std::ranges::all_of(running_, [&](const auto& entry) {
    const Kind other = entry.second.command->kind;
    return other == Kind::kAnytime ||
           (other == Kind::kParallelDriver && command.kind == Kind::kParallelDriver);
  });
}

/// An `eventually_` command kills the others. They may finish if a `finally_` command requires
/// that, or if the run would otherwise have no finished driver. A round ends by itself.
void CommandRunner::stop_own_commands(Context& ctx) {
  queued_.clear();
  if (commands_of(Kind::kEventually).empty() || !commands_of(Kind::kFinally).empty()) return;
  if (!server_journal(ctx).tests.has_finished_a_driver) return;
  std::vector<int> jobs;
  for (const auto& [job, invocation] : running_) {
    if (!invocation.command->is_round()) jobs.push_back(job);
  }
  for (const int job : jobs) cancel(ctx, job);
}

void CommandRunner::begin_checking(Context& ctx) {
  TestRecord& tests = server_journal(ctx).tests;
  for (const Command* command : commands_of(Kind::kEventually)) queued_.push_back({command});
  const bool has_other_check = !queued_.empty();
  for (const Command* command : commands_of(Kind::kFinally)) {
    if (!has_killed_) {
      queued_.push_back({command});
      continue;
    }
    std::string& why = tests.commands[command->name].why_not_run;
    why = "another command was killed after `workload.timeout`";
    if (!has_other_check) {
      tests.missing_final_check = fmt::format("{} did not run, because {}", command->name, why);
    }
  }
  if (tests.only_final_command.empty()) return;
  std::erase_if(queued_, [&](const Invocation& i) {
    return !i.command->is_built_in && i.command->name != tests.only_final_command;
  });
}

Time CommandRunner::next_step_at() const {
  Time next = Time::never();
  for (const auto& [job, invocation] : running_) next = std::min(next, invocation.deadline);
  if (phase_ != Phase::kFaults) return next;
  for (const Loop& loop : loops_) next = std::min(next, loop.due);
  return std::min({next, stops_at_, planned_.empty() ? next : planned_.front().planned_at});
}

/// A command takes no time unless it waits, so a loop needs some pause.
Duration CommandRunner::pause(Context& ctx, std::size_t loop) const {
  Rng rng(ctx.draw("pause", hash_of(loop, loops_[loop].count)));
  return std::max(rng.between({{}, config_->think * 2 * slowdown_}), 1_ms);
}

// --- Invocations

void CommandRunner::invoke(Context& ctx, Invocation invocation) {
  const Command& command = *invocation.command;
  const Time now = ctx.true_now();
  auto words = command.is_round() ? words_of_round(ctx, invocation) : command.words;
  if (command.is_read_back() && server_journal(ctx).episodes.is_brief) words.at(1) += "-recent";
  tracer::JobOptions job = job_of(launch_, words);
  job.number = ++last_job_;
  // An invocation keeps its random bytes when a scenario lists it, and when others are removed.
  Time identity = command.runs_under_faults() ? now : Time{};
  if (invocation.planned_at != Time::never()) identity = invocation.planned_at;
  const std::uint64_t twins = phase_ == Phase::kAudit ? 0 : starts_at_[identity]++;
  job.seed = ctx.draw(command.name, hash_of(static_cast<std::uint64_t>(identity.count()), twins));
  if (config_->only_command && config_->suite->service.empty() && !parameters_.workdir)
    job.directory = "/project";
  const std::string_view function = command.runs_under_faults()
                                        ? kRunFunction
                                        : kCommandPrefixes[static_cast<std::size_t>(command.kind)];
  invocation.operation = ctx.history().invoke(now, ctx.self(), function, history_value(command));
  invocation.deadline = now + config_->suite->timeout;
  TestRecord& tests = server_journal(ctx).tests;
  ++tests.commands[command.name].started;
  invocation.attempt.ended_at = now;
  const bool is_own_final = phase_ == Phase::kAudit && !command.is_built_in;
  const bool is_later = std::exchange(has_begun_audit_, is_own_final);
  tests.later_final_command = is_later && is_own_final ? command.name : "";
  remark(ctx, fmt::format("starting {} #{}", command.name, job.number));
  running_.emplace(job.number, std::move(invocation));
  if (words == command.words) job.parent = template_for(ctx, command, job);
  start_job(ctx, job);
}

void CommandRunner::cancel(Context& ctx, int job) {
  const auto found = running_.find(job);
  if (found == running_.end()) return;
  has_killed_ = found->second.is_killed = true;
  kill_job(ctx, job);
}

void CommandRunner::on_job(Context& ctx, const tracer::JobReport& report) {
  if (report.number <= kFirstTemplate) return on_template(report);
  if (pair_job_ && report.number == pair_job_->number) return on_pair_job(ctx, report);
  Invocation& invocation = running_.at(report.number);
  const std::string label = fmt::format("{} #{}", invocation.command->name, report.number);
  for (const std::string& line :
       invocation.output.add(report, &server_journal(ctx).observations.secrets)) {
    if ((invocation.command->is_built_in && on_report(ctx, invocation, line)) ||
        is_sdk_banner(line))
      continue;
    ctx.after({}, programs::Said{label + ": " + nodes::printable(line, kLongestLogLine)});
  }
  if (invocation.output.is_endless() && invocation.deadline > ctx.true_now()) {
    invocation.deadline = ctx.true_now();
    ctx.after({}, NextCommand{});
  }
  if (!report.status) return;
  const std::string how = invocation.is_killed ? "was killed" : nodes::exit_text(*report.status);
  remark(ctx, label + " " + how);
  on_end(ctx, running_.extract(report.number).mapped(), *report.status);
  ctx.after({}, NextCommand{});
}

void CommandRunner::on_end(Context& ctx, const Invocation& invocation, int status) {
  const Command& command = *invocation.command;
  const Time now = ctx.true_now();
  TestRecord& tests = server_journal(ctx).tests;
  tests.last_command_end = now;
  if (invocation.loop) loops_[*invocation.loop].due = now + pause(ctx, *invocation.loop);
  const Completion completion = invocation.is_killed ? Completion::kInfo
                                : status == 0        ? Completion::kOk
                                                     : Completion::kFail;
  const bool has_outcome = command.is_round() && completion == Completion::kOk;
  ctx.history().complete(now, invocation.operation,
                         has_outcome ? end_round(ctx, invocation) : completion,
                         history_value(command));
  const bool may_hang =
      invocation.is_killed && command.runs_under_faults() && !invocation.output.is_endless();
  const Duration lifetime = now - (invocation.deadline - config_->suite->timeout);
  const Duration load = now - server_journal(ctx).phases.faults_began_at;
  tests.commands[command.name].has_hung |=
      may_hang && (now >= invocation.deadline || lifetime * 2 >= load);
  if (may_hang && now < invocation.deadline) return;  // An `eventually_` command has killed it.
  if (may_hang && may_never_end(command)) return;
  if (!may_hang) {
    ++tests.commands[command.name].finished;
    const bool has_drivers = std::ranges::any_of(*template_, &Command::is_driver);
    tests.has_finished_a_driver |= has_drivers ? command.is_driver() : command.runs_under_faults();
  }
  tests.has_passed_final_check |= completion == Completion::kOk && phase_ == Phase::kAudit;
  if (completion == Completion::kOk) return;
  std::string how = nodes::exit_text(status);
  if (invocation.is_killed) {
    how = invocation.output.is_endless()
              ? fmt::format("printed more than {} MiB", JobOutput::kMostBytes >> 20)
              : fmt::format("did not end within `workload.timeout` ({})",
                            to_text(config_->suite->timeout));
  }
  std::vector<std::string> output = invocation.output.excerpt();
  std::erase_if(output, is_sdk_banner);
  const int own_code =
      command.is_built_in && WIFEXITED(status) && !output.empty() ? WEXITSTATUS(status) : 0;
  if (own_code == kMissingLibraryExitCode) throw os::NotSimulated(output.back());
  if (own_code == kUndecidedExitCode) {
    tests.commands[command.name].why_undecided = output.back();
    return;
  }
  tests.failures.push_back(
      {command.name,
       fmt::format("the command {}{}{}", how, own_gaps(ctx), quoted_log(output)),
       invocation.is_killed ? "it does not end" : how + signature_of(output),
       ctx.self(),
       {},
       tests.later_final_command});
  if (may_hang) tests.failures.back().hangs_since = invocation.deadline - config_->suite->timeout;
}

}  // namespace seedbed::servers
