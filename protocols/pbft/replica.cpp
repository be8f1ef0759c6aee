#include "protocols/pbft/replica.h"

#include <algorithm>

namespace seedbed::pbft {

bool Replica::is_genuine(const PrePrepare& proposal) const {
  return std::all_of(proposal.request.begin(), proposal.request.end(),
                     [](const Signed<kv::Request>& r) { return r.by() == r->id.client; });
}

/// What it promised it keeps; what it only knew others know, too.
void Replica::start(Context& ctx, const Recovered& durable) {
  self_ = ctx.self();
  const std::uint32_t replicas = ctx.initial_servers();
  quorum_ = Quorum(replicas, quorum_of(replicas));
  most_traitors_ = Quorum::traitors(replicas);
  timeout_ = parameters_->timeout;
  if (self_.value > replicas) return;
  if (const auto* standing = durable.saved<Standing>()) {
    view_ = standing->view;
    has_view_ = standing->has_view;
    settled_ = standing->settled;
  }
  if (const auto* stable = durable.saved<Stable>()) adopt(*stable);
  read_promises(ctx, durable.log<Accepted>(), durable.log<Prepared>());
  ctx.after(parameters_->beat, Beat{});
  if (!has_view_) ask_for_view(ctx, view_);
}

void Replica::read_promises(const Context& ctx, const SharedLog<Accepted>& accepted,
                            const SharedLog<Prepared>& prepared) {
  proposed_ = std::max(proposed_, settled_);
  first_accepted_ = accepted.first_index();
  for (auto i = accepted.first_index(); i <= accepted.last_index(); ++i) {
    const Signed<PrePrepare>& proposal = accepted[i].proposal;
    const Number n = proposal->number;
    accepted_there_.push_back(n);
    if (proposal->view != view_ || !has_view_ || !in_window(n)) continue;
    proposed_ = std::max(proposed_, n);
    Slot& slot = slots_[n];
    slot.proposal = {proposal};
    if (proposal.by() != self_) slot.prepares = {{ctx, {view_, n, digest_of(*proposal)}}};
  }
  first_prepared_ = prepared.first_index();
  for (auto i = prepared.first_index(); i <= prepared.last_index(); ++i) {
    const Prepared& proof = prepared[i];
    const Number n = proof.proposal->number;
    prepared_there_.push_back(n);
    if (n <= stable_.number) continue;
    prepared_.insert_or_assign(n, proof);
    if (proof.proposal->view != view_ || !has_view_) continue;
    Slot& slot = slots_[n];
    slot = {{proof.proposal}, proof.votes, {{ctx, {view_, n, digest_of(*proof.proposal)}}}, true};
  }
}

/// Whoever hears of a request sees to it that it is executed, or the primary is replaced.
void Replica::on(Context& ctx, const kv::SignedRequest& m) {
  verify_signatures(ctx, m);
  const kv::Request& request = *m.request;
  if (self_.value > ctx.initial_servers() || m.request.by() != request.id.client) return;
  if (const auto known = store_.answer_to(request)) {
    return tell_client(ctx, request.id.client, *known);
  }
  const bool is_new = std::none_of(waiting_.begin(), waiting_.end(),
                                   [&](const auto& waiting) { return waiting->id == request.id; });
  std::erase_if(waiting_, [&](const Signed<kv::Request>& old) {  // its client has given it up
    return old->id.client == request.id.client && old->id.sequence < request.lowest_open;
  });
  if (is_new) waiting_.push_back(m.request);
  wait_for_requests(ctx, false);
  if (is_primary()) return propose(ctx, m.request);
  if (is_new && has_view_) ctx.send(primary(), m);
}

/// And who is to be asked next time.
void Replica::tell_client(Context& ctx, NodeId client, kv::Reply reply) {
  reply.hint = has_view_ ? primary() : kNobody;
  ctx.send(client, answer(ctx, reply));
}

void Replica::forget_request(const kv::RequestId& id) {
  std::erase_if(waiting_, [&](const Signed<kv::Request>& r) { return r->id == id; });
}

/// Section 4.4: the timer runs while it waits for a request, and begins `again` when one was
/// executed.
void Replica::wait_for_requests(Context& ctx, bool again) {
  if (!has_view_ || (patience_ && !again && !waiting_.empty())) return;
  ctx.cancel(patience_);
  patience_ = waiting_.empty() ? TimerId{} : ctx.after(timeout_, Impatient{});
}

void Replica::on(Context& ctx, const Impatient&) {
  patience_ = {};
  timeout_ = timeout_ * 2;
  ask_for_view(ctx, view_ + 1);
}

}  // namespace seedbed::pbft
