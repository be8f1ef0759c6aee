#include "sim/programs/servers/node/adapter.h"

#include <fmt/format.h>

#include <utility>
#include <variant>

#include "sim/programs/servers/node/adapter_calls.h"
#include "sim/workload/txn_client.h"
#include "sim/workload/workload.h"

namespace seedbed::servers {

namespace {

/// The adapter never forgets a transaction that it has begun, so one session is enough.
constexpr tx::SessionId kSession = 1;
constexpr Duration kBetweenFinalReads = 200_ms;

template <class Reply>
void tell_client(Context& ctx, Reply reply) {
  ctx.send_unsynced(Address{ctx.self(), ServiceId{}}, std::move(reply));
}

/// Whether the response is an error other than "no such key", which is a result of a read.
bool is_failure(const history::Value& body) {
  return nodes::error_in(body).value_or(nodes::kNoSuchKey) != nodes::kNoSuchKey;
}

void record_error(Context& ctx, const history::Value& body) {
  constexpr std::size_t kMostErrors = 64;
  const history::Value* const text = body.get("text");
  const std::string error = text != nullptr && text->is_text()
                                ? nodes::printable(text->text())
                                : fmt::format("code {}", nodes::error_in(body).value_or(0));
  auto& errors = server_journal(ctx).adapter_errors;
  if (errors.size() < kMostErrors || errors.contains(error)) ++errors[error];
}

}  // namespace

void Adapter::deploy(const Deployment& deployment) {
  Host::deploy(deployment);
  service_ = cluster_.accounts > 0 ? kBankWorkload.name : deployment.service;
}

// --- Requests

std::string Adapter::line_of(Context& ctx, NodeId server, std::string_view body) const {
  return fmt::format(R"({{"src":"{}","dest":"{}","body":{}}})", cluster_.name_of(ctx.self()),
                     cluster_.name_of(server), body);
}

template <class M>
void Adapter::enqueue(Context& ctx, const Adapted<M>& m, const std::string& body) {
  Request request{.sequence = m.request.id.sequence,
                  .line = line_of(ctx, m.server, body),
                  .timeout = m.timeout,
                  .expires = ctx.now() + m.timeout,
                  .is_final = m.is_final,
                  .server = m.server};
  nodes::read_object(
      body, [&](const history::Value& read) { request.msg_id = read.get("msg_id")->integer(); });
  waiting_.push_back(std::move(request));
  on(ctx, NextRequest{});
}

void Adapter::on(Context& ctx, const Adapted<kv::Request>& m) {
  enqueue(ctx, m, nodes::body_of(m.request));
}

void Adapter::on(Context& ctx, const Adapted<broadcast::Request>& m) {
  if (m.request.function == broadcast::Function::kRetract) {  // Maelstrom has no such request.
    return tell_client(ctx, broadcast::Reply{m.request.id, broadcast::Outcome::kRefused, {}});
  }
  enqueue(ctx, m, nodes::body_of(m.request));
}

void Adapter::on(Context& ctx, const Adapted<tx::Request>& m) {
  if (m.request.session != kSession) {
    return tell_client(
        ctx, tx::Reply{.id = m.request.id, .outcome = tx::Outcome::kExpired, .session = kSession});
  }
  enqueue(ctx, m,
          has_own_calls(service_) ? body_of_bank_call(m.request) : nodes::body_of(m.request));
}

void Adapter::on(Context& ctx, const Adapted<values::Request>& m) {
  if (!has_own_calls(service_)) return enqueue(ctx, m, nodes::body_of(m.request, service_));
  // These clients repeat their final requests themselves, because the checks must see each attempt.
  enqueue(ctx, Adapted<values::Request>{m.server, m.timeout, false, m.request},
          body_of_call(service_, m.request));
}

void Adapter::on(Context& ctx, const NextRequest&) {
  while (!waiting_.empty() && waiting_.front().expires <= ctx.now()) waiting_.pop_front();
  if (current_ || waiting_.empty()) return;
  current_ = std::move(waiting_.front());
  waiting_.pop_front();
  was_asked_ = true;
  current_->sent_at = ctx.true_now();
  if (!std::exchange(current_->was_sent, true)) record_request(ctx, *current_);
  stuck_ = ctx.after(current_->timeout, AdapterStuck{});
  ProgramNode(ctx)->write_stdin(current_->line + '\n');
  run(ctx);
}

/// A client library may wait for ever for a server that has lost power.
void Adapter::on(Context& ctx, const AdapterStuck&) {
  ctx.count("adapter_restarts");
  kill(ctx);
  if (current_ && current_->replica)
    server_journal(ctx).cluster.answers[current_->replica->ticket].error = "the read timed out";
  current_.reset();
  launch_adapter(ctx);
  on(ctx, NextRequest{});
}

// --- Responses

void Adapter::on_output(Context& ctx, const std::string& line) {
  if (is_sdk_banner(line)) return;
  try {
    nodes::read_object(line, [&](const history::Value& message) {
      const history::Value* const body = message.get("body");
      if (body == nullptr || !body->is_map()) throw history::BadHistory(0, "missing `body`");
      const history::Value* const type = body->get("type");
      if (type != nullptr && type->is("violation")) return on_violation(ctx, *body);
      const history::Value* const id = body->get("in_reply_to");
      if (!current_) throw history::BadHistory(0, "no request is open");
      if (id == nullptr || !id->is_integer() || id->integer() != current_->msg_id) {
        throw history::BadHistory(0, fmt::format("expected `in_reply_to` {}", current_->msg_id));
      }
      on_response(ctx, *body);
    });
  } catch (const history::BadHistory& wrong) {
    throw AssertionFailed("adapter: an invalid response",
                          fmt::format("the adapter wrote an invalid response ({}); it must log to "
                                      "standard error only: {}",
                                      wrong.what(), nodes::printable(line)));
  }
}

/// It counts as an assertion that has failed.
void Adapter::on_violation(Context& ctx, const history::Value& body) {
  const history::Value *const check = body.get("check"), *const text = body.get("text");
  if (check == nullptr || !check->is_text() || check->text().empty()) {
    throw history::BadHistory(0, "a violation needs the name of its `check`");
  }
  record(ctx, SdkAssertion{.message = std::string(check->text()),
                           .is_hit = true,
                           .details = text == nullptr ? "" : nodes::json_of(*text)});
}

void Adapter::on_response(Context& ctx, const history::Value& body) {
  if (current_->replica) {
    ctx.cancel(stuck_);
    on_replica_response(ctx, *std::exchange(current_, std::nullopt), body);
    if (!waiting_.empty()) ctx.after({}, NextRequest{});
    return;
  }
  nodes::Answer answer = has_own_calls(service_)
                             ? answer_to_call(ctx.self(), service_, cluster_.bank, kSession, body)
                             : nodes::answer_to(ctx.self(), service_, kSession, body);
  Request request = *std::exchange(current_, std::nullopt);
  ctx.cancel(stuck_);
  if (!is_failure(body) || nodes::error_in(body) == nodes::kOtherValue) {
    record_service(ctx, request);
  } else {
    record_error(ctx, body);
  }
  // The checks depend on the final reads, which a stale connection must not spoil.
  if (request.is_final && is_failure(body) && ctx.now() + kBetweenFinalReads < request.expires) {
    waiting_.push_back(std::move(request));
    ctx.after(kBetweenFinalReads, NextRequest{});
    return;
  }
  // Adapters report a conflict and a refused connection with the same code.
  const auto* const transaction = std::get_if<tx::Reply>(&answer);
  const bool is_unreached = transaction != nullptr &&
                            transaction->outcome == tx::Outcome::kAborted &&
                            last_data_at_ <= request.sent_at;
  std::visit(
      [&]<class Reply>(Reply& reply) {
        if (is_unreached) {
          tell_client(ctx, detail::Unreached{request.sequence});
        } else if constexpr (std::same_as<Reply, std::monostate>) {
          tell_client(ctx, Indeterminate{request.sequence});
        } else {
          tell_client(ctx, std::move(reply));
        }
      },
      answer);
  if (!waiting_.empty()) ctx.after({}, NextRequest{});
}

void Adapter::on_exit(Context& ctx, int status) {
  kill(ctx);
  const std::string message =
      fmt::format("the adapter of {} {}{}{}", cluster_.name_of(ctx.self()),
                  nodes::exit_text(status), own_gaps(ctx), quoted_log(log_excerpt()));
  if (!was_asked_) throw CannotRun(message);
  throw AssertionFailed("adapter: ended by itself", message);
}

// --- The journal

void Adapter::record_request(Context& ctx, const Request& request) {
  ++server_journal(ctx).of(request.server).requests;
}

void Adapter::record_service(Context& ctx, const Request& request) {
  ServerRecord& record = server_journal(ctx).of(request.server);
  ++record.served;
  if (!record.first_served) record.first_served = ctx.true_now();
  record.last_served = ctx.true_now();
}

}  // namespace seedbed::servers
