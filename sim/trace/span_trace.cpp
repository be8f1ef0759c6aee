#include "sim/trace/span_trace.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"

namespace seedbed {

// --- observer callbacks

void SpanTrace::on_event(std::uint64_t number, Time now, const Event& event,
                         const PayloadHeader* payload, std::uint64_t digest) {
  end();
  event_ = number;
  digest_ = digest;
  now_ = now;
  if (payload != nullptr || event.kind() == Event::Kind::kBoot) begin(event, payload);
}

void SpanTrace::on_turn(const Event& event, const PayloadHeader* payload) {
  if (payload != nullptr) begin(event, payload);
}

void SpanTrace::on_idle() {
  if (!running_) return;
  const Payload payload = running_->payload;
  running_.reset();
  forget_if_freed(payload);
}

void SpanTrace::on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
                        bool cut) {
  if (!running_) {  // The message waited for the disk.
    extend(cause_of(world_.payloads().handle_of(message)).place, key.sent);
  } else if (!cut && !fate.lost) {
    remember(message, place());
  }
}

/// A timer that is repeatedly postponed, like an election timeout, has no single cause.
void SpanTrace::on_defer(const PayloadHeader& payload, bool may_be_put_off) {
  if (running_) remember(payload, may_be_put_off ? Place{} : place());
}

void SpanTrace::close() {
  end();
  for (const auto& [event, open] : traces_) {
    if (open.sampled) sink_(open.trace);
  }
  traces_.clear();
  causes_.clear();
  operations_.clear();
}

bool SpanTrace::has_open_trace(Time from, Time until) const {
  constexpr Duration kDormantAfter = 1_s;
  return std::any_of(traces_.begin(), traces_.end(), [&](const auto& entry) {
    const OpenTrace& open = entry.second;
    const std::vector<Span>& spans = open.trace.spans;
    const bool active = open.operations > 0 || spans.back().end + kDormantAfter > now_;
    return active && spans[0].start >= from && spans[0].start < until;
  });
}

// --- handlers

void SpanTrace::begin(const Event& event, const PayloadHeader* payload) {
  const bool message = event.kind() == Event::Kind::kMessage;
  running_ = Handler{.node = event.node,
                     .from = message ? event.from : kNobody,
                     .payload = event.payload,
                     .name = payload != nullptr ? payload->type->name : "boot",
                     .cause = cause_of(event.payload),
                     .incarnation = world_.incarnation(event.node),
                     .place = {}};
  if (payload != nullptr) payload->type->text(payload->object(), running_->content);
  running_->content = world_.names().rewritten_content(std::move(running_->content));
}

void SpanTrace::end() {
  if (!running_) return;
  const Payload payload = running_->payload;
  if (payload || world_.incarnation(running_->node) != running_->incarnation) {
    const Place here = place();
    follow_operations(here.trace);
    extend(here, std::max(now_, world_.busy_until(running_->node)));
    release(here);
  }
  running_.reset();
  forget_if_freed(payload);
}

/// Returns the running handler's span. It is created lazily, when the handler first causes
/// something or ends, because a client has recorded by then which operation it begins or completes.
SpanTrace::Place SpanTrace::place() {
  if (running_->place) return running_->place;
  const Place above = parent();
  const Place cause = running_->cause.place;
  const std::uint64_t number = above ? above.trace : event_;
  OpenTrace& open = traces_[number];
  Span span{.event = event_,
            .node = running_->node,
            .from = running_->from,
            .name = running_->name,
            .content = std::move(running_->content)};
  span.start = span.end = now_;
  if (above) {
    span.parent = above.span;
    if (cause && !span.from) span.start = running_->cause.since;
  } else {
    open.trace.id = {event_, digest_};
    open.sampled = decide(digest_, sampled_);
    if (begins_operation()) open.trace.operation = world_.history().invoked(invocations_).function;
  }
  if (cause && cause.trace != number && !begins_operation()) {
    const Trace& other = traces_.at(cause.trace).trace;
    span.followed = other.id;
    span.follows = other.spans[cause.span].event;
  }
  running_->place = {number, static_cast<std::uint32_t>(open.trace.spans.size())};
  open.trace.spans.push_back(std::move(span));
  ++open.awaited;
  follow_operations(number);
  return running_->place;
}

/// Returns no place if a new trace begins.
SpanTrace::Place SpanTrace::parent() const {
  const History& history = world_.history();
  if (begins_operation()) return {};
  if (completions_ < history.completions()) {  // The response belongs to this operation.
    const auto completed = operations_.find(history.completed_id(completions_));
    if (completed != operations_.end()) return {completed->second, 0};
  }
  const Place cause = running_->cause.place;
  if (!cause) return {};
  if (const Place above = asker(cause)) return above;
  return repeats(cause) ? Place{} : cause;
}

/// A message is a response if its sender is working on a request from its receiver. In that case,
/// returns the handler that sent the request.
SpanTrace::Place SpanTrace::asker(Place cause) const {
  const std::vector<Span>& spans = traces_.at(cause.trace).trace.spans;
  const NodeId sender = running_->from;
  for (std::uint32_t i = cause.span; i != Span::kNone && spans[i].node == sender;
       i = spans[i].parent) {
    const std::uint32_t above = spans[i].parent;
    if (spans[i].from != running_->node || above == Span::kNone) continue;
    if (spans[above].node == running_->node) return {cause.trace, above};
  }
  return {};
}

/// A trace without a waiting client ends before a node repeats an ancestor span or continues from a
/// similar response. Otherwise periodic timers and continuous replication would make it endless.
bool SpanTrace::repeats(Place cause) const {
  const OpenTrace& open = traces_.at(cause.trace);
  if (open.operations > 0) return false;
  const std::vector<Span>& spans = open.trace.spans;
  const Span& last = spans[cause.span];
  for (std::uint32_t i = cause.span; i != Span::kNone; i = spans[i].parent) {
    const Span& above = spans[i];
    if (above.node == running_->node && above.name == running_->name) return true;
    if (i != cause.span && above.node == last.node && above.name == last.name) return true;
  }
  return false;
}

/// Assigns the operations that have just begun to this trace.
void SpanTrace::follow_operations(std::uint64_t trace) {
  const History& history = world_.history();
  for (; invocations_ < history.invocations(); ++invocations_) {
    operations_[invocations_] = trace;
    ++traces_.at(trace).operations;
    ++traces_.at(trace).awaited;
  }
  for (; completions_ < history.completions(); ++completions_) {
    const auto operation = operations_.extract(history.completed_id(completions_));
    if (!operation) continue;
    OpenTrace& open = traces_.at(operation.mapped());
    const Completion completion = history.completed(completions_).completion;
    if (completion != Completion::kOk) open.trace.spans[0].failure = name_of(completion);
    open.trace.spans[0].end = now_;
    --open.operations;
    release({operation.mapped(), 0});
  }
}

/// Extends this span and its ancestors on the same node. An operation's span ends at its response.
void SpanTrace::extend(Place place, Time until) {
  if (!place) return;
  OpenTrace& open = traces_.at(place.trace);
  std::vector<Span>& spans = open.trace.spans;
  const std::uint32_t first = !open.trace.operation.empty() && open.operations == 0 ? 1 : 0;
  const NodeId node = spans[place.span].node;
  for (std::uint32_t i = place.span; i != Span::kNone && i >= first && spans[i].node == node;
       i = spans[i].parent) {
    spans[i].end = std::max(spans[i].end, until);
  }
}

// --- pending causes

SpanTrace::Cause SpanTrace::cause_of(Payload payload) const {
  const auto known = causes_.find(payload.value);
  if (known == causes_.end()) return {};
  const bool same = known->second.digest == world_.payloads().header(payload).digest;
  return same ? known->second : Cause{};
}

void SpanTrace::remember(const PayloadHeader& payload, Place place) {
  if (place) ++traces_.at(place.trace).awaited;
  Cause& cause = causes_[world_.payloads().handle_of(payload).value];
  release(std::exchange(cause, {place, payload.digest, now_}).place);
}

void SpanTrace::forget_if_freed(Payload payload) {
  if (!payload || world_.payloads().header(payload).references > 0) return;
  if (const auto known = causes_.extract(payload.value)) release(known.mapped().place);
}

void SpanTrace::release(Place place) {
  if (!place) return;
  const auto open = traces_.find(place.trace);
  if (--open->second.awaited > 0) return;
  if (open->second.sampled) sink_(open->second.trace);
  traces_.erase(open);
}

}  // namespace seedbed
