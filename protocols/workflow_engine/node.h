// A workflow engine, its workers, and the participants whose records the steps change. n1 is the
// engine: it keeps the history of each flow on its disk, and hands out tasks. A worker keeps
// nothing: it replays a flow's history to find out how the flow goes on, and has participants do
// the steps. Those are the saga's.
//
//   node.cpp    who is what, and the clients
//   engine.cpp  histories, tasks, retries and timers
//   worker.cpp  replays flows, and does steps
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string_view>
#include <vector>

#include "protocols/saga/server.h"
#include "protocols/workflow_engine/code.h"
#include "protocols/workflow_engine/parameters.h"
#include "protocols/workflow_engine/wire.h"
#include "sim/world/context.h"
#include "sim/world/pending.h"
#include "sim/world/process.h"

namespace seedbed::workflow_engine {

using workflow::Outcome;
using workflow::Workflow;

/// What some worker shall do, as long as the history has no result of it.
struct Task {
  enum class Stage : std::uint8_t {
    kNone,
    kQueued,  // until a worker asks for one
    kGiven,
    kPauses,  // until it is tried again
  };
  StepNumber step = kNoStep;  // kNoStep: say how the flow goes on
  bool undoes = false;
  Stage stage = Stage::kNone;
  std::uint32_t tries = 0;
  TimerId timer;
};

/// A flow, as the engine knows it. All of it but the stages and timers follows from the history.
struct Flow {
  std::vector<Event> history;  // of all runs
  std::size_t run_begins = 0;
  Input input;  // of the last run
  std::vector<Task> tasks;
  bool waits = false;
  Time due;  // by the wall clock
  TimerId timer;

  bool has_ended() const {
    return history.back().kind == Event::Kind::kFlowCompleted ||
           history.back().kind == Event::Kind::kFlowCompensated;
  }
  Outcome outcome() const {
    const bool completed = history.back().kind == Event::Kind::kFlowCompleted;
    return completed ? Outcome::kCompleted : Outcome::kCompensated;
  }
  std::size_t events_of_run() const { return history.size() - run_begins; }
  Task* find(StepNumber step);
  const Task* find(StepNumber step) const { return const_cast<Flow*>(this)->find(step); }
};

class Node
    : public Process<Node, workflow::Start, Poll, FlowTask, FlowTaskDone, StepTask, StepTaskDone,
                     saga::Command, saga::Answer, TaskDue, TimerDue, PollAgain> {
 public:
  enum class Place : std::uint8_t { kEngine, kParticipant, kWorker };
  static constexpr NodeId kEngine{1};
  static constexpr Duration kPoll = 1_s;  // so often an idle thread asks for a task

  void configure(const Parameters& parameters) { parameters_ = parameters; }
  /// Instead of the order workflow; before its first start.
  void use(std::shared_ptr<const Workflow> workflow);
  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Envelope& from, const workflow::Start& m);
  void on(Context& ctx, const Envelope& from, const saga::Command& m) {
    participant_.on(ctx, from, m);
  }

  // engine.cpp
  void on(Context& ctx, const Envelope& from, const Poll& m);
  void on(Context& ctx, const Envelope& from, const FlowTaskDone& m);
  void on(Context& ctx, const Envelope& from, const StepTaskDone& m);
  void on(Context& ctx, const TaskDue& m);
  void on(Context& ctx, const TimerDue& m);

  // worker.cpp
  void on(Context& ctx, const FlowTask& m);
  void on(Context& ctx, const StepTask& m);
  void on(Context& ctx, const saga::Answer& m);
  void on(Context& ctx, const PollAgain& m);

  std::string_view role() const override;
  void describe(auto& d) const {
    d("open", open_)("flows", flows_.size())("replayed", replayed_)("steps",
                                                                    participant_.locals().size());
  }

  // For checks and measures.

  Place place() const { return place_; }
  const Parameters& parameters() const { return parameters_; }
  const Workflow& steps() const { return *workflow_; }
  const std::map<SagaId, Flow>& flows() const { return flows_; }
  /// Counts what was written to histories in this life; the last was to that of `written()`.
  std::uint64_t writes() const { return writes_; }
  const SagaId& written() const { return written_; }
  const saga::Server& participant() const { return participant_; }

  /// The code asks for something else than it did when the history was written.
  struct Difference {
    SagaId flow;
    std::size_t event = 0;  // after which it was asked
    Commands had;
    Commands has;
  };
  /// Of a worker: how many it has found in this life, and the last.
  std::uint64_t differences() const { return differences_; }
  std::uint64_t replayed() const { return replayed_; }
  const Difference& difference() const { return difference_; }

 protected:
  // The rules that a mutant breaks.

  /// What a flow's code asks for: a function of the state, and of nothing else.
  virtual Commands next(const Context& /*ctx*/, const State& state) const {
    return run_code(*workflow_, state, parameters_.code());
  }
  /// A run goes on with the code that it began with. (0: it begins now.)
  virtual Version version_for(Version began_with, Version newest) const {
    return began_with != 0 ? began_with : newest;
  }
  /// A step has one result, the first. `task`: what the engine waits for, or null.
  virtual bool takes_result(const Task* task, bool undoes) const {
    return task != nullptr && task->undoes == undoes;
  }
  /// A step that is tried again is asked for under the same key.
  virtual std::uint32_t attempt(std::uint32_t /*tries*/) const { return 0; }
  /// After a crash the history tells what the engine was waiting for.
  virtual bool sets_timers_again() const { return true; }

 private:
  friend class EveryFlowEnds;

  /// One of a worker that has asked for a task.
  struct IdleThread {
    NodeId worker;
    std::uint32_t number = 0;
    Time asked;
  };

  // engine.cpp
  void recover(Context& ctx, const Recovered& durable);
  void take_up_again(Context& ctx, const SagaId& id, Flow& flow);
  void write(Context& ctx, const SagaId& id, std::vector<Event> events, const Input& input);
  void apply(const Batch& batch);
  void go_on(Context& ctx, const SagaId& id);
  void tell_client(Context& ctx, const SagaId& id, const Flow& flow);
  void queue(Context& ctx, const SagaId& id, Task& task);
  void end_step(Context& ctx, const SagaId& id, const Event& result);
  std::vector<Event> events_of(const Context& ctx, const FlowTaskDone& m) const;
  void is_idle(Context& ctx, const Envelope& from, std::uint32_t thread);
  bool has_idle(const Context& ctx);
  void hand_out(Context& ctx);
  void give(Context& ctx, const IdleThread& to, const SagaId& id, const Flow& flow, Task& task);
  Duration timeout_of(StepNumber step) const;
  Duration pause(const Task& task) const;
  bool gives_up(const Task& task) const;

  // worker.cpp
  void poll(Context& ctx, std::uint32_t thread);
  void rest(Context& ctx, std::uint32_t thread, Duration most);
  bool replay(const Context& ctx, const FlowTask& task, Version newest, State& state);

  Parameters parameters_;
  std::shared_ptr<const Workflow> workflow_ = workflow::order_workflow();
  Place place_ = Place::kWorker;

  // The engine.
  std::map<SagaId, Flow> flows_;
  std::uint64_t open_ = 0;
  std::uint64_t writes_ = 0;
  SagaId written_;
  Pending<TaskId> queue_;
  Pending<IdleThread> idle_;  // by when they asked

  // A worker.
  struct Thread {
    bool does_step = false;
    saga::Command command;  // the step, of which no answer has come yet
    TimerId timer;
  };
  std::vector<Thread> threads_;
  std::uint64_t replayed_ = 0;  // events
  std::uint64_t differences_ = 0;
  Difference difference_;

  saga::Server participant_;
};

}  // namespace seedbed::workflow_engine
