// Clients write to the source. It has a database, whose transactions commit in another order than
// they began; or, event_sourced, the log is the truth: the source appends events, and knows what
// they make once it has read them.
#include <algorithm>

#include "protocols/derived_data/node.h"

namespace seedbed::derived_data {

void Node::start_source(const Recovered& durable) {
  if (is_event_sourced()) {
    if (const auto* snapshot = durable.saved<Snapshot>()) truth_ = *snapshot;
    return;
  }
  up_to_date_ = true;
  changes_ = durable.log<Change>();
  for (auto i = changes_.first_index(); i <= changes_.last_index(); ++i) {
    truth_.ledger.apply(changes_[i], i);
    last_number_ = std::max(last_number_, changes_[i].number);
  }
  truth_.position = changes_.last_index();
  start_publishing(durable);
}

void Node::write(Context& ctx, const Envelope& from, const kv::Request& m) {
  if (const auto reply = truth_.ledger.answer_to(m.id)) return ctx.reply(from, *reply);
  if (!up_to_date_ || truth_.ledger.is_given_up(m.id) || open_.contains(m.id)) return;
  open_[m.id] = {m, from.from, ++last_number_, {}};
  if (!is_event_sourced()) {
    ctx.after(ctx.rng().between(parameters_.takes), Commit{m.id});
    return;
  }
  // A row takes one event per round trip, so writes that their client has abandoned must not queue.
  open_.erase(open_.lower_bound({m.id.client, 0}), open_.lower_bound({m.id.client, m.lowest_open}));
  append_event(ctx, m.command.key);
}

void Node::on(Context& ctx, const Commit& m) {
  const Open open = open_.extract(m.id).mapped();
  Change change = truth_.ledger.decide(open.request);
  change.number = open.number;
  if (!saves_first()) ctx.send_unsynced(kLogNode, Publication{{change}});
  changes_.append(change);
  ctx.append(changes_, changes_.last_index());
  truth_.position = changes_.last_index();
  idle_ticks_ = 0;
  ctx.send(open.client, truth_.ledger.apply(change, truth_.position));
  if (!change.refused) publish_later(ctx);
}

// --- events

/// Whoever has waited longest for this row is next; the log takes its event if nobody has changed
/// the row since.
void Node::append_event(Context& ctx, kv::Key key) {
  Open* next = nullptr;
  for (auto& [id, open] : open_) {
    if (open.request.command.key != key) continue;
    if (next == nullptr || open.number < next->number) next = &open;
  }
  if (next == nullptr || (next->sent && ctx.now() - *next->sent < kRetry)) return;
  next->sent = ctx.now();
  ctx.send(kLogNode, Append{truth_.ledger.decide(next->request)});
}

void Node::append_again(Context& ctx) {
  std::set<kv::Key> keys;
  for (const auto& [id, open] : open_) keys.insert(open.request.command.key);
  for (const kv::Key key : keys) append_event(ctx, key);
}

/// An event that we have read.
void Node::learn(Context& ctx, const Change& event) {
  const kv::Reply reply = truth_.ledger.apply(event, ++truth_.position);
  idle_ticks_ = 0;
  const auto open = open_.extract(event.request.id);
  if (!open.empty()) ctx.send(open.mapped().client, reply);
  append_event(ctx, event.key());
  if (truth_.position % parameters_.snapshot == 0) ctx.save(truth_);
}

// --- views that follow no log

void Node::on(Context& ctx, const Envelope& from, const Refresh&) {
  if (up_to_date_) ctx.reply(from, AllRows{truth_.position, truth_.ledger.rows()});
}

}  // namespace seedbed::derived_data
