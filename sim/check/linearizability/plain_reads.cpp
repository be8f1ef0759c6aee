// Shortcuts for sets, counters, multi-registers and locks. Each operation that timed out would
// otherwise multiply the configurations of the search, although others show whether it took effect.
#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "sim/base/assert.h"
#include "sim/check/linearizability/linearizer.h"
#include "sim/check/linearizability/plain_orders.h"

namespace seedbed {

namespace {

bool has_returned(const Call<Act>& call) { return call.returned != Call<Act>::kNever; }

template <class State>
Linearization<State> no_linearization(std::uint64_t failed_by) {
  Linearization<State> result;
  result.verdict = Verdict::kFail;
  result.failed_by = failed_by;
  return result;
}

/// For each call of a multi-register that has not returned: kNever if it stays optional, 0 if
/// nothing read its writes, and otherwise the first return of a read that only it explains.
std::vector<std::uint64_t> deadlines_of(const Registers& model, std::span<const Call<Act>> calls) {
  struct Uses {
    std::uint32_t writes = 0, reads = 0;
    std::uint64_t first_read = Call<Act>::kNever;
  };
  const auto parts_of = [&](const Call<Act>& call) -> const std::vector<Registers::Part>& {
    return model.parts[static_cast<std::size_t>(call.op->n)];
  };
  std::map<std::pair<std::uint32_t, std::uint32_t>, Uses> uses;  // By register and value.
  for (const Call<Act>& call : calls) {
    if (has_returned(call)) continue;
    for (const Registers::Part& part : parts_of(call)) uses[{part.place, part.value}] = {};
  }
  for (const Call<Act>& call : calls) {
    for (const Registers::Part& part : parts_of(call)) {
      const auto found = uses.find({part.place, part.value});
      if (found == uses.end()) continue;
      Uses& use = found->second;
      ++(part.write ? use.writes : use.reads);
      if (!part.write) use.first_read = std::min(use.first_read, call.returned);
    }
  }
  std::vector<std::uint64_t> deadlines(calls.size());
  for (std::size_t i = 0; i < calls.size(); ++i) {
    if (has_returned(calls[i])) continue;
    for (const Registers::Part& part : parts_of(calls[i])) {
      const Uses& use = uses.at({part.place, part.value});
      if (!part.write || use.reads == 0) continue;
      const bool is_needed = use.writes == 1 && part.value != model.initial[part.place] &&
                             use.first_read > calls[i].invoked;
      const std::uint64_t deadline = is_needed ? use.first_read : Call<Act>::kNever;
      deadlines[i] = deadlines[i] == 0 ? deadline : std::min(deadlines[i], deadline);
    }
  }
  return deadlines;
}

/// The same for a lock.
std::vector<std::uint64_t> deadlines_of(const Lock& /*model*/, std::span<const Call<Act>> calls) {
  std::vector<std::uint32_t> acquires;  // In the order of their invocations.
  std::map<std::uint32_t, std::array<const Call<Act>*, 2>> last_releases;  // To return, by owner.
  for (std::uint32_t i = 0; i < calls.size(); ++i) {
    if (calls[i].op->code == Lock::kAcquire) {
      acquires.push_back(i);
      continue;
    }
    const Call<Act>* release = &calls[i];
    for (const Call<Act>*& kept : last_releases[release->op->x]) {
      if (release && (!kept || kept->returned < release->returned)) std::swap(kept, release);
    }
  }
  const auto invoked = [&](std::uint32_t i) { return calls[i].invoked; };
  std::ranges::sort(acquires, {}, invoked);
  std::vector<std::uint64_t> first_return(acquires.size() + 1, Call<Act>::kNever);  // Of a suffix.
  for (std::size_t k = acquires.size(); k-- > 0;)
    first_return[k] = std::min(first_return[k + 1], calls[acquires[k]].returned);

  std::vector<std::uint64_t> deadlines(calls.size(), Call<Act>::kNever);
  for (const std::uint32_t i : acquires) {
    const auto [last, previous] = last_releases[calls[i].op->x];
    if (!last || last->returned < invoked(i)) deadlines[i] = 0;
    if (!last || has_returned(*last) || (previous && previous->returned > invoked(i))) continue;
    const auto later = std::ranges::upper_bound(acquires, calls[i].returned, {}, invoked);
    const std::uint64_t needed = first_return[static_cast<std::size_t>(later - acquires.begin())];
    std::uint64_t& deadline = deadlines[static_cast<std::size_t>(last - calls.data())];
    if (needed > last->invoked) deadline = std::min(deadline, needed);
  }
  return deadlines;
}

/// Searches with the returns that `deadlines_of` gives to the calls that have none.
template <class Model>
std::optional<Linearization<typename Model::State>> search_with_deadlines(
    const Model& model, std::span<const Call<Act>> calls, Meter& meter) {
  if (std::ranges::all_of(calls, has_returned)) return {};
  const std::vector<std::uint64_t> deadlines = deadlines_of(model, calls);
  std::vector<Call<Act>> kept;
  std::vector<std::uint32_t> sources;
  for (std::uint32_t i = 0; i < calls.size(); ++i) {
    Call<Act> call = calls[i];
    if (!has_returned(call)) {
      if (deadlines[i] == 0) continue;
      call.returned = deadlines[i];
    }
    SEEDBED_ASSERT(call.invoked < call.returned, "call {} returns before it is invoked", i);
    kept.push_back(call);
    sources.push_back(i);
  }
  auto result = Linearizer<Model>(model, kept, meter).run();
  for (std::uint32_t& i : result.order) i = sources[i];
  return result;
}

}  // namespace

// The reads must form a chain of subsets. That fixes a sequence of blocks: the adds that a read is
// the first to show, and then all reads of that set. The order within a block is free.
PlainOrder plain_order(const SetOfValues& model, std::span<const Call<Act>> calls, Meter& meter) {
  constexpr std::size_t kUnseen = ~std::size_t{0};
  std::vector<std::uint32_t> adder, reads;  // `adder` is indexed by value.
  for (std::uint32_t i = 0; i < calls.size(); ++i) {
    const Act& act = *calls[i].op;
    if (act.code == SetOfValues::kAll) {
      if (has_returned(calls[i])) reads.push_back(i);
      continue;
    }
    if (act.code != SetOfValues::kAdd) return {};
    adder.resize(std::max<std::size_t>(adder.size(), act.x + std::size_t{1}), Act::kNone);
    if (std::exchange(adder[act.x], i) != Act::kNone) return {};
  }
  const auto set_of = [&](std::uint32_t read) -> const Sequences::State& {
    return model.whole[static_cast<std::size_t>(calls[read].op->n)];
  };
  std::ranges::sort(reads, {}, [&](std::uint32_t read) { return set_of(read).size(); });
  std::vector<std::size_t> blocks(calls.size(), kUnseen);
  std::size_t seen = 0;
  for (const std::uint32_t read : reads) {
    const Sequences::State& set = set_of(read);
    blocks[read] = 2 * set.size() + 1;
    for (const std::uint32_t x : set) {
      if (x >= adder.size() || adder[x] == Act::kNone) return no_linearization<Sequences::State>(0);
      if (blocks[adder[x]] == kUnseen) blocks[adder[x]] = 2 * set.size(), ++seen;
    }
    if (seen != set.size() || std::ranges::adjacent_find(set) != set.end()) {
      return no_linearization<Sequences::State>(0);
    }
  }
  Linearization<Sequences::State> result;
  for (std::uint32_t i = 0; i < calls.size(); ++i) {
    if (has_returned(calls[i]) || blocks[i] != kUnseen) result.order.push_back(i);
  }
  std::ranges::sort(result.order, {},
                    [&](std::uint32_t i) { return std::pair(blocks[i], calls[i].invoked); });
  std::uint64_t invoked = 0;
  for (const std::uint32_t i : result.order) {
    if (calls[i].returned < invoked) return no_linearization<Sequences::State>(0);
    invoked = std::max(invoked, calls[i].invoked);
  }
  result.state.emplace();
  for (const std::uint32_t i : result.order) {
    if (!meter.take()) return Linearization<Sequences::State>{};
    if (calls[i].op->code == SetOfValues::kAdd) result.state->push_back(calls[i].op->x);
  }
  std::ranges::sort(*result.state);
  result.verdict = Verdict::kPass;
  return result;
}

std::optional<Linearization<Counter::State>> plain_order(const Counter& model,
                                                         std::span<const Call<Act>> calls, Meter&) {
  if (!model.never_wraps) return {};
  std::vector<std::pair<std::uint64_t, std::uint32_t>> events;
  for (std::uint32_t i = 0; i < calls.size(); ++i) {
    events.emplace_back(calls[i].invoked, i);
    if (has_returned(calls[i])) events.emplace_back(calls[i].returned, i);
  }
  std::ranges::sort(events);
  struct Sums {
    std::int64_t up = 0, down = 0;
  };
  // Both sums only move away from zero. `known` is how far they are certain to have come.
  Sums invoked, returned, known;
  std::vector<Sums> at_invocation(calls.size());
  for (const auto& [position, i] : events) {
    const Act& act = *calls[i].op;
    const bool is_return = position == calls[i].returned;
    Sums& sums = is_return ? returned : invoked;
    (Counter::added(act) < 0 ? sums.down : sums.up) += Counter::added(act);
    known = {std::max(known.up, returned.up), std::min(known.down, returned.down)};
    if (!is_return) at_invocation[i] = known;
    if (!is_return || act.code != Counter::kRead) continue;
    const Sums before = at_invocation[i];
    if (act.n < model.initial + before.up + invoked.down ||
        act.n > model.initial + before.down + invoked.up) {
      return no_linearization<Counter::State>(position);
    }
    known.up = std::max(known.up, act.n - model.initial - before.down);
    known.down = std::min(known.down, act.n - model.initial - before.up);
  }
  return {};
}

// An order stays valid without a write that nothing read. A write that alone explains a read must
// precede it, so it counts as returning with that read.
PlainOrder plain_order(const Registers& model, std::span<const Call<Act>> calls, Meter& meter) {
  return search_with_deadlines(model, calls, meter);
}

// An acquire that nothing can release is last in any order, which stays valid without it. A release
// that alone can end a turn must precede all later acquires, so it counts as returning with them.
std::optional<Linearization<Lock::State>> plain_order(const Lock& model,
                                                      std::span<const Call<Act>> calls,
                                                      Meter& meter) {
  return search_with_deadlines(model, calls, meter);
}

}  // namespace seedbed
