// Connects a node's real program to its simulated clocks and disk. The machine and the program
// belong to the node's durable state, so they outlive the process that drives them: a crash is a
// power failure, and a lost disk is a new machine. Like `Disk`, this is a view for one handler.
//
//   void start(Context& ctx, const Recovered&) { ProgramNode(ctx).start(machine, program); ... }
//   void on(Context& ctx, const ProgramSynced& m) { ProgramNode(ctx).resume(m); ... }
//   void on(Context& ctx, const SyncFailed& m) { ProgramNode(ctx).resume(m); ... }
//
//   ProgramNode node(ctx);
//   node->write_stdin("a line\n");
//   node.run();
//   for (const std::string& line : node->take_lines()) ...
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <utility>

#include "sim/programs/tracer/real_node.h"
#include "sim/world/context.h"

namespace seedbed {

/// The disk has completed a program's sync. The process must list this type and SyncFailed.
struct ProgramSynced {
  static constexpr auto kName = "FilesSynced";
  int sync = 0;
  constexpr void describe(auto& d) const { d("sync", sync); }
};

/// The durable state of a node with a real program, for code that is linked without the tracer.
class ProgramStore : public DurableBase {
 public:
  /// Identifies this store among those of the service.
  static constexpr const PayloadType* kKey = &kPayloadType<ProgramSynced>;

  ProgramStore() : DurableBase(kKey) {}
  /// See tracer::RealNode.
  virtual const std::string& data() const = 0;
  virtual const std::string& further_data() const = 0;
  virtual const std::vector<tracer::CrashLoss>& crash_losses() const = 0;
};

/// The timer at which a program wakes up. It is a member of the process.
struct ProgramTimer {
  TimerId id;
  std::int64_t due = os::kNever;
};

/// A stretch of true time during which the programs' clocks stand still.
struct SkippedTime {
  Duration until(Time now) const {
    return (now <= from ? Duration{} : std::min(now - from, length)) - gained;
  }

  Time from;
  Duration length;
  Duration gained = {};  // Before that, the clocks have been moved ahead by this much.
};

/// `start`, `run` and `resume` throw os::ProgramFailed if the program cannot start or exceeds
/// a limit. They also throw os::NotSimulated, which the caller must let pass: it ends the run
/// with the verdict `unknown`.
class ProgramNode {
 public:
  /// With `has_instant_syncs`, the syncs that begin in its turns bypass the simulated disk.
  explicit ProgramNode(Context& ctx, SkippedTime skipped = {}, bool has_instant_syncs = false)
      : ctx_(ctx), skipped_(skipped), has_instant_syncs_(has_instant_syncs) {}

  /// Returns the options with those that the scenario determines.
  tracer::MachineOptions completed(tracer::MachineOptions machine) const;
  /// Creates the machine if the node has none, and returns whether it has done so.
  bool power_on(tracer::MachineOptions machine);
  /// Calls `power_on`, then starts the program and runs it until it is idle.
  void start(tracer::MachineOptions machine, const tracer::ProgramOptions& program);
  /// Runs the program until it is idle, and passes the syncs that it began to the disk.
  void run();
  /// Kills the program, and lets its sockets close.
  void terminate();
  /// Tell the program the outcome of its syncs, and then run it.
  void resume(const ProgramSynced& synced);
  void resume(const SyncFailed& failed);

  /// Arranges for `on(ctx, Tag{})` at the program's next wake-up. Call it after every turn.
  template <class Tag>
  void schedule(ProgramTimer& timer, Tag tag) {
    std::int64_t due = os::later(node().wakes(), skipped_.length.count());
    if (due != os::kNever) due -= skipped_.gained.count();
    const std::int64_t now = ctx_.now().count();
    if (due == std::exchange(timer.due, due) && due > now) return;
    if (due == os::kNever) ctx_.cancel(timer.id);
    else ctx_.restart(timer.id, std::max(Duration(due - now), Duration(1)), tag);
  }

  /// Input, output and sockets. The machine must exist.
  tracer::RealNode* operator->() { return &node(); }
  /// Returns a node's machine, or null if it has none.
  static const tracer::RealNode* find(const World& world, NodeId node, ServiceId service = {});
  static const ProgramStore* find_store(const World& world, NodeId node) {
    return world.durable(node).find<ProgramStore>(ProgramStore::kKey);
  }

 private:
  tracer::RealNode& node();
  tracer::RealNode::Moment moment() const;
  void take_turn(const std::function<void()>& turn);
  void report_syscalls();
  void begin_syncs();

  Context& ctx_;
  SkippedTime skipped_;
  bool has_instant_syncs_;
};

}  // namespace seedbed
