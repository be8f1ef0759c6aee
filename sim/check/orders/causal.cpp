// Weak causal consistency and causal convergence, by bad patterns (Bouajjani, Enea, Guerraoui and
// Hamza 2017, "On verifying causal consistency", section 5). Of each lane, only the last write of a
// key can matter to a read.
#include <algorithm>
#include <utility>

#include "sim/check/orders/before.h"
#include "sim/check/orders/judges.h"
#include "sim/check/transactions/causality.h"

namespace seedbed::orders {

namespace {

txn::Causality causality_of(const Instance& instance) {
  txn::Causality c;
  c.lane_count = instance.lanes;
  c.keys = instance.keys;
  for (std::uint32_t v = 0; v < instance.nodes.size(); ++v) {
    const Node& n = instance.nodes[v];
    for (const std::uint32_t u : {n.before, n.from}) {
      if (u < instance.nodes.size()) c.arcs.push_back({u, v});
    }
    c.ranks.push_back(n.due);
    c.lanes.push_back(n.lane);
    if (n.from != kNone) c.reads.push_back({v, n.key, n.from == kInitially ? txn::kNone : n.from});
    if (n.writes) c.writes.push_back({v, n.key});
  }
  return c;
}

txn::CausalLimits limits_of(Meter& meter) {
  return {meter.bytes(), [&meter](std::size_t) { return !meter.is_expired() && meter.take(); }};
}

Found out_of_budget(const Meter& meter) {
  return unknown(meter.spent() ? "the search budget ran out"
                               : "too many processes for the memory limit");
}

}  // namespace

Found judge_weak_causal(const Instance& instance, Meter& meter) {
  if (const Sorted sorted = sort_instance(instance, {}); !sorted.cycle.empty()) {
    return {Verdict::kFail, "CyclicCO", "these operations form a cycle in the causal order",
            sorted.cycle.front(), sorted.cycle};
  }
  const txn::Causality causality = causality_of(instance);
  const txn::Visibles overwritten = txn::overwritten_reads(causality, limits_of(meter));
  if (!overwritten) return out_of_budget(meter);
  if (overwritten->empty()) return {};
  const txn::Causality::Read& read = causality.reads[overwritten->front().read];
  const std::uint32_t write = overwritten->front().writer;
  if (read.from == txn::kNone) {
    return {Verdict::kFail,
            "WriteCOInitRead",
            "a read returned the initial value although a write to the key causally precedes it",
            read.node,
            {write, read.node}};
  }
  return {Verdict::kFail,
          "WriteCORead",
          "a read returned a value that a causally preceding write had overwritten",
          read.node,
          {read.from, write, read.node}};
}

Found judge_causal_convergence(const Instance& instance, Meter& meter) {
  More conflicts;
  return find_conflicts(instance, meter, conflicts);
}

Found find_conflicts(const Instance& instance, Meter& meter, More& conflicts) {
  Found found = judge_weak_causal(instance, meter);
  if (found.verdict != Verdict::kPass) return found;
  const txn::Causality causality = causality_of(instance);
  const txn::Visibles visible =
      txn::write_conflicts(causality, {}, txn::first_slack(causality), limits_of(meter));
  if (!visible) return out_of_budget(meter);
  conflicts.assign(instance.nodes.size(), {});
  std::vector<std::uint32_t> told(instance.nodes.size(), kNone);  // By write: its latest target.
  for (const auto [read, w] : *visible) {
    const std::uint32_t from = causality.reads[read].from;
    if (std::exchange(told[w], from) != from) conflicts[from].push_back(w);
  }
  const Sorted sorted = sort_instance(instance, conflicts);
  if (sorted.cycle.empty()) return found;
  return {Verdict::kFail, "CyclicCF",
          "no single order of these writes is consistent with all reads", kNone, sorted.cycle};
}

}  // namespace seedbed::orders
