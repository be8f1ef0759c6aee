// The quorum walk. It has no tactics: it goes from one bare majority to the next, while old
// messages return and timers are late.
//
//   begin_phase --> serve --> end_phase --+-- a write has succeeded --> probe --> begin_phase
//                                         +-- a majority has stalled --> retry --> recovery phase
//                                         +-- otherwise --> begin_phase
#include <algorithm>
#include <map>
#include <utility>

#include "sim/run/adversary/driver.h"
#include "sim/run/adversary/old_messages.h"
#include "sim/run/adversary/requests.h"
#include "sim/run/adversary/walk_choices.h"
#include "sim/run/extension.h"

namespace seedbed::adversary {

namespace {

constexpr int kPhases = 40;
constexpr int kEventsPerPhase = 150;

class Walk final : public Driver {
 public:
  explicit Walk(Run& run);

  std::unique_ptr<Adversary> clone() const override { return std::make_unique<Walk>(*this); }

 private:
  /// Late timers have two owners in turn, so that those of a sleeping server stay late.
  enum : Owner { kPartition, kFilter, kLostMessage, kRestart, kTimers };
  using Stage = void (Walk::*)(Run&);
  /// The next stage follows at the deadline, after some events, or at an acknowledged write.
  struct Goal {
    Stage next = nullptr;
    Time deadline = {};
    int events = kEventsPerPhase;
    bool is_write = false;
    int events_after_election = 0;  // If it is not 0, an election leaves that many.
    bool is_watching = false;       // New leaders get requests, and rare messages may be lost.
    int elections = 4;  // It ignores later ones, which its own requests may keep causing.
  };

  void react(Run& run, const Step& step, const EventCues& event) override;
  void wait(Run& run, Duration longest, Goal goal);
  void on_new_leader(Run& run, NodeId leader);
  void lose_rare_message(Run& run, NodeId sender);

  // The stages.
  void begin(Run& run);
  void begin_phase(Run& run);
  void serve(Run& run);
  void end_phase(Run& run);
  void probe(Run& run);
  void deliver_to_probed(Run& run);
  void retry(Run& run);

  bool choose_side(const Run& run);
  void partition(Run& run);
  void delay_timers(Run& run, const Nodes& late);
  void disturb(Run& run);
  void filter(Run& run, const PayloadType& type);
  void begin_allowed(Run& run, Owner owner, const ChosenFault& fault);
  void write_to(Run& run, NodeId server, int count);
  void deliver_late(Run& run, NodeId server);
  Nodes outside(const Run& run) const { return except(joined_servers(run.world()), side_); }
  Nodes servers_to_ask(const Run& run);
  int few_events() { return 1 + static_cast<int>(random_.below(random_.among({4U, 10U, 30U}))); }

  WalkWeights weights_;
  std::uint64_t action_seed_;
  Goal goal_;
  int phases_ = 0;
  Nodes side_;
  bool may_serve_ = true;   // The side is a majority.
  bool is_asleep_ = false;  // The servers outside it get no message, and their timers are late.
  bool has_served_ = false, expects_service_ = false;
  int retries_ = 0;
  std::uint32_t too_small_sides_ = 0;  // How often a majority was too few for the protocol.
  SmallVector<Nodes, 4> groups_;       // Those of the present partition.
  Owner timers_ = kTimers;
  Time lost_message_due_ = Time::never();
  Nodes to_probe_;
  NodeId damaged_;  // Only one server is damaged, because a second could exceed the fault model.
  std::map<std::uint64_t, std::uint64_t> sent_;  // By the id of the type.
  OldMessages old_messages_;
};

Walk::Walk(Run& run)
    : Driver(run), weights_(draw_walk_weights(random_)), action_seed_(random_.next()) {
  const Scenario& scenario = run.scenario();
  if (!has_fault_phase()) return;
  if (may_inject(scenario, faults::kRedeliver)) run.world().archive_messages();
  if (scenario.spares > 0 && weights_.acts > 0 && random_.percent(50))
    begin_allowed(run, kRestart, {.info = &faults::kJoin});
  const bool has_leaders = !scenario.protocol->roles.empty();
  wait(run, has_leaders ? round_ * 12 : 1_us,
       {.next = &Walk::begin, .events = 1000, .events_after_election = 1});
}

// --- Waiting

void Walk::wait(Run& run, Duration longest, Goal goal) {
  goal_ = goal;
  goal_.deadline = run.world().now() + longest;
  run.wake_adversary(goal_.deadline);
}

void Walk::react(Run& run, const Step& step, const EventCues& event) {
  const Time now = run.world().now();
  if (now > lost_message_due_) {
    lost_message_due_ = Time::never();
    end_faults(run, kLostMessage);
  }
  has_served_ |= event.written.has_value();
  if (step.kind != Event::Kind::kAction && step.ran != nullptr) --goal_.events;
  if (event.is(Cue::kLeads) && goal_.elections-- > 0) {
    if (goal_.events_after_election > 0) goal_.events = goal_.events_after_election;
    if (goal_.is_watching) on_new_leader(run, event.server);
  }
  if (goal_.is_watching && event.server && retries_ == 0) lose_rare_message(run, event.server);
  const bool is_reached =
      now >= goal_.deadline || goal_.events <= 0 || (goal_.is_write && has_served_);
  if (is_reached && is_idle()) (this->*goal_.next)(run);
}

void Walk::on_new_leader(Run& run, NodeId leader) {
  write_to(run, leader, random_.among({1, 1, 2, 4}));
  if (random_.percent(weights_.delivers_late)) deliver_late(run, leader);
  if (retries_ > 0 || !random_.percent(weights_.loses_quorum)) return;
  // The quorum that has elected it falls apart, so that its first entries reach too few.
  side_ = minority_with(leader, moves(run).members(), random_);
  may_serve_ = expects_service_ = false;
  partition(run);
  goal_.events = 8 + static_cast<int>(random_.below(30));
}

/// The rarer a type is, the likelier is the loss. The link is cut while the message is in flight.
void Walk::lose_rare_message(Run& run, NodeId sender) {
  const World& world = run.world();
  for (const Exchange::Sent& sent : world.exchange().sent) {
    if (weights_.filters == 0 || sent.to == sender || sent.to.value > world.servers()) continue;
    const PayloadType& type = *world.payloads().header(sent.payload).type;
    if (random_.below(++sent_[type.id] * 100) >= weights_.filters || has_faults(kLostMessage))
      continue;
    begin_allowed(run, kLostMessage, on_links(faults::kOneWay, {{sender}, {sent.to}}));
    const WorldConfig& config = world.config();
    lost_message_due_ = world.now() + config.network.latency.quantile(Probability::percent(99)) +
                        (world.is_synced(sender) ? Duration{} : config.disk.sync.max);
    if (random_.percent(50)) filter(run, type);
  }
}

// --- The stages

/// The time to the first leader is the unit of all later waits.
void Walk::begin(Run& run) {
  if (moves(run).leader()) round_ = std::clamp(run.world().now() - Time{}, round_ / 5, round_ * 4);
  side_ = joined_servers(run.world());
  begin_phase(run);
}

void Walk::begin_phase(Run& run) {
  if (++phases_ > kPhases && can_extend(run)) return close_early(run, std::nullopt);
  if (phases_ > kPhases * 10) return close(run);
  retries_ = 0;
  if (!random_.percent(weights_.keeps_side)) may_serve_ = choose_side(run);
  is_asleep_ = random_.percent(weights_.sleeps_outside);
  partition(run);
  Nodes late = is_asleep_ ? outside(run) : Nodes{};
  if (random_.percent(weights_.is_lazy_inside)) {
    const NodeId leader = moves(run).leader();
    const NodeId active =
        includes(side_, leader) && random_.percent(70) ? leader : random_.among(side_);
    for (const NodeId n : except(side_, {active})) late.push_back(n);
  }
  disturb(run);
  delay_timers(run, late);
  wait(run, 1_us, {.next = &Walk::serve});
}

void Walk::serve(Run& run) {
  for (const NodeId n : servers_to_ask(run)) {
    if (random_.percent(80)) write_to(run, n, random_.among({1, 1, 2, 4}));
  }
  for (const NodeId n : side_) {
    if (random_.percent(weights_.delivers_late / 2)) deliver_late(run, n);
  }
  has_served_ = expects_service_ = false;
  Goal goal{.next = &Walk::end_phase, .is_watching = true};
  const bool is_short = may_serve_ ? random_.percent(weights_.cuts_short) : random_.percent(80);
  if (is_short && may_serve_ && random_.percent(50)) {
    goal.is_write = true;
    goal.events_after_election = few_events();
  } else if (is_short) {
    goal.events = few_events() + (may_serve_ ? 0 : 10);
  } else if (!may_serve_ || random_.percent(10)) {
    return wait(run, round_ * 2, goal);
  } else {
    goal.is_write = expects_service_ = true;
  }
  wait(run, round_ * 6, goal);
}

void Walk::end_phase(Run& run) {
  if (has_served_) {
    to_probe_ = claimants(run);
    // Of a protocol without leaders, any server may serve a stale value.
    if (run.scenario().protocol->roles.empty()) to_probe_ = joined_servers(run.world());
    erase_if(to_probe_, [&](NodeId n) {
      return (n == moves(run).leader() && includes(side_, n)) || !random_.percent(weights_.probes);
    });
    return probe(run);
  }
  if (!expects_service_ || has_faults(kFilter) || !can_extend(run)) return begin_phase(run);
  const Nodes others = outside(run);
  const bool may_kill = may_inject(run.scenario(), faults::kKill) && run.world().traitors().empty();
  if (!others.empty() && !(may_kill && keeps_promise(run, against(faults::kKill, others)))) {
    ++too_small_sides_;
    return begin_phase(run);
  }
  end_faults(run, kLostMessage);
  delay_timers(run, others);
  retry(run);
}

/// After a write, the other servers that claim to lead get a read, before they learn anything new.
void Walk::probe(Run& run) {
  if (to_probe_.empty()) return begin_phase(run);
  if (sends_requests(run.scenario()))
    send(run, request_to(run.scenario(), to_probe_.back(), 0, false));
  const Latency& latency = run.world().config().network.latency;
  wait(run, latency.quantile(Probability::percent(99)) + 1_us, {.next = &Walk::deliver_to_probed});
}

/// An old response may seem to confirm that it still leads.
void Walk::deliver_to_probed(Run& run) {
  if (random_.percent(70)) deliver_late(run, to_probe_.back());
  to_probe_.pop_back();
  wait(run, 60_us, {.next = &Walk::probe});
}

/// A majority that does not serve gets more time. Then the others are killed, and the recovery
/// phase begins before a further fault can cure the stall.
void Walk::retry(Run& run) {
  constexpr int kMostRetries = 3;
  if (has_served_) return begin_phase(run);
  if (++retries_ > kMostRetries) {
    const Nodes others = outside(run);
    const ChosenFault kill = against(faults::kKill, others);
    return close_early(run, !others.empty() && keeps_promise(run, kill) ? Faults{kill} : Faults{});
  }
  for (const NodeId n : servers_to_ask(run)) write_to(run, n, 1);
  wait(run, round_ * 5, {.next = &Walk::retry, .is_write = true, .is_watching = true});
}

// --- Moves

/// The side is usually a bare majority. Returns whether it is one.
bool Walk::choose_side(const Run& run) {
  const Nodes members = moves(run).members();
  side_ = next_side(members, moves(run).leader(), too_small_sides_, random_);
  const bool is_majority = side_.size() > members.size() / 2;
  for (const NodeId n : except(joined_servers(run.world()), members)) {
    if (random_.percent(50)) side_.push_back(n);
  }
  return is_majority;
}

void Walk::partition(Run& run) {
  std::ranges::sort(side_);
  const SmallVector<Nodes, 4> groups = groups_around(side_, outside(run), is_asleep_);
  if (std::exchange(groups_, groups) == groups) return;
  end_faults(run, kPartition);
  if (groups.size() == 1) return;
  begin_allowed(run, kPartition, partition_of({groups.data(), groups.size()}));
}

void Walk::delay_timers(Run& run, const Nodes& late) {
  const Owner earlier = std::exchange(timers_, timers_ == kTimers ? kTimers + 1 : kTimers);
  if (!late.empty()) begin_allowed(run, timers_, against(faults::kDelayTimers, late));
  end_faults(run, earlier);
}

/// These are moves of the episodes.
void Walk::disturb(Run& run) {
  const auto make = [&](Move move, NodeId subject) {
    begin_faults(run, kRestart, moves(run).make(move, {subject, Cue::kTime, action_seed_}));
    end_faults(run, kRestart);
  };
  const Protocol& protocol = *run.scenario().protocol;
  if (random_.percent(weights_.restarts)) make(Move::kRestart, random_.among(side_));
  if (protocol.survives_losses() && random_.percent(weights_.damages)) {
    if (!damaged_) damaged_ = random_.among(joined_servers(run.world()));
    make(Move::kLoseTail, damaged_);
  }
  if (!protocol.actions.empty() && random_.percent(weights_.acts))
    make(Move::kAction, random_.among(side_));
  end_faults(run, kFilter);
  if (!detector_.messages().empty() && random_.percent(weights_.filters))
    filter(run, *random_.among(detector_.messages()));
}

void Walk::filter(Run& run, const PayloadType& type) {
  const Nodes all = joined_servers(run.world());
  ChosenFault fault = on_links(faults::kLoss, {all, all});
  fault.own.edit(&detail::ChanceOptions::chance) = Probability::percent(100);
  fault.only = type.name;
  end_faults(run, kFilter);
  begin_allowed(run, kFilter, fault);
}

void Walk::begin_allowed(Run& run, Owner owner, const ChosenFault& fault) {
  if (may_inject(run.scenario(), *fault.info)) begin_fault(run, owner, fault);
}

/// Without a leader, some protocols begin to choose one only when a request waits.
Nodes Walk::servers_to_ask(const Run& run) {
  Nodes servers = except(claimants(run), outside(run));
  const bool needs_request = run.scenario().protocol->roles.empty() || retries_ > 0;
  if (servers.empty() && (needs_request || random_.percent(20))) servers = {random_.among(side_)};
  return servers;
}

void Walk::write_to(Run& run, NodeId server, int count) {
  const Scenario& scenario = run.scenario();
  for (; count > 0 && sends_requests(scenario); --count) {
    const bool spreads = has_many_keys(scenario) && random_.percent(60);
    const std::uint64_t key = spreads ? random_.below(scenario.workload->keys) : 0;
    send(run, request_to(scenario, server, key, true));
  }
}

void Walk::deliver_late(Run& run, NodeId server) {
  for (const auto& old : old_messages_.for_server(run, server, weights_.floods, random_)) {
    ChosenFault fault = on_links(faults::kRedeliver, {{old.from}, {server}});
    fault.only = old.type->name;
    fault.own.edit(&detail::RedeliverOptions::sent) = std::max(old.sent - Time{}, 1_ns);
    begin_fault(run, std::nullopt, fault);
  }
}

}  // namespace

std::unique_ptr<Driver> make_walk(Run& run) { return std::make_unique<Walk>(run); }

}  // namespace seedbed::adversary
