// The form of a service, which puts its commands into one order. The ideal form does so by being a
// single object. A consensus protocol offers a form through `Protocol::replicate`.
#pragma once

#include <cstdint>
#include <memory>

#include "sim/kernel/boxed.h"
#include "sim/world/context.h"

namespace seedbed::detail {

/// What a form applies its commands to.
class ReplicatedState {
 public:
  /// `index` rises with each command of a group, and is 0 if the state has no replicas. Of the
  /// replicas, only the one that has proposed a command `responds`.
  virtual void apply(Context& ctx, std::uint64_t index, const Boxed& command, bool responds) = 0;
  virtual Boxed snapshot() const = 0;
  virtual void restore(const Boxed& snapshot) = 0;

 protected:
  ~ReplicatedState() = default;
};

class Replication {
 public:
  virtual ~Replication() = default;
  virtual std::unique_ptr<Replication> clone() const = 0;
  /// The process that handles the form's own messages and timers.
  virtual ProcessBase& process() = 0;
  /// Prepares the process for its boot as one of these replicas.
  virtual void join(ServerSet members) = 0;
  /// A number that differs for each time that this replica leads, or 0 while it does not.
  virtual std::uint64_t leadership() const = 0;
  /// The replica that leads as far as this one knows, or nobody.
  virtual NodeId known_leader() const = 0;
  /// Requires leadership. The command may be applied any number of times, also never.
  virtual void submit(Context& ctx, const Boxed& command) = 0;

  const ProcessBase& process() const { return const_cast<Replication*>(this)->process(); }
  /// Copies move the state, so it is attached again before each event.
  void attach(ReplicatedState& state) { state_ = &state; }

 protected:
  ReplicatedState& state() const { return *state_; }

 private:
  ReplicatedState* state_ = nullptr;
};

}  // namespace seedbed::detail
