// A run: the world, its clients, the chaos, the history, and what the invariants remember. A value:
// copied in the middle, both copies end exactly as the original would. That one property gives
// snapshots, branching and search over the very code that the seeds run.
//
//   Run run(std::make_shared<const Scenario>(scenario));
//   run.to_end();
//   Result result = judge(run);
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/cloned.h"
#include "sim/chaos/injector.h"
#include "sim/check/verdict/verdict.h"
#include "sim/run/adversary.h"
#include "sim/run/check_selection.h"
#include "sim/run/extra_operations.h"
#include "sim/run/invariant_watches.h"
#include "sim/run/monitor.h"
#include "sim/run/nodes.h"
#include "sim/run/phases.h"
#include "sim/run/scenario.h"
#include "sim/run/temporal.h"
#include "sim/world/stepper.h"
#include "sim/world/world.h"

namespace seedbed {

class Run {
 public:
  /// The events of the run itself. The injector has the higher numbers. Digests contain them all.
  enum Action : std::uint32_t {
    kHeal,
    kEnd,
    kNextStep,
    kHoldClients,
    kInstantEnds,
    kClientsStop,
    kAdversaryActs,
    kWake,
    kExtraOperation,
    kCalled,
    kHoldRequests,
  };

  explicit Run(std::shared_ptr<const Scenario> scenario);
  Run(const Run&);
  Run(Run&&) noexcept;
  Run& operator=(const Run&);
  Run& operator=(Run&&) noexcept;
  ~Run();

  // --- Advancing

  /// One event; false when the run is over.
  bool step();
  /// All that happens up to this time; false when the run is over.
  bool to(Time until);
  void to_end();
  /// Calls `other.to(until)` for a copy or a twin that helps to decide one event of this run.
  bool advance_other(Run& other, Time until) const;
  /// It grows with each event of this run or of such a copy, so a watchdog can tell a stuck one.
  std::uint64_t progress() const { return world_.events() + events_of_others_; }
  bool over() const { return over_; }
  /// Ended at a violation, before its time.
  bool stopped_early() const { return over_ && !finished_; }
  /// What a real program did that is not simulated, which ended the run without a verdict; or "".
  const std::string& not_simulated() const { return not_simulated_; }

  // --- Its parts

  const Scenario& scenario() const { return *scenario_; }
  const std::shared_ptr<const Scenario>& shared_scenario() const { return scenario_; }
  /// The scenario that the run began with, from which it can be repeated.
  const std::shared_ptr<const Scenario>& as_written() const { return written_; }
  const World& world() const { return world_; }
  /// For scripts, which act from outside between two steps.
  World& world() { return world_; }
  const Injector& chaos() const { return chaos_; }
  Injector& chaos() { return chaos_; }
  detail::Phases& phases() { return *phases_; }
  const detail::Monitors& monitors() const { return monitors_; }
  detail::Monitors& monitors() { return monitors_; }
  const detail::InvariantWatches& invariants() const { return invariants_; }
  detail::InvariantWatches& invariants() { return invariants_; }
  const detail::ExtraOperations& extra_operations() const { return extra_operations_; }
  /// Replaces the caller's observers with this one, or with none. `observers().add` keeps them.
  void observe(Observer* observer);
  ObserverList& observers() { return world_.observers(); }

  // --- What it has found

  /// In the order in which they were found.
  const std::vector<Violation>& violations() const { return violations_; }
  /// How the scenario's temporal properties stand.
  std::vector<temporal::Outcome> temporal_outcomes() const;
  /// Null without properties and triggers.
  const Temporal* temporal() const { return temporal_.get(); }
  /// How much longer than planned the run has become. scenario() includes its `calm`.
  const detail::Extension& extension() const { return phases_->extension(); }
  /// The run without its extension, from which all metrics are taken. If real programs would have
  /// to run twice for that, it stands still at the moment at which the extension began.
  const Run& as_planned() const {
    const Run* const planned = phases_->planned();
    return planned != nullptr ? *planned : *this;
  }

  // --- Acting between two events

  /// One more entry of `chaos:`, at the present time; scenario() has it, too. As text:
  /// sim/scenario/inject.h.
  void inject(ChaosEntry entry);
  /// Begins a fault now, and returns its index in `chaos().records()`, or none if it affects no
  /// node. With `keeps_majority`, it stops no server that a majority needs.
  std::optional<std::size_t> begin_fault(const Fault& fault, bool keeps_majority = false);
  /// Ends that fault now, unless it is over.
  void end_fault(std::size_t record) { chaos_.end_fault(world_, record); }
  /// Has the client with this zero-based number start an operation now, if it can.
  void start_operation(std::uint32_t client, const ExtraOperation& operation) {
    extra_operations_.start(world_, client, operation);
  }
  /// Calls Adversary::act at this time.
  void wake_adversary(Time at) { world_.schedule_action(at, kAdversaryActs); }
  /// Makes an event happen at this time.
  void wake_at(Time at) { world_.schedule_action(at, kWake); }

  // --- For its phases and monitors

  /// Gives the run a scenario whose phases have other lengths, and returns the previous one.
  std::shared_ptr<const Scenario> retime(std::shared_ptr<const Scenario> scenario) {
    return std::exchange(scenario_, std::move(scenario));
  }
  /// Checks write here. Whoever calls them passes their findings to `report_all`.
  Report& open_report() { return report_; }
  /// Records a violation. Depending on the scenario, that ends the run.
  void report(Report::Finding finding);
  /// The same for the findings of one event, whose messages do not yet have the nodes' names.
  void report_all(std::vector<Report::Finding> findings);
  /// Reports the temporal properties that are still open.
  void conclude_properties();
  void finish() { over_ = finished_ = true; }

  // --- Other futures of a copy

  /// From here on everything that is drawn comes out otherwise; what is under way, and timers that
  /// are armed, stay.
  void redraw(std::uint64_t salt);
  /// The fault that would become this one of `chaos().records()` does not happen.
  void leave_out_fault(std::size_t record) { chaos_.leave_out(record); }
  /// It is over at `at`, and judged by what happened until then.
  void end_at(Time at) { phases_->end_at(*this, at); }
  /// This also drops the requests of an adversary that the scenario lists.
  void drop_adversary();
  void drop_properties();

  // --- Runs with a schedule (run_schedule.cpp)

  /// Lets the choice happen without advancing the time, with everything that follows at once.
  void take(const Stepper::Choice& choice);
  /// Runs all events of the present instant.
  void finish_instant();
  /// How many steps of the scenario's schedule have been taken.
  std::size_t steps_taken() const { return steps_taken_; }

 private:
  static constexpr std::size_t kMostViolations = 100;

  template <class Body>
  void attempt(Body body);
  [[gnu::cold]] void thrown();
  std::uint64_t most_at_once() const { return 1'000'000 + std::uint64_t{100} * world_.nodes(); }
  void take_step();
  void check_time(bool goes_on, Time at) const;
  void act(std::uint32_t action);
  void fire_triggers(const Step& step);
  void flush_report() {
    if (!report_.empty()) [[unlikely]]
      report_all(report_.take());
  }
  bool has_all_expected_violations() const;
  void begin_schedule();
  void act_on_schedule(std::uint32_t action);
  void prepare(const Stepper::Choice& choice);
  void follow_call(const Stepper::Choice& call, Time at);

  std::shared_ptr<const Scenario> scenario_;
  std::shared_ptr<const Scenario> written_ = scenario_;
  World world_;

  // What acts on the world.
  Injector chaos_;
  detail::ServerUpgrades upgrades_;
  Cloned<detail::Phases> phases_;
  Cloned<detail::Adversary> adversary_;
  detail::ExtraOperations extra_operations_;

  // What watches it.
  detail::InvariantWatches invariants_;
  Cloned<Temporal> temporal_;  // It is null without properties and triggers.
  detail::Monitors monitors_;
  Report report_;  // It is empty between events.
  std::vector<Violation> violations_;

  // How far it has come.
  bool over_ = false;
  bool finished_ = false;
  std::string not_simulated_;
  std::uint64_t moved_ = 0;  // The last event of step() at which the time advanced.
  mutable std::uint64_t events_of_others_ = 0;
  std::size_t steps_taken_ = 0;
  bool instant_ended_ = false;
};

/// In a GoogleTest's TEST, `Run` is a member of the test.
using Simulation = Run;

}  // namespace seedbed
