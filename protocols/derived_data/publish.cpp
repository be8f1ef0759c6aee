// How what the database has committed comes into the log. A dual write tries once; a job tries
// again what is not marked as done; a relay takes a batch after the other, and the next one when
// the log has this one: rows that were saved with the change (outbox), or the journal itself (cdc).
#include <algorithm>

#include "protocols/derived_data/fault_points.h"
#include "protocols/derived_data/node.h"

namespace seedbed::derived_data {

void Node::start_publishing(const Recovered& durable) {
  if (parameters_.publish == Publish::kDualWrite) return;
  std::set<std::uint64_t> published;
  std::uint64_t slot = 0;
  if (parameters_.publish == Publish::kCdc) {
    if (const auto* saved = durable.saved<Slot>()) slot = saved->index;
    slot = resume_after(slot);
  } else {
    const auto marks = durable.log<Published>();
    for (auto i = marks.first_index(); i <= marks.last_index(); ++i) {
      published.insert(marks[i].numbers.begin(), marks[i].numbers.end());
    }
  }
  for (std::uint64_t i = slot + 1; i <= changes_.last_index(); ++i) {
    if (!changes_[i].refused && !published.contains(changes_[i].number)) {
      unpublished_.push_back({i, {}});
    }
  }
}

bool Node::will_publish(std::uint64_t index) const {
  return std::ranges::binary_search(unpublished_, index, {}, &Unpublished::index) &&
         relays(changes_[index], highest_published_);
}

/// The last change of the journal.
void Node::publish_later(Context& ctx) {
  unpublished_.push_back({changes_.last_index(), ctx.now()});
  switch (parameters_.publish) {
    case Publish::kDualWrite:
    case Publish::kRetryJob:
      ctx.after(ctx.rng().between(parameters_.takes), PublishNow{changes_.last_index()});
      break;
    case Publish::kCdc: relay(ctx); break;
    default: break;
  }
}

void Node::on(Context& ctx, const PublishNow& m) {
  ctx.send(kLogNode, Publication{{changes_[m.index]}});
  if (parameters_.publish == Publish::kRetryJob) return;
  std::erase_if(unpublished_, [&](const Unpublished& u) { return u.index == m.index; });
}

/// From time to time.
void Node::publish_again(Context& ctx) {
  if (parameters_.publish == Publish::kDualWrite) return;
  if (parameters_.publish != Publish::kRetryJob) return relay(ctx);
  Publication late;
  for (Unpublished& u : unpublished_) {
    const bool is_new = u.tried && ctx.now() - *u.tried < kRetry;
    if (is_new || late.changes.size() == parameters_.batch) continue;
    u.tried = ctx.now();
    late.changes.push_back(changes_[u.index]);
  }
  if (!late.changes.empty()) ctx.send(kLogNode, std::move(late));
}

void Node::relay(Context& ctx) {
  if (!under_way_.empty() && (ctx.now() - asked_at_ < kRetry || !tries_again())) return;
  under_way_.clear();
  Publication next;
  for (const Unpublished& u : unpublished_) {
    const Change& change = changes_[u.index];
    if (next.changes.size() == parameters_.batch) break;
    if (!relays(change, highest_published_)) continue;
    next.changes.push_back(change);
    under_way_.push_back(change.number);
  }
  if (next.changes.empty()) return;
  asked_at_ = ctx.now();
  if (!marks_after_publishing()) mark(ctx, under_way_);
  if (ctx.maybe(fault_points::kTwice)) ctx.send(kLogNode, next);
  ctx.send(kLogNode, std::move(next));
}

void Node::on(Context& ctx, const Published& m) {
  mark(ctx, m.numbers);
  if (under_way_.empty()) return;
  const bool was_full = under_way_.size() == parameters_.batch;
  for (const std::uint64_t number : m.numbers) std::erase(under_way_, number);
  // Where there was more than a batch, the relay does not wait.
  const bool goes_on = was_full || parameters_.publish == Publish::kCdc;
  if (under_way_.empty() && goes_on) relay(ctx);
}

/// These need not be published again.
void Node::mark(Context& ctx, const std::vector<std::uint64_t>& numbers) {
  const std::size_t before = unpublished_.size();
  std::erase_if(unpublished_, [&](const Unpublished& u) {
    return std::find(numbers.begin(), numbers.end(), changes_[u.index].number) != numbers.end();
  });
  if (unpublished_.size() == before) return;
  highest_published_ =
      std::max(highest_published_, *std::max_element(numbers.begin(), numbers.end()));
  if (parameters_.publish == Publish::kCdc) {
    ctx.save(Slot{unpublished_.empty() ? changes_.last_index() : unpublished_.front().index - 1});
  } else {
    ctx.append(Published{numbers});
  }
}

}  // namespace seedbed::derived_data
