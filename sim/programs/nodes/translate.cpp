#include "sim/programs/nodes/translate.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <span>
#include <vector>

#include "sim/base/assert.h"

namespace seedbed::nodes {

namespace {

// The first argument of each AssertionFailed below is its shape. It determines the fingerprint of
// the failure, so it must not change with the code or the message.

constexpr std::int64_t kFunctions = 8;

std::int64_t message_id(const kv::RequestId& id, std::int64_t function = 0) {
  return (static_cast<std::int64_t>(id.sequence) + 1) * kFunctions + function;
}

std::int64_t integer_in(const Value& body, std::string_view key) {
  const Value* const value = body.get(key);
  if (value == nullptr || !value->is_integer()) {
    throw AssertionFailed(
        "value != nullptr && value->is_integer(): an answer without a whole `{}`: {}",
        fmt::format("expected an integer `{}` in the response: {}", key, json_of(body)));
  }
  return value->integer();
}
const Value& value_in(const Value& body, std::string_view key) {
  const Value* const value = body.get(key);
  if (value == nullptr) {
    throw AssertionFailed("value != nullptr: an answer without `{}`: {}",
                          fmt::format("missing `{}` in the response: {}", key, json_of(body)));
  }
  return *value;
}

/// The functions of the `values` services, indexed by their number in a `msg_id`.
constexpr std::string_view kValues[kFunctions] = {
    "echo", "generate", "add", "read", "send", "poll", "commit_offsets", "list_committed_offsets"};
constexpr std::string_view kKv[] = {"read", "write", "cas"};
constexpr std::string_view kBroadcast[] = {"broadcast", "retract", "read"};
constexpr std::string_view kTxn[] = {"txn"};

std::span<const std::string_view> functions_of(std::string_view service) {
  if (service == "kv") return kKv;
  if (service == "broadcast") return kBroadcast;
  if (service == "txn") return kTxn;
  return kValues;
}

/// The field in which a response carries its result; "" if it has none.
std::string_view result_field(std::string_view function, std::string_view service) {
  if (function == "read") return service == "broadcast" ? "messages" : "value";
  if (function == "echo" || function == "txn") return function;
  if (function == "generate") return "id";
  if (function == "send") return "offset";
  if (function == "poll") return "msgs";
  return function == "list_committed_offsets" ? "offsets" : "";
}

/// Maelstrom's schemas accept null for an empty list, but not for an empty map.
bool is_list_of(const Value& value, bool (*is_item)(const Value&)) {
  return value.is_nil() || (value.is_list() && std::ranges::all_of(value.items(), is_item));
}
bool is_map_of(const Value& value, bool (*is_item)(const Value&)) {
  for (std::size_t i = 1; i < value.items().size(); i += 2) {
    if (!is_item(value.items()[i])) return false;
  }
  return value.is_map();
}
bool is_offset_and_message(const Value& v) {
  return v.is_list() && v.items().size() == 2 && v.items()[0].is_integer();
}
bool is_micro_operation(const Value& v) {
  return v.is_list() && v.items().size() == 3 && v.items()[0].is_text();
}

/// Returns what the result should have been, or "" if it matches the schema.
std::string_view expected_instead(const Value& result, std::string_view function,
                                  std::string_view service) {
  if (function == "send" || (function == "read" && service == "counter")) {
    return result.is_integer() ? "" : "an integer";
  }
  if (function == "read" && service != "kv") {
    return result.is_list() || result.is_nil() ? "" : "a list";
  }
  if (function == "txn") {
    return is_list_of(result, is_micro_operation) ? "" : "a list of [function, key, value]";
  }
  if (function == "poll") {
    const auto is_messages = [](const Value& v) { return is_list_of(v, is_offset_and_message); };
    return is_map_of(result, is_messages) ? "" : "an object with lists of [offset, message]";
  }
  if (function != "list_committed_offsets") return "";
  return is_map_of(result, [](const Value& v) { return v.is_integer(); })
             ? ""
             : "an object with integer offsets";
}

struct Meant {
  kv::RequestId id;
  std::int64_t function = 0;
  std::int64_t error = -1;  // The error code, or -1.
};

Answer kv_answer(const Meant& meant, const Value& body) {
  const auto function = static_cast<kv::Function>(meant.function);
  if (meant.error == kNoSuchKey && function == kv::Function::kRead) return kv::Reply{meant.id};
  if (meant.error == kNoSuchKey || meant.error == kOtherValue) {
    return kv::Reply{meant.id, kv::Outcome::kMismatch};
  }
  if (is_definite(meant.error)) return kv::Reply{meant.id, kv::Outcome::kRefused};
  if (meant.error >= 0) return {};
  kv::Reply reply{meant.id};
  if (function == kv::Function::kRead) reply.value = register_value(value_in(body, "value"));
  return reply;
}

std::vector<std::int64_t> numbers_of(const Value& value, const Value& body) {
  std::vector<std::int64_t> numbers;
  if (value.is_integer()) numbers.push_back(value.integer());
  for (const Value& item : value.items()) {
    if (!item.is_integer()) {
      throw AssertionFailed(
          "item.is_integer(): a list with something else than numbers: {}",
          fmt::format("expected a list of integers in the response: {}", json_of(body)));
    }
    numbers.push_back(item.integer());
  }
  return numbers;
}

Answer broadcast_answer(const Meant& meant, const Value& body) {
  if (is_definite(meant.error)) return broadcast::Reply{meant.id, broadcast::Outcome::kRefused, {}};
  if (meant.error >= 0) return {};
  broadcast::Reply reply{.id = meant.id};
  if (static_cast<broadcast::Function>(meant.function) == broadcast::Function::kRead) {
    for (const std::int64_t n : numbers_of(value_in(body, "messages"), body)) {
      reply.values.push_back(static_cast<broadcast::Value>(n));
    }
  }
  return reply;
}

Answer txn_answer(const Meant& meant, tx::SessionId session, const Value& body) {
  tx::Reply reply{.id = meant.id, .session = session};
  if (meant.error >= 0) {
    reply.outcome = is_definite(meant.error) ? tx::Outcome::kAborted : tx::Outcome::kUnknown;
    return reply;
  }
  for (const Value& operation : value_in(body, "txn").items()) {
    const auto parts = operation.items();
    if (parts[0].is("r")) reply.reads.push_back(numbers_of(parts[2], body));
  }
  return reply;
}

/// Converts {"3": [[0, 17]]} to {3 [[0 17]]}, because JSON keys must be strings.
std::string polled(const Value& messages) {
  std::string text;
  for (std::size_t i = 0; i + 1 < messages.items().size(); i += 2) {
    const Value& key = messages.items()[i];
    text += fmt::format("{}{} {}", text.empty() ? "" : " ",
                        key.is_text() ? std::string(key.text()) : whole_text(key),
                        whole_text(messages.items()[i + 1]));
  }
  return "{" + text + "}";
}

/// Converts [0 1] to ["0","1"], because Maelstrom names partitions with strings.
std::string names_of(std::string_view edn) {
  std::string names;
  read_object(fmt::format(R"({{"v":{}}})", json_of_edn(edn)), [&](const Value& map) {
    for (const Value& item : map.get("v")->items()) {
      names += fmt::format(R"({}"{}")", names.empty() ? "" : ",", json_of(item));
    }
  });
  return "[" + names + "]";
}

Answer values_answer(const Meant& meant, const Value& body) {
  if (is_definite(meant.error)) return values::Reply{meant.id, values::Outcome::kRefused, ""};
  if (meant.error >= 0) return {};
  values::Reply reply{.id = meant.id};
  const std::string_view function = kValues[meant.function];
  const std::string_view field = result_field(function, "");
  if (field.empty()) return reply;
  const bool by_partition = function == "poll" || function == "list_committed_offsets";
  reply.value = by_partition ? polled(value_in(body, field)) : whole_text(value_in(body, field));
  return reply;
}

}  // namespace

std::optional<std::int64_t> error_in(const Value& body) {
  constexpr std::int64_t kCrash = 13;
  const Value* const type = body.get("type");
  if (type == nullptr || !type->is("error")) return std::nullopt;
  const Value* const code = body.get("code");
  return code != nullptr && code->is_integer() && code->integer() >= 0 ? code->integer() : kCrash;
}

bool is_definite(std::int64_t code) {
  constexpr std::int64_t kDefinite[] = {1, 10, 11, 12, 14, 20, 21, 22, 30};
  return std::find(std::begin(kDefinite), std::end(kDefinite), code) != std::end(kDefinite);
}

kv::Value register_value(const Value& result) {
  if (!result.is_integer() && !result.is_nil()) {
    throw AssertionFailed(
        "value.is_integer() || value.is_nil(): a read of something else than a number: {}",
        fmt::format("expected a read to return an integer or null, got {}", json_of(result)));
  }
  return result.is_nil() ? kv::kNil : result.integer();
}

std::string request_body(const kv::Command& c, std::int64_t id) {
  const auto json = [](kv::Value v) { return v == kv::kNil ? "null" : std::to_string(v); };
  switch (c.function) {
    case kv::Function::kRead:
      return fmt::format(R"({{"type":"read","key":{},"msg_id":{}}})", c.key, id);
    case kv::Function::kWrite:
      return fmt::format(R"({{"type":"write","key":{},"value":{},"msg_id":{}}})", c.key,
                         json(c.value), id);
    case kv::Function::kCas:
      return fmt::format(R"({{"type":"cas","key":{},"from":{},"to":{},"msg_id":{}}})", c.key,
                         json(c.expected), json(c.value), id);
  }
  return {};
}

std::string body_of(const kv::Request& request) {
  const auto function = static_cast<std::int64_t>(request.command.function);
  return request_body(request.command, message_id(request.id, function));
}

std::string body_of(const broadcast::Request& request) {
  const std::int64_t id = message_id(request.id, static_cast<std::int64_t>(request.function));
  const bool reads = request.function == broadcast::Function::kRead;
  return request_body("broadcast", reads ? "read" : "broadcast", std::to_string(request.value), id);
}

std::string body_of(const tx::Request& request) {
  std::string operations;
  for (const tx::Operation& op : request.operations) {
    if (op.function == tx::Function::kAdd) {
      throw AssertionFailed(
          "op.function != tx::Function::kAdd: Maelstrom's transactions read, write and append: no "
          "workload bank",
          "the bank workload is not supported: Maelstrom's transactions only read, write and "
          "append");
    }
    const std::string_view name = op.function == tx::Function::kRead    ? "r"
                                  : op.function == tx::Function::kWrite ? "w"
                                                                        : "append";
    const std::string number =
        op.function == tx::Function::kRead ? "null" : std::to_string(op.number);
    operations +=
        fmt::format(R"({}["{}",{},{}])", operations.empty() ? "" : ",", name, op.key, number);
  }
  return fmt::format(R"({{"type":"txn","txn":[{}],"msg_id":{}}})", operations,
                     message_id(request.id));
}

std::string body_of(const values::Request& request, std::string_view service) {
  const auto* const function =
      std::find(std::begin(kValues), std::end(kValues), std::string_view(request.function));
  const std::int64_t id = message_id(request.id, function - std::begin(kValues));
  return request_body(service, request.function, request.value, id);
}

std::string request_body(std::string_view service, std::string_view function,
                         std::string_view value, std::int64_t id) {
  std::string fields;
  if (function == "send") {
    read_object(fmt::format(R"({{"v":{}}})", json_of_edn(value)), [&](const Value& map) {
      const auto pair = map.get("v")->items();
      fields = fmt::format(R"("key":"{}","msg":{},)", json_of(pair[0]), json_of(pair[1]));
    });
  } else if (function == "list_committed_offsets") {
    fields = fmt::format(R"("keys":{},)", names_of(value));
  } else if (function != "read" && function != "generate") {
    const std::string_view field = function == "echo" || function == "txn" ? function
                                   : function == "broadcast"               ? "message"
                                   : function != "add"                     ? "offsets"
                                   : service == "set"                      ? "element"
                                                                           : "delta";
    fields = fmt::format(R"("{}":{},)", field, json_of_edn(value));
  }
  return fmt::format(R"({{"type":"{}",{}"msg_id":{}}})", function, fields, id);
}

void check_txn_values(const Value& txn, bool lists) {
  for (const Value& operation : txn.items()) {
    const auto parts = operation.items();
    const bool is_read = parts[0].is("r") && (!lists || parts[2].is_list() || parts[2].is_nil());
    if (is_read || parts[0].is(lists ? "append" : "w")) continue;
    throw AssertionFailed(
        "txn: an operation of another workload",
        fmt::format("expected {} in `txn`, got {}",
                    lists ? "an append or the read of a list" : "a read or a write",
                    json_of(operation)));
  }
}

Value check_response(const Value& body, std::string_view function, std::string_view service) {
  if (!value_in(body, "type").is(fmt::format("{}_ok", function))) {
    throw AssertionFailed(
        "value_in(body, \"type\").is(fmt::format(\"{}_ok\", function)): an answer to `{}` of "
        "another type: {}",
        fmt::format("the response to `{}` has the wrong type: {}", function, json_of(body)));
  }
  const std::string_view result = result_field(function, service);
  const auto items = body.items();
  for (std::size_t i = 0; i < items.size(); i += 2) {
    const Value& key = items[i];
    const bool known = key.is("type") || key.is("in_reply_to") || key.is("msg_id") ||
                       (!result.empty() && key.is(result));
    if (!known) {
      throw AssertionFailed("known: `{}_ok` must not have the field {}: {}",
                            fmt::format("`{}_ok` must not have the field {}: {}", function,
                                        json_of(key), json_of(body)));
    }
  }
  if (body.get("msg_id") != nullptr) integer_in(body, "msg_id");
  if (result.empty()) return {};
  const Value& value = value_in(body, result);
  if (const auto expected = expected_instead(value, function, service); !expected.empty()) {
    throw AssertionFailed(
        fmt::format("`{}_ok` has a result of another type", function),
        fmt::format("expected {} as `{}`, got {}", expected, result, json_of(body)));
  }
  return value;
}

Answer answer_to(NodeId client, std::string_view service, tx::SessionId session,
                 const Value& body) {
  const std::int64_t number = integer_in(body, "in_reply_to");
  Meant meant{{client, static_cast<std::uint64_t>(number / kFunctions - 1)}, number % kFunctions};
  if (const auto code = error_in(body)) {
    meant.error = *code;
  } else {
    const auto functions = functions_of(service);
    const auto asked = static_cast<std::size_t>(meant.function);
    if (asked >= functions.size()) {
      throw AssertionFailed("asked < functions.size(): an answer to what nobody asked: {}",
                            fmt::format("`in_reply_to` matches no request: {}", json_of(body)));
    }
    check_response(body, functions[asked], service);
  }
  if (service == "kv") return kv_answer(meant, body);
  if (service == "broadcast") return broadcast_answer(meant, body);
  if (service == "txn") return txn_answer(meant, session, body);
  return values_answer(meant, body);
}

}  // namespace seedbed::nodes
