// What a system owes its clients. The rules know nothing else about the protocol or the scenario.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/base/time.h"
#include "sim/protocol/promised.h"
#include "sim/verdict/durability.h"
#include "sim/workload/workload.h"

namespace seedbed::verdict {

/// What the scenario asks of the checks of the whole run.
struct Selection {
  std::string why_no_progress = {}, why_no_recovery = {};  // They are empty if the check applies.
  bool allows_lost_writes = false;
  bool expects_other_than_loss = false;  // It demonstrates a different violation.
  Probability availability = {};
  bool counts_only_successes = false;  // Maelstrom counts a mismatch or an abort as unavailable.
};

struct Promise {
  const Workload* workload = nullptr;                  // Null if there are no clients.
  std::span<const std::string_view> unsupported = {};  // These functions need never succeed.
  Duration timeout = {};                               // How long clients wait.
  /// The longest time that may pass without an acknowledged operation.
  std::optional<Duration> longest_silence = {};

  /// How long a server may fail to serve while only a minority of the others is impaired.
  std::optional<Duration> longest_interruption = {};
  Duration recovery_time = {};
  bool declares_recovery_time = true;  // If not, `recovery_time` is a first guess.
  bool is_recovery_time_own = false;   // The scenario itself states it.
  bool derives_recovery_time = true;  // It follows from other parameters, so no user has chosen it.
  /// A transport repeats lost packets, so a loss or a hang shows as a long wait and not as a
  /// failure.
  bool has_transport = false;
  /// The final audit applies. It does not if the scenario is about a different violation.
  bool is_audited = true;
  bool sheds_load = false;
  PromisedServers serving = PromisedServers::kAsBefore;
  bool has_roles = false;  // What a server serves depends on a role, which may change.
  bool has_read_only_replicas = false;
  WritePromise writes = {};

  std::optional<Duration> retry_after = {};  // Empty if clients send each request once.
  bool clients_fail_over = false;            // They leave a server that does not respond.
  bool may_starve_clients = false;           // For example, one client may keep a lock.
  bool has_maelstrom_clients = false;

  Selection selection = {};
};

}  // namespace seedbed::verdict
