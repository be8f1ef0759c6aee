#include "sim/programs/servers/node/adapter_calls.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/assert.h"

namespace seedbed::servers {

namespace {

using Json = history::Value;

bool is_number(const Json& v) { return v.is_integer(); }
bool is_number_or_null(const Json& v) { return v.is_integer() || v.is_nil(); }
bool is_truth_value(const Json& v) { return v.is_boolean(); }
bool is_balances(const Json& v) {
  constexpr std::int64_t kLargest = std::int64_t{1} << 48;  // Sums of these cannot overflow.
  return v.is_list() && !v.items().empty() && std::ranges::all_of(v.items(), [](const Json& b) {
           return b.is_integer() && b.integer() > -kLargest && b.integer() < kLargest;
         });
}
bool is_events(const Json& v) {
  const auto is_event = [](const Json& e) {
    return e.is_list() && e.items().size() == 2 && is_number(e.items()[0]) &&
           is_number_or_null(e.items()[1]);
  };
  return v.is_integer() || (v.is_list() && std::ranges::all_of(v.items(), is_event));
}

struct AdapterCall {
  std::string_view workload, function;
  std::string_view argument = {};  // The field of the request's value, if it has one.
  std::string_view result = {};
  bool (*is_result)(const Json&) = nullptr;
  std::string_view expected = {};
};

constexpr AdapterCall kAdapterCalls[] = {
    {"bank", "transfer"},
    {"bank", "read", "", "value", is_balances, "a list of integer balances"},
    {"lock", "acquire", "", "token", is_number_or_null, "an integer or null"},
    {"lock", "release", "token", "held", is_truth_value, "true or false"},
    {"queue", "enqueue", "message"},
    {"queue", "dequeue", "", "message", is_number_or_null, "an integer or null"},
    {"watch", "put", "value", "revision", is_number, "an integer"},
    {"watch", "delete", "", "revision", is_number_or_null, "an integer or null"},
    {"watch", "watch", "after", "events", is_events, "a list of [revision, value], or a revision"},
};
constexpr std::int64_t kCallCount = std::ssize(kAdapterCalls);

const AdapterCall& call_named(std::string_view workload, std::string_view function) {
  const auto* const call = std::ranges::find_if(kAdapterCalls, [&](const AdapterCall& c) {
    return c.workload == workload && c.function == function;
  });
  SEEDBED_ASSERT(call != std::end(kAdapterCalls), "{} has no function {}", workload, function);
  return *call;
}

std::string call_body(const AdapterCall& call, const kv::RequestId& id, std::string_view fields) {
  const std::int64_t number = (static_cast<std::int64_t>(id.sequence) + 1) * kCallCount;
  return fmt::format(R"({{"type":"{}",{}"msg_id":{}}})", call.function, fields,
                     number + (&call - kAdapterCalls));
}

/// Returns null if the call has no result.
const Json* checked_result(const AdapterCall& call, const Json& body) {
  const Json* const type = body.get("type");
  if (type == nullptr || !type->is(fmt::format("{}_ok", call.function))) {
    throw AssertionFailed("adapter: a response of another type",
                          fmt::format("the response to `{}` has the wrong type: {}", call.function,
                                      nodes::json_of(body)));
  }
  if (call.result.empty()) return nullptr;
  const Json* const result = body.get(call.result);
  if (result != nullptr && call.is_result(*result)) return result;
  throw AssertionFailed(
      "adapter: a result of another type",
      fmt::format("expected {} as `{}`, got {}", call.expected, call.result, nodes::json_of(body)));
}

}  // namespace

bool has_own_calls(std::string_view workload) {
  return std::ranges::count(kAdapterCalls, workload, &AdapterCall::workload) > 0;
}

std::string body_of_call(std::string_view workload, const values::Request& request) {
  const AdapterCall& call = call_named(workload, request.function);
  if (call.argument.empty()) return call_body(call, request.id, "");
  const std::string value = nodes::json_of_edn(request.value);
  return call_body(call, request.id, fmt::format(R"("{}":{},)", call.argument, value));
}

std::string body_of_bank_call(const tx::Request& request) {
  const std::vector<tx::Operation>& steps = request.operations;
  if (steps[0].function == tx::Function::kRead) {
    return call_body(call_named("bank", "read"), request.id, "");
  }
  return call_body(call_named("bank", "transfer"), request.id,
                   fmt::format(R"("from":{},"to":{},"amount":{},)", steps[0].key, steps[1].key,
                               steps[1].number));
}

nodes::Answer answer_to_call(NodeId client, std::string_view workload, const BankConfig& bank,
                             tx::SessionId session, const Json& body) {
  const std::int64_t number = body.get("in_reply_to")->integer();
  const kv::RequestId id{client, static_cast<std::uint64_t>(number / kCallCount - 1)};
  const std::optional<std::int64_t> error = nodes::error_in(body);
  if (error && !nodes::is_definite(*error)) return {};
  const Json* const result =
      error ? nullptr : checked_result(kAdapterCalls[number % kCallCount], body);
  if (workload != "bank") {
    if (error) return values::Reply{id, values::Outcome::kRefused, ""};
    return values::Reply{id, values::Outcome::kDone, result != nullptr ? whole_text(*result) : ""};
  }
  tx::Reply reply{.id = id, .session = session};
  if (error) reply.outcome = tx::Outcome::kAborted;
  if (result == nullptr) return reply;
  // The client expects each account's change since the beginning.
  for (const Json& sum : result->items()) reply.reads.push_back({sum.integer() - bank.balance});
  return reply;
}

}  // namespace seedbed::servers
