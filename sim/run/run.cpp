#include "sim/run/run.h"

#include <cxxabi.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <new>
#include <typeinfo>

#include "sim/base/text.h"
#include "sim/tracer/running_program.h"
#include "sim/run/deadline.h"
#include "sim/run/extension.h"
#include "sim/run/own_names.h"
#include "sim/run/result.h"
#include "sim/run/runtime.h"
#include "sim/run/server_traffic.h"
#include "sim/workload/witnesses.h"
#include "sim/workload/workload.h"

// What every event goes through is one function to the compiler.
#define SEEDBED_HOT [[gnu::always_inline]] inline

namespace seedbed {

bool is_selected(const Scenario& scenario, std::string_view check) {
  if (!scenario.checks) return true;
  return std::find(scenario.checks->begin(), scenario.checks->end(), check) !=
         scenario.checks->end();
}

bool judges_clients_by(const Scenario& scenario, std::string_view check) {
  const Workload& workload = *scenario.workload->kind;
  const auto promises = scenario.protocol->promises;
  if (!scenario.checks && promises != nullptr && &workload == &kKvWorkload) {
    return list_contains(promises(scenario.parameters), check);
  }
  const auto known = std::find_if(workload.checks.begin(), workload.checks.end(),
                                  [&](const WorkloadCheck& c) { return c.name == check; });
  return known != workload.checks.end() && is_selected(scenario, check) &&
         (!known->only_if_listed || scenario.checks);
}

/// A liveness invariant that only `expect` omits is still watched, because the run may wait for it.
static std::string reason_not_to_watch(const Scenario& scenario, const InvariantInfo& invariant) {
  if (detail::has_property(scenario, invariant.name)) return "a property replaces it";
  if (invariant.kind == InvariantKind::kTheorem) return "";
  if (invariant.kind == InvariantKind::kLiveness && scenario.calm == Duration{}) {
    return "the scenario has no recovery phase (`calm`)";
  }
  if (scenario.names(invariant.name) || scenario.expects_violation_of(invariant.name)) return "";
  if (invariant.kind == InvariantKind::kRule && !scenario.rules) return "`rules: true` is not set";
  if (invariant.kind == InvariantKind::kRule && !scenario.expect_violates.empty()) {
    return "the scenario expects a different violation";
  }
  if (invariant.kind == InvariantKind::kRule && !scenario.other_parameters.empty()) {
    return "the servers have different parameters";
  }
  const Protocol& protocol = *scenario.protocol;
  for (const ChaosEntry& entry : scenario.chaos) {
    for (const Fault& fault : entry.one_of) {
      const bool is_within = fault.info == &faults::kBetray ? protocol.expects_traitors()
                                                            : protocol.tolerates(*fault.info) ||
                                                                  fault.info->harm == Harm::kGone;
      if (!is_within) return fmt::format("`{}` is outside the fault model", fault.info->name);
    }
  }
  return "";
}

std::string reason_to_omit(const Scenario& scenario, const InvariantInfo& invariant) {
  const std::string reason = reason_not_to_watch(scenario, invariant);
  const bool is_unexpected = invariant.kind == InvariantKind::kLiveness &&
                             !scenario.expect_violates.empty() && !scenario.names(invariant.name) &&
                             !scenario.expects_violation_of(invariant.name);
  return reason.empty() && is_unexpected ? "the scenario expects a different violation" : reason;
}

Run::Run(std::shared_ptr<const Scenario> scenario)
    : scenario_(std::move(scenario)),
      world_(scenario_->schedule ? Stepper::config_for(scenario_->world) : scenario_->world,
             scenario_->nodes, scenario_->spares),
      chaos_(std::shared_ptr<const ChaosPlan>(scenario_, &scenario_->chaos),
             scenario_->world.seed),
      runtime_(&detail::runtime_of(*scenario_)) {
  add_servers();
  add_clients();
  if (needs_witnesses(*scenario_)) {
    world_.history().witnesses() = detail::Witnesses(scenario_->workload->keys);
    tells_changes_ = true;
  }
  watch_invariants();
  if (const auto make = scenario_->protocol->meter) meter_ = make(scenario_->clients_stop());
  std::vector<temporal::Property> watched = scenario_->properties;
  for (const Trigger& t : scenario_->triggers) {
    watched.push_back({"", temporal::Operator::kTrigger, t.when, {}, {}});
  }
  if (!watched.empty() || scenario_->breakdown) {
    temporal_ = std::make_unique<Temporal>(watched, scenario_->node_names(), scenario_->breakdown);
  }
  if (scenario_->published) {
    for (const PublishedMeasure& p : scenario_->published->measures) {
      measure(*p.measure, Time{} + p.from, p.until ? Time{} + *p.until : Time::never());
    }
  }
  world_.schedule_action(Time{} + scenario_->duration, kHeal);
  // The audit must precede the end if both are due at once. Otherwise digests fix their order.
  const bool is_audited_later = scenario_->calm > Duration{} && may_extend_recovery(*scenario_);
  const bool settles = scenario_->settle > Duration{};
  if (settles) world_.schedule_action(scenario_->end(), kEnd);
  if (is_audited_later) world_.schedule_action(scenario_->clients_stop(), kClientsStop);
  if (!settles) world_.schedule_action(scenario_->end(), kEnd);
  chaos_.start(world_);
  for (const detail::TimedOperation& extra : scenario_->extra_operations)
    world_.schedule_action(extra.at, kExtraOperation);
  if (scenario_->schedule) begin_schedule();
  if (scenario_->adversary) adversary_ = detail::Adversary::make(*this);
}

void Run::watch_invariants() {
  const Protocol& protocol = *scenario_->protocol;
  for (const MakeWatch make : protocol.watches) {
    WatchBase& watch = *watches_.emplace_back(make());
    watch.configure(scenario_->parameters, scenario_->world);
    for (const InvariantInfo& info : protocol.invariants) {
      if (!is_selected(*scenario_, info.name) || !reason_not_to_watch(*scenario_, info).empty()) {
        watch.leave_out(info.name);
      } else if (scenario_->names(info.name)) {
        watch.be_strict(info.name);
      } else {
        watch.apply_waiver(info.name, scenario_->parameters);
      }
    }
    if (watch.sees_messages()) world_.record_exchanges();
  }
  for (const InvariantInfo& info : protocol.invariants) {
    const bool watched = std::any_of(watches_.begin(), watches_.end(),
                                     [&](const auto& watch) { return watch->has(info.name); });
    SEEDBED_ASSERT(watched, "the protocol {} has no watch that implements the invariant {}",
                   protocol.name, info.name);
  }
}

Coverage Run::coverage(std::string_view invariant) const {
  Coverage all;
  for (const Cloned<WatchBase>& watch : watches_) {
    if (!watch->has(invariant)) continue;
    Coverage one = watch->coverage(invariant);
    if (!one.skipped.empty()) return one;
    if (!all.examined) all = std::move(one);
  }
  return all;
}

template <class Body>
SEEDBED_HOT void Run::attempt(Body body) {
  try {
    body();
  } catch (...) {
    thrown();
  }
}

/// "std::out_of_range".
static std::string type_of(const std::exception& e) {
  int failed = 0;
  const std::unique_ptr<char, void (*)(void*)> name(
      abi::__cxa_demangle(typeid(e).name(), nullptr, nullptr, &failed), &std::free);
  return name == nullptr ? "an exception" : name.get();
}

/// A process that throws is in no state to go on. Whatever it is, the protocol's code threw it: the
/// simulator's own only asserts, unless real programs are behind it.
void Run::thrown() {
  Report::Finding finding{"assert", "", "", {}};
  const std::string& handled = world_.failed_in();
  const auto threw = [&](const std::string& type, const std::string& description) {
    if (scenario_->protocol->real_programs) throw;
    finding.message = "threw " + world_.names().rewritten(description);
    finding.shape = fmt::format("threw {} in {}", type, handled.substr(0, handled.find(' ')));
  };
  try {
    throw;
  } catch (const AssertionFailed& failed) {
    finding.message = world_.names().rewritten_content(failed.what());
    finding.shape = failed.shape();
    if (const auto* ended = dynamic_cast<const EndOfProcess*>(&failed)) {
      finding.invariant = ended->check();
      finding.message = failed.what();  // It already has the names.
    }
  } catch (const external::NotSimulated& gap) {
    not_simulated_ =
        fmt::format("the program on {} {}", world_.names()(world_.acting()), gap.what());
    over_ = true;
    return;
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const std::exception& e) {
    threw(type_of(e), fmt::format("{}: {}", type_of(e), e.what()));
  } catch (...) {
    threw("what is no std::exception", "an object that is not a std::exception");
  }
  const NodeId n = world_.acting();
  if (!handled.empty()) {
    finding.message += fmt::format(", while {} was handling {}", world_.names()(n), handled);
  }
  if (n) finding.nodes = {n};
  found(std::move(finding));
  over_ = true;
}

bool Run::step() {
  if (over_) return false;
  attempt([this] {
    const Time before = world_.now();
    take_step();
    if (world_.events() % StormWatch::kEvery == 0) check_storm();
    if (world_.now() > before) moved_ = world_.events();
    check_time(over_ || world_.events() - moved_ < most_at_once(), before);
  });
  return !over_;
}

bool Run::to(Time until) {
  while (!over_ && world_.next_event_at() <= until) step();
  return !over_;
}

void Run::to_end() {
  attempt([this] {
    const std::uint64_t most = most_at_once();
    while (!over_) {
      const Time before = world_.now();
      for (std::uint64_t left = most; left > 0 && !over_;) {
        const std::uint64_t batch =
            std::min(left, StormWatch::kEvery - world_.events() % StormWatch::kEvery);
        for (std::uint64_t i = 0; i < batch && !over_; ++i) take_step();
        left -= batch;
        if (world_.events() % StormWatch::kEvery == 0) check_storm();
      }
      check_time(over_ || world_.now() > before, before);
    }
  });
}

/// A protocol that tries again at once what can only fail now would do so for ever.
void Run::check_time(bool goes_on, Time at) const {
  if (goes_on) return;
  // The first argument is the shape, which determines the fingerprint and must not change.
  throw AssertionFailed("goes_on: time stands still after {} events at {}",
                        fmt::format("livelock: simulated time has not advanced for {} events at {}",
                                    most_at_once(), to_text(at)));
}

void Run::check_storm() {
  if (over_ || !storms_.sees_storm(world_)) return;
  World ahead = world_;
  const Storm storm = examine_storm(ahead);
  throw AssertionFailed(
      fmt::format("{} of {}", kMessageStorm, storm.name),
      fmt::format("{}: {}", kMessageStorm, storm_text(storm, messages_in_flight(world_))));
}

SEEDBED_HOT void Run::take_step() {
  if (temporal_) [[unlikely]]
    temporal_->before(world_);
  Step step;
  const bool any = world_.step(step);
  SEEDBED_ASSERT(any, "the event queue is empty before the end of the run");
  if (tells_changes_) [[unlikely]]
    tell_changes(step);
  if (step.kind == Event::Kind::kAction) {
    act(step.action);
  } else if (step.ran != nullptr && step.node.value <= world_.servers()) {
    check_invariants(step);
  }
  if (world_.records_exchanges()) finish_exchange(step);
  if (temporal_ && !over_) [[unlikely]] {
    temporal_->after(world_, chaos_, step, report_);
    if (temporal_->has_triggered()) fire_triggers(step);
    if (!report_.empty()) found_all(report_.take());
  }
  if (has_phases_) [[unlikely]]
    has_phases_ = runtime_->advance_phases(*this);
  if (cost_meter_.is_waiting()) [[unlikely]]
    cost_meter_.open_if_due(*this);
  if (has_moving_links_) [[unlikely]]
    move_links();
  if (meter_) [[unlikely]]
    meter_->look(world_, step.node, chaos_.records().size());
  if (!measures_.empty() && !over_) take_measures(step.node);
}

void Run::fire_triggers(const Step& step) {
  const auto is_server = [this](NodeId n) { return n && n.value <= world_.servers(); };
  for (const std::size_t place : temporal_->take_triggered()) {
    const Trigger& trigger = scenario_->triggers[place - scenario_->properties.size()];
    if (trigger.ends) {
      chaos_.end_early(world_, trigger.entry);
    } else if (is_server(step.node)) {
      chaos_.trigger(world_, trigger.entry, {step.node});
    } else {
      std::vector<NodeId> servers = temporal_->subjects();
      std::erase_if(servers, std::not_fn(is_server));
      std::ranges::sort(servers);
      servers.erase(std::unique(servers.begin(), servers.end()), servers.end());
      chaos_.trigger(world_, trigger.entry, std::move(servers));
    }
  }
}

/// Who booted, and who stopped, for whatever reason.
void Run::tell_changes(const Step& step) {
  const auto is_server = [this](NodeId n) { return n && n.value <= world_.servers(); };
  const SharedLog<RoleChange>& changes = world_.role_changes();
  while (told_ < changes.last_index()) {
    const RoleChange& change = changes[++told_];
    if (change.role == "down" && is_server(change.node)) {
      if (auto* const witnesses = detail::Witnesses::of(world_.history())) {
        witnesses->note_crash(world_.history(), change.at);
      } else {
        world_.history().note(change.at, "crash", change.node);
      }
    }
  }
  if (!scenario_->workload->kind->of_members) return;
  if (step.kind == Event::Kind::kBoot && is_server(step.node) && world_.is_up(step.node)) {
    world_.history().note(world_.now(), "join", step.node);
  }
}

void Run::measure(const MeasureInfo& info, Time from, Time until) {
  if (scenario_->workload && until == Time::never()) until = scenario_->own_operations_end();
  measures_.emplace_back(info.make())->between(from, until);
}

void Run::take_measures(NodeId touched) {
  bool all = true;
  for (Cloned<MeasureBase>& measure : measures_) {
    if (measure->value()) continue;
    measure->look(world_, touched);
    all &= measure->value().has_value();
  }
  if (all && scenario_->published) over_ = finished_ = true;
}

bool Run::measured() const {
  return scenario_->published && std::all_of(measures_.begin(), measures_.end(),
                                             [](const auto& m) { return m->value().has_value(); });
}

void Run::act(std::uint32_t action) {
  runtime_->advance_phases(*this);  // It decides whether a fault must wait.
  if (chaos_.owns(action)) return chaos_.act(world_, action), install_upgrades(), tell_faults();
  if (is_continuation_) return;
  if (action == kAdversaryActs) return adversary_->act(*this);
  if (action == kExtraOperation) {
    const detail::TimedOperation& extra = scenario_->extra_operations.at(next_extra_operation_++);
    return start_operation(extra.client, extra.operation);
  }
  // Actions cannot be cancelled, so those of a fault phase that was shortened still come.
  if (action == kHeal && world_.now() != Time{} + scenario_->duration) return;
  if (action == kClientsStop && world_.now() != scenario_->clients_stop()) return;
  if (action == kHeal) {
    cost_meter_.close(*this);
    chaos_.heal(world_);
    world_.note_end_of_faults(end_of_faults(*this));
  }
  if (action == kClientsStop || (action == kHeal && scenario_->calm == Duration{})) {
    if (extension_.calm == Duration{}) lagging_replicas_ = detail::find_lagging_replicas(*this);
    stop_or_extend_clients();
  }
  if (action == kHeal && scenario_->calm > Duration{}) {
    world_.calm_down();
    if (may_extend_recovery(*scenario_)) ping_pong_.start(world_);
  }
  if (action == kHeal || (action == kEnd && is_stale_end()))
    detail::watch_liveness_deadline(*this);
  if (action == kEnd && !is_stale_end() && !extends_settling() && !reads_again() &&
      !waits_for_phases()) {
    end();
  }
  if (action > kEnd && scenario_->schedule) act_on_schedule(action);
}

bool Run::waits_for_phases() {
  constexpr Duration kStep = 500_ms;
  if (world_.now() >= cut_off_at_ || !runtime_->has_open_phase(*this)) return false;
  extension_.settle += kStep;
  world_.schedule_action(world_.now() + kStep, kEnd);
  return true;
}

void Run::tell_faults() {
  for (; faults_told_ < chaos_.records().size(); ++faults_told_) {
    const FaultRecord& fault = chaos_.records()[faults_told_];
    if (fault.on.empty()) continue;
    for (Cloned<WatchBase>& watch : watches_) watch->fault(world_, fault, report_);
  }
  if (!report_.empty()) found_all(report_.take());
}

void Run::inject(ChaosEntry entry) {
  const auto extended = std::make_shared<Scenario>(*scenario_);
  entry.at = world_.now();
  extended->chaos.push_back(std::move(entry));
  chaos_.extend(world_, std::shared_ptr<const ChaosPlan>(extended, &extended->chaos));
  scenario_ = extended;
}

void Run::observe(Observer* observer) {
  world_.observe(observer);
  if (temporal_) temporal_->before(world_);
}

std::vector<temporal::Outcome> Run::temporal_outcomes() const {
  if (!temporal_) return {};
  return temporal_->outcomes(finished_, world_.now());
}

SEEDBED_HOT void Run::check_invariants(const Step& step) {
  const ProcessBase* const process = step.ran->process;
  if (process == nullptr) return;  // it stopped
  const ProcessType& type = world_.type(*step.ran);
  for (Cloned<WatchBase>& watch : watches_) {
    if (&watch->type() == &type) watch->look({world_, step.node, step.service, *process}, report_);
  }
  if (!report_.empty()) [[unlikely]]
    found_all(report_.take());
}

SEEDBED_HOT void Run::finish_exchange(const Step& step) {
  const Payload handled = world_.exchange().handled;
  if (handled_types_ && handled && step.node.value <= world_.servers()) {
    handled_types_->add(*world_.payloads().header(handled).type);
  }
  if (step.node.value - 1 < traffic_.size()) count_traffic(world_, step.node, traffic_);
  if (ping_pong_.is_on()) ping_pong_.note(world_, step.node);
  if (adversary_ && !over_) adversary_->observe(*this, step);
  world_.forget_exchange();
}

void Run::found_all(std::vector<Report::Finding> findings) {
  for (const InvariantInfo& info : scenario_->protocol->invariants) {
    if (info.kind != InvariantKind::kLiveness || reason_to_omit(*scenario_, info).empty()) continue;
    if (detail::has_property(*scenario_, info.name)) continue;  // The findings are the property's.
    std::erase_if(findings, [&](const auto& finding) { return finding.invariant == info.name; });
  }
  const bool was_over = over_;
  const bool is_expected = std::ranges::any_of(findings, [this](const Report::Finding& finding) {
    return scenario_->expects_violation_of(finding.invariant);
  });
  for (Report::Finding& finding : findings) {
    finding.message = world_.names().rewritten(std::move(finding.message));
    found(std::move(finding));
  }
  // Other checks that the expected bug breaks in the same event do not cut the run short.
  if (is_expected && !was_over) over_ = over_ && has_all_expected_violations();
}

void Run::found(Report::Finding finding) {
  const auto has_failed = [this](std::string_view check) {
    return std::ranges::find(violations_, check, &Violation::check) != violations_.end();
  };
  // Many violations of one check must not crowd out the first of another.
  if (violations_.size() < kMostViolations || !has_failed(finding.invariant)) {
    violations_.push_back({std::string(finding.invariant),
                           world_.now(),
                           world_.events(),
                           std::move(finding.nodes),
                           std::move(finding.message),
                           std::move(finding.shape),
                           {{}, report_.take_subjects(finding.invariant)}});
    Violation& violation = violations_.back();
    violation.is_message_storm = violation.shape.starts_with(kMessageStorm);
    violation.liveness = finding.liveness;
    if (!finding.state.empty()) {
      violation.problem = violation.message;
      violation.message += fmt::format(" (its state: {})", world_.names().rewritten(finding.state));
    }
  }
  if (scenario_->on_violation != OnViolation::kStop) return;
  // A scenario that expects several violations runs on until it has seen them all.
  over_ |= !scenario_->expects_violation_of(finding.invariant) || has_all_expected_violations();
}

bool Run::has_all_expected_violations() const {
  return std::ranges::all_of(scenario_->expected_violations(), [this](const std::string& check) {
    return std::ranges::find(violations_, check, &Violation::check) != violations_.end();
  });
}

}  // namespace seedbed
