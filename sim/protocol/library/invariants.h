// The two safety properties that every leader-based replication protocol shares.
//
//   define_protocol<Server>(...).invariant<OneLeaderPerTerm<Server>>()
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <map>
#include <string_view>

#include "sim/check/invariant.h"
#include "sim/check/per_node.h"
#include "sim/protocol/library/library_context.h"

namespace seedbed {

/// P's `role()` returns "leader" for a leader, and its `epoch()` the term.
template <class P>
class OneLeaderPerTerm {
 public:
  static constexpr std::string_view kName = "one_leader_per_term";
  static constexpr std::string_view kAbout = "at most one server is the leader in each term";
  static constexpr std::string_view kVacuousIf = "no server had the role `leader`";

  void after(const Servers<P>&, NodeId n, const P& server, Report& report) {
    if (server.role() != "leader") return;
    report.examined();
    const NodeId first = leaders_.try_emplace(server.epoch(), n).first->second;
    if (first == n) return;
    report.fail("two leaders in one term", {first, n},
                fmt::format("{} and {} were both leaders in term {}", first, n, server.epoch()));
  }

 private:
  std::map<std::uint64_t, NodeId> leaders_;
  SEEDBED_IDENTITY(1);
};

/// P's `applied()` returns the SharedLog<AppliedValue> of what it has applied since its boot.
///
/// A server may apply an entry that only its own unsynced write has committed. A crash undoes that
/// before anyone has seen it, so a value binds the others only once its server's disk is synced.
template <class P>
class OneValuePerIndex {
 public:
  static constexpr std::string_view kName = "one_value_per_index";
  static constexpr std::string_view kAbout = "all servers apply the same value at each index";
  static constexpr std::string_view kVacuousIf = "no server applied a value";

  void after(const Servers<P>& servers, NodeId n, const P& server, Report& report) {
    const SharedLog<AppliedValue>& applied = server.applied();
    Seen& seen = seen_[n];
    if (seen.incarnation != servers.incarnation(n)) seen = {servers.incarnation(n)};
    while (seen.compared < applied.last_index()) compare(n, applied[++seen.compared], report);
    if (seen.binding == seen.compared || !servers.is_synced(n)) return;
    while (seen.binding < seen.compared) {
      const AppliedValue& value = applied[++seen.binding];
      if (!compare(n, value, report)) return;
      first_.try_emplace(value.index, First{n, value});
    }
  }

 private:
  /// How many of a server's values were compared, and how many of those bind the others.
  struct Seen {
    std::uint32_t incarnation = 0;
    std::uint64_t compared = 0;
    std::uint64_t binding = 0;
  };
  struct First {
    NodeId by;
    AppliedValue value;
  };

  bool compare(NodeId n, const AppliedValue& value, Report& report) const {
    report.examined();
    const auto found = first_.find(value.index);
    if (found == first_.end() || found->second.value.digest == value.digest) return true;
    const auto& [by, first] = found->second;
    report.fail("two values at one index", by == n ? std::vector{n} : std::vector{by, n},
                fmt::format("{} applied {} at index {}, where {} had applied {}", n, value.text,
                            value.index, by, first.text));
    return false;
  }

  PerNode<Seen> seen_;
  std::map<std::uint64_t, First> first_;
  SEEDBED_IDENTITY(2);
};

}  // namespace seedbed
