// Translates between Seedbed's service interfaces and Maelstrom's workloads. The `msg_id` encodes a
// request's number and function, so the client can decode the response even if a different server
// sends it.
//
//   body_of(request)                        // {"type":"write","key":3,"value":7,"msg_id":17}
//   answer_to(client, "kv", session, body)  // the message for the client
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "sim/base/ids.h"
#include "sim/interfaces/broadcast.h"
#include "sim/interfaces/kv.h"
#include "sim/interfaces/txn.h"
#include "sim/interfaces/values.h"
#include "sim/programs/nodes/json.h"

namespace seedbed::nodes {

std::string body_of(const kv::Request& request);
std::string body_of(const broadcast::Request& request);
std::string body_of(const tx::Request& request);
/// `service` is needed because `add` has different fields in "set" and "counter".
std::string body_of(const values::Request& request, std::string_view service);

/// The same requests with a `msg_id` of the caller's choice. `value` is EDN: the echo, the number
/// to add or broadcast, the transaction, [partition message], the offsets, or the partitions.
std::string request_body(const kv::Command& command, std::int64_t id);
std::string request_body(std::string_view service, std::string_view function,
                         std::string_view value, std::int64_t id);

/// The lowest `msg_id` of a client request. Lower ids are reserved for Seedbed's own requests.
constexpr std::int64_t kFirstRequest = 8;

/// Empty if the outcome is indeterminate, in which case the client times out.
using Answer = std::variant<std::monostate, kv::Reply, broadcast::Reply, tx::Reply, values::Reply>;
/// Asserts that `body` is a `FUNCTION_ok` that matches Maelstrom's schema. Returns its result, or
/// nil.
Value check_response(const Value& body, std::string_view function, std::string_view service);
/// Asserts that a checked `txn` has the operations of lists, or else those of registers.
void check_txn_values(const Value& txn, bool lists);
/// Returns the checked result of a `kv` request. Asserts that it is an integer or null.
kv::Value register_value(const Value& result);

constexpr std::int64_t kNoSuchKey = 20;
constexpr std::int64_t kOtherValue = 22;
/// Returns the code if the body is an error. An error without a code is indeterminate.
std::optional<std::int64_t> error_in(const Value& body);
/// Whether the error means that the request had no effect. Codes 0 and 13 and user-defined codes
/// are indeterminate.
bool is_definite(std::int64_t code);

/// Translates a body with `in_reply_to`. Asserts that it is a valid response for this service.
Answer answer_to(NodeId client, std::string_view service, tx::SessionId session, const Value& body);

}  // namespace seedbed::nodes
