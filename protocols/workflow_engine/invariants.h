// What a workflow engine promises, checked after each event on the node that it touched: of the
// histories what a worker needs that goes on with them, and of the steps what sagas promise.
#pragma once

#include <string_view>

#include "protocols/saga/invariants.h"
#include "protocols/workflow_engine/node.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::workflow_engine {

/// Replayed over a history, the code asks for what the history says that it asked for.
class Replays {
 public:
  static constexpr std::string_view kName = "replays";
  static constexpr std::string_view kVacuousIf = "no flow was replayed";
  bool concerned(NodeId n, const Node& s) {
    return seen_[n] != s.differences() || (!began_ && s.replayed() > 0);
  }
  void after(const Servers<Node>& servers, NodeId n, const Node& s, Report& report);

 private:
  bool began_ = false;
  PerNode<std::uint64_t> seen_;
};

/// Whether a history has changed since the last look.
class Written {
 public:
  bool concerned(NodeId, const Node& s) const {
    return s.writes() != seen_ && s.writes() > 0;  // A crash may have taken all histories.
  }
  void look(const Node& s) { seen_ = s.writes(); }

 private:
  std::uint64_t seen_ = 0;
};

/// Whoever did a step, and how often: its history has one result.
class OneResult : public Written {
 public:
  static constexpr std::string_view kName = "one_result";
  static constexpr std::string_view kVacuousIf = "no step had a result";
  void after(const Servers<Node>& servers, NodeId n, const Node& s, Report& report);
};

/// A flow that has not ended has a task for some worker, or waits for a timer that is set.
class NothingForgotten : public Written {
 public:
  static constexpr std::string_view kName = "nothing_forgotten";
  static constexpr std::string_view kVacuousIf = "no flow began";
  void after(const Servers<Node>& servers, NodeId n, const Node& s, Report& report);
  void at_end(const Servers<Node>& servers, Report& report);

 private:
  std::uint32_t incarnation_ = 0;
};

/// The saga's invariants about what its participants do.
template <class OfSaga>
class AtParticipants {
 public:
  static constexpr std::string_view kName = OfSaga::kName;
  static constexpr std::string_view kVacuousIf = OfSaga::kVacuousIf;
  bool concerned(NodeId, const Node& s) const { return s.place() == Node::Place::kParticipant; }
  void after(const Servers<Node>& servers, NodeId n, const Node& s, Report& report) {
    saga_.look(servers.incarnation(n), n, s.participant(), report);
  }

 private:
  OfSaga saga_;
};
using ExactlyOnce = AtParticipants<saga::ExactlyOnce>;
using ReverseOrder = AtParticipants<saga::ReverseOrder>;

/// The same of how a flow ended, which the engine knows.
class CompletedOrCompensated {
 public:
  static constexpr std::string_view kName = saga::CompletedOrCompensated::kName;
  static constexpr std::string_view kVacuousIf = saga::CompletedOrCompensated::kVacuousIf;
  bool concerned(NodeId n, const Node& s) const {
    return s.place() == Node::Place::kParticipant || written_.concerned(n, s);
  }
  void after(const Servers<Node>& servers, NodeId n, const Node& s, Report& report);

 private:
  Written written_;
  saga::CompletedOrCompensated saga_;
};

}  // namespace seedbed::workflow_engine
