#include "protocols/maelstrom/client.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>
#include <vector>

#include "sim/programs/nodes/translate.h"
#include "sim/workload/witnesses.h"
#include "sim/workload/words.h"
#include "sim/workload/workload.h"

namespace seedbed::maelstrom {

namespace {

constexpr std::string_view kCommitOffsets = "commit_offsets";
constexpr std::string_view kListOffsets = "list_committed_offsets";
constexpr Range<Duration> kBetweenFinalPolls = {{}, 400_ms};

Shared& shared(Context& ctx) { return ctx.history().shared<Shared>(); }

bool is_side_request(std::string_view type) {
  return type == kCommitOffsets || type == kListOffsets;
}

/// Returns the numbers in the value of an operation, such as 3 and 17 for "[[:send 3 17]]".
std::vector<std::int64_t> numbers_in(std::string_view text) {
  std::vector<std::int64_t> numbers;
  for (Words words(text);;) {
    if (const auto number = words.number()) {
      numbers.push_back(*number);
    } else if (!words.eat("[") && !words.eat(":send")) {
      return numbers;
    }
  }
}

std::string edn_of(const Offsets& offsets) {
  std::string text;
  for (const auto& [key, offset] : offsets) text += fmt::format("{} {} ", key, offset);
  return "{" + text + "}";
}

/// Returns the highest offset of each partition in the `msgs` of a poll.
Offsets highest_offsets(const Value& messages) {
  Offsets highest;
  const auto items = messages.items();
  for (std::size_t i = 0; i < items.size(); i += 2) {
    const auto key = Words(items[i].text()).number();
    for (const Value& pair : key ? items[i + 1].items() : std::span<const Value>()) {
      highest[*key] = std::max(highest[*key], pair.items()[0].integer());
    }
  }
  return highest;
}

/// Returns the transaction `asked` with the values that its reads have in `result`. A register that
/// reads as 0, which Maelstrom never writes, counts as unwritten if `zero_is_nil`.
std::string completed_txn(std::string_view asked, const Value& result, bool zero_is_nil) {
  std::vector<std::span<const Value>> reads;
  for (const Value& operation : result.items()) {
    if (operation.items()[0].is("r")) reads.push_back(operation.items());
  }
  std::string text;
  std::size_t next = 0;
  for (std::size_t at; (at = asked.find(":r")) != asked.npos; ++next) {
    const std::int64_t key = numbers_in(asked.substr(at + 2)).at(0);
    if (next == reads.size() || reads[next][1] != Value::of(key)) {
      throw AssertionFailed("txn: a read is missing",
                            fmt::format("expected the read of key {} in `txn`, got {}", key,
                                        printable(json_of(result))));
    }
    const Value& seen = reads[next][2];
    const bool is_zero = zero_is_nil && seen == Value::of(std::int64_t{0});
    text +=
        fmt::format("{}:r {} {}]", asked.substr(0, at), key, is_zero ? "nil" : whole_text(seen));
    asked.remove_prefix(asked.find(']', at) + 1);
  }
  return text + std::string(asked);
}

}  // namespace

// --- when to do what

void Client::start(Context& ctx, const Recovered&) {
  sequence_ = plan_->next_sequence(ctx.true_now(), number_, ctx.history().start(ctx.self()));
  forget_positions();
  ctx.after({}, AwaitServers{});
}

/// A server that crashed while it started must not hold up the clients for ever.
void Client::on(Context& ctx, const AwaitServers& m) {
  const bool has_waited = m.waited > Duration{};
  if (has_waited && (shared(ctx).starting.empty() || ctx.true_now() >= Time{} + kInitWithin)) {
    return schedule(ctx, {});
  }
  const Duration wait = std::clamp<Duration>(m.waited, 1_us, 20_ms);
  ctx.after(wait, AwaitServers{m.waited + wait});
}

bool Client::overlaps_operations() const {
  return plan_->config.maelstrom.open_loop && plan_->open_loop() && final_rounds_ == 0;
}

/// Arms the timer for the client's next step.
void Client::schedule(Context& ctx, Duration think) {
  const Time now = ctx.true_now();
  if (!queued_.empty()) {
    ctx.after({}, NextOperation{});
  } else if (plan_->is_listed()) {
    if (sequence_ >= plan_->quota(number_)) return;
    ctx.after(plan_->wait(now, number_, sequence_), NextOperation{});
  } else if (overlaps_operations()) {
    due_ = now + plan_->wait(now, number_, sequence_);
    await_turn(ctx);
  } else if (final_rounds_ == 0) {
    const bool paced = plan_->open_loop() && plan_->may_start(now, number_, sequence_);
    due_ = paced ? shared(ctx).generator.reserve(*plan_, turn(ctx)) : now + think;
    await_turn(ctx);
  } else if (is(kLogWorkload)) {
    ctx.after(positions_.empty() ? Duration{} : ctx.rng().between(kBetweenFinalPolls),
              NextOperation{});
  } else if (plan_->config.all_read_back && final_rounds_ == 1) {
    ctx.after((plan_->read_back_at - plan_->until) / 2, ReadBack{});
  } else {
    note_finished(ctx);
  }
}

void Client::note_finished(Context& ctx) const {
  if (open_.empty()) shared(ctx).finished.insert(ctx.self());
}

void Client::await_turn(Context& ctx) {
  const Duration wait = std::min(due_, plan_->until) - ctx.true_now();
  idle_ = ctx.after(std::max(wait, Duration{}), NextOperation{});
}

/// A client that already waits for the final reads resumes its operations.
void Client::on(Context& ctx, const detail::Extend& extension) {
  plan_ = plan_->extended(extension);
  if (ctx.cancel(idle_)) await_turn(ctx);
}

void Client::on(Context& ctx, const NextOperation&) {
  const Duration timeout = plan_->config.timeout;
  // A fast clock must not bring forward an arrival that is due after the clients stop.
  const Time starts = overlaps_operations() ? std::max(due_, ctx.true_now()) : ctx.true_now();
  if (!queued_.empty()) {
    // Servers that are down must not use up the time for reading the others.
    const Duration window = plan_->read_back_at - plan_->until;
    const bool shares_window = final_rounds_ > 0 && queued_.front().server && queued_.size() > 1 &&
                               queued_[1].server != queued_.front().server;
    const Duration share = shares_window ? window / ctx.most_servers() : timeout;
    Queued next = std::move(queued_.front());
    queued_.pop_front();
    begin(ctx, std::move(next.call), next.server, std::min(timeout, share));
  } else if (plan_->is_listed()) {
    begin(ctx, plan_->listed[number_][sequence_], kNobody, timeout);
  } else if (final_rounds_ > 0) {
    std::optional<Call> poll = next_final_poll(ctx);
    if (!poll) return note_finished(ctx);
    begin(ctx, std::move(*poll), kNobody, timeout);
  } else if (plan_->may_start(starts, number_, sequence_)) {
    begin(ctx, generate(ctx), kNobody, timeout);
  } else {
    idle_ = ctx.after(plan_->until_read_back(ctx.true_now()), ReadBack{});
    return;
  }
  if (overlaps_operations()) schedule(ctx, {});
}

Call Client::generate(Context& ctx) const {
  Generator& generator = shared(ctx).generator;
  auto* const witnesses = detail::Witnesses::of(ctx.history());
  if (witnesses && is(kTxnWorkload)) generator.note_crashes(plan_->config, witnesses->crashes());
  Call call = generator.next(*plan_, turn(ctx));
  if (witnesses && is(kKvWorkload)) call.command = witnesses->admit(ctx.history(), call.command);
  return call;
}

void Client::on(Context& ctx, const ReadBack&) {
  if (const Duration early = plan_->until_read_back(ctx.true_now()); early > Duration{}) {
    ctx.after(std::max<Duration>(early, 1_us), ReadBack{});  // The client's clock runs fast.
    return;
  }
  ++final_rounds_;
  queue_final_reads(ctx);
  schedule(ctx, {});
}

/// Each client reads its own server, and the servers without a client are divided among them.
void Client::queue_final_reads(Context& ctx) {
  if (is(kEchoWorkload) || is(kUniqueIdsWorkload)) return;
  if (is(kLogWorkload)) return queued_.push_back({call_of("assign", "[]"), kNobody});
  const bool has_keys = is(kKvWorkload) || is(kTxnWorkload);
  const std::vector<Call> reads =
      has_keys ? shared(ctx).generator.last_reads(*plan_, ctx.history())
               : std::vector{call_of("read", is(kBroadcastWorkload) ? "0" : "nil")};
  // Under a weak consistency model, a write that one replica lacks may still be on another.
  const bool reads_all = !has_keys || detail::Witnesses::of(ctx.history()) != nullptr;
  const std::uint32_t clients = plan_->config.clients;
  const std::uint32_t with_client = std::min(clients, ctx.initial_servers());
  std::vector<NodeId> servers;
  if (!has_keys) {
    servers = {own_server(ctx)};
  } else if (reads_all && number_ < with_client) {
    servers = {NodeId{number_ + 1}};
  } else if (number_ == 0 || plan_->config.all_read_back) {
    servers = {kNobody};
  }
  for (NodeId n{with_client + 1 + number_}; n.value <= ctx.most_servers(); n.value += clients) {
    if (reads_all && ctx.has_joined(n)) servers.push_back(n);
  }
  for (const Call& read : reads) {
    for (const NodeId server : servers) queued_.push_back({read, server});
  }
}

void Client::queue_probes(Context& ctx, kv::Key key) {
  const std::uint64_t bits = hash_of(plan_->seed, hash_text("probe"), number_, sequence_);
  if (plan_->is_listed() || !decide(bits, plan_->config.probe)) return;
  for (std::uint32_t n = 0; n < ctx.initial_servers(); ++n) {
    if (overlaps_operations()) {
      begin(ctx, call_of({.key = key}), kNobody, plan_->config.timeout);
    } else {
      queued_.push_back({call_of({.key = key}), kNobody});
    }
  }
}

/// At the end, each client polls every partition from its beginning until it has caught up.
std::optional<Call> Client::next_final_poll(Context& ctx) const {
  std::vector<std::int64_t> keys;
  bool is_behind = false;
  for (const auto& [key, end] : shared(ctx).generator.ends()) {
    keys.push_back(key);
    const auto position = positions_.find(key);
    is_behind |= position == positions_.end() || position->second <= end;
  }
  if (!is_behind) return std::nullopt;
  if (!positions_.empty()) return call_of("poll", "[[:poll]]");
  return call_of("assign", fmt::format("[{}]", fmt::join(keys, " ")));
}

Generator::Turn Client::turn(const Context& ctx) const {
  return {number_, sequence_, ctx.initial_servers(), ctx.true_now()};
}

NodeId Client::own_server(const Context& ctx) const {
  const WorkloadConfig& config = plan_->config;
  if (config.asks == Asks::kNear) return config.near[number_];
  return ctx.peers()[(number_ + (config.asks == Asks::kEach ? sequence_ : 0)) % ctx.peers().size()];
}

// --- requests

void Client::begin(Context& ctx, Call call, NodeId server, Duration timeout) {
  Open& open = open_[sequence_];
  open.sequence = sequence_;
  open.is_awaited = !overlaps_operations();
  open.call = std::move(call);
  open.server = server ? server : own_server(ctx);
  open.timeout = timeout;
  ++sequence_;
  if (is(kBroadcastWorkload)) return begin_broadcast(ctx, open);
  if (is(kKvWorkload)) {
    open.operation = ctx.history().invoke(ctx.true_now(), ctx.self(), open.call.command);
    return request(ctx, open, name_of(open.call.command.function), "");
  }
  open.operation =
      ctx.history().invoke(ctx.true_now(), ctx.self(), open.call.function, open.call.value);
  if (is(kLogWorkload)) return begin_of_log(ctx, open);
  request(ctx, open, open.call.function, open.call.value);
}

/// The history names the server: a broadcast is [value server], and a read is [server nil].
void Client::begin_broadcast(Context& ctx, Open& open) {
  const std::vector<std::int64_t> numbers = numbers_in(open.call.value);
  const bool reads = open.call.function == "read";
  const std::int64_t server = reads ? numbers.at(0) : numbers.size() > 1 ? numbers[1] : 0;
  if (server != 0) open.server = {static_cast<std::uint32_t>(server)};
  open.call.value = reads ? fmt::format("[{} nil]", open.server.value)
                          : fmt::format("[{} {}]", numbers.at(0), open.server.value);
  open.operation =
      ctx.history().invoke(ctx.true_now(), ctx.self(), open.call.function, open.call.value);
  // Maelstrom has no such request.
  if (open.call.function == "retract") return finish(ctx, open, Completion::kFail);
  request(ctx, open, open.call.function, std::to_string(numbers[0]));
}

void Client::begin_of_log(Context& ctx, Open& open) {
  const Call& call = open.call;
  const std::vector<std::int64_t> numbers = numbers_in(call.value);
  if (call.function == "poll") return request(ctx, open, "poll", edn_of(positions_));
  if (call.function == "send") {
    return request(ctx, open, "send", fmt::format("[{}]", fmt::join(numbers, " ")));
  }
  if (numbers.empty() || final_rounds_ > 0) return assign(ctx, open);
  request(ctx, open, kListOffsets, call.value);
}

void Client::request(Context& ctx, Open& open, std::string_view type, std::string_view value) {
  open.request = type;
  ctx.history().note_request(open.operation, open.server);
  open.message_id = ++shared(ctx).message_ids[ctx.self()];
  open.give_up = ctx.after(open.timeout, GiveUp{open.sequence});
  if (is_side_request(type)) ++ctx.history().side_requests(type).sent;
  if (open.server.value > ctx.most_servers()) return;  // A script named a server that is not there.
  const std::string body = is(kKvWorkload) ? nodes::request_body(open.call.command, open.message_id)
                                           : nodes::request_body(plan_->config.kind->service, type,
                                                                 value, open.message_id);
  ctx.send(open.server, Line{fmt::format(R"({{"src":"{}","dest":"{}","body":{}}})",
                                         ctx.names()(ctx.self()), ctx.names()(open.server), body)});
}

// --- responses

/// Anything but the response to an open request is ignored.
void Client::on(Context& ctx, const Line& line) {
  if (open_.empty()) return;
  read_object(line.text, [&](const Value& message) {
    const Value& body = *message.get("body");
    const Value* const to = body.get("in_reply_to");
    if (to == nullptr) return;
    for (auto& [sequence, open] : open_) {
      if (*to == Value::of(open.message_id)) return on_response(ctx, open, body);
    }
  });
}

void Client::on(Context& ctx, const GiveUp& m) {
  Open& open = open_.at(m.sequence);
  // One timeout is enough to show that the final reads of this server are futile.
  std::erase_if(queued_, [&](const Queued& read) { return read.server == open.server; });
  finish_unknown(ctx, open);
}

void Client::on_response(Context& ctx, Open& open, const Value& body) {
  const std::string_view type = open.request;
  ctx.cancel(open.give_up);
  if (const auto code = nodes::error_in(body)) return on_error(ctx, open, *code);
  Value result;
  try {
    result = nodes::check_response(body, type, plan_->config.kind->service);
    if (is(kTxnWorkload))
      nodes::check_txn_values(result, plan_->config.txn.model == TxnModel::kListAppend);
  } catch (const AssertionFailed& wrong) {
    History::Malformed& malformed = ctx.history().malformed(type);
    if (malformed.count++ == 0) malformed.first = printable(wrong.what());
    return finish_unknown(ctx, open);
  }
  if (is_side_request(type)) ++ctx.history().side_requests(type).succeeded;
  if (is(kLogWorkload)) return on_log_result(ctx, open, result);
  on_result(ctx, open, result);
}

void Client::on_error(Context& ctx, Open& open, std::int64_t code) {
  if (is(kKvWorkload) && open.request == "read" && code == nodes::kNoSuchKey) {
    return finish(ctx, open, Completion::kOk);
  }
  if (open.request == "cas" && (code == nodes::kNoSuchKey || code == nodes::kOtherValue)) {
    return finish(ctx, open, Completion::kFail);
  }
  // Maelstrom's checks allow for an add or a broadcast that takes effect despite any error.
  const bool may_happen = open.request == "add" || open.request == "broadcast";
  if (!nodes::is_definite(code) || may_happen) return finish_unknown(ctx, open);
  ctx.history().note_refusal(open.operation);
  finish(ctx, open, Completion::kFail);
}

void Client::on_result(Context& ctx, Open& open, const Value& result) {
  const std::string_view type = open.request;
  if (is(kKvWorkload)) return finish(ctx, open, Completion::kOk, "", nodes::register_value(result));
  if (is(kTxnWorkload)) {
    const auto writes_zero = [](const Call& call) {
      return call.value.find(" 0]") != call.value.npos;
    };
    const bool zero_is_nil = std::ranges::none_of(plan_->config.listed, writes_zero);
    return finish(ctx, open, Completion::kOk, completed_txn(open.call.value, result, zero_is_nil));
  }
  if (type == "add" || type == "broadcast") {
    return finish(ctx, open, Completion::kOk, open.call.value);
  }
  std::string value = type == "read" && result.is_nil() ? "[]" : whole_text(result);
  if (type == "echo") value = fmt::format("[{} {}]", open.call.value, value);
  if (is(kBroadcastWorkload)) value = fmt::format("[{} {}]", open.server.value, value);
  finish(ctx, open, Completion::kOk, std::move(value));
}

/// A poll counts, and moves the client on, only once its offsets are committed.
void Client::on_log_result(Context& ctx, Open& open, const Value& result) {
  Generator& generator = shared(ctx).generator;
  if (open.request == kListOffsets) return assign(ctx, open);
  if (open.request == "send") {
    const std::vector<std::int64_t> sent = numbers_in(open.call.value);
    generator.note_sent(sent.at(0), result.integer());
    return finish(ctx, open, Completion::kOk,
                  fmt::format("[[:send {} [{} {}]]]", sent[0], result.integer(), sent.at(1)));
  }
  if (open.request == "poll") {
    open.polled = whole_text(result);
    open.highest = highest_offsets(result);
    if (!open.highest.empty()) return request(ctx, open, kCommitOffsets, edn_of(open.highest));
  }
  for (const auto& [key, offset] : open.highest) {
    const bool has_next = offset < std::numeric_limits<std::int64_t>::max();
    positions_[key] = std::max(positions_[key], has_next ? offset + 1 : offset);
    generator.note_polled(key, offset);
  }
  finish(ctx, open, Completion::kOk, fmt::format("[[:poll {}]]", open.polled));
}

/// A new partition is polled from offset 0: Maelstrom asks for the committed offsets, but does not
/// use them.
void Client::assign(Context& ctx, Open& open) {
  const std::string keys = open.call.value;
  Offsets assigned;
  for (const std::int64_t key : numbers_in(keys)) assigned[key] = positions_[key];
  positions_ = std::move(assigned);
  finish(ctx, open, Completion::kOk, keys);
}

/// A script without any `assign` polls all partitions.
void Client::forget_positions() {
  const WorkloadConfig& config = plan_->config;
  positions_.clear();
  if (!is(kLogWorkload) || !plan_->is_listed()) return;
  if (std::ranges::count(config.listed, "assign", &Call::function) > 0) return;
  for (std::int64_t key = 0; key < config.keys; ++key) positions_[key] = 0;
}

/// A request that changes nothing has simply failed. After any other, the client starts afresh.
void Client::finish_unknown(Context& ctx, Open& open) {
  const std::string_view type = open.request;
  if (type == "read" || type == kListOffsets) return finish(ctx, open, Completion::kFail);
  forget_positions();
  finish(ctx, open, Completion::kInfo);
}

void Client::finish(Context& ctx, Open& open, Completion completion, std::string value,
                    kv::Value read) {
  const auto finished = open_.extract(open.sequence);  // It keeps `open` alive until the return.
  const kv::Command& command = open.call.command;
  if (is(kKvWorkload)) {
    ctx.history().complete(ctx.true_now(), open.operation, completion, read);
    shared(ctx).generator.note_completion(command, completion);
    const bool wrote = completion == Completion::kOk && command.function != kv::Function::kRead;
    if (wrote) queue_probes(ctx, command.key);
  } else {
    ctx.history().complete(ctx.true_now(), open.operation, completion, std::move(value));
  }
  if (open.is_awaited) schedule(ctx, think_time_.next(plan_->config, ctx.true_now()));
}

}  // namespace seedbed::maelstrom
