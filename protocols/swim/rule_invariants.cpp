#include "protocols/swim/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "sim/check/handled_event.h"

namespace seedbed::swim {

namespace {

using Handled = HandledEvent<Server>;
using Probe = ProbesAreTrue::Probe;

/// A message of a probe must carry the probe's origin and sequence number to `to`.
template <class M>
void expect_relayed(const Handled& event, NodeId to, NodeId origin, std::uint32_t sequence) {
  const M* sent = event.expect_sent<M>(to);
  if (sent == nullptr || (sent->origin == origin && sent->sequence == sequence)) return;
  event.fail("a message names the wrong probe",
             fmt::format("sent {} for probe {} of {}", to_text(*sent), sequence, to_text(origin)));
}

void check_outcome(const Handled& event, const Probe& probe) {
  event.report.examined();
  const Server& s = event.process;
  const State verdict = s.parameters().suspicion > 0 ? State::kSuspect : State::kDead;
  const auto is_justified = [&](const Change& change) {
    return !probe.answered && change.member == probe.target &&
           change.after == Known{change.before.incarnation, verdict};
  };
  if (!std::ranges::all_of(s.changes(), is_justified)) {
    event.fail("an accusation does not follow from a probe",
               fmt::format("changed its view in a way that its probe of {} does not justify",
                           to_text(probe.target)));
  } else if (!probe.answered && s.members().of(probe.target)->state == State::kAlive) {
    event.fail("a failed probe has no consequence",
               fmt::format("received no response from {}, but does not suspect that member",
                           to_text(probe.target)));
  }
}

bool precedes(const auto& a, const auto& b) {
  return std::tie(a.incarnation, a.state) < std::tie(b.incarnation, b.state);
}

void check_is_known(const Handled& event, const Update& update) {
  const auto known = event.process.members().of(update.member);
  if (update.member == event.n || (known && !precedes(*known, update))) return;
  event.fail("an update is ignored", fmt::format("ignored the update {}", brief_text(update)));
}

template <class M>
void check_news(const Handled& event) {
  const M* m = event.servers.handled<M>();
  if (m == nullptr) return;
  check_is_known(event, {event.servers.sender(), State::kAlive, m->incarnation, kNobody});
  for (const Update& update : m->news) check_is_known(event, update);
}

void check_suspicion(const Handled& event, NodeId member) {
  const Server& s = event.process;
  const auto suspicion = s.suspicions().find(member.value);
  const bool is_suspected = s.members().of(member)->state == State::kSuspect;
  if (is_suspected != (suspicion != s.suspicions().end())) {
    return event.fail(
        "a suspicion does not match the view",
        fmt::format("{} a suspicion of {}", is_suspected ? "lacks" : "still has", to_text(member)));
  }
  if (!is_suspected) return;
  const auto due = event.world().timer_due(event.n, suspicion->second.timer);
  if (!due) return;  // `suspicions_expire` reports this.
  const Duration left = event.world().clock(event.n).left(event.world().now(), *due);
  if (left + 1_us >= shortest_suspicion(s.parameters(), 1)) return;
  event.fail("a suspicion is too short", fmt::format("allows {} only {} to refute the suspicion",
                                                     to_text(member), to_text(left)));
}

}  // namespace

void ProbesAreTrue::after(const Servers<Server>& servers, NodeId n, const Server& s,
                          Report& report) {
  const Handled event{servers, n, s, report};
  if (const auto* ping = servers.handled<Ping>()) {
    Probe& theirs = probes_[ping->origin];
    theirs.reached |= theirs.target == n && theirs.sequence == ping->sequence;
    return expect_relayed<Ack>(event, servers.sender(), ping->origin, ping->sequence);
  }
  Probe& probe = probes_[n];
  if (event.is_boot(probe.incarnation)) probe = {.incarnation = probe.incarnation, .target = {}};
  if (const auto* request = servers.handled<PingReq>()) {
    expect_relayed<Ping>(event, request->target, servers.sender(), request->sequence);
  } else if (const auto* ack = servers.handled<Ack>()) {
    expect_relayed<Ack>(event, ack->origin == n ? kNobody : ack->origin, ack->origin,
                        ack->sequence);
    if (ack->origin != n || !probe.target || ack->sequence != probe.sequence) return;
    probe.answered = true;
    if (probe.reached) return;
    event.fail(
        "an acknowledgement of another probe counts",
        fmt::format("counted an old Ack as a response from {}, which has not received the ping",
                    to_text(probe.target)));
  } else if (servers.handled<ProtocolPeriod>()) {
    if (probe.target) check_outcome(event, probe);
    probe = {probe.incarnation, s.pinged(), s.sequence()};
    expect_relayed<Ping>(event, probe.target, n, probe.sequence);
  }
}

void UpdatesAreApplied::after(const Servers<Server>& servers, NodeId n, const Server& s,
                              Report& report) {
  const Handled event{servers, n, s, report};
  check_news<Ping>(event);
  check_news<Ack>(event);
  check_news<PingReq>(event);
  for (const Change& change : s.changes()) {
    report.examined();
    if (change.heard_of && !precedes(change.before, change.after)) {
      event.fail("an old update overrides a newer one",
                 fmt::format("reverted from {} in incarnation {} to {} in incarnation {} for {}",
                             name_of(change.before.state), change.before.incarnation,
                             name_of(change.after.state), change.after.incarnation,
                             to_text(change.member)));
    }
    check_suspicion(event, change.member);
  }
}

}  // namespace seedbed::swim
