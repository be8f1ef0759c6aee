// The search of an episode. It carries out the tactics of its strategy, and tells each of them
// about the events of the run and about the moves of the others.
#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/run/adversary/driver.h"
#include "sim/run/adversary/pacing.h"
#include "sim/run/adversary/requests.h"
#include "sim/run/adversary/strategy.h"

namespace seedbed::adversary {

namespace {

/// A move can cause the cue for the next one, so the adversary must limit itself.
constexpr std::uint32_t kMostMoves = 400;
constexpr std::uint32_t kMostRequests = 300;

/// Its index is the owner of its faults.
struct ActiveTactic : Tactic {  // NOLINT(bugprone-exception-escape): a move may allocate
  Wait wait = {};               // It waits for nothing while it makes its move.
  NodeId subject = {};          // That of its last move.
  std::optional<ChosenFault> empty_hold = {};  // A hold or replay that has caught nothing yet.
};

class Tactics final : public Driver {
 public:
  explicit Tactics(Run& run);

  std::unique_ptr<Adversary> clone() const override { return std::make_unique<Tactics>(*this); }

 private:
  void react(Run& run, const Step& step, const EventCues& event) override;
  void on_fault_end(Run& run, Owner owner, const FaultRecord& fault) override;
  void tell_tactics(Run& run, const EventCues& event);
  void notice_held_messages(Run& run, NodeId sender);
  void announce(Run& run, Cue cue, NodeId subject);
  void measure_round(const Run& run, const EventCues& event);
  Pacing pacing(const Run& run) { return {run.world(), detector_, weights_, round_, random_}; }
  void await_start(const Run& run, ActiveTactic& tactic) {
    tactic.wait = pacing(run).until_start(tactic, damaged_);
  }

  NodeId choose_subject(Moves& moves, Move move, const Wait& ended);
  void start(Run& run, std::size_t index, const Wait& ended);
  void stop(Run& run, std::size_t index, const Wait& ended);
  void send_to_claimants(Run& run);

  RunWeights weights_;
  std::vector<ActiveTactic> tactics_;
  bool has_measured_round_ = false;
  Time last_progress_;
  NodeId damaged_;  // Only one server is damaged, because a second could exceed the fault model.
  std::uint32_t moves_ = 0;
};

Tactics::Tactics(Run& run) : Driver(run) {
  if (!has_fault_phase()) return;
  Strategy strategy = draw_strategy(run.scenario(), random_);
  weights_ = strategy.weights;
  if (weights_.watches_field) detector_.watch_field(random_.next());
  for (Tactic& tactic : strategy.tactics) {
    await_start(run, tactics_.emplace_back(ActiveTactic{std::move(tactic)}));
  }
  if (strategy.joins_spares && may_inject(run.scenario(), faults::kJoin)) {
    begin_faults(run, std::nullopt, {{.info = &faults::kJoin}});
  }
}

// --- Watching

void Tactics::react(Run& run, const Step& step, const EventCues& event) {
  if (moves_ > kMostMoves || requests() > kMostRequests) return close(run);
  if (event.is(Cue::kLeads) || event.is(Cue::kAcknowledged)) measure_round(run, event);
  notice_held_messages(run, step.node);
  tell_tactics(run, event);
  if (event.written && sends_requests(run.scenario())) {
    send(run, after_write(run, *event.written, random_));
  }
}

void Tactics::on_fault_end(Run& run, Owner owner, const FaultRecord& fault) {
  if (tactics_[owner].move != Move::kLate || fault.touched.value_or(0) == 0) return;
  detector_.expect_late_messages(fault);
  announce(run, Cue::kReleases, tactics_[owner].subject);
}

void Tactics::tell_tactics(Run& run, const EventCues& event) {
  for (std::size_t i = 0; i < tactics_.size() && moves_ <= kMostMoves; ++i) {
    if (!tactics_[i].wait.ends_at(event, run.world().now())) continue;
    const Wait ended = std::exchange(tactics_[i].wait, {});
    has_faults(i) ? stop(run, i, ended) : start(run, i, ended);
  }
}

/// The wait for a delivery begins with the first message, which may be of a rare type.
void Tactics::notice_held_messages(Run& run, NodeId sender) {
  const World& world = run.world();
  for (std::size_t i = 0; i < tactics_.size(); ++i) {
    ActiveTactic& tactic = tactics_[i];
    if (!tactic.empty_hold || !has_active_faults(i)) continue;
    const auto& sent = world.exchange().sent;
    const auto held = std::ranges::find_if(sent, [&](const Exchange::Sent& m) {
      return tactic.empty_hold->matches(sender, m.to,
                                        world.payloads().header(m.payload).type->name);
    });
    if (held == sent.end()) continue;
    const auto some_end = [&](std::uint32_t receiver_percent) {
      const NodeId end = random_.percent(receiver_percent) ? held->to : sender;
      return end.value > world.servers() ? tactic.subject : end;
    };
    tactic.subject = some_end(65);
    tactic.empty_hold.reset();
    tactic.wait = {};
    announce(run, Cue::kHolds, some_end(35));
    tactic.wait = pacing(run).until_end(tactic, tactic.subject, Cue::kHolds);
  }
}

void Tactics::announce(Run& run, Cue cue, NodeId subject) {
  EventCues move{subject};
  move.add(cue);
  tell_tactics(run, move);
}

/// A round is the shortest time without service that ended with a new leader. A handover is much
/// faster than any timeout, and does not count.
void Tactics::measure_round(const Run& run, const EventCues& event) {
  const Time now = run.world().now();
  const Duration outage = now - std::exchange(last_progress_, now);
  const Duration guess = run.scenario().adversary->round;
  if (!event.is(Cue::kLeads) || outage < guess / 3) return;
  round_ = std::min(outage, std::exchange(has_measured_round_, true) ? round_ : guess * 4);
}

// --- Moving

NodeId Tactics::choose_subject(Moves& moves, Move move, const Wait& ended) {
  if (move == Move::kRotate || (damages(move) && damaged_)) return damaged_;
  const bool is_bound = ended.cue == Cue::kUnsynced || damages(move);
  const bool aims = ended.subject && (is_bound || random_.percent(weights_.aim_percent));
  return aims ? ended.subject : moves.some_subject();
}

void Tactics::start(Run& run, std::size_t index, const Wait& ended) {
  ActiveTactic& tactic = tactics_[index];
  ++moves_;
  const Move move = tactic.move;
  if (move == Move::kRequest) {
    send_to_claimants(run);
    return await_start(run, tactic);
  }
  Moves moves(run, detector_, random_);
  const Cue cause = ended.subject ? ended.cue : Cue::kTime;
  tactic.subject = choose_subject(moves, move, ended);
  Faults made = moves.make(move, {tactic.subject, cause, tactic.pattern_seed});
  if (made.empty()) return await_start(run, tactic);
  const bool lasts = damages(move) ? made[0].info == &faults::kMisdirect
                                   : move != Move::kAction && move != Move::kRestart;
  if (move == Move::kAction) announce(run, Cue::kActs, tactic.subject);
  if (move == Move::kLate) tactic.empty_hold = made[0];
  begin_faults(run, index, made);
  if (!lasts) end_faults(run, index);
  if (damages(move)) {
    damaged_ = tactic.subject;
    announce(run, Cue::kDamages, damaged_);
  } else if (move == Move::kSplit) {
    announce(run, Cue::kSplits, tactic.subject);
    if (sends_requests(run.scenario()) && random_.percent(50)) send_to_claimants(run);
  }
  if (!lasts) return await_start(run, tactic);
  tactic.wait = tactic.empty_hold ? pacing(run).until_caught()
                                  : pacing(run).until_end(tactic, tactic.subject, cause);
}

void Tactics::stop(Run& run, std::size_t index, const Wait& ended) {
  end_faults(run, index);
  ActiveTactic& tactic = tactics_[index];
  tactic.empty_hold.reset();
  std::uint32_t goes_on = 30;
  if (tactic.move == Move::kSplit) goes_on = 100 - weights_.heal_percent;
  if (tactic.move == Move::kDrift || tactic.move == Move::kRotate) goes_on = 100;
  // A tactic that follows another's move waits for the next one.
  const bool follows =
      follows_move(tactic.start_cues.back()) && tactic.start_cues != tactic.end_cues;
  if (follows || tactic.move == Move::kFreezeOthers) goes_on = 0;
  random_.percent(goes_on) ? start(run, index, ended) : await_start(run, tactic);
}

void Tactics::send_to_claimants(Run& run) {
  send(run, for_claimants(run, weights_.read_percent, weights_.sends_bursts, random_));
}

}  // namespace

std::unique_ptr<Driver> make_tactics(Run& run) { return std::make_unique<Tactics>(run); }

}  // namespace seedbed::adversary
