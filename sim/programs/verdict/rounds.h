// The rules for one round of the workload `http`. Its client applies them itself, because it keeps
// looking until they are met or its time is up. This header therefore needs no library.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace seedbed::verdict {

template <class Seen>
struct RoundRule {
  std::string_view name;
  bool fails;  // Otherwise the check is unknown.
  bool (*matches)(const Seen&);
  std::string_view text;
  bool needs_single = false;  // It applies only to `exactly_once`.
};

/// Returns the first rule that matches, or null.
template <class Seen, std::size_t kCount>
const RoundRule<Seen>* rule_for(const RoundRule<Seen> (&rules)[kCount], const Seen& seen) {
  const auto* const rule = std::ranges::find_if(rules, [&](const auto& r) {
    return (seen.must_be_single || !r.needs_single) && r.matches(seen);
  });
  return rule == std::end(rules) ? nullptr : rule;
}

/// What a stub has received with the identifier of one round.
struct Delivery {
  bool is_accepted = false, is_refused = false, must_be_single = false;
  int least = 0, most = 0;  // They differ if one request repeats the identifier.
  bool is_below_route = false;
  bool is_indirect = false;  // It came only in an idempotency key, or as a number of the stub.
  bool is_doubtful = false;  // An unstated key may explain why it came in several calls.
  bool may_be_unreadable = false;  // A call that counts may hold it in an unknown encoding.
};

inline constexpr RoundRule<Delivery> kDeliveryRules[] = {
    {"unstated key", false,
     [](const Delivery& d) { return d.least > 1 && d.is_doubtful && !d.is_refused; },
     "The repeated calls of an identifier share a field that may be their idempotency key, or hold "
     "it in different fields, and no key of `workload` decides.",
     true},
    {"duplicate", true, [](const Delivery& d) { return d.least > 1; },
     "An identifier reached the stub twice without an idempotency key.", true},
    {"refused", true, [](const Delivery& d) { return d.is_refused && d.most > 0; },
     "The identifier of a refused request reached the stub."},
    {"longer path", false,
     [](const Delivery& d) { return d.is_accepted && d.most == 0 && d.is_below_route; },
     "An accepted identifier came only with a path below the route."},
    {"indirect", false, [](const Delivery& d) { return d.is_accepted && d.is_indirect; },
     "A call names its round only in a header or its idempotency key, or by a number that the stub "
     "has issued, and `workload.identifier_field` is not set."},
    {"unreadable", false,
     [](const Delivery& d) { return d.is_accepted && d.most == 0 && d.may_be_unreadable; },
     "An accepted identifier was not found, and a call that counts may hold it in an encoding that "
     "Seedbed cannot read."},
    {"lost", true, [](const Delivery& d) { return d.is_accepted && d.most == 0; },
     "An accepted identifier did not reach the stub within `workload.within`."},
    {"batch", false, [](const Delivery& d) { return d.most > 1; },
     "One request repeats an identifier, and `workload.batches` does not say whether that counts.",
     true},
};

}  // namespace seedbed::verdict
