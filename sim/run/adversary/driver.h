// What the two searches share. A driver carries out their steps in order, keeps track of their
// faults, and ends the fault phase and the run.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "sim/run/adversary.h"
#include "sim/run/adversary/cues.h"
#include "sim/run/adversary/ending.h"
#include "sim/run/adversary/moves.h"
#include "sim/run/adversary/requests.h"
#include "sim/run/run.h"
#include "sim/world/pending.h"

namespace seedbed::adversary {

class Driver : public detail::Adversary {
 public:
  void observe(Run& run, const Step& step) final;
  void act(Run& run) final;
  void redraw(std::uint64_t salt) final { random_ = Random(hash_of(random_.next(), salt)); }

 protected:
  /// A number of the search's choice for faults that end together.
  using Owner = std::size_t;

  explicit Driver(Run& run);

  /// Sees each event of the fault phase.
  virtual void react(Run& run, const Step& step, const EventCues& event) = 0;
  virtual void on_fault_end(Run& /*run*/, Owner /*owner*/, const FaultRecord& /*fault*/) {}

  // Each of these queues steps. A fault without an owner lasts until the end of the fault phase.
  void begin_fault(Run& run, std::optional<Owner> owner, const ChosenFault& fault);
  void begin_faults(Run& run, std::optional<Owner> owner, const Faults& faults);
  void end_faults(Run& run, Owner owner);
  void send(Run& run, const ExtraOperation& request) { enqueue(run, request); }
  void send(Run& run, const Requests& requests);
  /// Ends all faults, and begins those for the recovery phase, which Moves chooses by default.
  void close(Run& run, const std::optional<Faults>& last_move = {});
  /// The same, and the recovery phase follows at once. It requires `can_extend`.
  void close_early(Run& run, const std::optional<Faults>& last_move);

  bool is_idle() const { return tasks_.empty(); }
  /// The first counts what is queued, and the second what has happened.
  bool has_faults(Owner owner) const { return owner < owned_.size() && owned_[owner].open > 0; }
  bool has_active_faults(Owner owner) const {
    return has_faults(owner) && !owned_[owner].records.empty();
  }
  bool has_fault_phase() const { return faults_end_ > Time{}; }
  std::uint32_t requests() const { return requests_; }
  Moves moves(const Run& run) { return {run, detector_, random_}; }

  Random random_;
  CueDetector detector_;
  Duration round_;  // About how long the servers take to replace a leader.

 private:
  /// Its fault waits in `faults_`, which keeps the other tasks small.
  struct BeginFault {
    std::optional<Owner> owner;
  };
  struct EndFault {
    Owner owner = 0;
  };
  struct LastMove {};
  struct Shorten {
    Time end;
  };
  struct EndRun {};
  using Task = std::variant<BeginFault, EndFault, ExtraOperation, LastMove, Shorten, EndRun>;
  struct Owned {
    std::size_t open = 0;                   // The faults whose end is not queued yet.
    std::vector<std::size_t> records = {};  // Those that have begun and not ended.
  };

  void enqueue(Run& run, Task task);
  void carry_out(Run& run, const BeginFault& task);
  void carry_out(Run& run, const EndFault& task);
  void carry_out(Run& run, const ExtraOperation& request);
  void carry_out(Run& run, LastMove task);
  static void carry_out(Run& run, Shorten task) { run.phases().shorten_fault_phase(run, task.end); }
  static void carry_out(Run& run, EndRun /*task*/) { run.phases().end_if_recovered(run); }

  Pending<Task> tasks_;
  Pending<ChosenFault> faults_;  // There is one for each BeginFault among the tasks.
  std::vector<Fault> buffers_;   // The last fault of each kind, whose memory the next one reuses.
  Time next_task_at_;
  Time faults_end_;  // Shortly before the end of the fault phase, which leaves time for last steps.
  std::vector<Owned> owned_;
  bool keeps_majority_;
  std::uint32_t requests_ = 0;
  bool is_closing_ = false;
  std::optional<Ending> ending_;
};

std::unique_ptr<Driver> make_tactics(Run& run);
std::unique_ptr<Driver> make_walk(Run& run);

}  // namespace seedbed::adversary
