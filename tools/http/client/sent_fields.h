// Finds the fields of a response that hold what a round has sent. Each is described by the
// assertion of Hurl that would select it.
#pragma once

#include <set>

#include "sim/programs/servers/conversation/forms.h"
#include "tools/http/client/transfer.h"

namespace seedbed::http {

using SentFields = std::set<conversation::Fields::value_type>;

/// Returns the names and values that the requests write. A value with {id} has no name, because it
/// is recognised anywhere.
SentFields fields_sent_by(std::span<const Step> round);

struct Shown {
  std::string query, predicate;  // A query that selects items of a list has no predicate.
  std::string text;              // The value that was sent, or "" for the order of two.
};
/// Returns one entry for each occurrence. A value without the identifier counts only beside that,
/// or in the response to a request that names its round.
std::vector<Shown> fields_shown_in(const Response& response, const SentFields& sent,
                                   const std::string& identifier, const Step& request);

}  // namespace seedbed::http
