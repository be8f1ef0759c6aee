// The one record of what has disturbed a run: each fault with the nodes that it hit and its end,
// and each message that the network lost or delayed. No check looks at the scenario's faults or at
// its network, because a setting that could have disturbed a run excuses nothing.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "sim/chaos/fault.h"
#include "sim/world/faults/mishaps.h"

namespace seedbed::verdict {

/// A shorter delay is not expected to exceed any timeout.
inline constexpr Duration kShortestTimeout = 90_ms;
/// A delay of up to this is like an ordinary latency, even if a request meets it many times.
inline constexpr Duration kSlightDelay = 5_ms;

struct Disturbance {
  /// Each of these includes the ones before it.
  enum class Reach : std::uint8_t {
    kNothing,
    kOwnNodes,  // They take no part in the service.
    kOrder,     // A correct system serves through it, as through a duplicate or a race.
    kService,
  };

  const FaultInfo* kind = nullptr;
  Time from = {}, until = {};
  std::span<const NodeId> nodes = {};
  Reach reach = Reach::kService;
  bool has_struck = true;  // It has met a node, and a message or a request if it needs one.
  bool is_open = false;    // It has not ended, and `until` is only its beginning.
  bool persists = false;
  bool only_delays = false;  // It loses nothing, so no request may hang permanently.
  /// It excuses nothing before this time. That is `never` if the record lists each of its effects.
  Time first_effect = {};
  Duration aftermath = {};  // A delayed message, a slow fsync or a restart may follow `until`.

  std::size_t entry = 0;    // Of `chaos`.
  bool is_written = false;  // No search has chosen it, and it is not optional.
  std::string_view name = {};
  std::string_view subject = {};  // The requests at which it is aimed.
  ProtocolAction::Members change = {};
  std::span<const NodeId> members = {};  // The servers that this change of the membership names.

  bool counts() const { return reach >= Reach::kOrder; }
  bool hits(NodeId n) const { return reach > Reach::kNothing && std::ranges::count(nodes, n) > 0; }
};

/// A request or a command that has failed.
struct Failure {
  Time began, ended;
  bool is_hang = false;
  NodeId node = kNobody;  // Where it has failed, if that is known.
  /// The service must tolerate lost servers and persistent faults, so only their onset counts.
  bool has_to_adapt = false;
};

/// It refers to its run, and is valid until that continues.
struct Disturbances {
  /// Decides whether a fault may have caused the failure, given the time to recover from it.
  bool faults_explain(const Failure& failure, Duration recovery) const;
  /// The same, but also true for a single request that may have waited for a lost message.
  bool explain(const Failure& failure, Duration recovery) const;
  /// Whether the fault may make requests fail at this node.
  bool reaches(const Disturbance& fault, NodeId node) const;
  /// Whether a message that may matter to this node was lost in this period, or was held for
  /// long: by the network for as long as a timeout, or by a fault for more than a slight delay.
  bool lost_message(Time from, Time until, NodeId node = kNobody) const;
  /// How long background loss of its own messages may have made a client wait in this period.
  Duration wait_for_losses(NodeId client, Time from, Time until) const;
  bool are_connected(NodeId source, NodeId node) const;

  /// When the first fault began and the last one ended, of those that count or that hit this node.
  std::optional<Time> first() const;
  Time end(NodeId node = kNobody) const;
  /// When a message was last lost or late, or a fault point fired.
  Time last_mishap() const;
  /// Whether the promise holds on a network that has lost or delayed messages.
  bool has_background_loss() const {
    return !is_network_a_fault && (mishaps.losses() || mishaps.delays());
  }
  bool has_harmed(NodeId node, Harm harm, Time until = Time::never()) const;
  bool has_damaged_data(NodeId node, Time until = Time::never()) const;
  /// Whether the fault has permanently removed this one of its nodes, or that node's data.
  bool has_lost(const Disturbance& fault, NodeId node) const;
  bool any(auto matches) const { return std::ranges::any_of(faults, matches); }

  std::vector<Disturbance> faults = {};  // In the order in which they began.
  /// Nodes with different numbers cannot have affected each other. It is empty if that is unknown.
  std::map<NodeId, std::uint32_t> components = {};
  detail::Mishaps mishaps = {};          // Those of the network itself.
  detail::Mishaps picked_messages = {};  // Those of faults that pick single messages.
  bool is_lossy = false;                 // The network has lost a message by itself.
  /// A search has chosen the network, so each of its mishaps counts as a brief fault. Otherwise the
  /// network is a condition under which the promise holds.
  bool is_network_a_fault = false;
  std::optional<Time> last_fault_point = {};
  std::vector<Range<Time>> holds = {};    // Seedbed held a call or a thread during each.
  std::vector<Range<Time>> misuses = {};  // It sent requests in an order that no client has.
  /// For each node that has stopped and not served again, when it did. That may be `never`.
  std::vector<std::pair<NodeId, Time>> stopped = {};
  /// The servers that were started to become members, and those whose removal has succeeded.
  std::set<NodeId> added_servers = {}, removed_servers = {};

  /// The faults and actions that continue through the recovery phase.
  struct Persistent {
    std::set<NodeId> impaired = {};         // Without these servers, the others would notice none.
    std::string faults = {}, actions = {};  // "`isolate` of n2"
    std::string why_not_served = {};        // It names one that the promise does not cover.
    Duration time_to_notice = {};

    bool exist() const { return !faults.empty() || !actions.empty(); }
  } persistent = {};
};

}  // namespace seedbed::verdict
