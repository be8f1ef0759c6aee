// What the audit and the administrator ask of the members of a cluster, and what these answer.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/interfaces/kv.h"
#include "sim/programs/servers/node/command_host.h"
#include "sim/programs/verdict/member_readings.h"

namespace seedbed::servers {

/// It identifies a question to a node, and that node's answer in the ClusterRecord.
using Ticket = std::uint64_t;

/// Has an adapter read the data of one server. The workload's history does not record that,
/// because a replica may still be behind.
struct ReadReplica {
  Ticket ticket = 0;
  NodeId server;
  std::vector<kv::Key> keys;  // They are empty unless the workload has keys.
  Duration timeout;           // Of each request.
};

/// Has a server's node run one of the commands that the scenario declares for its cluster.
struct RunClusterCommand {
  enum class Kind : std::uint8_t { kView, kAdd, kRemove };
  static constexpr Duration kTimeout = 10_s;

  Ticket ticket = 0;
  Kind kind = Kind::kView;
  NodeId member = {};  // The one to add or remove.
};

struct MemberAnswer {
  std::optional<verdict::MemberReading::Facts> facts = {};  // It is set after a success.
  std::string error = {};
  Time at = {};  // When the command ended.
};

/// sim/programs/servers/audit/replica_audit.h describes it.
struct ReplicaAudit {
  enum class Stage : std::uint8_t { kNotBegun, kAskingEarly, kAsking, kPausing, kRereading, kOver };
  struct Question {
    Ticket ticket = 0;
    NodeId member;
    bool is_view = false;
    bool is_awaited = false, must_answer = false;  // The second implies the first.
  };

  Stage stage = Stage::kNotBegun;
  std::uint32_t rounds = 0, rereads = 0;
  Time since = {}, wakes_at = {};  // The first is when the stage began.
  Time deadline = {};              // The members must agree by then.
  std::vector<Question> questions = {};
  verdict::MemberReadings replicas = {}, views = {};  // Those of the latest round.
};

/// sim/programs/servers/audit/survival_audit.h describes it.
struct SurvivalAudit {
  bool is_decided = false;          // The present episode or run will not take members away again.
  bool has_tested = false;          // Some audit of this run has taken members away.
  std::optional<std::size_t> away;  // The record of the fault that keeps them away now.
  std::vector<NodeId> needed;       // Those that the faults had hit, and that remain.
};

/// member_faults.cpp describes it.
struct MemberChange {
  std::size_t record = 0;  // Of its fault.
  NodeId member;
  bool adds = false;
  bool has_begun = false, has_succeeded = false, is_abandoned = false;
  Time began_at = {}, ended_at = {};  // The second is set by a success.

  struct Attempt {
    Ticket ticket = 0;
    Time began_at;
    NodeId host;
    std::uint64_t starts = 0;  // Those of the host's server.
  };
  std::optional<Attempt> attempt = {};  // The one in flight.
  std::uint32_t attempts = 0;
  Time next_attempt_at = {};
  std::string error = {};  // That of the latest attempt.
  /// When that attempt began, until sim/programs/servers/audit/stuck_changes.h has examined it.
  std::optional<Time> failed_at = {};
  bool is_owed = true;  // As far as that has found out, the promise covers it.
  std::optional<verdict::StuckChange> stuck = {};

  bool is_over() const { return has_succeeded || is_abandoned; }
  bool is_in_progress() const { return has_begun && !is_over(); }
};

/// sim/programs/servers/audit/quorum_walk.h describes it.
struct WalkState {
  std::size_t record = 0;  // Of the fault `walk`.
  std::uint64_t seed = 0, steps_taken = 0;
  std::vector<NodeId> side = {};              // The members that may communicate, in order.
  std::optional<std::size_t> partition = {};  // The record of the fault that cuts off the others.

  // The present step ends at the deadline, or once all that it awaits has happened.
  Time since = {}, deadline = {};
  std::uint64_t awaited_reactions = 0;  // The value that ClusterRecord::reactions must reach.
  bool awaits_election = false, awaits_write = false;
  bool ends_after_election = false;
  std::size_t completions = 0;                   // How many of the history's it has looked at.
  std::pair<NodeId, std::uint64_t> leader = {};  // The latest one, with its epoch.
};

struct ClusterRecord {
  Ticket last_ticket = 0;
  std::map<Ticket, MemberAnswer> answers;  // Those that have not been collected.
  ReplicaAudit audit;
  SurvivalAudit survival;
  std::vector<MemberChange> changes;  // They begin in this order.
  std::uint32_t changes_at_once = 1;
  CommandHost add_on = {}, remove_on = {};
  /// By `adds`, how long a change takes without faults, or nothing if it does not succeed then.
  std::map<bool, std::optional<Duration>> usual_lengths;
  std::map<Time, NodeId> leaders;  // Each has announced that role at that time.
  std::set<NodeId> added;          // The servers that `add_member` has started.
  std::optional<WalkState> walk;
  /// If the scenario has a walk: when each kind of line was last logged, by its hash, and how often
  /// a line has been the first of its kind for a while.
  std::optional<std::map<std::uint64_t, Time>> kinds_of_lines;
  std::uint64_t reactions = 0;

  CommandHost host_of(const MemberChange& change) const { return change.adds ? add_on : remove_on; }
  std::optional<MemberAnswer> collect(Ticket ticket) {
    auto entry = answers.extract(ticket);
    return entry ? std::optional(std::move(entry.mapped())) : std::nullopt;
  }
};

}  // namespace seedbed::servers
