#include "sim/workload/values_client.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "sim/workload/witnesses.h"
#include "sim/workload/words.h"

namespace seedbed {

namespace {

/// Sequence numbers of auxiliary requests, which are not recorded as operations.
constexpr std::uint64_t kCommit = std::uint64_t{1} << 40;
constexpr std::uint64_t kCommitted = kCommit + 1;
constexpr std::string_view kCommitOffsets = "commit_offsets";
constexpr std::string_view kListOffsets = "list_committed_offsets";
constexpr Duration kPauseAfterError = 200_ms;
/// The position that counts what a client has added to a backlog, less what it has removed.
constexpr std::int64_t kBacklog = 0;
/// A longer backlog might not be drained before the run ends.
constexpr std::int64_t kLongestBacklog = 200;

}  // namespace

void ValuesClient::prepare(Context& ctx) {
  server_ = plan_->server_for(number_, {1 + number_ % ctx.initial_servers()});
  const bool reads_back = dialect_->read_of == nullptr
                              ? !dialect_->last.function.empty()
                              : detail::Witnesses::of(ctx.history()) != nullptr;
  if (reads_back && !plan_->is_listed()) await_read_back(ctx);
  if (dialect_->has_backlog && !plan_->is_listed() && ctx.true_now() < plan_->until) {
    ctx.after(plan_->until - ctx.true_now(), ReadBack{});
  }
  if (dialect_->commits) ask_for_positions(ctx);
}

void ValuesClient::ask_for_positions(Context& ctx) {
  std::string keys;
  for (std::uint32_t key = 0; key < plan_->config.keys; ++key) keys += fmt::format("{} ", key);
  ++ctx.history().side_requests(kListOffsets).sent;
  send(ctx, server_,
       values::Request{{ctx.self(), kCommitted}, std::string(kListOffsets), "[" + keys + "]"},
       plan_->config.timeout);
}

/// Commits the last offset read from each partition.
void ValuesClient::commit_positions(Context& ctx) {
  std::string offsets;
  for (const auto& [key, next] : positions_) offsets += fmt::format("{} {} ", key, next - 1);
  if (offsets.empty()) return;
  ++ctx.history().side_requests(kCommitOffsets).sent;
  send(ctx, server_,
       values::Request{{ctx.self(), kCommit}, std::string(kCommitOffsets), "{" + offsets + "}"},
       plan_->config.timeout);
}

void ValuesClient::issue(Context& ctx) {
  if (dialect_->one_at_a_time && waiting_) {
    ++next_sequence_;
  } else {
    invoke(ctx, next_operation(ctx.true_now()), server_, plan_->config.timeout);
  }
}

ValuesDialect::Asked ValuesClient::next_operation(Time now) {
  if (plan_->is_listed()) return {scripted()->function, scripted()->value};
  const auto backlog = positions_.find(kBacklog);
  if (dialect_->has_backlog && backlog != positions_.end() && backlog->second >= kLongestBacklog) {
    return {dialect_->last.function, std::string(dialect_->last.value)};
  }
  const auto draw = [&](const ClientPlan& p) { return dialect_->draw(p, number_, next_sequence_); };
  return plan_->has_adapters ? audit_mix_.next(*plan_, now, draw) : draw(*plan_);
}

void ValuesClient::invoke(Context& ctx, Asked asked, NodeId server, Duration patience) {
  waiting_ = true;
  if (plan_->has_adapters) audit_mix_.note(asked.function, ctx.true_now());
  Open& open = begin(ctx, asked.function, asked.value, patience);
  ctx.history().note_request(open.operation, server);
  std::string request =
      dialect_->request == nullptr ? asked.value : dialect_->request(*plan_, asked, positions_);
  values::Request m{{ctx.self(), open.sequence}, std::string(asked.function), std::move(request)};
  if (!siblings_.versions().empty() && m.function == "add") {
    ctx.send(server, versioned::Add{m, versioned::union_of(siblings_), siblings_.context()});
  } else {
    send(ctx, server, std::move(m), patience);
  }
  open.function = asked.function;
  open.value = std::move(asked.value);
}

void ValuesClient::on(Context& ctx, const versioned::Siblings& m) {
  const Open* const open = open_.find(m.id.sequence);
  if (open == nullptr) return;
  siblings_.merge(m.copy);
  values::Reply reply{m.id, values::Outcome::kDone, ""};
  if (open->function == "read") {
    reply.value = fmt::format("[{}]", fmt::join(versioned::union_of(m.copy), " "));
  }
  on(ctx, reply);
}

void ValuesClient::on(Context& ctx, const values::Reply& m) {
  if (m.id.sequence >= kCommit && m.outcome == values::Outcome::kDone) {
    const std::string_view function = m.id.sequence == kCommit ? kCommitOffsets : kListOffsets;
    ++ctx.history().side_requests(function).succeeded;
  }
  if (m.id.sequence == kCommitted) {  // {3 17}
    Words words(m.value);
    words.eat("{");
    while (const auto key = words.number()) {
      if (const auto offset = words.number()) positions_.try_emplace(*key, *offset + 1);
    }
  }
  const Open* const open = open_.find(m.id.sequence);
  if (open == nullptr) return;
  waiting_ = false;
  if (m.outcome == values::Outcome::kRefused) {
    if (!dialect_->rejects) ctx.history().note_refusal(open->operation);
    drain_on(ctx, kPauseAfterError);
    return complete(ctx, m.id.sequence, Completion::kFail);
  }
  std::string told = dialect_->answer == nullptr ? (m.value.empty() ? open->value : m.value)
                                                 : dialect_->answer(*open, m.value, positions_);
  if (told.empty() && dialect_->answer != nullptr) {
    return complete(ctx, m.id.sequence, Completion::kFail, std::string(dialect_->rejection));
  }
  if (m.value != dialect_->final_response) drain_on(ctx, 100_us);
  const bool polled = open->function == dialect_->last.function;
  if (dialect_->has_backlog && !(polled && m.value == dialect_->final_response)) {
    positions_[kBacklog] += polled ? -1 : 1;
  }
  if (dialect_->read_of != nullptr) remember_write(*open);
  complete(ctx, m.id.sequence, Completion::kOk, std::move(told));
  if (dialect_->commits && polled) commit_positions(ctx);
  if (reading_back_) read_next_write(ctx);
}

void ValuesClient::remember_write(const Asked& asked) {
  constexpr std::size_t kMostReadBack = 64;
  Asked read = dialect_->read_of(asked);
  if (read.function.empty()) return;
  std::erase_if(unread_, [&](const Asked& other) { return other.value == read.value; });
  // Both the oldest and the newest writes remain, so some precede any crash.
  if (unread_.size() == kMostReadBack) unread_.erase(unread_.begin() + kMostReadBack / 2);
  unread_.push_back(std::move(read));
}

/// The reads follow each other, so that they do not overload the servers.
void ValuesClient::read_next_write(Context& ctx) {
  const Time last_start = plan_->read_back_at + (plan_->read_back_at - plan_->until) / 2;
  if (unread_.empty() || ctx.true_now() > last_start) return;
  invoke(ctx, std::move(unread_.front()), server_, plan_->config.timeout);
  unread_.pop_front();
}

/// The client's clock may be fast, and its last operation may still be pending.
void ValuesClient::drain(Context& ctx) {
  const Time start = dialect_->has_backlog ? plan_->until : plan_->read_back_at;
  if (waiting_ || ctx.true_now() <= start) return void(ctx.after(1_ms, ReadBack{}));
  if (!std::exchange(reading_back_, true) && number_ == 0) positions_.clear();
  invoke(ctx, {dialect_->last.function, std::string(dialect_->last.value)}, server_,
         plan_->config.timeout);
}

void ValuesClient::drain_on(Context& ctx, Duration pause) const {
  if (reading_back_ && !dialect_->final_response.empty()) ctx.after(pause, ReadBack{});
}

void ValuesClient::on(Context& ctx, const GiveUp& m) {
  waiting_ = false;
  drain_on(ctx, kPauseAfterError);
  complete(ctx, m.sequence, Completion::kInfo);
}

/// Each client reads its own server. The first client also reads the servers that have no client.
void ValuesClient::on(Context& ctx, const ReadBack&) {
  if (!dialect_->final_response.empty()) return drain(ctx);
  reading_back_ = true;
  if (dialect_->read_of != nullptr) return read_next_write(ctx);
  const Duration patience = read_back_timeout();
  const Asked last = {dialect_->last.function, std::string(dialect_->last.value)};
  const std::vector<NodeId> servers =
      ctx.has_membership_changed() ? detail::callable_members(ctx, *plan_) : plan_->config.servers;
  if (!servers.empty()) {
    for (std::size_t i = 0; i < servers.size(); ++i) {
      if (number_ == (i < plan_->config.clients ? i : 0)) invoke(ctx, last, servers[i], patience);
    }
    return;
  }
  if (number_ < ctx.initial_servers()) invoke(ctx, last, server_, patience);
  for (std::uint32_t n = plan_->config.clients + 1; number_ == 0 && n <= ctx.most_servers(); ++n) {
    if (ctx.has_joined({n})) invoke(ctx, last, {n}, patience);
  }
}

}  // namespace seedbed
