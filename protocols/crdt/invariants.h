// The invariants of a document's replicas. protocol.cpp describes each of them.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "protocols/crdt/ledger.h"

namespace seedbed::crdt {

class MergesOnce {
 public:
  static constexpr std::string_view kName = "merges_once";
  static constexpr std::string_view kVacuousIf = "no device received an edit";
  void after(const Devices& devices, NodeId n, const Device& d, Report& report);

 private:
  PerNode<std::pair<VersionVector, std::uint64_t>> last_;  // The known edits, and the digest.
};

/// Strong convergence, also between devices that had the same edits at different times.
class SameUpdatesSameState {
 public:
  static constexpr std::string_view kName = "same_updates_same_state";
  static constexpr std::string_view kVacuousIf = "no device received an edit";
  void after(const Devices& devices, NodeId n, const Device& d, Report& report);

 private:
  Ledger ledger_;
  /// The sum of the updates' hashes.
  PerNode<std::uint64_t> updates_;
  /// The first digest and device per sum.
  std::map<std::uint64_t, std::pair<std::uint64_t, NodeId>> first_;
};

/// The specification of an add-wins set, in terms of version vectors.
class SetModel {
 public:
  void learn(const Update& update);
  const std::set<std::int64_t>& elements() const { return elements_; }

 private:
  struct Element {
    VersionVector added, seen_by_removes;
  };
  std::map<std::int64_t, Element> history_;
  std::set<std::int64_t> elements_;
};

class AddWins {
 public:
  static constexpr std::string_view kName = "add_wins";
  static constexpr std::string_view kVacuousIf = "no set was edited";
  bool concerned(NodeId, const Device& d) const { return d.document_type() == Type::kSet; }
  void after(const Devices& devices, NodeId n, const Device& d, Report& report);

 private:
  Ledger ledger_;
  PerNode<SetModel> models_;
};

/// Compares each new letter's order with its neighbours on all devices, and every letter at the
/// end.
class OrderKept {
 public:
  static constexpr std::string_view kName = "order_kept";
  static constexpr std::string_view kVacuousIf = "no text was edited";
  bool concerned(NodeId, const Device& d) const { return d.document_type() == Type::kText; }
  void after(const Devices& devices, NodeId n, const Device& d, Report& report);
  void at_end(const Devices& devices, Report& report);

 private:
  Ledger ledger_;
};

/// Concurrent runs of letters do not interleave, whether they were typed forwards or backwards:
///
///   forwards   a is typed, then b after it    whatever stands between them has seen a
///   backwards  b is typed, then a before it   whatever stands between them has seen b
///
/// A run is typed backwards if both letters were typed after the same left neighbour.
class RunsStayWhole {
 public:
  static constexpr std::string_view kName = "runs_stay_whole";
  static constexpr std::string_view kVacuousIf = "no text was edited";
  bool concerned(NodeId, const Device& d) const { return d.document_type() == Type::kText; }
  void after(const Devices& devices, NodeId n, const Device& d, Report& report);

 private:
  /// Where a letter was typed.
  struct Origin {
    Dot left;
    Dot run_end;  // The first letter typed of the enclosing backward run; count 0 if there is none.
  };
  void record(const Dot& left, const Dot& dot, const Dot& right);
  std::optional<Origin> origin_of(const Dot& dot);
  void check(NodeId n, const Dot& left, const Dot& right, Report& report);
  bool is_concurrent(const Dot& letter, const Dot& with);

  Ledger ledger_;
  PerNode<std::vector<Origin>> origins_;  // Indexed by the count of a letter's dot.
};

/// Why the devices may still converge: one of them lacks an edit of another. Otherwise "".
std::string unfinished(const World& world);

/// A device that lacks edits at the end violates this only if it has had the time to receive them.
class EditsKept {
 public:
  static constexpr std::string_view kName = "edits_kept";
  static constexpr std::string_view kVacuousIf = "no edit was made";
  void after(const Devices& devices, NodeId n, const Device& d, Report& report);
  void configure(const Parameters& parameters, const WorldConfig& world);
  void at_end(const Devices& devices, Report& report);

 private:
  Ledger ledger_;
  Duration convergence_time_;
  Time last_edit_;
  PerNode<std::uint64_t> acknowledged_;
};

}  // namespace seedbed::crdt
