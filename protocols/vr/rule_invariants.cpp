#include "protocols/vr/rule_invariants.h"

#include <algorithm>

#include "sim/world/leader_timeouts.h"

namespace seedbed::vr {

void MessagesAreTrue::after(const Servers<Replica>& servers, NodeId n, const Replica& r,
                            Report& report) {
  const Observed event{servers, n, r, report};
  for (const Exchange::Sent& sent : servers.exchange().sent) check(event, sent.payload);
}

void MessagesAreTrue::check(const Observed& event, Payload sent) {
  const Servers<Replica>& servers = event.servers;
  const Replica& r = event.process;
  const Op op = r.log().last_index();
  const bool is_normal = r.status() == Status::kNormal;
  const auto require_primary = [&](const auto& m) {
    event.require(r.is_primary() && m.view == r.view() && m.commit == r.commit(),
                  "sent a primary's message that misreports its role, view or commit-number");
  };
  if (const auto* m = servers.as<Prepare>(sent)) return require_primary(*m);
  if (const auto* m = servers.as<Commit>(sent)) return require_primary(*m);
  if (const auto* ok = servers.as<PrepareOk>(sent)) {
    event.require(is_normal && ok->view == r.view() && ok->op <= op,
                  "acknowledged an operation that it has not prepared in its view");
  } else if (const auto* start = servers.as<StartView>(sent)) {
    require_primary(*start);
    event.require(start->op == op, "sent a StartView that misreports its log");
  } else if (const auto* ask = servers.as<StartViewChange>(sent)) {
    event.require(ask->view == r.view(),
                  "requested a view other than the target of its view change");
  } else if (const auto* told = servers.as<DoViewChange>(sent)) {
    event.require(r.gave_up_older_views() && told->view == r.view() && told->op == op &&
                      told->last_normal == r.last_normal() && told->commit == r.commit(),
                  "sent a DoViewChange that misreports its state");
  } else if (const auto* response = servers.as<RecoveryResponse>(sent)) {
    const auto* request = event.handled<Recovery>();
    event.require(is_normal && response->view == r.view() && response->op == op &&
                      request != nullptr && response->nonce == request->nonce,
                  "sent a RecoveryResponse that misreports its state");
  } else if (const auto* state = servers.as<NewState>(sent)) {
    const auto* request = event.handled<GetState>();
    event.require((is_normal || r.gave_up_older_views()) && request != nullptr &&
                      request->view == r.view() && state->view == r.view() && state->op == op &&
                      state->commit == r.commit(),
                  "sent a NewState that misreports its state, or answers for another view");
  }
}

void QuorumsAreReal::after(const Servers<Replica>& servers, NodeId n, const Replica& r,
                           Report& report) {
  const Observed event{servers, n, r, report};
  Heard& heard = heard_[n];
  if (event.is_boot() || heard.life != r.life()) heard = {};
  if (heard.status == Status::kRecovering) check_recovery(event, heard);
  if (heard.view != r.view()) heard = {};
  if (r.status() == Status::kViewChange || heard.status == Status::kViewChange) {
    check_view_change(event, heard);
  }
  if (r.is_primary() && heard.status == Status::kNormal) check_commits(event, heard);
  heard.life = r.life();
  heard.view = r.view();
  heard.status = r.status();
  heard.commit = r.commit();
}

void QuorumsAreReal::check_recovery(const Observed& event, Heard& heard) {
  const Replica& r = event.process;
  const auto* m = event.handled<RecoveryResponse>();
  if (m != nullptr && m->nonce == r.life()) {
    // A transfer continues with the responses that began it, whatever arrives in the meantime.
    Op& op = heard.responses[event.sender()].try_emplace(m->view, m->op).first->second;
    op = std::min(op, m->op);
  }
  if (r.status() == Status::kRecovering) return;
  const auto counts = [&](const auto& sender) { return sender.second.begin()->first <= r.view(); };
  event.require(std::ranges::count_if(heard.responses, counts) >= r.quorums().answers,
                "ended its recovery without a quorum of responses up to its view");
  const std::map<View, Op>& of_primary = heard.responses[r.primary_of(r.view())];
  const auto response = of_primary.find(r.view());
  event.require(r.status() == Status::kNormal && response != of_primary.end() &&
                    response->second <= r.log().last_index(),
                "ended its recovery without the log of its view's primary");
  heard.responses.clear();
}

void QuorumsAreReal::check_view_change(const Observed& event, Heard& heard) {
  const Replica& r = event.process;
  const NodeId sender = event.sender();
  if (const auto* m = event.handled<StartViewChange>(); m != nullptr && m->view == r.view()) {
    heard.leaving[sender] = m->lives[sender.value];
  }
  if (const auto* m = event.handled<DoViewChange>(); m != nullptr && m->view == r.view()) {
    heard.logs[sender] = {m->last_normal, m->op};
  }
  if (r.gave_up_older_views() && !heard.has_told) {
    const auto counts = [&](const auto& vote) { return r.lives_[vote.first.value] == vote.second; };
    event.require(std::ranges::count_if(heard.leaving, counts) + 1 >= r.quorums().majority,
                  "sent DoViewChange without a majority of votes from current incarnations");
    heard.has_told = true;
    heard.logs[event.n] = {r.last_normal(), r.log().last_index()};
  }
  if (!r.is_primary()) return;
  heard.logs.try_emplace(event.n);
  event.require(heard.logs.size() >= r.quorums().majority,
                "started a view without the logs of a majority");
}

void QuorumsAreReal::check_commits(const Observed& event, Heard& heard) {
  const Replica& r = event.process;
  if (const auto* m = event.handled<PrepareOk>(); m != nullptr && m->view == r.view()) {
    Op& prepared = heard.prepared[event.sender()];
    prepared = std::max(prepared, m->op);
  } else if (r.commit() == heard.commit) {
    return;
  }
  const auto has_majority = [&](Op op) {
    const auto has_it = [op](const auto& backup) { return backup.second >= op; };
    return std::ranges::count_if(heard.prepared, has_it) + 1 >= r.quorums().majority;
  };
  event.require(r.commit() == heard.commit || has_majority(r.commit()),
                "committed an operation that no majority has acknowledged in its view");
  event.require(!has_majority(r.commit() + 1),
                "did not commit an operation that a majority has acknowledged");
}

void StateIsConsistent::after(const Servers<Replica>& servers, NodeId n, const Replica& r,
                              Report& report) {
  const Observed event{servers, n, r, report};
  if (r.status() == Status::kObserver) return;
  Seen& before = seen_[n];
  if (event.is_boot()) before = {};
  const bool is_normal = r.status() == Status::kNormal;
  event.require(r.view() >= before.view && r.commit() >= before.commit,
                "reverted to an earlier view or commit-number");
  event.require(r.commit() <= r.log().last_index() && r.commit() + 1 >= r.log().first_index(),
                "has a commit-number outside its log");
  event.require(r.last_normal() <= r.view() && (!is_normal || r.last_normal() == r.view()),
                "has an incorrect record of its last normal view");
  const Recovered disk = event.world().durable(n);
  if ((is_normal || event.world().is_synced(n)) && r.status() != Status::kNew && !disk.damaged()) {
    const auto* life = disk.saved<Life>();
    event.require(life != nullptr && life->nonce == r.life() && !life->fresh,
                  "is active before its incarnation number is durable");
  }
  if (is_normal && !r.is_primary()) check_backup(event);
  if (r.commit() != before.commit) check_store(event, before);
  before.view = r.view();
  before.commit = r.commit();
}

void StateIsConsistent::check_backup(const Observed& event) {
  const Replica& r = event.process;
  const Replica* primary = event.servers[r.primary_of(r.view())];
  if (primary == nullptr || !primary->is_primary() || primary->view() != r.view()) return;
  const Op op = r.log().last_index();
  const bool is_compacted = op < std::max(r.log().first_index(), primary->log().first_index());
  event.require(
      op <= primary->log().last_index() && (is_compacted || r.log()[op] == primary->log()[op]),
      "has a log that is not a prefix of its primary's");
  event.require(op >= primary->prepared_[event.n.value],
                "lacks an operation that its primary has recorded as acknowledged");
}

void StateIsConsistent::check_store(const Observed& event, Seen& before) {
  constexpr Op kOperationsBetweenComparisons = 64;
  const Replica& r = event.process;
  const Op end = std::min(r.commit(), r.log().last_index());
  while (commit_ < end && commit_ + 1 >= r.log().first_index()) {
    store_.apply(r.log()[++commit_].request);
  }
  if (before.commit + 1 < r.log().first_index()) before.compare_store_at = 0;  // It was replaced.
  if (r.commit() != commit_ || r.commit() < before.compare_store_at) return;
  before.compare_store_at = r.commit() + kOperationsBetweenComparisons;
  event.require(r.store_.image() == store_.image(),
                "has a store that does not follow from the committed operations");
}

void CaughtUp::after(const Servers<Replica>& servers, NodeId, const Replica&, Report&) {
  if (servers.handled<kv::Request>() != nullptr) last_request_ = servers.world().now();
}

void CaughtUp::when_settled(const Servers<Replica>& servers, Report& report) const {
  const World& world = servers.world();
  const ServerSet members = ServerSet::first(world.initial_servers());
  const Replica* primary = nullptr;
  for (const NodeId n : members) {
    if (servers[n] != nullptr && servers[n]->is_primary()) primary = servers[n];
  }
  if (primary == nullptr) {
    report.examined();
    return report.fail("no primary", {}, "there is no primary, although all faults have ended");
  }
  const Parameters& parameters = primary->parameters();
  const Duration message = slowest_message(world.config());
  if (world.now() - last_request_ < (parameters.heartbeat + message) * 4) return;
  for (const NodeId n : members) {
    const Replica* r = servers[n];
    if (r == nullptr) continue;
    const Observed member{servers, n, *r, report};
    member.require(r->status() == Status::kNormal && r->view() == primary->view(),
                   "has not joined the primary's view");
    member.require(
        r->commit() == primary->log().last_index() && r->store_.image() == primary->store_.image(),
        "has not executed the primary's whole log");
  }
}

}  // namespace seedbed::vr
