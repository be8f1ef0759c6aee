// The process of a sequential component. It sends the calls of the component's tasks, times them
// out, and resumes each task when its wait is over.
//
// Coroutine frames cannot be copied. A copy takes the component's state and the waits, which are
// plain data, and rebuilds the frames when it first needs them, by replaying the inputs since a
// moment without any task.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "sim/base/shared_log.h"
#include "sim/protocol/design/component.h"

namespace seedbed::detail {

class SequentialProcess final : public ProcessBase {
 public:
  static constexpr ProcessType kType{};

  SequentialProcess(std::unique_ptr<AnyComponent> component, ComponentInfo::Settings settings);
  SequentialProcess(const SequentialProcess& other);
  SequentialProcess& operator=(const SequentialProcess&) = delete;
  ~SequentialProcess() override;

  const AnyComponent& component() const { return *component_; }

  ProcessBase* clone_to(void* memory) const override {
    return ::new (memory) SequentialProcess(*this);
  }
  std::size_t size() const override { return sizeof(SequentialProcess); }
  const ProcessType& type() const override { return kType; }
  void boot(Context& ctx, const Recovered& durable) override;
  void handle(Context& ctx, const Envelope& from, const PayloadHeader& payload) override;
  bool handles(const PayloadType& type) const override;
  std::string_view handled(std::size_t i) const override;
  bool has_sender(std::size_t i) const override;
  std::string_view role() const override { return component_->role(); }
  void text(std::string& out) const override;
  void outlined_text(std::string& out, TextOutline& outline) const override;
  void fields(FieldSink& sink) const override;
  void identify(StateHasher& h) const override { identity(h); }
  /// The order in which independent tasks have advanced is no part of it.
  void identity(auto& h) const {
    component_->identify(h);
    h(counters_.rng, counters_.tasks, waits_, responders_);
  }

 private:
  friend class seedbed::Async;

  /// One activation of the component's code. At most one of `message`, `call` and `task` is set,
  /// and none at the boot.
  struct Input {
    Envelope from = {};
    Boxed message = {};
    AnyCall call = {};
    std::uint32_t task = 0;
    std::vector<Boxed> results = {};
    Time now = {};
    Time wall = {};
    std::vector<bool> fault_points = {};
    std::uint64_t effects = 0;  // The hash in TaskCounters afterwards.
  };

  std::vector<const PayloadType*> listed_types() const;
  void activate(Context& ctx, Input input, std::uint64_t past = 0);
  void perform(const Input& input);
  void forget_inputs();
  void rebuild_tasks(const Context& ctx);

  void begin_wait(Context& ctx, std::uint32_t task, Wait wait);
  void end_wait(Context& ctx, std::uint32_t task);
  void send(Context& ctx, const OutgoingCall& call, CallNumber number);
  void attempt(Context& ctx, OutgoingCall& call, CallNumber number);
  OutgoingCall* open_call(const Context& ctx, CallNumber number);
  void on_response(Context& ctx, NodeId from, const CallResponse& response);
  void on_timeout(Context& ctx, CallNumber number);

  ComponentInfo::Settings settings_;
  Cloned<AnyComponent> component_;
  TaskCounters counters_;
  std::map<std::uint32_t, Wait> waits_;  // By task.
  /// The node of each replicated component that has responded last, until a call times out.
  std::map<ServiceId, NodeId> responders_;

  // What a replay starts from, and what it repeats.
  std::shared_ptr<const AnyComponent> first_state_;
  TaskCounters first_counters_;
  SharedLog<std::shared_ptr<const Input>> inputs_;
  std::uint64_t forgotten_ = 0;  // The number of earlier inputs.

  std::uint64_t past_ = 0;        // That of the waits which begin in this activation.
  std::unique_ptr<Async> tasks_;  // It is null in a copy that has not run yet.
};

}  // namespace seedbed::detail
