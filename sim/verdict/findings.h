// The questions that the rules ask of the evidence, and all their thresholds. The table in
// rules.cpp says what each function looks for, and what follows from an answer.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/verdict/audit.h"

namespace seedbed::verdict {

using detail::Liveness;

/// Fewer failures than this may be bad luck, even if no success came between them.
inline constexpr std::size_t kFew = 5;
/// No rule draws a conclusion from a share of fewer operations or messages than this.
inline constexpr std::size_t kEnough = 10;
/// Contention does not explain this many failures in a row.
inline constexpr std::size_t kMany = 30;
/// Errors are intermittent if they come in this many spells, with successes between them.
inline constexpr std::size_t kSpells = 3;
/// A rate of errors is new if a start without any had at most this chance at that rate.
inline constexpr std::uint64_t kChancePercent = 5;
/// How long the audit waits for an attempt, and how long it repeats one that fails.
inline constexpr Duration kWaitForAttempt = 10_s, kWaitForSuccess = 40_s;

/// Only the scenario can allow an outage of both this many times its `duration` and this length.
inline constexpr std::int64_t kDurationsOfOutage = 10;
inline constexpr Duration kLongOutage = 60_s;

/// The input of a rule.
struct Case {
  Case(const Promise& owed, const Evidence& seen);

  /// The operations that began after `from`, are owed a response, and have had their time.
  Operations since(Time from) const;
  /// How long the clients have continued after both the scenario's end and the recovery time.
  Duration overtime() const {
    return evidence.clients_stop() - std::max(due, evidence.conditions.audit_begins);
  }

  const Promise& promise;
  const Evidence& evidence;
  Time due;         // The end of the recovery time.
  Operations late;  // The operations since then.
  std::vector<Duty> duties;
};

struct Finding {
  std::string message;
  std::string shape = {};       // As in `Violation`.
  std::optional<Time> at = {};  // By default, the end of the run.
  NodeId node = kNobody;
  std::vector<OperationId> operations = {};
  std::vector<Violation> violations = {};  // If there are any, they replace the fields above.
  Liveness liveness = Liveness::kNone;
};
using Found = std::optional<Finding>;

/// What is said about a check that needs the end of the run.
inline constexpr std::string_view kStoppedEarly = "the run stopped before its end";

/// Returns nothing for an empty reason.
inline Found because(std::string_view reason) {
  return reason.empty() ? Found{} : Finding{std::string(reason)};
}

inline Found observed_doubt(const Case& c) { return because(c.evidence.observed.why_undecided); }

// ending.cpp
Found stopped_run(const Case& c);
Found measured_run(const Case& c);
/// Either of those two.
Found incomplete_run(const Case& c);
Found unsimulated_call(const Case& c);
Found untaken_step(const Case& c);

// invariants.cpp
Found invariant_turned_off(const Case& c);
Found violated_invariant(const Case& c);
Found omitted_invariant(const Case& c);
Found invariant_without_server(const Case& c);
Found liveness_not_due(const Case& c);
Found unfinished_work(const Case& c);
Found skipped_invariant(const Case& c);
Found final_state_not_reached(const Case& c);
Found no_final_state(const Case& c);
Found vacuous_invariant(const Case& c);

// history.cpp
Found history_check_turned_off(const Case& c);
Found vacuous_history(const Case& c);
Found unconverged_history(const Case& c);
Found violated_history(const Case& c);
Found no_final_read_promised(const Case& c);
Found undecided_history(const Case& c);

// targets.cpp
Found no_operation(const Case& c);
Found low_availability(const Case& c);
Found no_objective_applies(const Case& c);
Found missed_objective(const Case& c);
Found unmeasured_objective(const Case& c);
/// Lists the value of each objective.
std::string describe_objectives(const Case& c);

// progress.cpp
Found unused_field(const Case& c);
Found progress_turned_off(const Case& c);
Found only_malformed_responses(const Case& c);
Found nothing_acknowledged(const Case& c);
Found broken_kind(const Case& c);
Found long_silence(const Case& c);
Found failure_without_fault(const Case& c);
Found idle_faults(const Case& c);
Found unlucky_kind(const Case& c);
Found nothing_to_do(const Case& c);

// recovery.cpp
Found recovery_turned_off(const Case& c);
Found no_recovery_promised(const Case& c);
Found unstated_loss(const Case& c);
Found no_fault_to_blame(const Case& c);
Found unanswered_operation(const Case& c);
Found collapse(const Case& c);
Found broken_duty(const Case& c);
/// The first of those three.
Found failure_to_recover(const Case& c);
Found ineffective_action(const Case& c);
Found doubtful_duty(const Case& c);
Found long_outage(const Case& c);
Found open_action(const Case& c);
Found too_few_operations(const Case& c);
/// Whether the duty is failing, and the promise does not allow that.
bool is_in_breach(const Case& c, const Duty& duty);
/// Returns "`write` request of c3", for example.
std::string describe(const Case& c, const Duty& duty);

// diagnosis.cpp
/// Adds to a failure of `recovery` whether the service is stuck, slow or metastable.
void add_diagnosis(const Case& c, Finding& finding);
/// Returns a duration in whole tenths of a second, rounded up.
std::string rounded_text(Duration duration);

// streaks.cpp
Found late_recovery(const Case& c);
/// Nothing was served in time, but the late requests were few, and each has met a lost message.
Found outage_or_bad_luck(const Case& c);
/// Whether the faults are within the promise, and the network has become reliable.
bool owes_recovery(const Case& c);
/// Whether an intact server owed the attempt a response, and has had the time for it.
bool is_decided_attempt(const Case& c, const Operation& op);

/// Returns the servers whose last single request failed, and that have served none since the
/// faults. A proxy may try such a server again only after a long pause.
std::vector<NodeId> avoided_servers(const Case& c);
Found avoided_server(const Case& c);

// interruption.cpp
Found interrupted_majority(const Case& c);
/// Whether a lost message may have delayed requests in this period.
bool follows_lost_message(const Disturbances& record, Time from, Time until);

// intermittent.cpp
Found intermittent_errors(const Case& c);
/// Whether a service that had always failed at this rate would hardly have had its clean start.
bool is_new_rate(std::size_t failures, std::size_t attempts, std::size_t served_at_first);
/// Whether clients should go on, because such errors may still end in time.
bool awaits_end_of_errors(const Case& c);

// durability.cpp
Found durability_turned_off(const Case& c);
Found allowed_loss(const Case& c);
Found implied_loss(const Case& c);
Found unconverged_loss(const Case& c);
Found lost_write(const Case& c);
Found no_verified_write(const Case& c);

// servers.cpp
Found halted_server(const Case& c);
Found stopped_server(const Case& c);
Found silent_server(const Case& c);
Found passive_server(const Case& c);

}  // namespace seedbed::verdict
