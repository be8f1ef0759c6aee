// Counts the acknowledged writes of a run that were lost or applied twice. The evidence is what
// clients read at the end, or the servers' state if the protocol can count from that.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/history/recorded.h"
#include "sim/run/run.h"
#include "sim/verdict/durability.h"
#include "sim/workload/metrics/write_counts.h"

namespace seedbed {

/// Counts from a history alone. `model` names its format: a history check, such as "set-full".
metrics::WriteCounts audit_writes(const history::Recorded& recorded, std::string_view model);

/// Counts for a run that has ended.
metrics::WriteCounts audit_writes(const Run& run);

struct AuditedWrites : verdict::WriteEvidence {
  std::vector<OperationId> example;  // A read that shows a loss, and the write, if they are known.
  std::string example_text;

  struct Loss {
    OperationId read, write;
    std::string text;
  };
  std::vector<Loss> losses;  // It is empty if only the number of lost writes is known.
};

/// Finds the same losses as `audit_writes`, but does not search for a linearization, so writes
/// that were overwritten remain unverified.
AuditedWrites write_evidence(const Run& run);

/// For a `kv` history that is known to be linearizable, in which no read can show a loss: whether
/// a short search finds `WriteEvidence::has_survivor`. The audit is then unnecessary.
bool linearizability_shows_survivor(const Run& run, std::span<const Operation> operations);

/// Whether the scenario's workload lets ordinary reads stand for the final reads that a schedule
/// lacks. In the other workloads, a consistency model decides what such a read may return.
bool can_audit_schedules(const Scenario& scenario);

/// Whether an operation with this function may store something.
bool is_write_function(std::string_view function);

}  // namespace seedbed
