// Finds the errors that no fault explains. A driver must tolerate errors, because it cannot know
// whether a fault is to blame.
#pragma once

#include <string>

#include "sim/programs/servers/traffic/traffic.h"
#include "sim/run/run.h"
#include "sim/verdict/rules.h"

namespace seedbed::servers {

/// Its violations are the first unexplained error of each service, route and status. Causes precede
/// their effects, because they are ordered by the time of the response.
/// Without `judges_responses`, it leaves the decoded responses to the adapters that receive them.
verdict::Decision decide_server_errors(const Run& run, bool judges_responses = true);

inline bool could_show_error(const traffic::Exchange& e) {
  return e.answered_at && e.protocol != traffic::RedisDecoder::kName &&
         e.protocol != traffic::SmtpDecoder::kName;
}

/// Returns an item of `with.expected_errors` that could match no error, or "".
std::string malformed_expectation(const Scenario& scenario);

}  // namespace seedbed::servers
