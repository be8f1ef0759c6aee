// What happened in a run, as plain data. A test can write it by hand.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/node_names.h"
#include "sim/metrics/outcome.h"
#include "sim/world/history.h"

namespace seedbed::verdict {

/// The time in which the operations that `recovery` examines begin.
///
///   faults_end         from                         last        now
///       |---- bound ----|---- operations examined ----|- timeout -|
struct Window {
  Time faults_end = {};
  Time from = {};
  Time last = {};  // The end of the run may have cut later operations short.

  bool contains(const Operation& op) const { return op.invoked_at > from && op.invoked_at <= last; }
  Duration bound() const { return from - faults_end; }
};

/// The messages of one server.
struct Traffic {
  bool has_ever_sent = false;
  bool has_sent = false;           // Since its last boot.
  std::uint64_t from_clients = 0;  // Received since its last boot, and since it last sent.
  std::uint64_t from_servers = 0;
};

struct Server {
  bool is_up = true;
  bool is_spare = false;
  bool is_harmed = false;               // A fault removed it, or damaged or erased its disk.
  std::optional<Traffic> traffic = {};  // Empty if the run does not watch its servers.
};

struct Faults {
  bool are_planned = false;
  std::optional<Time> first = {};  // When the first one took effect.
  Time end = {};                   // Including the backlog that they left on disks and links.
  bool removed_a_node = false;
  bool destroyed_data = false;
  bool include_permanent = false;    // Such a fault began, even if it found no node to affect.
  std::string idle = {};             // Describes the faults that had no effect.
  std::string beyond_recovery = {};  // Why the protocol promises no recovery from them.
};

/// The conditions of the run, and how Seedbed changed them to decide `recovery`.
struct Conditions {
  Time fault_phase_end = {};
  bool is_lossy = false;  // During the fault phase.
  bool has_recovery_phase = false;
  Duration restart_delay = {};  // Of a server that a disk error has brought down.
  Duration extended_by = {};
  std::string overload = {};  // The first evidence of overload.
  bool is_relieved = false;   // The hardware became fast.
  /// The service was seen to work again before its recovery time had passed.
  bool recovered_early = false;
  bool ended_early = false;  // The run ended for that reason.
};

/// A time in which operations were pending and none was acknowledged.
struct Silence {
  Time from;
  Duration length;
};

struct Evidence {
  Time now = {};
  std::uint64_t events = 0;
  NodeNames names = {};
  std::span<const Operation> operations = {};
  std::map<std::string_view, History::SideRequests> side_requests = {};
  std::map<std::string_view, History::Malformed> malformed = {};
  std::optional<Silence> longest_silence = {};

  std::vector<Server> servers = {};  // Ordered by id.
  /// The clients that can use only one server, which a fault has removed permanently.
  std::set<NodeId> stranded_clients = {};
  Faults faults = {};
  Conditions conditions = {};
  Window window = {};
  /// How many operations of the window succeed without faults and peaks of load, or zero if the run
  /// had neither. It takes a second run, so it is present only if `needs_comparison` asks for it.
  std::optional<std::size_t> undisturbed_successes = {};
};

/// Whether the client received a definite response: the operation was served, or the service
/// refused it. A refused key-value read or write does not count.
inline bool is_answered(const Operation& op) {
  if (metrics::is_served(op)) return true;
  return op.completion == Completion::kFail && op.refused && metrics::can_be_rejected(op);
}

}  // namespace seedbed::verdict
