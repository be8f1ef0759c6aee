// The result of an exhaustive search as text and as JSON.
#pragma once

#include <string>

#include "sim/explore/exhaust/exhaust.h"

namespace seedbed::host {

/// What follows PASS, FAIL or UNKNOWN: "no violation within the bounds".
std::string exhaust_headline(const ExhaustResult& result);
/// The counterexample, if there is one, and what was and was not covered. Lines fit 80 columns.
std::string exhaust_details(const ExhaustResult& result);

struct ExhaustExtras {
  double cpu_seconds = 0;
  std::string document;  // The counterexample as a scenario, or "".
  std::string file;      // Where it was written, or "".
};
std::string exhaust_json(const ExhaustResult& result, const ExhaustExtras& extras);

}  // namespace seedbed::host
