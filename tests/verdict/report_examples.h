// Examples for the rules that weigh what invariants, checkers and programs have reported.
#pragma once

#include "sim/programs/verdict/program_rules.h"
#include "tests/verdict/written.h"

namespace seedbed::verdict {

inline const char* reason_if(int n) { return n > 0 ? "a reason" : ""; }
inline void stop_early(Written& w, int n) { w.evidence.ending.stopped_early = n > 0; }
inline void end_at_measures(Written& w, int n) { w.evidence.ending.is_measured = n > 0; }

/// The observer reports nothing, a violation, a doubt, or that it has examined nothing.
inline void observe(Written& w, int n) {
  w.evidence.objectives = {{.name = "p50", .value = "1ms"}};
  w.evidence.observed = {std::vector<Violation>(n == 1), reason_if(n == 2), reason_if(n == 3)};
}

/// A crash lasts from 10 s to 20 s, and a request of this second gets an error.
inline void answer_with_error(Written& w, int second) {
  static constexpr NodeId kHit[] = {{1}};
  w.evidence.disturbances.faults = {{&faults::kCrash, Time{} + 10_s, Time{} + 20_s, kHit}};
  Responses::Error& error = application_of(w.evidence).responses.errors.emplace_back();
  error.request = {Time{} + 1_s * second, Time{} + 1_s * second + 1_ms};
  error.violation.nodes = {NodeId{1}};
  application_of(w.evidence).responses.decoded.push_back(error.request);
}

inline constexpr Example kExamplesOfErrors[] = {
    {kServerErrors, "unexplained error", 26, 25, answer_with_error, "nothing examined"},
    {kServerErrors, "nothing examined", 10, 9, answer_with_error, "unexplained error"},
    {kServerErrors, "unexplained error", 2, 1,
     [](Written& w, int n) {
       application_of(w.evidence).responses.connections = {{Time{}, Time::never()}};
       for (int i = 0; i < n; ++i) answer_with_error(w, 90);
     }},
    {kServerErrors, "unexplained error", 1, 0,
     [](Written& w, int n) {
       answer_with_error(w, 15);
       application_of(w.evidence).responses.errors[0].is_deadlock = n > 0;
     },
     "nothing examined"},
};

inline constexpr Example kExamplesOfReports[] = {
    {kInvariant, "turned off", 1, 0,
     [](Written& w, int n) {
       w.evidence.invariant.violations.resize(1);
       w.evidence.invariant.why_off = reason_if(n);
     },
     "violation"},
    {kDurability, "possible exemption", 1, 0,
     [](Written& w, int n) {
       w.evidence.writes.counts.lost = 1;
       w.evidence.possible_exemption = reason_if(n);
     },
     "lost write"},
    {kInvariant, "possible exemption", 1, 0,
     [](Written& w, int n) {
       w.evidence.invariant.violations.resize(1);
       w.evidence.possible_exemption = reason_if(n);
     },
     "violation"},
    {kInvariant, "violation", 1, 0,
     [](Written& w, int n) {
       w.evidence.invariant.why_omitted = "no leases";
       if (n > 0) w.evidence.invariant.violations.resize(1);
     },
     "omitted"},
    {kInvariant, "omitted", 1, 0,
     [](Written& w, int n) { w.evidence.invariant.why_omitted = reason_if(n); }},
    {kInvariant, "not due", 1, 0,
     [](Written& w, int n) {
       w.evidence.invariant.is_liveness = true;
       w.evidence.conditions.has_recovery_phase = n == 0;
     }},
    {kInvariant, "not due", 1, 0,
     [](Written& w, int n) {
       w.evidence.invariant.is_liveness = w.evidence.conditions.has_recovery_phase = true;
       w.evidence.invariant.why_not_settled = reason_if(n);
     }},
    {kInvariant, "stopped server", 1, 0,
     [](Written& w, int n) { w.evidence.invariant.stopped_server = NodeId{n == 1 ? 1U : 0U}; }},
    {kInvariant, "unfinished work", 1, 0,
     [](Written& w, int n) {
       w.evidence.invariant = {
           .is_at_end = true, .why_skipped = "too short", .has_work_left = n > 0};
     },
     "skipped"},
    {kInvariant, "skipped", 1, 0,
     [](Written& w, int n) { w.evidence.invariant.why_skipped = reason_if(n); }},
    {kInvariant, "stopped run", 1, 0,
     [](Written& w, int n) {
       stop_early(w, 1);
       w.evidence.invariant.is_at_end = n > 0;
     }},
    {kInvariant, "no final state", 1, 0,
     [](Written& w, int n) {
       w.evidence.invariant.is_at_end = true;
       end_at_measures(w, n);
     }},
    {kInvariant, "no final state", 1, 0,
     [](Written& w, int n) {
       w.evidence.invariant.is_at_end = true;
       w.evidence.ending.is_at_rest = n == 0;
     }},
    {kInvariant, "nothing examined", 1, 0,
     [](Written& w, int n) { w.evidence.invariant.has_examined = n == 0; }},
    {kHistory, "turned off", 1, 0,
     [](Written& w, int n) { w.evidence.history.why_off = reason_if(n); }},
    {kHistory, "nothing examined", 1, 0,
     [](Written& w, int n) {
       if (n > 0) w.evidence.history.why_vacuous = "no read succeeded";
     }},
    {kHistory, "too early", 1, 0,
     [](Written& w, int n) {
       w.evidence.history.verdict = Verdict::kFail;
       w.evidence.history.why_too_early = reason_if(n);
     },
     "violation"},
    {kHistory, "violation", 1, 0,
     [](Written& w, int n) {
       if (n > 0) w.evidence.history.verdict = Verdict::kFail;
     }},
    {kHistory, "no final read", 1, 0,
     [](Written& w, int n) {
       w.evidence.history.verdict = Verdict::kUnknown;
       w.evidence.history.why_no_final_reads = reason_if(n);
     },
     "undecided"},
    {kHistory, "undecided", 1, 0,
     [](Written& w, int n) {
       if (n > 0) w.evidence.history.verdict = Verdict::kUnknown;
     }},
    {kAvailability, "no operation", 1, 0,
     [](Written& w, int n) {
       if (n > 0) w.operations.clear();
     }},
    {kAvailability, "too few served", 1, 0,
     [](Written& w, int n) {
       w.promise.selection.availability = Probability::percent(60);
       w.add(40 + n, 5_s, "read", Reply::kNone);
     }},
    {kSlo, "measured run", 1, 0,
     [](Written& w, int n) {
       w.evidence.objectives = {{.name = "p99", .value = "1ms"}};
       end_at_measures(w, n);
     }},
    {kSlo, "no fault", 1, 0,
     [](Written& w, int n) {
       w.evidence.objectives = {{.name = "recovery", .applies = n == 0, .value = "1s"}};
     }},
    {kSlo, "missed objective", 1, 0,
     [](Written& w, int n) {
       w.evidence.objectives = {{.name = "p50"},
                                {.name = "p99", .value = "9s", .is_missed = n > 0}};
     },
     "unmeasured objective"},
    {kSlo, "unmeasured objective", 1, 0,
     [](Written& w, int n) {
       w.evidence.objectives = {{.name = "p99", .value = "1ms"},
                                {.name = "recovery", .applies = n > 0}};
     }},
    {kSimulation, "unsimulated call", 1, 0,
     [](Written& w, int n) { w.evidence.ending.not_simulated = reason_if(n); }},
    {kSchedule, "impossible step", 1, 0,
     [](Written& w, int n) { w.evidence.ending.untaken_step = reason_if(n); }},
    {kProgress, "incomplete fault", 1, 0,
     [](Written& w, int n) {
       w.promise.selection.why_no_progress = "a swarm";
       w.evidence.faults.unused_field = reason_if(n);
     },
     "turned off"},
    {kProgress, "turned off", 1, 0,
     [](Written& w, int n) { w.promise.selection.why_no_progress = reason_if(n); }},
    {kProgress, "measured run", 1, 0, end_at_measures},
    {kRecovery, "turned off", 1, 0,
     [](Written& w, int n) { w.promise.selection.why_no_recovery = reason_if(n); }},
    {kDurability, "turned off", 1, 0,
     [](Written& w, int n) {
       w.evidence.writes.counts.lost = 1;
       w.promise.selection.allows_lost_writes = n > 0;
     },
     "lost write"},
    {kDurability, "implied loss", 1, 0,
     [](Written& w, int n) {
       w.evidence.writes.counts.lost = 1;
       w.evidence.loss.earlier_failure = reason_if(n);
     },
     "lost write"},
    {kDurability, "too early", 1, 0,
     [](Written& w, int n) {
       w.evidence.writes.counts.lost = 1;
       w.evidence.loss.why_too_early = reason_if(n);
     },
     "lost write"},
    {kServing, "idle without a workload", 1, 0,
     [](Written& w, int n) {
       w.promise.workload = nullptr;
       application_of(w.evidence).idle = reason_if(n);
     },
     "no workload"},
    {kServing, "no workload", 1, 0,
     [](Written& w, int n) {
       if (n > 0) w.promise.workload = nullptr;
     }},
    {kNoCrash, "crash", 1, 0,
     [](Written& w, int n) {
       w.service().fatal_signals = {
           {.at = {}, .how = "aborted", .is_abort = true, .has_bad_disk = n == 0}};
     }},
    {kNoCrash, "crash", 1, 0,
     [](Written& w, int n) {
       if (n > 0) w.service().forbidden_exit = {.at = {}, .how = "exited"};
     }},
    {kContainment, "state outside the node", 1, 0,
     [](Written& w, int n) { application_of(w.evidence).has_state_outside = n > 0; }},
    {kAssertions, "unreadable output", 1, 0,
     [](Written& w, int n) { application_of(w.evidence).unreadable_assertions = reason_if(n); }},
    {kRequests, "unserved request", 1, 0,
     [](Written& w, int n) {
       application_of(w.evidence).requests = {{"served GET /a"}, {"served GET /b", reason_if(n)}};
     }},
};

}  // namespace seedbed::verdict
