// How committed changes reach the log. A dual write sends each change once. A job resends those
// that are not marked as done. A relay sends one batch at a time, from rows that were saved with
// the change (outbox) or from the journal itself (cdc).
#include <algorithm>
#include <set>

#include "protocols/derived_data/source.h"

namespace seedbed::derived_data {

void Source::start_publishing(const Recovered& durable) {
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

bool Source::will_publish(std::uint64_t index) const {
  return std::ranges::binary_search(unpublished_, index, {}, &Unpublished::index) &&
         relays(changes_[index], highest_published_);
}

std::uint64_t Source::first_abandoned(std::span<const std::uint64_t> indices) const {
  auto next = unpublished_.begin();
  for (const std::uint64_t index : indices) {
    while (next != unpublished_.end() && next->index < index) ++next;
    const bool is_pending = next != unpublished_.end() && next->index == index;
    if (!is_pending || !relays(changes_[index], highest_published_)) return index;
  }
  return 0;
}

/// Schedules the publication of the journal's last change.
void Source::publish_later(Context& ctx) {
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

void Source::on(Context& ctx, const PublishNow& m) {
  ctx.send(kLogNode, Publication{{changes_[m.index]}});
  if (parameters_.publish == Publish::kRetryJob) return;
  std::erase_if(unpublished_, [&](const Unpublished& u) { return u.index == m.index; });
}

/// Runs at every tick.
void Source::publish_again(Context& ctx) {
  if (parameters_.publish == Publish::kDualWrite) return;
  if (parameters_.publish != Publish::kRetryJob) return relay(ctx);
  Publication late;
  for (Unpublished& u : unpublished_) {
    const bool is_recent = u.tried && ctx.now() - *u.tried < kRetry;
    if (is_recent || late.changes.size() == parameters_.batch) continue;
    u.tried = ctx.now();
    late.changes.push_back(changes_[u.index]);
  }
  if (!late.changes.empty()) ctx.send(kLogNode, std::move(late));
}

void Source::relay(Context& ctx) {
  if (!in_flight_.empty() && (ctx.now() - relayed_at_ < kRetry || !retries())) return;
  in_flight_.clear();
  Publication next;
  for (const Unpublished& u : unpublished_) {
    const Change& change = changes_[u.index];
    if (next.changes.size() == parameters_.batch) break;
    if (!relays(change, highest_published_)) continue;
    next.changes.push_back(change);
    in_flight_.push_back(change.number);
  }
  if (next.changes.empty()) return;
  relayed_at_ = ctx.now();
  if (!marks_after_publishing()) mark(ctx, in_flight_);
  if (ctx.maybe("publishes_twice")) ctx.send(kLogNode, next);
  ctx.send(kLogNode, std::move(next));
}

void Source::on(Context& ctx, const Published& m) {
  mark(ctx, m.numbers);
  if (in_flight_.empty()) return;
  const bool was_full = in_flight_.size() == parameters_.batch;
  for (const std::uint64_t number : m.numbers) std::erase(in_flight_, number);
  // After a full batch, the relay continues without waiting for the next poll.
  const bool goes_on = was_full || parameters_.publish == Publish::kCdc;
  if (in_flight_.empty() && goes_on) relay(ctx);
}

/// Marks these changes as published.
void Source::mark(Context& ctx, const std::vector<std::uint64_t>& numbers) {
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
