#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/check/domain/coordination.h"
#include "sim/check/linearizability/encode.h"

namespace seedbed::domain {

namespace {

struct LockGrant {
  std::int64_t token = 0;
  std::uint32_t acquire = kNone;
  std::uint32_t release = kNone;  // It has confirmed that the lock was still held.
  std::uint64_t requested = 0, granted = 0, held_until = 0;  // Positions in the history.
};

/// The grants are in the order of their requests.
std::vector<LockGrant> grants_in(const history::Recorded& recorded, Findings& findings) {
  std::vector<LockGrant> grants;
  std::map<std::int64_t, std::size_t> by_token;
  for (std::uint32_t i = 0; i < recorded.operations.size(); ++i) {
    const history::RecordedOp& op = recorded.operations[i];
    if (!op.is("acquire") && !op.is("release")) {
      detail::refuse_function(op, "fenced lock", ":acquire and :release");
    }
    if (!op.ok() || (op.is("release") && op.value.is_nil())) continue;
    if (!op.value.is_integer()) detail::refuse_value(op, "expected an integer token");
    const std::int64_t token = op.value.integer();
    const auto known = by_token.find(token);
    if (op.is("release")) {
      if (known == by_token.end()) continue;
      grants[known->second].release = i;
      grants[known->second].held_until = op.invoked;
      continue;
    }
    if (known != by_token.end()) {
      findings.add("duplicate-token", fmt::format("token {} was granted twice", token),
                   {grants[known->second].acquire, i});
    }
    by_token[token] = grants.size();
    grants.push_back({token, i, kNone, op.invoked, op.returned, 0});
  }
  return grants;
}

/// Calls `visit` for each grant, with the one that has the greatest `key` among those that were
/// granted before `moment` of it.
void with_greatest_earlier(const std::vector<LockGrant>& grants, auto moment, auto key,
                           auto visit) {
  std::vector<LockGrant> by_grant = grants, by_moment = grants;
  std::ranges::sort(by_grant, {}, &LockGrant::granted);
  std::ranges::stable_sort(by_moment, {}, moment);
  const LockGrant* greatest = nullptr;
  auto next = by_grant.begin();
  for (const LockGrant& grant : by_moment) {
    for (; next != by_grant.end() && next->granted < moment(grant); ++next) {
      if (greatest == nullptr || (*next).*key > greatest->*key) greatest = &*next;
    }
    if (greatest != nullptr) visit(*greatest, grant);
  }
}

void find_stale_tokens(const std::vector<LockGrant>& grants, Findings& findings) {
  const auto requested = [](const LockGrant& grant) { return grant.requested; };
  with_greatest_earlier(
      grants, requested, &LockGrant::token, [&](const LockGrant& earlier, const LockGrant& later) {
        if (later.token >= earlier.token) return;
        findings.add("stale-token",
                     fmt::format("token {} was granted after token {}", later.token, earlier.token),
                     {earlier.acquire, later.acquire});
      });
}

/// A lease may expire at any time after the request, so only a release proves how long it lasted.
void find_two_holders(const std::vector<LockGrant>& grants, Findings& findings) {
  const auto held_from = [](const LockGrant& grant) {
    return grant.release == kNone ? grant.requested : grant.granted;
  };
  with_greatest_earlier(
      grants, held_from, &LockGrant::held_until,
      [&](const LockGrant& holder, const LockGrant& other) {
        if (holder.held_until < other.granted) return;
        findings.add("two-holders",
                     fmt::format("token {} was granted while token {} was held, as its release "
                                 "confirmed",
                                 other.token, holder.token),
                     {holder.acquire, other.acquire, holder.release});
      });
}

}  // namespace

CheckReport check_fenced_lock(const history::Recorded& recorded, const CheckOptions& options) {
  Findings findings(recorded);
  const std::vector<LockGrant> grants = grants_in(recorded, findings);
  if (options.level == "mutual-exclusion") find_two_holders(grants, findings);
  else find_stale_tokens(grants, findings);
  if (grants.size() < 2) findings.undecided("the lock was granted fewer than two times");
  return std::move(findings).report();
}

}  // namespace seedbed::domain
