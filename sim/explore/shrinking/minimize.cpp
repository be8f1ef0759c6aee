// The lists of what is written down get as short as they can, and their values round.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/explore/delta_debugging.h"
#include "sim/explore/shrinking/concrete.h"
#include "sim/explore/shrinking/fault_draws.h"
#include "sim/explore/shrinking/shrink.h"
#include "sim/explore/shrinking/undisturbed_operations.h"
#include "sim/scenario/yaml/scenario_lines.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

using Lists = Reproduction::Lists;

constexpr int kMostRoundsOfAll = 6;
/// Runs that a list's candidates are worth together, under the present seed and others.
constexpr std::size_t kTriesARound = 2'000;
constexpr std::size_t kSeedsOfADisk = 100;
constexpr std::size_t kSeedsOfACluster = 200;

void rewrite(ChaosEntry& entry, const NodeNames& names) {
  entry.text = shrinking::with_draws(line_of(*entry.at, entry.one_of[0], names), entry.draws);
}

shrinking::Candidate candidate_of(Reproduction r, const Scenario& base) {
  std::shared_ptr<const Scenario> scenario = scenario_of(r, base);
  return {std::move(r), std::move(scenario)};
}

/// One that is written down, and what its tree alone means.
class Minimizer {
 public:
  Minimizer(Reproduction listed, const Failing& failing, std::size_t effort)
      : now_(std::move(listed)), failing_(failing), effort_(effort), base_(scenario_of(bare())) {}

  Reproduction run() {
    for (int round = 0; round < kMostRoundsOfAll; ++round) {
      const auto before = sizes();
      calm_disk();
      end_with_the_failure();
      shorten(&Lists::decisions);
      shorten(&Lists::chaos);
      shorten(&Lists::operations);
      shorten(&Lists::extra_operations);
      fewer_nodes();
      fewer_clients();
      if (before == sizes()) break;
    }
    small_values();
    drop_draws();
    round_times();
    shorten(&Lists::decisions);
    return std::move(now_);
  }

  Reproduction run_operations_first() {
    const std::shared_ptr<const Lists> all = now_.lists;
    shorten(&Lists::operations);
    shorten(&Lists::chaos);
    adopt(shrinking::with_undisturbed_operations(now_, all->operations));
    fewer_clients();
    small_values();
    round_times();
    return std::move(now_);
  }

 private:
  Reproduction bare() const { return {now_.file, now_.root, now_.seed, nullptr}; }

  std::array<std::size_t, 4> sizes() const {
    return {now_.lists->chaos.size(),
            now_.lists->operations.size() + now_.lists->extra_operations.size(),
            now_.lists->decisions.size(), base_->nodes};
  }

  Reproduction with_lists(Lists lists) const {
    Reproduction r = now_;
    r.lists = std::make_shared<const Lists>(std::move(lists));
    return r;
  }

  /// The first candidate that fails, under the present seed or, while no message is decided, under
  /// one of a few others: a decision names a message by the very time at which it was sent.
  template <class Make>
  std::optional<std::size_t> adopt(std::size_t count, const Make& lists_of) {
    if (count == 0) return std::nullopt;
    const std::size_t others = std::clamp<std::size_t>(kTriesARound / count, 5, 200) * effort_;
    const std::size_t tries = now_.lists->decisions.empty() ? 1 + others : 1;
    const auto candidate = [&](std::size_t i) {
      Reproduction r = with_lists(lists_of(i / tries));
      if (i % tries != 0) r.seed = i % tries;
      return r;
    };
    const auto found =
        failing_(count * tries, [&](std::size_t i) { return candidate_of(candidate(i), *base_); });
    if (!found) return std::nullopt;
    now_ = candidate(*found);
    return *found / tries;
  }

  bool adopt(const std::vector<Lists>& candidates) {
    return adopt(candidates.size(), [&](std::size_t i) { return candidates[i]; }).has_value();
  }

  template <class T>
  void shorten(std::vector<T> Lists::*list) {
    const FirstFailing<std::vector<T>> first = [&](std::size_t count, const auto& items_of) {
      return adopt(count, [&](std::size_t i) {
        Lists lists = *now_.lists;
        lists.*list = items_of(i);
        return lists;
      });
    };
    fewest(now_.lists.get()->*list, first);  // `now_` follows it
  }

  /// Most failures do not depend on which messages a fault picks, for example.
  void drop_draws() {
    for (std::size_t i = 0; i < now_.lists->chaos.size(); ++i) {
      if (!now_.lists->chaos[i].draws) continue;
      Lists lists = *now_.lists;
      lists.chaos[i].draws.reset();
      rewrite(lists.chaos[i], base_->node_names());
      adopt({lists});
    }
  }

  /// Another tree under these lists and, maybe, another seed.
  bool adopt_tree(YamlNode root, std::shared_ptr<const Lists> lists, std::size_t others = 0) {
    const Reproduction bare{now_.file, std::move(root), now_.seed, nullptr};
    std::shared_ptr<Scenario> base = scenario_of(bare);
    if (base == nullptr) return false;
    const auto candidate = [&](std::size_t i) {
      return Reproduction{bare.file, bare.root, i == 0 ? bare.seed : i, lists};
    };
    const auto found =
        failing_(1 + others, [&](std::size_t i) { return candidate_of(candidate(i), *base); });
    if (!found) return false;
    now_ = candidate(*found);
    base_ = std::move(base);
    return true;
  }

  /// Every sync takes as long as any other; or those of one node longer, all through the run.
  void calm_disk() {
    const Range<Duration> sync = base_->world.disk.sync;
    if (sync.min == sync.max || !now_.lists->decisions.empty()) return;
    const YamlNode* disk = now_.root.find("disk");
    for (const std::string_view length : {"1ms", "2ms", "5ms", "20ms"}) {
      const YamlNode calm = with(disk == nullptr ? YamlNode{} : *disk, "sync", std::string(length));
      const YamlNode root = with(now_.root, "disk", to_line(calm));
      if (adopt_tree(root, now_.lists, kSeedsOfADisk)) return;
      for (NodeId n{1}; n.value <= base_->servers(); ++n.value) {
        if (adopt_tree(root, with_slow_disk(n), kSeedsOfADisk)) return;
      }
    }
  }

  std::shared_ptr<const Lists> with_slow_disk(NodeId n) const {
    auto lists = std::make_shared<Lists>(*now_.lists);
    ChaosEntry& slow = lists->chaos.emplace_back();
    Fault& fault = slow.one_of.emplace_back();
    fault.info = &faults::kDiskSlow;
    fault.who = Selector::of({n});
    fault.own.edit(&detail::TimeOptions::time) = {10_ms, 10_ms};
    slow.at = Time{};
    slow.text = line_of(*slow.at, fault, base_->node_names());
    return lists;
  }

  /// Neither the workload nor the settling goes on after what is looked for.
  void end_with_the_failure() {
    const Time ended = write_down(scenario_of(now_, *base_)).ended;
    for (const Duration unit : {1'000_ms, 100_ms, 1_ms}) {
      const Duration length = unit * ((ended - Time{}).count() / unit.count() + 1);
      if (length >= base_->duration) continue;
      auto lists = std::make_shared<Lists>(*now_.lists);
      std::erase_if(lists->chaos,
                    [&](const ChaosEntry& entry) { return *entry.at >= Time{} + length; });
      const auto is_later = [&](const auto& op) { return op.at >= Time{} + length; };
      std::erase_if(lists->operations, is_later);
      std::erase_if(lists->extra_operations, is_later);
      const YamlNode shorter = with(without(now_.root, "calm"), "duration", to_text(length));
      if (adopt_tree(with(shorter, "settle", "0s"), lists) || adopt_tree(shorter, lists)) return;
    }
  }

  /// The last servers go, and with them all that names them. Clients come after the servers.
  void fewer_nodes() {
    // Another number of nodes is another run, so a large cluster is worth other seeds.
    const bool is_decided = !now_.lists->decisions.empty();
    const std::size_t others = base_->servers() > 5 && !is_decided ? kSeedsOfACluster * effort_ : 0;
    if (base_->spares != 0 && now_.lists->chaos.empty() && !is_decided)  // No spare joins.
      adopt_tree(without(now_.root, "spares"), now_.lists, others);
    if (base_->placement) return;  // Another number of machines moves the ideal services.
    if (base_->spares != 0 || !base_->groups.empty() || base_->promise.survives > 0U) return;
    for (std::uint32_t n = std::max(base_->protocol->min_nodes, 1U); n < base_->nodes; ++n) {
      auto lists = std::make_shared<Lists>(*now_.lists);
      NodeNames names = base_->node_names();
      names.servers = n;
      rename_in(lists->chaos, names, [&](NodeId& id) { return renumber(id, n); });
      for (ListedOperation& op : lists->operations) {
        if (op.server.value > n) op.server = kNobody;
      }
      for (detail::TimedOperation& extra : lists->extra_operations) {
        if (extra.operation.server.value > n) extra.operation.server = kNobody;
      }
      std::erase_if(lists->decisions, [&](Decision& d) {
        return !renumber(d.key.from, n) || !renumber(d.key.to, n);
      });
      if (adopt_tree(with(now_.root, "nodes", fmt::format("{}", n)), lists, others)) return;
    }
  }

  bool renumber(NodeId& id, std::uint32_t servers) const {
    if (id.value > base_->nodes) {
      id.value -= base_->nodes - servers;
      return true;
    }
    return id.value <= servers;
  }

  /// Whoever it names and is left, by new names; false if it is about nobody any more.
  static bool rename_in(Fault& fault, const auto& rename) {
    const auto left = [&](std::vector<NodeId>& nodes) {
      const bool named = !nodes.empty();
      std::erase_if(nodes, [&](NodeId& n) { return !rename(n); });
      return !named || !nodes.empty();
    };
    auto& groups = fault.partition.groups;
    std::erase_if(groups, [&](std::vector<NodeId>& group) { return !left(group); });
    if (fault.info == &faults::kPartition && groups.size() < 2) return false;
    if (auto& link = fault.on.link; link && !(left(link->from.nodes) && left(link->to.nodes))) {
      return false;
    }
    const bool is_link = fault.info == &faults::kCut || fault.info == &faults::kFlap;
    return left(fault.who.nodes) && left(fault.link.from.nodes) && left(fault.link.to.nodes) &&
           left(fault.on.who.nodes) && (!is_link || fault.who.nodes.size() > 1);
  }
  static void rename_in(ChaosPlan& plan, const NodeNames& names, const auto& rename) {
    std::erase_if(plan, [&](ChaosEntry& entry) {
      Fault& fault = entry.one_of[0];
      const std::string before = line_of(*entry.at, fault, {~0U});
      if (!rename_in(fault, rename)) return true;
      // The text names the entry's random stream, so it changes only if it must.
      if (line_of(*entry.at, fault, {~0U}) != before) rewrite(entry, names);
      return false;
    });
  }

  /// Only those who ask for anything, by new names.
  void fewer_clients() {
    const Lists& old = *now_.lists;
    if (old.operations.empty() || now_.root.find("workload") == nullptr) return;
    std::map<std::uint32_t, std::uint32_t> name;
    for (const ListedOperation& op : old.operations) {
      name.try_emplace(op.client, static_cast<std::uint32_t>(name.size()));
    }
    if (name.size() == base_->workload->clients || !base_->workload->groups.empty()) return;
    auto lists = std::make_shared<Lists>(old);
    for (ListedOperation& op : lists->operations) op.client = name.at(op.client);
    const auto rename = [&](NodeId& id) {
      if (id.value <= base_->servers()) return true;
      const auto found = name.find(id.value - base_->servers() - 1);
      if (found == name.end()) return false;
      id.value = base_->servers() + 1 + found->second;
      return true;
    };
    std::erase_if(lists->decisions,
                  [&](Decision& d) { return !rename(d.key.from) || !rename(d.key.to); });
    rename_in(lists->chaos, base_->node_names(), rename);
    const YamlNode workload =
        with(*now_.root.find("workload"), "clients", fmt::format("{}", name.size()));
    adopt_tree(with(now_.root, "workload", to_line(workload)), std::move(lists));
  }

  /// Keys and values count from 0 and 1.
  void small_values() {
    if (base_->workload && base_->workload->kind != &kKvWorkload) return;
    Lists lists = *now_.lists;
    std::map<kv::Key, kv::Key> keys;
    std::map<kv::Value, kv::Value> values = {{kv::kNil, kv::kNil}};
    for (ListedOperation& op : lists.operations) {
      kv::Command& c = op.command;
      c.key = keys.try_emplace(c.key, static_cast<kv::Key>(keys.size())).first->second;
      for (kv::Value* v : {&c.value, &c.expected}) {
        *v = values.try_emplace(*v, static_cast<kv::Value>(values.size())).first->second;
      }
    }
    adopt({lists});
  }

  void round_times() {
    const Duration duration = scenario_of(now_, *base_)->clients_stop() - Time{};
    for (std::size_t i = 0; i < now_.lists->operations.size(); ++i) {
      round([i](Lists& l) { return l.operations[i].at - Time{}; },
            [this, i](Lists& l, Duration d) { move_operation(l, i, Time{} + d); }, duration);
    }
    for (std::size_t i = 0; i < now_.lists->chaos.size(); ++i) {
      round([i](Lists& l) { return *l.chaos[i].at - Time{}; },
            [this, i](Lists& l, Duration d) {
              l.chaos[i].at = Time{} + d;
              rewrite(l.chaos[i], base_->node_names());
            },
            base_->duration);
      if (!now_.lists->chaos[i].one_of[0].lasts) continue;
      round([i](Lists& l) { return l.chaos[i].one_of[0].lasts->min; },
            [this, i](Lists& l, Duration d) {
              l.chaos[i].one_of[0].lasts = {d, d};
              rewrite(l.chaos[i], base_->node_names());
            });
    }
    for (std::size_t i = 0; i < now_.lists->decisions.size(); ++i) {
      if (now_.lists->decisions[i].kind == Decision::Kind::kLose) continue;
      round([i](Lists& l) { return l.decisions[i].by; },
            [i](Lists& l, Duration d) { l.decisions[i].by = d; });
    }
  }

  /// And with it what is decided of the message that it begins with.
  void move_operation(Lists& lists, std::size_t i, Time at) const {
    ListedOperation& op = lists.operations[i];
    const NodeId client{base_->servers() + 1 + op.client};
    for (Decision& d : lists.decisions) {
      if (d.key.from == client && d.key.sent == op.at) d.key.sent = at;
    }
    op.at = at;
  }

  /// The roundest of the near values below `end` with which it still fails.
  void round(auto get, auto set, Duration end = Time::never() - Time{}) {
    Lists present = *now_.lists;
    const Duration exact = get(present);
    std::vector<Lists> candidates;
    for (const Duration unit : {1'000_ms, 100_ms, 10_ms, 1_ms, 100_us, 10_us}) {
      const std::int64_t times = exact.count() / unit.count();
      if (unit * times == exact) break;
      for (const Duration rounded : {unit * times, unit * (times + 1)}) {
        if (rounded == Duration{} || rounded >= end) continue;
        set(candidates.emplace_back(present), rounded);
      }
    }
    adopt(candidates);
  }

  Reproduction now_;
  const Failing& failing_;
  std::size_t effort_;  // how many times as many seeds
  std::shared_ptr<Scenario> base_;
};

}  // namespace

Reproduction minimize(Reproduction listed, const Failing& failing, std::size_t effort) {
  if (listed.lists == nullptr) return listed;
  return Minimizer(std::move(listed), failing, effort).run();
}

Reproduction minimize_operations(Reproduction listed, const Failing& failing) {
  return Minimizer(std::move(listed), failing, 0).run_operations_first();
}

}  // namespace seedbed
