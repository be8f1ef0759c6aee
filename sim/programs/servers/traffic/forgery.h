// The bytes with which faults replace a request or a response.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "sim/programs/servers/traffic/traffic.h"

namespace seedbed::traffic {

/// Returns the protocol of an error such as 429, 40001, 1213 or OOM, or "" if the text is none.
std::string_view protocol_of_error(std::string_view status);

/// MySQL also takes 40001, for a deadlock, and SMTP takes any status of three digits.
bool can_have_error(const Exchange& exchange, std::string_view status);

/// The status of `fail_request` if the scenario names none.
std::string usual_error(const Exchange& exchange);
/// Returns an error response, after which the connection closes. A database has no `status` here.
std::string forged_response(const Exchange& exchange, std::string_view status,
                            Duration retry_after);

/// A client would lose track of its transaction if one of these failed.
inline bool can_be_refused(std::string_view route) {
  return !list_contains("MULTI, EXEC, DISCARD, BEGIN, START, ROLLBACK", route);
}
/// A database keeps its connection after an error, and aborts the transaction. So the server itself
/// must raise the error: this replaces one of the `count` requests in the bytes with one that does.
/// It returns nothing unless the bytes consist of whole requests.
std::optional<std::string> with_failing_request(std::string_view bytes, std::size_t index,
                                                std::size_t count, const Exchange& exchange,
                                                std::string_view status);

/// Returns the first half of the body of an HTTP/1 response, with its head, or else of all bytes.
std::string truncated(std::string_view response, const Exchange& exchange);

}  // namespace seedbed::traffic
