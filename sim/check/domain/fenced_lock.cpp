#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "sim/base/text.h"
#include "sim/check/domain/coordination.h"
#include "sim/check/history/spans.h"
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

/// A release that confirms the lock proves how long it lasted, whatever the lease is.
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

/// The part of the history in which a client believes that it holds the lock, as in Jepsen's mutex
/// model: from the grant until it begins to release it.
struct Tenure {
  std::uint32_t acquire = kNone, release = kNone;
};

/// They are in the order of their grants.
std::vector<Tenure> tenures_in(const history::Recorded& recorded) {
  std::vector<Tenure> tenures;
  std::map<std::int64_t, std::size_t> open;  // By process.
  for (std::uint32_t i = 0; i < recorded.operations.size(); ++i) {
    const history::RecordedOp& op = recorded.operations[i];
    if (op.is("acquire") && op.ok()) {
      open[op.process] = tenures.size();
      tenures.push_back({i});
    } else if (op.is("release") && open.contains(op.process)) {
      tenures[open.extract(op.process).mapped()].release = i;
    }
  }
  std::ranges::sort(tenures, {}, [&](Tenure t) { return recorded.operations[t.acquire].returned; });
  return tenures;
}

/// No lease that suits the workload is shorter than this.
std::int64_t shortest_plausible_lease(const history::Recorded& recorded,
                                      const std::vector<Tenure>& tenures) {
  constexpr std::int64_t kSecond = 1'000'000'000;
  std::vector<std::int64_t> lengths = {0};
  for (const auto [acquire, release] : tenures) {
    if (release == kNone) continue;
    lengths.push_back(recorded.operations[release].invoked_time -
                      recorded.operations[acquire].invoked_time);
  }
  std::ranges::sort(lengths);
  return std::max(kSecond, 2 * lengths[lengths.size() / 2]);
}

/// Something that shows the end of a tenure before its release.
struct LockLoss {
  std::uint32_t operation = kNone;
  std::int64_t requested_at = 0;  // When the lease began at the earliest.
  std::string text;
};

std::optional<LockLoss> loss_of(const std::vector<history::RecordedOp>& ops, Tenure tenure,
                                const Tenure* next) {
  if (tenure.release == kNone) return std::nullopt;
  const history::RecordedOp &own = ops[tenure.acquire], &release = ops[tenure.release];
  if (next != nullptr && ops[next->acquire].returned < release.invoked) {
    const history::RecordedOp& other = ops[next->acquire];
    // If they overlap, the other may have come first, and have expired before its response arrived.
    const bool is_concurrent = other.invoked < own.returned;
    return LockLoss{
        next->acquire,
        is_concurrent ? std::min(own.invoked_time, other.invoked_time) : own.invoked_time,
        fmt::format("token {} was granted while token {} was held", other.value.integer(),
                    own.value.integer())};
  }
  if (!release.failed() || !release.value.is("not-held")) return std::nullopt;
  return LockLoss{
      tenure.release, own.invoked_time,
      fmt::format("the release of token {} found it no longer held", own.value.integer())};
}

/// Finds a lock that was lost before its lease can have expired. Without a stated lease, that is
/// only a doubt.
void find_lost_locks(const history::Recorded& recorded, std::optional<std::int64_t> lease,
                     Findings& findings) {
  const std::vector<history::RecordedOp>& ops = recorded.operations;
  const std::vector<Tenure> tenures = tenures_in(recorded);
  const std::int64_t length = lease.value_or(shortest_plausible_lease(recorded, tenures));
  // A release that has timed out may take effect later, and end its client's next tenure.
  std::vector<std::uint64_t> late_releases;
  for (const history::RecordedOp& op : ops) {
    if (op.is("release") && op.completion == Completion::kInfo) late_releases.push_back(op.invoked);
  }
  for (std::size_t i = 0, excused = 0; i < tenures.size(); ++i) {
    const auto loss = loss_of(ops, tenures[i], i + 1 < tenures.size() ? &tenures[i + 1] : nullptr);
    if (!loss) continue;
    const history::RecordedOp& evidence = ops[loss->operation];
    const std::int64_t age = evidence.returned_time - loss->requested_at;
    if (age >= length) continue;
    if (excused < late_releases.size() &&
        late_releases[excused] < ops[tenures[i].acquire].invoked) {
      ++excused;
      continue;
    }
    const std::string text =
        fmt::format("{}, {} after its request", loss->text, to_text(1_ms * (age / (1_ms).count())));
    if (!lease)
      return findings.undecided(text +
                                "; set the workload's `lease` to tell whether it had expired");
    findings.add(evidence.is("release") ? "lost-lock" : "two-holders",
                 text + " and within its lease", {tenures[i].acquire, loss->operation});
  }
}

std::optional<std::int64_t> lease_in(std::string_view level) {
  constexpr std::string_view kPrefix = "lease:";
  if (!level.starts_with(kPrefix)) return std::nullopt;
  const auto span = span_of(level.substr(kPrefix.size()));
  return span ? std::optional(static_cast<std::int64_t>(*span)) : std::nullopt;
}

}  // namespace

bool is_lease_level(std::string_view level) { return lease_in(level).has_value(); }

CheckReport check_fenced_lock(const history::Recorded& recorded, const CheckOptions& options) {
  Findings findings(recorded);
  const std::vector<LockGrant> grants = grants_in(recorded, findings);
  if (options.level == "mutual-exclusion" || is_lease_level(options.level)) {
    find_two_holders(grants, findings);
    find_lost_locks(recorded, lease_in(options.level), findings);
  } else {
    find_stale_tokens(grants, findings);
  }
  if (grants.size() < 2) findings.undecided("the lock was granted fewer than two times");
  return std::move(findings).report();
}

}  // namespace seedbed::domain
