// The engine stores the history of each flow, and dispatches tasks. Every decision, result and
// attempt is durable before any message depends on it, so a crash loses no steps, timers or retry
// state.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "protocols/saga/cached_map.h"
#include "protocols/workflow_engine/cluster.h"
#include "sim/world/pending.h"

namespace seedbed::workflow_engine {

/// Work for a worker. It exists until the history has its result.
struct Task {
  enum class Stage : std::uint8_t {
    kNone,
    kQueued,  // Waiting for a worker to poll.
    kGiven,
    kPauses,  // Backing off before a retry.
  };
  StepNumber step = kNoStep;  // kNoStep for a workflow task.
  bool undoes = false;
  Stage stage = Stage::kNone;
  std::uint32_t tries = 0;
  TimerId timer;
};

/// The engine's state of a flow. It is recovered from the history and the recorded attempts.
struct Flow {
  std::vector<Event> history;  // The events of all runs.
  std::size_t run_begins = 0;
  Input input;  // The input of the current run.
  std::vector<Task> tasks;
  bool waits = false;
  Time due;  // The wall-clock deadline of its timer.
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

class Engine
    : public Process<Engine, workflow::Start, Poll, FlowTaskDone, StepTaskDone, TaskDue, TimerDue>,
      public Configured {
 public:
  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Envelope& from, const workflow::Start& m);
  void on(Context& ctx, const Envelope& from, const Poll& m);
  void on(Context& ctx, const Envelope& from, const FlowTaskDone& m);
  void on(Context& ctx, const Envelope& from, const StepTaskDone& m);
  void on(Context& ctx, const TaskDue& m);
  void on(Context& ctx, const TimerDue& m);

  std::string_view role() const override { return "engine"; }
  void describe(auto& d) const {
    d("open", open_)("flows", flows_.size())("replayed", 0)("steps", 0);
  }

  // For checks and measures.

  const saga::CachedMap<SagaId, Flow>& flows() const { return flows_; }
  /// The number of batches in the histories. The last one belongs to the flow `written()`.
  std::uint64_t writes() const { return writes_; }
  const SagaId& written() const { return written_; }
  /// The flows that have ended, in the order in which they did.
  const std::vector<SagaId>& ended() const { return ended_; }

 protected:
  // The rules that a mutant breaks.

  /// Only the first result of a step counts. `task` is the step's open task, or null.
  virtual bool takes_result(const Task* task, bool undoes) const {
    return task != nullptr && task->undoes == undoes;
  }
  /// A retry uses the same idempotency key.
  virtual std::uint32_t attempt(std::uint32_t /*tries*/) const { return 0; }
  /// After a crash, the engine restores its timers.
  virtual bool restores_timers() const { return true; }
  /// After a crash, the engine restores the number of attempts of each step, and their deadlines.
  virtual bool restores_attempts() const { return true; }

 private:
  friend class EveryFlowEnds;

  /// A worker thread that has polled for a task.
  struct IdleThread {
    NodeId worker;
    std::uint32_t number = 0;
    Time asked;
  };

  void restore(Context& ctx, const Attempt& attempt);
  void resume(Context& ctx, const SagaId& id, Flow& flow);
  void write(Context& ctx, const SagaId& id, std::vector<Event> events, const Input& input);
  void apply(const Batch& batch);
  void advance(Context& ctx, const SagaId& id);
  void tell_client(Context& ctx, const SagaId& id, const Flow& flow);
  void queue(Context& ctx, const SagaId& id, Task& task);
  void end_step(Context& ctx, const SagaId& id, const Event& result);
  std::vector<Event> events_of(const Context& ctx, const FlowTaskDone& m) const;
  void is_idle(Context& ctx, const Envelope& from, std::uint32_t thread);
  bool has_idle(const Context& ctx);
  void dispatch(Context& ctx);
  void give(Context& ctx, const IdleThread& to, const SagaId& id, const Flow& flow, Task& task);
  void start_timer(Context& ctx, const SagaId& id, Task& task, Task::Stage stage);
  Duration delay_of(const Task& task) const;
  bool gives_up(const Task& task) const;

  saga::CachedMap<SagaId, Flow> flows_;
  std::vector<SagaId> ended_;
  std::uint64_t open_ = 0;
  std::uint64_t writes_ = 0;
  SagaId written_;
  Pending<TaskId> queue_;
  Pending<IdleThread> idle_;  // In the order of their polls.
};

}  // namespace seedbed::workflow_engine
