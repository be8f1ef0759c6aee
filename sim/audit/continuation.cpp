#include "sim/audit/continuation.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "sim/audit/auditor.h"
#include "sim/audit/final_checks.h"
#include "sim/audit/overload.h"
#include "sim/base/text.h"
#include "sim/run/evaluation/evidence.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/figures/measured.h"
#include "sim/run/measures.h"
#include "sim/verdict/next_step.h"

namespace seedbed::detail {

namespace {

/// A system that oscillates may be right most of the time, so an invariant must keep holding. The
/// interval is odd, so that the samples do not fall into step with a timer.
constexpr std::size_t kSamplesInARow = 200;
constexpr Duration kSampleInterval = 12'361_us;

/// A protocol's recovery time assumes that its hardware keeps up, so the copy gets all of that
/// time. Before it counts, the servers may work off the clients' requests at the clients' pace.
Time deadline_of_copy(const Run& run) {
  const Scenario& scenario = run.scenario();
  const Time deadline = liveness_deadline(run);
  if (deadline == Time::never() || scenario.promise.recovery_time) return deadline;
  const Duration backlog = scenario.workload ? scenario.clients_stop() - Time{} : Duration{};
  return std::max(deadline, run.world().now() + backlog + recovery_time(run).value());
}

/// Invariants skip the servers that are down, but a server that stops has not recovered.
bool has_lost_subject(const std::vector<Report::Finding>& findings, std::string_view invariant,
                      const World& then, const World& now) {
  const auto has_stopped = [&](NodeId n) {
    return n && n.value <= then.servers() && then.is_up(n) && !now.is_up(n);
  };
  return std::ranges::any_of(findings, [&](const Report::Finding& finding) {
    return finding.invariant == invariant && std::ranges::any_of(finding.nodes, has_stopped);
  });
}

/// A system that sheds load has spells of failures. Such a spell breaks no promise if the service
/// had recovered in time, and if the spell ends by itself.
bool is_in_a_spell(const verdict::Case& c) {
  const auto never_recovered = [&](const verdict::Duty& duty) {
    const auto shows_it = [&](const Operation* op) {
      return op->function == duty.function && metrics::succeeded(*op);
    };
    return is_in_breach(c, duty) && std::ranges::none_of(c.late, shows_it);
  };
  return c.promise.sheds_load && !collapse(c) && std::ranges::none_of(c.duties, never_recovered);
}

}  // namespace

/// A run that was cut off within its fault phase has no end of its faults to wait from, and after a
/// violation the servers need not behave as their protocol says.
bool Continuation::is_possible(const Run& run) {
  const Scenario& scenario = run.scenario();
  return !scenario.protocol->real_programs && !scenario.schedule && run.violations().empty() &&
         run.world().now() >= Time{} + scenario.duration;
}

Continuation::Continuation(const Run& run, Conditions conditions)
    : original_(run),
      copy_(run),
      conditions_(conditions),
      began_(run.world().now()),
      patience_(longest_drain(run) + recovery_time(run).value_or(Duration{}) +
                std::max(end_of_faults(run) - began_, Duration{})),
      last_event_(run.world().events() * 4 + 1'000'000) {
  Auditor::of(copy_).suspend();
  copy_.drop_adversary();
  copy_.drop_properties();
  copy_.monitors().remove<Measures>();
  if (!copy_.world().calm_since()) copy_.world().calm_down();
  if (conditions == Conditions::kPerfect) copy_.world().lift_capacity_limits();
}

bool Continuation::advance(Time deadline) {
  Time until = now() + std::max(250_ms, (now() - began_) / 4);
  if (now() < deadline) until = std::min(until, deadline);
  copy_.wake_at(until);
  return copy_.world().events() < last_event_ && original_.advance_other(copy_, until);
}

Diagnosis Continuation::await_service(const verdict::Case& failed) {
  constexpr std::int64_t kLongestWait = 10;  // A low load may take that much longer to show it.
  Extension next = copy_.extension();
  next.calm += patience_ * (kLongestWait * 2);
  next.reliable_at = next.reliable_at.value_or(began_);
  if (conditions_ == Conditions::kPerfect) next.unloaded_at = next.unloaded_at.value_or(began_);
  Auditor::of(copy_).extend_clients(copy_, next);
  while (now() < began_ + patience_ * kLongestWait && advance()) {
    const std::vector<Operation> operations = workload_operations(copy_);
    verdict::Evidence evidence = evidence_of(copy_, operations);
    const verdict::Case c(failed.promise, evidence);
    if (const auto usual = failed.evidence.undisturbed_successes)
      evidence.undisturbed_successes = *usual * c.late.size() / failed.late.size();
    if (const auto since = serves_again(c, began_)) return {Liveness::kSlow, *since};
    // At a low load, a rare kind of operation may not yet have had another attempt.
    const bool still_fails = std::ranges::any_of(
        c.since(now() - patience_ / 2),
        [&](const auto* op) { return op->failed_over || !has_worked(c.promise, *op); });
    if (has_waited() && still_fails && c.since(began_).size() >= verdict::kMany)
      return {Liveness::kStuck, now()};
    next = copy_.extension();
    std::ranges::copy(servers_to_try(c), std::back_inserter(next.tried));
    if (next.tried != copy_.extension().tried) Auditor::of(copy_).extend_clients(copy_, next);
  }
  return {};
}

Extension Continuation::diagnose(const Run& run, const verdict::Promise& promise,
                                 verdict::Evidence evidence) {
  constexpr int kMostSecondChances = 3;
  Extension next = run.extension();
  const verdict::Case c(promise, evidence);
  if (!is_possible(run) || no_recovery_promised(c) || evidence.faults.loss_is_unstated) return next;
  if (promise.sheds_load && collapse(c))
    evidence.undisturbed_successes = undisturbed_successes(run, c.due);
  if (no_fault_to_blame(c) || !failure_to_recover(c)) return next;
  if (const auto since = serves_again(c, c.due)) {
    // An outage may end a little later than the audit has guessed, but it must not come back.
    const auto is_relapse = [&](const Operation* op) {
      return op->invoked_at < *since - promise.timeout && verdict::is_answered(*op);
    };
    if (!promise.declares_recovery_time &&
        std::ranges::none_of(c.since(evidence.faults.end), is_relapse))
      next.examined_from = *since;
    return next;
  }

  next.recovery = Continuation(run, Conditions::kPerfect).await_service(c);
  if (next.recovery.liveness != Liveness::kSlow) return next;
  Continuation unchanged(run, Conditions::kUnchanged);
  next.recovery = unchanged.await_service(c);
  if (next.recovery.liveness == Liveness::kStuck) next.recovery.liveness = Liveness::kMetastable;
  const bool is_in_time = !promise.declares_recovery_time || is_in_a_spell(c);
  if (next.recovery.liveness != Liveness::kSlow || !is_in_time ||
      next.second_chances == kMostSecondChances) {
    return next;
  }
  ++next.second_chances;
  if (!promise.declares_recovery_time) next.examined_from = next.recovery.at;
  next.calm += unchanged.now() - evidence.now;
  next.recovery = {};
  return next;
}

std::vector<Report::Finding> Continuation::diagnose(Run& run,
                                                    std::vector<Report::Finding> findings) {
  for (Report::Finding& finding : findings) finding.liveness = Liveness::kUndiagnosed;
  if (findings.empty() || !is_possible(run)) return findings;
  struct Seen {
    Time failed_at;
    std::vector<Time> held_at = {};  // The samples since then.
    bool holds() const { return held_at.size() >= kSamplesInARow; }
  };
  std::map<std::string_view, Seen> seen;
  for (const Report::Finding& finding : findings) seen[finding.invariant] = {run.world().now()};
  const Time deadline = deadline_of_copy(run), settled = end_of_faults(run);
  const bool was_settled = why_not_settled(run).empty();
  Continuation perfect(run, Conditions::kPerfect);
  const auto is_open = [&](const auto& entry) {
    return !entry.second.holds() && (!perfect.has_waited() || !entry.second.held_at.empty());
  };
  const auto is_on_trial = [](const auto& entry) {
    return !entry.second.holds() && !entry.second.held_at.empty();
  };
  while (std::ranges::any_of(seen, is_open)) {
    const bool is_dense = std::ranges::any_of(seen, is_on_trial);
    if (!perfect.advance(is_dense ? perfect.now() + kSampleInterval : deadline)) break;
    InvariantWatches trial = perfect.copy_.invariants();
    Report report;
    check_liveness(perfect.copy_, trial, report);
    const std::vector<Report::Finding> again = report.take();
    const bool is_due = !was_settled || why_not_settled(perfect.copy_).empty();
    for (auto& [name, of_it] : seen) {
      if (of_it.holds()) continue;
      if (std::ranges::count(again, name, &Report::Finding::invariant) > 0 ||
          has_lost_subject(findings, name, run.world(), perfect.copy_.world()))
        of_it = {perfect.now()};
      else if (is_due && trial.coverage(name).skipped.empty())
        of_it.held_at.push_back(perfect.now());
      else of_it.held_at.clear();
    }
  }

  std::vector<Report::Finding> violations;
  for (Report::Finding& finding : findings) {
    const Seen& of_it = seen.at(finding.invariant);
    const Time failed_at = of_it.failed_at;
    const auto held_at = of_it.holds() ? std::optional(of_it.held_at.front()) : std::nullopt;
    if (held_at && failed_at < deadline) {
      Auditor::of(run).note_held_later(finding.invariant, *held_at);
      continue;
    }
    if (held_at) {
      finding.liveness = Liveness::kSlow;
      finding.message += fmt::format(
          "; the system is slow: on a perfect network, this ends {} after the faults, but the "
          "recovery time is {}",
          verdict::rounded_text(*held_at - settled), to_text(recovery_time(run).value()));
    } else if (failed_at == perfect.now() && perfect.has_waited()) {
      finding.liveness = Liveness::kStuck;
      finding.message +=
          fmt::format("; the system is stuck: another {} on a perfect network does not help",
                      verdict::rounded_text(failed_at - run.world().now()));
    } else if (const auto& later = perfect.copy_.violations(); !later.empty()) {
      finding.message += fmt::format("; if the run goes on, {} fails at {}: {}", later[0].check,
                                     to_text(later[0].at), later[0].message);
    }
    violations.push_back(std::move(finding));
  }
  return violations;
}

}  // namespace seedbed::detail
