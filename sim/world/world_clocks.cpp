// The world's clocks, when they do not just drift: faults, and time daemons that discipline them.
// A change of rate moves every timer of that node: it waits for a reading of its clock.
#include <algorithm>

#include "sim/world/clock_jump.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr std::uint64_t kPhase = hash_text("ntp phase");
constexpr std::uint64_t kPoll = hash_text("ntp poll");
/// Servers whose daemons poll at the same times share an event, and one pass over the queue.
constexpr std::uint32_t kPhases = 64;

/// `part` of `whole`, in parts per billion.
std::int64_t in_ppb(Duration part, Duration whole) {
  const Int128 ppb = Int128{part.count()} * NodeClock::kBillion / whole.count();
  return static_cast<std::int64_t>(
      std::clamp<Int128>(ppb, -NodeClock::kBillion, NodeClock::kBillion));
}

}  // namespace

/// Every pending timer of these nodes, which stand by rising id, waits for the reading that it was
/// armed for, whatever `change(node, pace)` does to the rate.
template <class Change>
void ClockRates::change_paces(World& w, const std::vector<NodeId>& nodes, Change change) {
  const auto waits_here = [&](const Event& event, Time due) {
    return event.kind() == Event::Kind::kTimer && event.from_service() != Event::kCore &&
           due > w.now() && std::binary_search(nodes.begin(), nodes.end(), event.node);
  };
  auto timers = w.scheduler_.lift(waits_here);
  for (auto& timer : timers) {
    const NodeClock& was = w.clock(timer.item.node);
    timer.time = Time{} + was.left(w.now(), timer.time);
  }
  for (const NodeId n : nodes) {
    NodeClock& clock = w.clocks_[n.value - 1];
    if (!paces_.contains(n.value)) paces_[n.value].oscillator_ppb = clock.drift_ppb;
    Pace& pace = paces_.at(n.value);
    change(n, pace);
    clock.set_rate(w.now(), rate_of(n, pace, faults_));
  }
  for (auto& timer : timers) {
    timer.time = w.clock(timer.item.node).due(w.now(), timer.time - Time{});
    w.scheduler_.put_back(timer);
  }
}

std::uint32_t ClockRates::add_fault(World& w, ClockFault fault) {
  const std::vector<NodeId> nodes = fault.nodes;
  const std::uint32_t id = faults_.add(std::move(fault));
  change_paces(w, nodes, [](NodeId, Pace&) {});
  return id;
}

void ClockRates::remove_fault(World& w, std::uint32_t id) {
  const auto ended = faults_.remove(id);
  if (ended) change_paces(w, ended->nodes, [](NodeId, Pace&) {});
}

// --- time daemons

void ClockRates::start_polls(World& w) {
  const Duration every = w.config_.clocks.ntp.every;
  for (std::uint32_t phase = 0; phase < std::min(kPhases, w.servers_); ++phase) {
    const Duration first = pick(hash_of(w.config_.seed ^ kPhase, phase), {1_ns, every});
    w.scheduler_.at(Time{} + first, 0, {.head = Event::Kind::kPoll, .incarnation = phase});
  }
}

void ClockRates::poll(World& w, std::uint32_t phase) {
  std::vector<NodeId> nodes;
  for (std::uint32_t id = phase + 1; id <= std::min(w.servers_, w.nodes()); id += kPhases) {
    if (!w.clock({id}).is_frozen()) nodes.push_back({id});  // what does not run polls nobody
  }
  change_paces(w, nodes, [&](NodeId n, Pace& pace) { ask_for_time(w, n, pace); });
  w.scheduler_.at(w.now() + w.config_.clocks.ntp.every, 0,
                  {.head = Event::Kind::kPoll, .incarnation = phase});
}

/// Half of the offset per interval goes into the estimate of the frequency, and all of it is slewed
/// away until the next poll, as far as the limit lets it. With a steady drift and no error both
/// halve from poll to poll.
void ClockRates::ask_for_time(World& w, NodeId n, Pace& pace) {
  const NtpConfig& ntp = w.config_.clocks.ntp;
  const std::uint64_t draw =
      hash_of(w.config_.seed ^ kPoll, n.value, static_cast<std::uint64_t>(w.now().count()));
  const Duration off = w.clock(n).wall(w.now()) - w.now() + pick(draw, {-ntp.error, ntp.error});
  if (off > ntp.step || off < -ntp.step) {
    step_wall_clock(w, n, -off);
    pace.slew_ppb = 0;
    return;
  }
  const std::int64_t most = ntp.slew_ppb;
  const std::int64_t correction = -in_ppb(off, ntp.every);
  pace.frequency_ppb = std::clamp(pace.frequency_ppb + correction / 2, -most, most);
  pace.slew_ppb = std::clamp(correction, -most - pace.frequency_ppb, most - pace.frequency_ppb);
}

std::optional<Time> World::timer_due(NodeId id, TimerId timer) const {
  SEEDBED_ASSERT(records_exchanges_, "timer_due needs an invariant with kSeesMessages");
  if (scheduler_.is_pending(timer)) return exchanges_.due(timer);
  const Node& n = node(id);
  const auto is_it = [&](const Scheduler<Event>::Due& due) { return due.id == timer; };
  if (timer && n.has_mail() && n.inbox->contains(is_it)) return now();
  return std::nullopt;
}

}  // namespace seedbed
