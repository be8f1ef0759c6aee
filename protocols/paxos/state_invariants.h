// Rules about a replica's own state: it follows from the disk, from the replica's role and from the
// chosen decrees, and in the end it is the same everywhere.
#pragma once

#include <string_view>
#include <vector>

#include "protocols/paxos/replica.h"
#include "sim/check/handled_event.h"
#include "sim/check/per_node.h"

namespace seedbed::paxos {

using Observed = HandledEvent<Replica>;

/// A crash loses no state that was reported to another replica ("Paxos Made Simple", section 2.5).
class MemoryMatchesDisk {
 public:
  static constexpr std::string_view kName = "memory_matches_disk";
  static constexpr std::string_view kVacuousIf = "no replica started";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Replica>& servers, NodeId n, const Replica& r, Report& report);

 private:
  /// What a replica must have written. While it stays the same, the disk is not read again.
  struct Written {
    Ballot promised;
    std::uint64_t journal_end = 0;
    Slot snapshot = 0;
    bool has_begun = false;
    bool has_vote = false;
    bool operator==(const Written&) const = default;
  };
  struct Verified {
    Written written;
    bool is_stale = true;
  };
  static void check_disk(const Observed& event);
  void check_sender(const Observed& event) const;

  PerNode<Verified> verified_;
  Slot chosen_ = 0;  // No replica has ever known a later slot to be chosen.
};

/// A replica's ballot fits its role, and its store and members fit the chosen log.
class StateIsConsistent {
 public:
  static constexpr std::string_view kName = "state_is_consistent";
  static constexpr std::string_view kVacuousIf = "no replica started";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Replica>& servers, NodeId n, const Replica& r, Report& report);

 private:
  struct Seen {
    Slot chosen = 0;
    Slot snapshot = 0;
    Slot compare_store_at = 0;  // The store is compared when it is up to date, from this slot on.
    std::uint64_t journal_end = 0;
  };
  static void check_role(const Observed& event, const Seen& before);
  static void check_journal(const Observed& event, const Seen& before);
  static void check_snapshot(const Observed& event, const Seen& before);
  void execute_new_decrees(const Replica& r);
  void check_state_machine(const Observed& event, Seen& before) const;

  PerNode<Seen> seen_;
  // The state machine after the last slot that any replica knows to be chosen.
  Slot chosen_ = 0;
  kv::Store store_;
  std::vector<Configuration> configurations_;
};

/// After the faults, one stable leader has finished everything, and all live members follow it.
class CaughtUp {
 public:
  static constexpr std::string_view kName = "caught_up";
  static constexpr std::string_view kVacuousIf = "clients sent requests until the end of the run";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Replica>& servers, NodeId n, const Replica& r, Report& report);
  void when_settled(const Servers<Replica>& servers, Report& report) const;

 private:
  static void check_member(const Observed& member, const Replica& leader);

  Time last_request_;
};

}  // namespace seedbed::paxos
