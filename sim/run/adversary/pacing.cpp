#include "sim/run/adversary/pacing.h"

#include <utility>

namespace seedbed::adversary {

Wait Pacing::until_start(const Tactic& tactic, NodeId damaged) {
  if (damages(tactic.move)) return until_damage(tactic, damaged);
  const Cue cue = random_.among(tactic.start_cues);
  if (tactic.move == Move::kRequest && cue == Cue::kTime) {
    const Duration pace = round_ / weights_.requests_per_round;
    return within(pace / 2, pace * 3 / 2);
  }
  // Now and then the protocol is left alone, so that its logs and counters grow.
  if (tactic.move == Move::kSplit && !follows_move(cue) && random_.percent(weights_.idle_percent)) {
    return within(max_wait() / 2, max_wait() * 2);
  }
  Wait wait = until_cue(tactic, cue, follows_move(cue) ? 1 : once_or_twice());
  if (follows_move(cue)) wait.acknowledgements = 0;
  if (tactic.repeats) wait.deadline = world_.now() + random_.scaled(max_wait() / 20, 4);
  if (cue == Cue::kUnsynced) {
    // A fault at every write would prevent all progress, so an operation must succeed in between.
    wait.conditions[0] = {.cue = cue, .server = damaged, .spares_leader = random_.percent(80)};
    wait.conditions.insert(wait.conditions.begin(), {Cue::kAcknowledged});
    wait.deadline += max_wait();
    return wait;
  }
  std::uint32_t delays = weights_.delay_percent;
  if (tactic.move == Move::kRequest) delays = 50;
  if (cue == Cue::kActs || cue == Cue::kHolds) delays /= 4;
  return delayed(std::move(wait), delays);
}

Wait Pacing::until_end(const Tactic& tactic, NodeId subject, Cue cause) {
  switch (tactic.move) {
    case Move::kLate: return until_delivery(tactic, subject);
    case Move::kFreezeOthers: return {world_.now() + round_ * 4, {{Cue::kLeads}}};
    case Move::kRotate:
      if (cause == Cue::kDamages)
        return {world_.now() + round_ * 2, {{Cue::kLeads}, {Cue::kAcknowledged}}};
      return {world_.now() + round_ * 6, {{Cue::kDamages}}, Cue::kDamages};
    default: break;
  }
  Cue cue = random_.among(tactic.end_cues);
  int times = follows_move(cue) ? 1 : once_or_twice();
  // A split that has removed the leader is worth keeping until the other side has served.
  const bool waits_for_service = follows_move(cause) || Random(~tactic.pattern_seed).percent(30);
  if (tactic.move == Move::kSplit && cue != Cue::kDamages && waits_for_service &&
      random_.percent(70)) {
    cue = Cue::kAcknowledged;
    times = random_.among({1, 2, 3});
  }
  return delayed(until_cue(tactic, cue, times), weights_.delay_percent);
}

/// After a restart, the server loses what it has recovered, once clients have come to rely on that.
Wait Pacing::until_damage(const Tactic& tactic, NodeId damaged) {
  const Cue cue = random_.among(tactic.start_cues);
  if (cue != Cue::kBoots) {
    const int times = 1 + static_cast<int>(random_.below(8));
    return delayed(until_cue(tactic, cue, times), weights_.delay_percent);
  }
  // The first condition passes over the initial boots, and the one that the last damage causes.
  return {
      .conditions = {{Cue::kAcknowledged}, {.cue = cue, .server = damaged}, {Cue::kAcknowledged}},
      .cue = cue};
}

/// A late message is most confusing after several changes of state, and above all when its server
/// is back in the role that it had.
Wait Pacing::until_delivery(const Tactic& tactic, NodeId subject) {
  using enum Cue;
  const ProcessBase* const process = world_.process(subject);
  const bool returns = process != nullptr && !process->role().empty() && random_.percent(30);
  Cue cue = random_.among(
      {kLeads, kLeads, kLeads, kChanges, kChanges, kRare, kBoots, kAcknowledged, kTime});
  if (weights_.watches_field && random_.percent(60)) cue = kField;
  if (returns) cue = kChanges;
  // Once clients are served again, the servers have moved on without the message.
  const bool is_chained = tactic.start_cues[0] == kActs;
  if (is_chained && random_.percent(60)) {
    return {world_.now() + max_wait() + round_, {{kAcknowledged, random_.among({1, 2, 3})}}};
  }
  Wait wait = until_cue(tactic, cue, random_.among({1, 1, returns ? 1 : 3, 2}));
  if (cue != kTime && cue != kAcknowledged && (returns || random_.percent(40))) {
    wait.conditions[0].server = subject;
    if (returns) wait.conditions[0].role = process->role();
    wait.deadline = world_.now() + max_wait() * 8;
  } else if (cue == kLeads && random_.percent(40)) {
    wait.conditions.push_back({kAcknowledged, random_.among({1, 2, 3})});
  }
  return delayed(std::move(wait), 70);
}

Wait Pacing::until_cue(const Tactic& tactic, Cue cue, int times) {
  Wait wait{.conditions = {{cue, times}}, .cue = cue};
  if (const auto& types = detector_.types(); cue == Cue::kHandles && !types.empty()) {
    wait.conditions[0].type = types[tactic.pattern_seed % types.size()];
  }
  if (tactic.move == Move::kSplit || tactic.move == Move::kOutage) {
    wait.acknowledgements = weights_.acks_until_heal + times;
    if (!follows_move(cue) && random_.percent(weights_.late_percent)) {
      wait.interrupts = {random_.among({Cue::kReleases, Cue::kLateMessage})};
      if (Random(tactic.pattern_seed + 2).percent(70)) wait.interrupts.push_back(Cue::kHolds);
    }
  }
  const Duration longest = max_wait() * (follows_move(cue) ? 2 : times);
  wait.deadline = world_.now() + (cue == Cue::kTime ? random_.scaled(longest, 5)
                                                    : random_.between({longest / 2, longest}));
  return wait;
}

/// With this chance, the servers handle some more events first. What a late message or damage has
/// caused is repaired too quickly for that.
Wait Pacing::delayed(Wait wait, std::uint32_t percent) {
  if (wait.cue == Cue::kDamages || !random_.percent(percent)) return wait;
  const std::uint32_t most = wait.cue == Cue::kLateMessage ? 3 : random_.among({3U, 10U, 30U});
  wait.conditions.push_back({Cue::kHandles, 1 + static_cast<int>(random_.below(most))});
  return wait;
}

Wait Pacing::within(Duration least, Duration most) {
  return {.deadline = world_.now() + random_.between({least, most})};
}

}  // namespace seedbed::adversary
