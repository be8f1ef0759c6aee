// The guarantees of a workflow engine, checked after each event on the node that handled it: those
// about histories and retries, and those of a saga about the steps.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "protocols/saga/invariants.h"
#include "protocols/workflow_engine/engine.h"
#include "protocols/workflow_engine/participant.h"
#include "protocols/workflow_engine/worker.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::workflow_engine {

/// On replay, the code issues the commands that the history records.
class Replays {
 public:
  static constexpr std::string_view kName = "replays";
  static constexpr std::string_view kVacuousIf = "no flow was replayed";
  bool concerned(NodeId n, const Worker& s) {
    return seen_[n] != s.differences() || (!began_ && s.replayed() > 0);
  }
  void after(const Servers<Worker>& servers, NodeId n, const Worker& s, Report& report);

 private:
  bool began_ = false;
  PerNode<std::uint64_t> seen_;
};

/// Detects whether a history has changed since the last check.
class Written {
 public:
  bool concerned(NodeId, const Engine& s) const {
    return s.writes() != seen_ && s.writes() > 0;  // A crash may have lost all histories.
  }
  void look(const Engine& s) { seen_ = s.writes(); }

 private:
  std::uint64_t seen_ = 0;
};

/// A step has one result in the history, however often it was attempted.
class OneResult : public Written {
 public:
  static constexpr std::string_view kName = "one_result";
  static constexpr std::string_view kVacuousIf = "no step had a result";
  void after(const Servers<Engine>& servers, NodeId n, const Engine& s, Report& report);
};

/// An open flow has a task for a worker, or a running timer.
class NothingForgotten : public Written {
 public:
  static constexpr std::string_view kName = "nothing_forgotten";
  static constexpr std::string_view kVacuousIf = "no flow started";
  void after(const Servers<Engine>& servers, NodeId n, const Engine& s, Report& report);
  void at_end(const Servers<Engine>& servers, Report& report);

 private:
  std::uint32_t incarnation_ = 0;
};

/// After a restart, the engine counts every attempt that a worker has received. Otherwise a step
/// could exceed its retry limit, and its backoff would start again.
class AttemptsAreKept {
 public:
  static constexpr std::string_view kName = "attempts_are_kept";
  static constexpr std::string_view kVacuousIf = "the engine never restarted during a step";
  void after(const Servers<Engine>& servers, NodeId n, const Engine& s, Report& report);

 private:
  struct Seen {
    std::uint32_t incarnation = 0;
    std::uint64_t accepted = 0;
  };
  void follow_workers(const Servers<Worker>& workers);

  std::uint32_t incarnation_ = 0;
  PerNode<Seen> seen_;
  /// The highest attempt that a worker has received, by flow, step, and whether it compensates.
  /// Attempts count from 1.
  using Attempts = std::array<std::array<std::uint32_t, 2>, workflow::kMostSteps>;
  saga::CachedMap<SagaId, Attempts> received_;
};

/// Applies one of the saga's invariants to the participants.
template <class OfSaga>
class AtParticipants {
 public:
  static constexpr std::string_view kName = OfSaga::kName;
  static constexpr std::string_view kVacuousIf = OfSaga::kVacuousIf;
  void after(const Servers<Participant>& servers, NodeId n, const Participant& s, Report& report) {
    saga_.look(servers.incarnation(n), n, s.server(), report);
  }

 private:
  OfSaga saga_;
};
using ExactlyOnce = AtParticipants<saga::ExactlyOnce>;
using ReverseOrder = AtParticipants<saga::ReverseOrder>;

/// The saga's invariant about outcomes, which runs both at the engine and at the participants.
class CompletedOrCompensated {
 public:
  static constexpr std::string_view kName = saga::CompletedOrCompensated::kName;
  static constexpr std::string_view kVacuousIf = saga::CompletedOrCompensated::kVacuousIf;
  void after(const Servers<Participant>& servers, NodeId n, const Participant& s, Report& report);
  void after(const Servers<Engine>& servers, NodeId n, const Engine& s, Report& report);

 private:
  void follow_engine(const World& world, const saga::Server& any, Report& report);

  std::uint32_t incarnation_ = 0;  // The engine's.
  std::size_t ended_ = 0;
  std::uint32_t boots_ = 0;  // The sum over all participants.
  saga::CompletedOrCompensated saga_;
};

}  // namespace seedbed::workflow_engine
