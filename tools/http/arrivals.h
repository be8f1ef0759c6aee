// Attributes the calls that a stub has recorded to the rounds of the workload.
#pragma once

#include <span>

#include "sim/programs/verdict/rounds.h"
#include "tools/http/mentions.h"

namespace seedbed::http {

/// The keys of the workload that say what a call means. A list is empty if its key is not set.
struct CallRules {
  bool must_be_single = false;
  std::string batches, key_conflicts;
  std::vector<std::string> identifier_fields, key_fields;
};

struct Arrival : verdict::Delivery {
  bool is_batched = false;              // One call has listed the identifier several times.
  bool is_direct = false;               // A call holds it outside its idempotency key.
  std::string own_field;                // The one that held it in the first such call.
  std::map<std::string, int> by_field;  // Its deliveries, by the field that held the identifier.
  std::vector<std::size_t> calls;       // The numbers of those calls.
  /// Where it came only indirectly, the call, the field that holds it, and the call's first field.
  std::string indirect_call, indirect_field, first_field;
  bool has_issued_number = false;  // A call holds only the number that the stub has issued for it.
  std::string other_call, longer_path;  // Calls that do not count. The second is below the route.
  std::string possible_key;  // A field that may be the idempotency key of its repeated calls.
};

struct Arrivals {
  /// `sent` includes the identifiers that no check audits.
  Arrivals(std::span<const Call> calls, const std::string& route, const Identifiers& sent,
           const CallRules& rules);

  std::map<std::string, Arrival> rounds;  // By their identifiers.
  std::string varying;      // A route of differing calls that count and belong to no round, or "".
  std::string unreadable;   // A route of calls that may hold an encoded identifier, or "".
  std::string conflict;     // A call that has repeated an idempotency key with another body, or "".
  std::string usual_field;  // One that has held an identifier.
  bool has_used_key = false;
};

/// In a route, it marks that no longer path is meant.
inline constexpr char kEndOfPath = '$';

}  // namespace seedbed::http
