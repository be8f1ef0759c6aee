// Which parts of a protocol the runs of a swarm sweep exercised: checks, parameters, handlers,
// fault points and counters. Its size depends on the protocols, and not on the number of runs.
//
//   HandlerWatch handlers(run);
//   run.to_end();
//   Exercised exercised;
//   exercised.add(exercised_by(run.scenario(), judge(run), handlers));   // once for each run
//   for (const ProtocolGaps& gaps : exercised.gaps()) ...
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/explore/results/meetings.h"
#include "sim/run/handled_types.h"
#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed {

/// Notes which message and timer types the servers of a run handle. The run must outlive it.
class HandlerWatch {
 public:
  explicit HandlerWatch(Run& run);

  /// The types that the protocol's process lists.
  const std::vector<std::string_view>& listed() const { return listed_; }
  bool was_handled(std::string_view type) const { return handled_.contains(type); }

 private:
  const HandledTypes& handled_;
  std::vector<std::string_view> listed_;
};

/// The record of one run. Each line has a protocol, a kind of part, the part's name and its value,
/// separated by tabs. The value is empty if the part was exercised, and is otherwise the setting of
/// a parameter, or 0. A line of the kind `pairs` is a record of Meetings.
std::string exercised_by(const Scenario& scenario, const Result& result,
                         const HandlerWatch& handlers);

struct PartKind {
  std::string_view key;      // The kind's name in records and in JSON.
  std::string_view heading;  // The heading for unexercised parts of this kind.
};
inline constexpr std::array kPartKinds = {
    PartKind{"checks", "checks never evaluated"},
    PartKind{"parameters", "parameters never varied"},
    PartKind{"messages", "messages and timers never handled"},
    PartKind{"fault_points", "fault points that were never reached or never fired"},
    PartKind{"counters", "counters that stayed at 0"},
    PartKind{"pairs", "features that never occurred in the same run"},
};

/// What no run of one protocol exercised.
struct ProtocolGaps {
  std::string protocol;
  std::array<std::vector<std::string>, kPartKinds.size()> names;  // Sorted, and by kind.

  /// The names of one kind for people, who need only a few of the many pairs.
  std::string listed(std::size_t kind) const;
};

/// The result depends neither on the order of the records nor on how often each is added.
class Exercised {
 public:
  /// Takes the record of a run, or of many. Returns whether that changed anything.
  bool add(std::string_view record);
  /// The record of all runs together. A part that has had two values counts as exercised.
  std::string record() const;
  /// One entry for each protocol that has a record, sorted by name.
  std::vector<ProtocolGaps> gaps() const;

 private:
  std::map<std::string, std::string, std::less<>> values_;  // The key is the rest of the line.
  std::map<std::string, Meetings, std::less<>> meetings_;   // By protocol.
};

}  // namespace seedbed
