#include "sim/check/transactions/choices.h"

#include <algorithm>

#include "sim/base/assert.h"

namespace seedbed::txn {

std::vector<std::uint64_t> likely_times(const History& history, const Facts& facts) {
  constexpr std::uint64_t kEnd = std::uint64_t{1} << 40;
  std::vector<std::uint64_t> times(facts.nodes);
  if (history.options().timed) {
    for (Id t = 0; t < history.size(); ++t) {
      times[t] = history[t].outcome == Outcome::kOk ? std::min(history[t].returned, kEnd) : kEnd;
    }
    for (const Seen& read : facts.reads) {  // A write that timed out took effect before its reads.
      const Id writer = facts.committed_writer(read.version);
      if (writer >= history.size() || history[writer].outcome == Outcome::kOk) continue;
      times[writer] = std::min(times[writer], times[read.reader]);
    }
    for (Id t = 0; t < history.size(); ++t) {
      if (times[t] == kEnd) times[t] = std::min(history[t].invoked, kEnd);
    }
    return times;
  }
  // Without timestamps, all sessions are assumed to advance evenly.
  Id sessions = 0;
  for (Id t = 0; t < history.size(); ++t) sessions = std::max(sessions, history[t].session + 1);
  std::vector<std::uint64_t> sizes(sessions), seen(sessions);
  for (Id t = 0; t < history.size(); ++t) ++sizes[history[t].session];
  for (Id t = 0; t < history.size(); ++t) {
    times[t] = kEnd / sizes[history[t].session] * ++seen[history[t].session];
  }
  return times;
}

std::size_t first_reach(const History& history, const Dependencies& d) {
  constexpr std::size_t kFewPairs = 20'000, kNear = 4;
  std::size_t pairs = 0;
  for (const std::vector<Id>& writes : d.unordered)
    pairs += writes.size() * (writes.size() - 1) / 2;
  return pairs <= kFewPairs || !history.options().timed ? d.nodes : kNear;
}

std::optional<Choices> choices_of(const History& history, const Facts& facts, const Dependencies& d,
                                  std::span<const std::uint64_t> times, std::size_t reach,
                                  std::size_t bytes) {
  constexpr std::size_t kChoiceBytes = 192, kReaderBytes = 16;  // In OrderSolver.
  const auto time_of = [&](Id install) { return times[facts.installs[install].writer]; };
  Choices choices;
  std::size_t needed = 0;
  for (std::vector<Id> writes : d.unordered) {
    SEEDBED_ASSERT(writes.size() >= 2, "a single write is listed as unordered");
    std::ranges::stable_sort(writes, {}, time_of);
    const std::size_t first_open = choices.open.size();
    // The first ordered[j] writes are assumed to precede one of the first j.
    std::vector<std::size_t> ordered = {0};
    for (std::size_t j = 0; j < writes.size(); ++j) {
      const Id writer = facts.installs[writes[j]].writer;
      const std::uint64_t invoked = writer < history.size() ? history[writer].invoked : 0;
      const auto overlapping = std::ranges::lower_bound(writes, invoked, {}, time_of);
      const std::size_t near =
          std::min(j - std::min(j, reach), static_cast<std::size_t>(overlapping - writes.begin()));
      for (std::size_t i = ordered[near]; i < near; ++i) {
        choices.assumed.push_back({writes[i], writes[j]});
      }
      for (std::size_t i = near; i < j; ++i) {
        const auto [a, b] = std::minmax(writes[i], writes[j]);
        choices.open.push_back({a, b});
        needed += kChoiceBytes + (d.readers_of(a).size() + d.readers_of(b).size()) * kReaderBytes;
      }
      if (needed > bytes) return {};
      ordered.push_back(std::max(ordered.back(), near));
    }
    std::ranges::sort(std::span(choices.open).subspan(first_open), {},
                      [](const Choice& c) { return std::pair(c.a, c.b); });
  }
  return choices;
}

}  // namespace seedbed::txn
