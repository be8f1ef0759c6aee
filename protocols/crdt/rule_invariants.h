// The rules that a device keeps. Copies can converge on a document that no user asked for, so
// convergence alone does not show that they hold.
#pragma once

#include <cstdint>
#include <set>
#include <string_view>

#include "protocols/crdt/ledger.h"

namespace seedbed::crdt {

/// An edit is made once, does what the user asked for, follows all that its device knew, and is
/// applied only after those causes.
class EditsAreFaithful {
 public:
  static constexpr std::string_view kName = "edits_are_faithful";
  static constexpr std::string_view kVacuousIf = "no edit was made";
  static constexpr bool kSeesMessages = true;
  void after(const Devices& devices, NodeId n, const Device& d, Report& report);

 private:
  struct Seen {
    VersionVector known;
    std::uint64_t stamp = 0;  // The highest among the known edits.
    Dot cursor;
    std::set<kv::RequestId> requests;
  };
  static std::string_view what_is_wrong(const Devices& devices, const Device& d, Seen& seen);

  Ledger ledger_;
  PerNode<Seen> seen_;
};

/// A device's disk has every edit that it knows, and it acknowledges no edit before that.
class MemoryMatchesDisk {
 public:
  static constexpr std::string_view kName = "memory_matches_disk";
  static constexpr std::string_view kVacuousIf = "no edit was made";
  void after(const Devices& devices, NodeId n, const Device& d, Report& report);

 private:
  struct Replayed {
    std::uint64_t read = 0;  // So many entries of the log are in `known`.
    VersionVector known;
  };
  PerNode<Replayed> disks_;
};

}  // namespace seedbed::crdt
