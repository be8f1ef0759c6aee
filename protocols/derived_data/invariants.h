// The guarantees of derived data, checked after each event on the node that handled it.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "protocols/derived_data/node.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::derived_data {

/// A copy of the log that stays available while the log's node is down.
class LogContents {
 public:
  void follow(const Servers<Node>& servers);
  const SharedLog<Change>& changes() const { return changes_; }
  bool has(std::uint64_t number) const { return number < known_.size() && known_[number]; }
  /// Whether the change at this position is not a duplicate.
  bool is_first(Position at) const { return first_[at]; }

 private:
  std::uint32_t incarnation_ = 0;
  SharedLog<Change> changes_;
  std::vector<bool> known_;  // by number
  std::vector<bool> first_;  // by position
};

/// Every committed change is in the log or pending publication.
class PublishedOrPending {
 public:
  static constexpr std::string_view kName = "published_or_pending";
  static constexpr std::string_view kVacuousIf = "the source committed no change to publish";
  static std::string_view waived_by(const Parameters& p) {
    return p.publish == Publish::kDualWrite ? "a dual write does not guarantee it" : "";
  }
  bool concerned(NodeId, const Node& node) const {
    return !node.parameters().is_event_sourced() && (node.is(Role::kSource) || node.is(Role::kLog));
  }
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  LogContents log_;
  std::uint32_t incarnation_ = 0;    // the incarnation of the source
  std::uint64_t seen_ = 0;           // the last journal index examined
  std::vector<std::uint64_t> open_;  // the journal indices of changes that the log lacks
  std::uint64_t last_logged_ = 0;
  std::array<std::size_t, 3> sizes_{};  // Nothing has changed while these stay the same.
};

/// The log contains only changes that the source has committed.
class OnlyCommitted {
 public:
  static constexpr std::string_view kName = "only_committed";
  static constexpr std::string_view kVacuousIf = "the source published no change to the log";
  bool concerned(NodeId, const Node& node) const {
    return !node.parameters().is_event_sourced() && (node.is(Role::kSource) || node.is(Role::kLog));
  }
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  LogContents log_;
  std::uint32_t incarnation_ = 0;        // the incarnation of the source
  std::uint64_t seen_ = 0;               // the last journal index examined
  std::vector<std::uint64_t> index_of_;  // journal indices, by change number
  Position checked_ = 0;                 // the last log position examined
};

/// Compares a node's rows with the result of applying the changes up to its position once each, in
/// commit order.
class Folds {
 public:
  void compare(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);
  bool has_moved(NodeId n, const Node& node) { return folds_[n].position != node.position(); }

 private:
  struct Fold {
    std::uint32_t incarnation = 0;
    Position position = 0;
    Rows rows;
  };
  LogContents log_;
  PerNode<Fold> folds_;
};

class ViewsAreFolds {
 public:
  static constexpr std::string_view kName = "views_are_folds";
  static constexpr std::string_view kVacuousIf = "no view applied a change from the log";
  bool concerned(NodeId n, const Node& node) {
    return node.is(Role::kLog) || (node.is(Role::kView) && folds_.has_moved(n, node));
  }
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report) {
    folds_.compare(servers, n, node, report);
  }

 private:
  Folds folds_;
};

/// A subscriber misses no change.
class AllHeard {
 public:
  static constexpr std::string_view kName = "all_heard";
  static constexpr std::string_view kVacuousIf = "no subscriber received a change from the log";
  bool concerned(NodeId n, const Node& node) {
    return node.is(Role::kLog) || (node.is(Role::kSubscriber) && folds_.has_moved(n, node));
  }
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report) {
    folds_.compare(servers, n, node, report);
  }

 private:
  Folds folds_;
};

/// An event is appended only if its row still has the version that the writer expected.
class SeenVersion {
 public:
  static constexpr std::string_view kName = "seen_version";
  static constexpr std::string_view kVacuousIf = "no event was appended to an event-sourced row";
  bool concerned(NodeId, const Node& node) const {
    return node.is(Role::kLog) && node.parameters().is_event_sourced() &&
           node.changes().last_index() != seen_;
  }
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  std::uint32_t incarnation_ = 0;
  Position seen_ = 0;
  FlatMap<kv::Key, std::uint64_t> versions_;
};

/// In the end, every view equals the source.
class ViewsAgree {
 public:
  static constexpr std::string_view kName = "views_agree";
  static constexpr std::string_view kVacuousIf = "no live view replicates a row of the source";
  static std::string_view waived_by(const Parameters& p) {
    return p.publish == Publish::kDualWrite ? "a dual write does not guarantee it" : "";
  }
  bool concerned(NodeId, const Node&) const { return false; }
  void after(const Servers<Node>&, NodeId, const Node&, Report&) {}
  void eventually(const Servers<Node>& servers, Report& report) const;
};

}  // namespace seedbed::derived_data
