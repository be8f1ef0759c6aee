// The experiments that precede the report of a loss. Each tests an innocent explanation that the
// scenario has left open.
#pragma once

#include "tools/http/client/view.h"

namespace seedbed::http {

/// Returns whether the request of `verify` with this index shows a limited number of rounds, as a
/// page of a list does: further rounds do not make it show more of them before the deadline.
bool is_page_of_list(const Plan& plan, Viewer& viewer, std::size_t request,
                     Clock::time_point deadline);

/// A round whose session has ended before one of its writes, but whose requests were all accepted.
struct LoggedOutRound {
  Session session;   // It has a valid login again.
  std::string sign;  // The value of `logged_out` that describes the response to that write.
};
/// Sends one round for each write. It returns nothing with `logged_out: none`.
std::vector<LoggedOutRound> rounds_accepted_without_login(const Plan& plan);

}  // namespace seedbed::http
