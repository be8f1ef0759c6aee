#include "sim/verdict/disturbances.h"

namespace seedbed::verdict {

namespace {

/// Whether a message that matches was lost in this period, or was late by at least `least`.
bool has_mishap(const detail::Mishaps& all, Duration least, Time from, Time until, auto matches) {
  const SharedLog<detail::Mishap>& listed = all.listed();
  for (std::uint64_t i = 1; i <= listed.last_index() && listed[i].sent <= until; ++i) {
    const detail::Mishap& m = listed[i];
    if ((m.is_loss() || m.delay >= least) && m.sent + m.delay >= from && matches(m)) return true;
  }
  const auto& rest = all.unlisted();
  return rest && rest->min <= until && rest->max >= from;
}

constexpr Duration kNoticeableDelay = kSlightDelay + 1_ns;
/// TCP waits this long before it repeats a SYN, and less for data.
constexpr Duration kRetransmission = 1_s;

}  // namespace

bool Disturbances::explain(const Failure& failure, Duration recovery) const {
  // A request may queue behind a lost packet until that is sent again.
  return faults_explain(failure, recovery) ||
         (failure.ended - failure.began >= kShortestTimeout &&
          lost_message(failure.began - kRetransmission, failure.ended, failure.node));
}

bool Disturbances::faults_explain(const Failure& failure, Duration recovery) const {
  SEEDBED_ASSERT(failure.began <= failure.ended, "a failure ends before it begins");
  // A request of the recovery time may fail, but it may not hang beyond that time.
  const Time latest = (failure.is_hang ? failure.ended : failure.began) - recovery;
  const Time since = std::min(failure.began, latest);
  const auto is_cause = [&](const Disturbance& fault) {
    const bool lasts = failure.has_to_adapt ? fault.is_open && !fault.persists
                                            : fault.is_open || fault.kind->harm != Harm::kNone;
    return reaches(fault, failure.node) &&
           std::max(fault.from, fault.first_effect) <= failure.ended &&
           (lasts || fault.until + fault.aftermath >= (fault.only_delays ? latest : since));
  };
  const auto is_misuse = [&](const Range<Time>& period) {
    return period.min <= failure.began && failure.began <= period.max;
  };
  // A hold is meant to expose a race, so it excuses only the requests that it has delayed.
  Duration held;
  for (const auto& [from, until] : holds)
    held += std::max(std::min(until, failure.ended) - std::max(from, failure.began), Duration{});
  const auto matters = [&](const detail::Mishap& m) { return are_connected(m.from, failure.node); };
  return any(is_cause) || held >= kShortestTimeout || std::ranges::any_of(misuses, is_misuse) ||
         (is_network_a_fault
              ? lost_message(since, failure.ended, failure.node)
              : has_mishap(picked_messages, kNoticeableDelay, since, failure.ended, matters));
}

bool Disturbances::are_connected(NodeId source, NodeId node) const {
  return !components.contains(node) ||
         (components.contains(source) && components.at(source) == components.at(node));
}

bool Disturbances::reaches(const Disturbance& fault, NodeId node) const {
  return fault.reach == Disturbance::Reach::kService &&
         std::ranges::any_of(fault.nodes, [&](NodeId n) { return are_connected(n, node); });
}

bool Disturbances::lost_message(Time from, Time until, NodeId node) const {
  const auto matters = [&](const detail::Mishap& m) { return are_connected(m.from, node); };
  return has_mishap(mishaps, kShortestTimeout, from, until, matters) ||
         has_mishap(picked_messages, kNoticeableDelay, from, until, matters);
}

Duration Disturbances::wait_for_losses(NodeId client, Time from, Time until) const {
  Duration wait;
  const auto add = [&](const detail::Mishap& m) {
    if (m.from == client || m.to == client) wait += m.is_loss() ? kRetransmission : m.delay;
    return false;
  };
  if (!has_background_loss()) return {};
  const bool are_too_many_to_list = has_mishap(mishaps, kShortestTimeout, from, until, add);
  return are_too_many_to_list ? wait + kRetransmission : wait;
}

std::optional<Time> Disturbances::first() const {
  const auto fault = std::ranges::find_if(faults, &Disturbance::counts);
  return fault == faults.end() ? std::nullopt : std::optional(fault->from);
}

Time Disturbances::end(NodeId node) const {
  Time last;
  for (const Disturbance& fault : faults) {
    if (fault.counts() || fault.hits(node)) last = std::max(last, fault.until);
  }
  return last;
}

Time Disturbances::last_mishap() const {
  const auto end_of = [](const auto& period) { return period ? period->max : Time{}; };
  return std::max(
      {end_of(mishaps.losses()), end_of(mishaps.delays()), last_fault_point.value_or(Time{})});
}

bool Disturbances::has_harmed(NodeId node, Harm harm, Time until) const {
  return any(
      [&](const auto& f) { return f.kind->harm == harm && f.from <= until && f.hits(node); });
}

bool Disturbances::has_damaged_data(NodeId node, Time until) const {
  return has_harmed(node, Harm::kDamaged, until) || has_harmed(node, Harm::kForgets, until);
}

bool Disturbances::has_lost(const Disturbance& fault, NodeId node) const {
  if (!fault.counts() || fault.kind->harm == Harm::kNone) return false;
  return fault.kind->harm != Harm::kDamaged || std::ranges::any_of(stopped, [&](const auto& stop) {
           return stop.first == node && stop.second >= fault.from;
         });
}

}  // namespace seedbed::verdict
