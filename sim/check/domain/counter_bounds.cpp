#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <vector>

#include "sim/check/domain/domain_checks.h"
#include "sim/check/domain/final_reads.h"
#include "sim/check/domain/findings.h"
#include "sim/check/linearizability/encode.h"

namespace seedbed::domain {

using history::Recorded;
using history::RecordedOp;
using history::Value;

namespace {

struct End {
  std::uint64_t position = 0;
  std::uint32_t index = 0;
  bool completion = false;
};

/// All ends of operations that may have happened, in their order.
std::vector<End> ends_of(const Recorded& recorded) {
  std::vector<End> ends;
  for (std::uint32_t i = 0; i < recorded.operations.size(); ++i) {
    const RecordedOp& op = recorded.operations[i];
    if (op.failed()) continue;
    ends.push_back({op.invoked, i, false});
    if (op.ok()) ends.push_back({op.returned, i, true});
  }
  std::sort(ends.begin(), ends.end(),
            [](const End& a, const End& b) { return a.position < b.position; });
  return ends;
}

/// The values that a bound has had, to find the most extreme one since some position. `Beyond` is
/// std::less for the lowest.
template <class Beyond>
class Extremes {
 public:
  void add(std::uint64_t position, std::int64_t value) {
    while (!kept_.empty() && !Beyond{}(kept_.back().value, value)) kept_.pop_back();
    kept_.push_back({position, value});
  }
  /// A value was added at `position` or later.
  std::int64_t since(std::uint64_t position) const {
    return std::ranges::lower_bound(kept_, position, {}, &Entry::position)->value;
  }

 private:
  struct Entry {
    std::uint64_t position;
    std::int64_t value;
  };
  std::vector<Entry> kept_;  // each is beyond all later ones
};

bool is_add(const RecordedOp& op) {
  return op.is("add") || op.is("increment") || op.is("decrement");
}

std::int64_t amount_of(const RecordedOp& op) {
  const bool known = op.value.is_integer();
  if (!known && !op.value.is_nil()) detail::refuse_value(op, "expected an integer to add");
  // Sums of 10^7 of these do not overflow.
  constexpr std::int64_t kMost = std::int64_t{1} << 39;
  const std::int64_t by = known ? op.value.integer() : 1;
  if (by > kMost || by < -kMost) detail::refuse_value(op, "expected an amount of at most 2^39");
  return op.is("decrement") ? -by : by;
}

/// Returns the values that the counter can have once nothing changes: `initial`, the acknowledged
/// adds, and any subset of the unknown ones. Returns none if there are too many to list.
std::set<std::int64_t> final_sums(const Recorded& recorded, std::int64_t initial) {
  constexpr std::size_t kMostSums = 1'000;
  std::vector<std::int64_t> unknown;
  for (const RecordedOp& op : recorded.operations) {
    if (op.failed() || !is_add(op)) continue;
    if (op.ok()) initial += amount_of(op);
    if (!op.ok()) unknown.push_back(amount_of(op));
  }
  std::set<std::int64_t> sums = {initial};
  for (const std::int64_t by : unknown) {
    if (by == 0) continue;
    for (const std::int64_t sum : std::vector(sums.begin(), sums.end())) sums.insert(sum + by);
    if (sums.size() > kMostSums) return {};
  }
  return sums;
}

/// Maelstrom records the whole body of the response, and Seedbed the pair [request response].
std::array<Value, 2> request_and_echo(const Recorded& recorded, const RecordedOp& op) {
  const auto aside = recorded.asides.find(op.completed);
  if (op.value.is_map() && aside != recorded.asides.end()) {
    const Value* echo = op.value.get("echo");
    return {aside->second.value, echo != nullptr ? *echo : Value()};
  }
  if (!op.value.is_list() || op.value.items().size() != 2) {
    detail::refuse_value(op, "expected [request response], or a map with :echo, for :echo");
  }
  return {op.value.items()[0], op.value.items()[1]};
}

/// Returns the position from which the level checks reads, and notes if there is no such read.
std::uint64_t first_checked(const Recorded& recorded, std::string_view level, Findings& findings) {
  if (level != "settled" && level != "maelstrom") return 0;
  const std::uint64_t changed = findings.last_change();
  if (level == "settled" || recorded.settled != 0) return changed;
  const std::uint64_t from = std::max(changed, before_last_reads(recorded));
  const auto is_final = [&](const RecordedOp& op) {
    return op.is("read") && op.ok() && !op.value.is_nil() && op.invoked >= from;
  };
  if (std::ranges::none_of(recorded.operations, is_final)) findings.no_final_read(from);
  return from;
}

}  // namespace

CheckReport check_echo(const Recorded& recorded, const CheckOptions& /*options*/) {
  Findings findings(recorded);
  const bool is_of_maelstrom = std::ranges::any_of(
      recorded.operations, [](const RecordedOp& op) { return op.ok() && op.value.is_map(); });
  for (std::uint32_t i = 0; i < recorded.operations.size(); ++i) {
    const RecordedOp& op = recorded.operations[i];
    if (!op.is("echo")) detail::refuse_function(op, "echo", ":echo");
    if (!op.ok() && is_of_maelstrom) {
      findings.add("no-answer",
                   fmt::format("the request {} got no echo", to_text(op.value, 40)), {i});
    }
    if (!op.ok()) continue;
    const std::array<Value, 2> pair = request_and_echo(recorded, op);
    if (pair[0] == pair[1]) continue;
    findings.add("another-answer",
                 fmt::format("the request was {}, but the response was {}", to_text(pair[0], 40),
                             to_text(pair[1], 40)),
                 {i});
  }
  return std::move(findings).report();
}

/// Any of the adds may be lost, but the final reads must agree on which.
static CheckReport check_converged_counter(const Recorded& recorded, std::int64_t initial) {
  Findings findings(recorded);
  const std::uint64_t settled = findings.last_change();
  std::int64_t least = initial, most = initial;
  for (const RecordedOp& op : recorded.operations) {
    if (is_add(op) && !op.failed()) (amount_of(op) < 0 ? least : most) += amount_of(op);
  }
  std::uint32_t first = kNone;
  for (std::uint32_t i = 0; i < recorded.operations.size(); ++i) {
    const RecordedOp& op = recorded.operations[i];
    if (is_add(op)) continue;
    if (!op.is("read"))
      detail::refuse_function(op, "counter", ":add, :increment, :decrement and :read");
    if (!op.ok() || op.value.is_nil() || op.invoked < settled) continue;
    if (!op.value.is_integer()) detail::refuse_value(op, "expected an integer counter value");
    first = std::min(first, i);
    const std::int64_t seen = op.value.integer();
    const std::int64_t other = recorded.operations[first].value.integer();
    if (seen < least || seen > most) {
      findings.add(
          "unexpected-increment",
          fmt::format("a read returned {}, expected a value from {} to {}", seen, least, most),
          {i});
    } else if (seen != other) {
      findings.add("diverged", fmt::format("the final reads returned {} and {}", other, seen),
                   {i, first});
    }
  }
  return std::move(findings).report();
}

CheckReport check_counter(const Recorded& recorded, const CheckOptions& options) {
  Findings findings(recorded);
  const Value initial = detail::initial_value(recorded, options);
  std::int64_t lower = initial.is_integer() ? initial.integer() : 0;
  if (options.level == "converged") return check_converged_counter(recorded, lower);
  std::int64_t upper = lower;
  Extremes<std::less<>> lowest;
  Extremes<std::greater<>> highest;
  const std::uint64_t judged_from = first_checked(recorded, options.level, findings);
  const bool only_final = options.level == "settled" || options.level == "maelstrom";
  const std::set<std::int64_t> sums =
      only_final ? final_sums(recorded, lower) : std::set<std::int64_t>();
  bool was_read = false;
  for (const End& end : ends_of(recorded)) {
    const RecordedOp& op = recorded.operations[end.index];
    lowest.add(end.position, lower);
    highest.add(end.position, upper);
    if (is_add(op)) {
      // An increment may count from its invocation, and does from its return; a decrement likewise.
      const std::int64_t by = amount_of(op);
      ((by > 0) == end.completion ? lower : upper) += by;
      continue;
    }
    if (!op.is("read")) {
      detail::refuse_function(op, "counter", ":add, :increment, :decrement and :read");
    }
    was_read |= end.completion && !op.value.is_nil();
    if (!end.completion || op.value.is_nil() || op.invoked < judged_from) continue;
    if (!op.value.is_integer()) detail::refuse_value(op, "expected an integer counter value");
    const std::int64_t seen = op.value.integer();
    // The read took effect at some instant between its ends.
    const std::int64_t least = lowest.since(op.invoked);
    const std::int64_t most = highest.since(op.invoked);
    if (seen >= least && seen <= most) {
      if (sums.empty() || sums.contains(seen)) continue;
      findings.add("impossible-sum",
                   fmt::format("a read returned {}, which is not the sum of the acknowledged adds "
                               "and any of those with an unknown outcome",
                               seen),
                   {end.index});
      continue;
    }
    findings.add(
        seen < least ? "lost-increment" : "unexpected-increment",
        fmt::format("a read returned {}, expected a value from {} to {}", seen, least, most),
        {end.index});
  }
  if (!was_read) findings.never_read("the counter was never read, so nothing was checked");
  return std::move(findings).report();
}

}  // namespace seedbed::domain
