#include "sim/programs/servers/races/interleaver.h"

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/check/temporal/point_pattern.h"
#include "sim/programs/servers/traffic/access.h"

namespace seedbed::races {

namespace {

using traffic::Exchange;

/// An activity that has been silent for this long waits for a lock, or has finished its pass.
constexpr Duration kSilence = 100_ms;
constexpr Duration kLongestGathering = 1_s, kLongestDrain = 300_ms, kLongestRequest = 10_s;

bool includes(const std::vector<NodeId>& nodes, NodeId n) {
  return std::ranges::find(nodes, n) != nodes.end();
}

bool is_grpc(const Exchange& call) { return call.protocol == traffic::Http2Decoder::kGrpc; }

/// Returns the segment that tells the receiver's StreamGate which stream to hold.
ip::Segment order_for_gate(ip::Segment call, std::uint32_t stream) {
  call.kind = ip::Segment::Kind::kAck;
  call.bytes = std::to_string(stream);
  return call;
}

}  // namespace

bool is_file_operation(std::string_view call) {
  const std::size_t path = call.find(" /");
  return path != call.npos &&
         list_contains("write, sync, truncate, rename, mkdir, link, allocate, unlink",
                       call.substr(0, path));
}

Interleaver::Interleaver(Plan plan, const traffic::Traffic& traffic, Time now)
    : plan_(std::move(plan)), since_(now), order_{plan_.fault}, seen_(traffic.exchanges().size()) {
  const Exchanges& all = traffic.exchanges();
  is_call_exact_ = std::ranges::any_of(all, [this](const Exchange& e) {
    return e.route == plan_.call && includes(plan_.callees, e.callee);
  });
  for (std::size_t i = seen_; i-- > 0 && now - all[i].sent_at < kLongestRequest;) {
    if (is_test_request(all[i], plan_.tester) && all[i].arrived_at <= now)
      other_requests_.insert(i);
  }
}

bool Interleaver::needs_load() const {
  if (stage_ == Stage::kGather) return !awaits_announced_pairs_;
  if (stage_ == Stage::kFirst) return !plan_.sides[0].is_request();
  return stage_ == Stage::kSecond && includes(plan_.sides[1].nodes, plan_.tester);
}

// --- Which activity has made a call

bool Interleaver::may_have_made(const Exchanges& all, std::size_t side,
                                const Exchange& call) const {
  if (includes(plan_.sides[side].nodes, call.caller)) return stage_ >= Stage::kSecond;
  return std::ranges::any_of(order_.steps, [&](const Interleaving::Step& step) {
    const Exchange& cause = all[step.exchange];
    return step.side == side && cause.callee == call.caller &&
           cause.answered_at.value_or(Time::never()) >= call.sent_at;
  });
}

/// While both activities run in one process, only their connections tell them apart.
void Interleaver::attribute_calls(const Exchanges& all) {
  for (; seen_ < all.size(); ++seen_) {
    const Exchange& call = all[seen_];
    if (is_test_request(call, plan_.tester)) continue;
    const bool may_be_first = may_have_made(all, 0, call);
    const bool may_be_second = may_have_made(all, 1, call);
    std::size_t side = may_be_second && (!may_be_first || stage_ == Stage::kSecond) ? 1 : 0;
    std::set<std::size_t> users;
    for (const Interleaving::Step& step : order_.steps) {
      if (may_be_first && may_be_second && stage_ == Stage::kFinish &&
          all[step.exchange].connection == call.connection)
        users.insert(side = step.side);
    }
    if (users.size() == 2 && !call.is_queued) side = 1 - side;  // They get their replies in turn.
    if (may_be_first || may_be_second) order_.steps.push_back({side, seen_});
  }
}

/// A pass of background work has no visible beginning, so its latest calls stand for it.
void Interleaver::add_earlier_calls(const Exchanges& all, const Exchange& held) {
  constexpr std::size_t kMostCalls = 6;
  for (std::size_t i = held.index + 1; i-- > 0 && order_.steps.size() < kMostCalls;) {
    const Exchange& call = all[i];
    if (held.sent_at - call.sent_at > kLongestRequest) break;
    if (call.caller != held.caller || is_test_request(call, plan_.tester)) continue;
    if (call.callee == held.callee && call.connection != held.connection) continue;
    if (i != held.index && call.route == held.route) break;
    order_.steps.insert(order_.steps.begin(), {0, i});
    if (call.route == "BEGIN" && order_.steps.size() > 2) break;
  }
}

// --- What is held

/// Two requests mostly conflict only if they are about the same things. The more candidates have
/// passed, the less must agree.
bool Interleaver::is_related(const Exchange& a, const Exchange& b) {
  const bool is_of_job = !plan_.sides[0].is_request();  // Its calls are rare, and have other words.
  const std::uint64_t wants_all = is_of_job ? 0 : 10, wants_any = is_of_job ? 3 : 15;
  const auto ours = identifiers_of(a), theirs = identifiers_of(b);
  if (!may_share_identifiers_ || ours.empty() || theirs.empty()) return true;
  const auto shared = std::ranges::count_if(ours, [&](auto id) { return theirs.contains(id); });
  has_shared_identifier_ |= shared > 0;
  if (++candidates_ > wants_any) return true;
  return candidates_ > wants_all ? shared > 0
                                 : shared == std::min(std::ssize(ours), std::ssize(theirs));
}

bool Interleaver::gathers(const Exchanges& all, const Exchange& request, Time now) {
  if (stage_ != Stage::kGather || (awaits_announced_pairs_ && !expects_pair_)) return false;
  auto& requests = order_.requests;
  for (const std::size_t side : {0U, 1U}) {
    const Activity& wanted = plan_.sides[side];
    if (requests[side] || !wanted.is_request() ||
        !traffic::matches_route(wanted.route, request.route))
      continue;
    const std::optional<std::size_t> other = requests[1 - side];
    const bool is_choosy = other && !expects_pair_ && now - since_ < kLongestGathering / 2;
    if (other && all[*other].connection == request.connection) continue;
    if (is_choosy && !is_related(all[*other], request)) continue;
    if (!other) since_ = now;
    requests[side] = request.index;
    return true;
  }
  return false;
}

bool Interleaver::is_chosen(const Exchanges& all, const Exchange& call, bool is_reply) {
  if (stage_ != Stage::kFirst || is_reply != reply_.has_value()) return false;
  const bool matches = reply_ || is_call_exact_
                           ? call.route == (reply_ ? reply_->route : plan_.call)
                           : traffic::matches_route(plan_.call, call.route);
  if (!matches || !includes(plan_.callees, call.callee)) return false;
  if (plan_.sides[0].is_request()) {
    if (std::ranges::count(order_.steps, call.index, &Interleaving::Step::exchange) == 0)
      return false;
  } else if (!includes(plan_.sides[0].nodes, call.caller) ||
             (order_.requests[1] && !is_related(all[*order_.requests[1]], call))) {
    return false;
  }
  return ++matches_ >= (reply_ ? reply_->nth : plan_.nth);
}

bool Interleaver::holds(const traffic::Traffic& traffic, HeldSegment arrival,
                        std::span<Exchange* const> carried, Time now) {
  const Exchanges& all = traffic.exchanges();
  const ip::Segment& segment = arrival.segment;
  const auto is_same = [&](const HeldSegment& held) {
    return held.receiver == arrival.receiver && held.segment.connection == segment.connection &&
           held.segment.number == segment.number && held.segment.kind == segment.kind;
  };
  if (std::ranges::any_of(held_, is_same)) return true;  // It is a retransmission.
  attribute_calls(all);
  for (const Exchange* const e : carried) {
    if (is_test_request(*e, plan_.tester)) {
      if (!segment.from_opener) continue;
      const bool is_open = stage_ == Stage::kGather || (stage_ == Stage::kFirst && needs_load());
      if (is_open && !gathers(all, *e, now)) {
        other_requests_.insert(e->index);
        continue;
      }
    } else if (is_chosen(all, *e, !segment.from_opener)) {
      if (!plan_.sides[0].is_request()) add_earlier_calls(all, *e);
      order_.held = e->index, order_.held_at = now, order_.holds_reply = !segment.from_opener;
      begin(Stage::kSecond, now);
      if (is_grpc(*e) && !has_gate_failed_) {
        order_for_gate_ = order_for_gate(segment, e->stream);
        held_.push_back({arrival.receiver, order_for_gate(segment, 0), e->index});
        return false;
      }
    } else {
      continue;
    }
    arrival.exchange = e->index;
    held_.push_back(std::move(arrival));
    return true;
  }
  return false;
}

bool Interleaver::holds_thread(const traffic::Traffic& traffic, NodeId server,
                               const std::string& point, Time now) {
  if (stage_ != Stage::kFirst || !order_.requests[0] || !includes(plan_.callees, server) ||
      !matches_call('^' + plan_.call + '$', point) || ++matches_ < plan_.nth)
    return false;
  SEEDBED_ASSERT(!stalled_, "the thread of the previous order has been released");
  attribute_calls(traffic.exchanges());
  order_.held = *order_.requests[0], order_.held_at = now, order_.file_operation = point;
  stalled_ = server;
  begin(Stage::kSecond, now);
  return true;
}

// --- The stages

void Interleaver::release(std::optional<std::size_t> exchange) {
  const auto held = std::ranges::find(held_, exchange, &HeldSegment::exchange);
  SEEDBED_ASSERT(held != held_.end(), "each segment is released once");
  released_.push_back(std::move(*held));
  held_.erase(held);
}

void Interleaver::begin(Stage stage, Time now) {
  stage_ = stage, since_ = now;
  if (stage == Stage::kFinish) order_.released_at = now;
  if (stage == Stage::kFinish && !stalled_) release(order_.held);
  if (stage != Stage::kFirst && stage != Stage::kSecond) return;
  const std::size_t side = stage == Stage::kFirst ? 0 : 1;
  if (const auto request = order_.requests[side]) {
    release(request);
    order_.steps.push_back({side, *request});
  }
}

/// Background work has finished once it has touched what the other activity has, and fallen silent.
bool Interleaver::has_finished(const Exchanges& all, std::size_t side, Time now) const {
  if (const auto request = order_.requests[side]) return all[*request].answered_at.has_value();
  if (stage_ == Stage::kFinish) return now - since_ >= kSilence;
  const auto last = std::find_if(order_.steps.rbegin(), order_.steps.rend(),
                                 [side](const auto& step) { return step.side == side; });
  if (last == order_.steps.rend() || now - all[last->exchange].answered_at.value_or(now) < kSilence)
    return false;
  const traffic::Access wanted = access_of(all[order_.held]);
  return std::ranges::any_of(order_.steps, [&](const Interleaving::Step& step) {
    const Exchange& call = all[step.exchange];
    return step.side == side && call.callee == all[order_.held].callee &&
           (wanted.names.empty() || wanted.overlaps(access_of(call)));
  });
}

/// A slow disk or a slow service is no lock, so only a transaction of the first activity or its
/// connection can explain a silence. `within` ends every other wait.
bool Interleaver::is_second_blocked(const Exchanges& all, Time now) {
  const Exchange &held = all[order_.held], &last = all[order_.steps.back().exchange];
  if (stalled_ || order_.steps.back().side == 0 || now - last.sent_at < kSilence) return false;
  if (is_grpc(held) && !has_gate_failed_) {
    // The headers of the held call may occupy the only worker of its server.
    if (last.answered_at || last.callee != held.callee || now - last.sent_at < plan_.within / 2)
      return false;
    has_gate_failed_ = needs_another_try_ = true;
  }
  if (last.connection != held.connection) {
    return !last.answered_at && last.callee == held.callee && last.route != "COMMIT" &&
           (!held.circumstance.empty() || held.route == "COMMIT");
  }
  if (reply_) return true;
  std::map<std::string_view, std::uint64_t> counts;
  for (const auto& [side, index] : order_.steps) {
    const Exchange& call = all[index];
    if (side == 0 && call.connection == held.connection && call.sent_at < held.sent_at)
      reply_ = {call.route, ++counts[call.route]};
  }
  needs_another_try_ = reply_.has_value();
  return true;
}

std::optional<Interleaving> Interleaver::advance(const traffic::Traffic& traffic, Time now) {
  const Exchanges& all = traffic.exchanges();
  attribute_calls(all);
  std::erase_if(other_requests_, [&](std::size_t i) { return all[i].answered_at.has_value(); });
  const Duration waited = now - since_;
  const auto& [first, second] = order_.requests;
  switch (stage_) {
    case Stage::kGather:
      if (first.has_value() == plan_.sides[0].is_request() &&
          second.has_value() == plan_.sides[1].is_request()) {
        expects_pair_ = needs_another_try_ = false;
        begin(first ? Stage::kDrain : Stage::kFirst, now);
      } else if (waited >= kLongestGathering && (first || second || needs_load())) {
        return stop(now);
      }
      break;
    case Stage::kDrain:
      if (waited >= kLongestDrain) other_requests_.clear();  // They are long polls, or were lost.
      if (other_requests_.empty()) begin(Stage::kFirst, now);
      break;
    case Stage::kFirst:
      if (first ? has_finished(all, 0, now) || waited >= kLongestRequest : waited >= plan_.within)
        return stop(now);
      break;
    case Stage::kSecond:
      if (has_finished(all, 1, now) || is_second_blocked(all, now) || waited >= plan_.within)
        begin(Stage::kFinish, now);
      break;
    case Stage::kFinish:
      if ((has_finished(all, 0, now) && has_finished(all, 1, now)) || waited >= kLongestRequest)
        return stop(now);
  }
  return std::nullopt;
}

std::optional<Interleaving> Interleaver::stop(Time now) {
  if (stage_ == Stage::kSecond) order_.released_at = now;
  for (HeldSegment& held : std::exchange(held_, {})) {
    other_requests_.insert(held.exchange);
    released_.push_back(std::move(held));
  }
  if (candidates_ > 0 && attempts_ > 0) may_share_identifiers_ = has_shared_identifier_;
  ++attempts_;
  matches_ = candidates_ = 0;
  begin(Stage::kGather, now);
  Interleaving order = std::exchange(order_, {plan_.fault});
  return order.held_at > Time{} ? std::optional(std::move(order)) : std::nullopt;
}

}  // namespace seedbed::races
