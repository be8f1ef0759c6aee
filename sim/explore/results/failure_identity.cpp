#include "sim/explore/results/failure_identity.h"

#include <algorithm>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/hash.h"

namespace seedbed {

namespace {

/// Each subset of them is tried.
constexpr std::size_t kMostNamedFaults = 16;

/// A sum does not depend on the order, and stays the symptom's if there is no fault.
std::uint64_t with_faults(std::uint64_t symptom, const std::set<std::string>& faults) {
  for (const std::string& fault : faults) symptom += hash_text(fault);
  return symptom;
}

}  // namespace

void add_faults_to_fingerprints(RunRow& row) {
  RunDetails& details = row.details;
  if (row.ending != Ending::kFail) details.faults.clear();
  while (details.faults.size() > kMostNamedFaults)
    details.faults.erase(std::prev(details.faults.end()));
  if (details.faults.empty()) return;
  const auto add = [&](std::uint64_t& fingerprint) {
    if (details.symptoms.contains(fingerprint)) return;
    const std::uint64_t symptom = fingerprint;
    fingerprint = with_faults(symptom, details.faults);
    details.symptoms[fingerprint] = symptom;
  };
  SEEDBED_ASSERT(row.fingerprint.has_value(), "a run that has failed has a fingerprint");
  add(*row.fingerprint);
  for (LaterFailure& later : details.later_failures) add(later.fingerprint);
}

std::uint64_t symptom_of(const RunDetails& details, std::uint64_t fingerprint) {
  const auto found = details.symptoms.find(fingerprint);
  return found == details.symptoms.end() ? fingerprint : found->second;
}

bool has_own_cause(const RunDetails& details, std::uint64_t fingerprint) {
  return with_faults(symptom_of(details, fingerprint), details.faults) != fingerprint;
}

bool repeats_failures(const RunRow& row, const RunRow& second) {
  const auto is_repeated = [&](std::uint64_t fingerprint) {
    return !row.details.symptoms.contains(fingerprint) ||
           !has_own_cause(row.details, fingerprint) ||
           second.details.symptoms.contains(fingerprint);
  };
  return second.ending == row.ending && second.check == row.check &&
         is_repeated(row.fingerprint.value_or(0)) &&
         std::ranges::all_of(row.details.later_failures, is_repeated, &LaterFailure::fingerprint);
}

bool is_explained_by(const std::set<std::uint64_t>& fingerprints, const RunDetails& details,
                     std::uint64_t fingerprint) {
  if (fingerprints.empty()) return false;
  std::vector<std::uint64_t> wider = {symptom_of(details, fingerprint)};
  if (details.faults.size() <= kMostNamedFaults && !has_own_cause(details, fingerprint)) {
    for (const std::string& fault : details.faults) {
      const std::uint64_t hash = hash_text(fault);
      for (std::size_t i = 0, size = wider.size(); i < size; ++i) wider.push_back(wider[i] + hash);
    }
  }
  return fingerprints.contains(fingerprint) ||
         std::ranges::any_of(wider, [&](std::uint64_t one) { return fingerprints.contains(one); });
}

}  // namespace seedbed
