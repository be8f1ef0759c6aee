// The questions that the rules ask of the evidence, and all their thresholds. The table in
// rules.cpp says what each function looks for, and what follows from an answer.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/verdict/evidence.h"
#include "sim/verdict/promise.h"

namespace seedbed::verdict {

/// Lost messages and dead servers can use up the attempts of a few operations, but not of this
/// many.
inline constexpr std::size_t kEnoughOperations = 10;
/// Contention does not explain this many failures of one kind of operation in a row.
inline constexpr std::size_t kEnoughOfOneKind = 20;
/// They must also outnumber the earlier attempts by this factor.
inline constexpr std::size_t kTimesEarlierAttempts = 10;
/// Fewer failures between the successes of other kinds may be bad luck.
inline constexpr std::size_t kEnoughUnexplained = 5;
/// A server that takes part sends something after this many messages.
inline constexpr std::size_t kEnoughUnanswered = 10;

using Operations = std::vector<const Operation*>;

/// The input of a rule.
struct Case {
  Case(const Promise& owed, const Evidence& seen, const Window& examined);

  const Promise& promise;
  const Evidence& evidence;
  Window window;
  Operations late;            // The operations of the window to which some server owes a response.
  std::size_t successes = 0;  // Among these.
};

struct Finding {
  std::string message;
  std::string shape = {};       // As in `Violation`.
  std::optional<Time> at = {};  // By default, the end of the run.
  NodeId node = kNobody;
  std::optional<OperationId> operation = {};
};
using Found = std::optional<Finding>;

// progress.cpp
Found only_malformed_responses(const Case& c);
Found nothing_acknowledged(const Case& c);
Found broken_kind(const Case& c);
Found long_silence(const Case& c);
Found failure_without_fault(const Case& c);
Found kind_that_stopped(const Case& c);
Found idle_faults(const Case& c);
Found unlucky_kind(const Case& c);
Found nothing_to_do(const Case& c);

// recovery.cpp
Found no_recovery_promised(const Case& c);
Found too_few_operations(const Case& c);
Found no_fault_to_blame(const Case& c);
Found unanswered_operations(const Case& c);
Found under_half_succeeded(const Case& c);
Found everything_rejected(const Case& c);
Found kind_not_recovered(const Case& c);
Found client_not_recovered(const Case& c);
Found lasting_doubt(const Case& c);

/// Describes a kind of operation or a client that has had no success, in however few attempts.
Found doubt(const Case& c);
/// The window cannot or need not show the recovery: the run has seen it before its bound, or the
/// service does half as well as it does without faults.
bool has_other_proof(const Case& c);

// servers.cpp
Found stopped_server(const Case& c);
Found silent_server(const Case& c);
Found unserved_client(const Case& c);

}  // namespace seedbed::verdict
