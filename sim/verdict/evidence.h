// What happened in a run, as plain data. A test can write it by hand.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/node_names.h"
#include "sim/verdict/disturbances.h"
#include "sim/verdict/durability.h"
#include "sim/verdict/extension.h"
#include "sim/verdict/reports.h"
#include "sim/verdict/traffic.h"
#include "sim/workload/metrics/outcome.h"
#include "sim/world/history.h"

namespace seedbed::verdict {

struct Server {
  bool is_up = true;  // One that a persistent fault impairs counts as down, and as harmed.
  bool is_spare = false;
  bool is_harmed = false;  // A fault removed it, or damaged or erased its disk.
  bool has_restarted = false;
  bool is_addressed = false;  // Clients call a name that it shares, so they meet it by chance.
  bool is_redundant = false;  // With `serving: any`, another instance serves in its place.
  /// The calls that an instance has failed since it last served one, unless it is a stated standby.
  struct Declined {
    std::size_t calls = 0;
    Time last = {};
    bool has_served = false;
    bool must_serve = false;  // A key says so.
  } declined = {};
};

/// A period in which only faults of a minority are in effect, or have recently ended.
struct MinorityFault {
  Time from, until;
  std::set<NodeId> impaired;  // None of them was the leader at `from`.
  std::string name;           // The latest of those faults: "`isolate` of n3 at 2s".

  /// Whether the attempt went to one of the other servers in this period.
  bool spares(const Operation& op) const;
};

/// What follows from the record of disturbances and the promise.
struct Faults {
  bool are_planned = false;
  std::optional<Time> first = {};  // When the first one took effect.
  Time end = {};                   // Including the backlog that they left on disks and links.
  /// The audit demands every request, so its `end` also follows the last lost message. This is the
  /// part that background loss has added, which does not postpone `promise.recovery`.
  Duration added_by_loss = {};
  bool lost_a_node = false;          // The node or its data is gone.
  bool loss_is_unstated = false;     // The promise does not say whether the system survives that.
  std::string idle = {};             // Describes the faults that had no effect.
  std::string unused_field = {};     // Describes a fault that has not done all of its work.
  std::string beyond_recovery = {};  // Why the protocol promises no recovery from them.
  std::string persistent = {};       // Describes the faults that continue after `end`.
  std::string open_actions = {};     // Describes the persistent actions that are not done.
  std::vector<MinorityFault> of_minority = {};  // In order of time, if the promise concerns them.
};

struct Conditions {
  Duration duration = {};  // The scenario's.
  Time audit_begins = {};  // When the scenario has its clients stop.
  bool is_lossy = false;   // The network has lost a message by itself.
  /// Something that the record of disturbances lacks may have stopped the service before the end of
  /// the faults, such as a peak of load.
  bool has_unrecorded_stress = false;
  bool has_recovery_phase = false;
  bool ends_early = false;  // That phase is extended only until the service works again.
  bool can_extend = false;
  Duration restart_delay = {};  // Of a server that a disk error has brought down.
  Duration longest_drain = {};  // How long a backlog may take to drain.
  /// The recovery time on fast hardware, if the scenario's hardware is too slow for any.
  std::optional<Duration> recovery_time_if_relieved = {};
  Time resumed_at = {};   // When the load went on after the previous audit, if there was one.
  bool is_brief = false;  // If this audit passes, a thorough one follows before the run ends.
};

/// A time in which operations were pending and none was acknowledged.
struct Silence {
  Time from;
  Duration length;
};

struct ApplicationEvidence;

struct Evidence {
  Time now = {};
  std::uint64_t events = 0;
  NodeNames names = {};
  std::span<const Operation> operations = {};
  /// If an operation may call several servers, these are its single requests, in order of time.
  std::vector<Operation> requests = {};
  std::map<std::string_view, History::SideRequests> side_requests = {};
  std::map<std::string_view, History::Malformed> malformed = {};
  std::optional<Silence> longest_silence = {};
  bool has_unrecorded_success = false;  // A client was served in something that is no operation.

  std::vector<Server> servers = {};  // Ordered by id, like the next two.
  /// Empty if the run does not watch its servers. It then does not send clients to them either.
  std::span<const detail::ServerTraffic> traffic = {};
  WriteEvidence writes = {};
  Faults faults = {};
  Disturbances disturbances = {};
  Conditions conditions = {};
  detail::Extension extension = {};
  /// How many of the examined operations succeed without faults and peaks of load, or zero if the
  /// run had neither. It takes a second run, so it is present only if it can change the verdict.
  std::optional<std::size_t> undisturbed_successes = {};
  Ending ending = {};
  std::vector<ObjectiveEvidence> objectives = {};
  LossEvidence loss = {};
  std::shared_ptr<ApplicationEvidence> of_runtime = {};  // Only the rules of real programs read it.
  /// These three describe the check that is being decided.
  Observed observed = {};
  InvariantEvidence invariant = {};
  HistoryEvidence history = {};
  std::string possible_exemption = {};  // Why the check that is being decided might not be owed.

  /// The operations or requests that each went to one server.
  std::span<const Operation> attempts() const { return requests.empty() ? operations : requests; }
  Time clients_stop() const { return conditions.audit_begins + extension.calm; }
  bool still_loses_messages() const {
    return conditions.is_lossy && !conditions.has_recovery_phase && !extension.reliable_at;
  }
  const Server& server(NodeId n) const { return servers[n.value - 1]; }
};

/// Whether the client got a result. A refusal is one, except that of a key-value read or write.
inline bool is_answered(const Operation& op) {
  if (metrics::is_served(op)) return true;
  return op.completion == Completion::kFail && op.refused && metrics::can_be_rejected(op);
}

}  // namespace seedbed::verdict
