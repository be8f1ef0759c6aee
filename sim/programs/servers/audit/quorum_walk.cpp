#include "sim/programs/servers/audit/quorum_walk.h"

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/run/adversary/walk_choices.h"
#include "sim/run/evaluation/write_audit.h"

namespace seedbed::servers {

namespace {

using adversary::Nodes;

class QuorumWalk {
 public:
  QuorumWalk(Run& run, ClusterRecord& cluster)
      : run_(run),
        world_(run.world()),
        cluster_(cluster),
        state_(cluster.walk.value()),
        options_(run.chaos().records().at(state_.record).exact->own.get<WalkOptions>()),
        now_(world_.now()),
        random_(hash_of(state_.seed, static_cast<std::uint64_t>(now_.count()))) {
    for (const NodeId n : run.chaos().records()[state_.record].on) servers_.push_back(n);
  }

  void advance() {
    if (run_.chaos().records()[state_.record].until) return finish();
    const auto leader = present_leader();
    if (leader.first && std::exchange(state_.leader, leader) != leader && state_.steps_taken > 0)
      on_election(leader.first);
    const History& history = world_.history();
    for (; state_.completions < history.completions(); ++state_.completions) {
      const auto op = history.completed(state_.completions);
      state_.awaits_write &= op.completion != Completion::kOk || op.invoked_at < state_.since ||
                             !is_write_function(op.function);
    }
    const bool has_reacted =
        !state_.awaits_election && cluster_.reactions >= state_.awaited_reactions;
    // A write that precedes the reaction has not tested it.
    if (!has_reacted) state_.since = now_;
    if (now_ < state_.deadline && (state_.awaits_write || !has_reacted)) return;
    if (state_.steps_taken++ == (options_.steps > 0 ? options_.steps : kUsualSteps)) finish();
    else begin_step();
  }

 private:
  static constexpr std::uint64_t kUsualSteps = 8, kNever = ~std::uint64_t{0};

  Duration within() const { return options_.within > Duration{} ? options_.within : 8_s; }
  adversary::WalkWeights weights() const {
    adversary::Random of_walk(state_.seed);
    return adversary::draw_walk_weights(of_walk);
  }
  bool is_in_side(NodeId n) const { return std::ranges::count(state_.side, n) > 0; }

  /// Of several servers that claim the role, the one that announced it last counts.
  std::pair<NodeId, std::uint64_t> present_leader() const {
    std::pair<NodeId, std::uint64_t> latest;
    for (const NodeId n : servers_) {
      const ProcessBase* const server = world_.process(n);
      if (server == nullptr || server->role() != run_.scenario().protocol->roles[0].name) continue;
      if (!latest.first || server->epoch() > latest.second) latest = {n, server->epoch()};
    }
    return latest;
  }

  void on_election(NodeId leader) {
    state_.awaits_election = false;
    if (!is_in_side(leader) || state_.side.size() <= servers_.size() / 2) return;
    // The quorum that has elected it falls apart, so that its first entries reach too few.
    if (random_.percent(weights().loses_quorum)) {
      partition(adversary::minority_with(leader, servers_, random_));
      hold_for(random_.scaled(within() / 4, 4));
    } else if (state_.ends_after_election) {
      hold_for(random_.scaled(100_ms, 7));
    }
  }

  void begin_step() {
    const NodeId leader = present_leader().first;
    if (state_.steps_taken == 1 || !random_.percent(weights().keeps_side))
      partition(adversary::next_side(servers_, leader, 0, random_));
    if (random_.below(100) < options_.restarts) restart(random_.among(state_.side));
    const bool is_short = random_.percent(weights().cuts_short);
    state_.since = now_;
    state_.ends_after_election = is_short;
    if (state_.side.size() <= servers_.size() / 2 || (is_short && random_.percent(50)))
      return hold_for(random_.scaled(within() / 4, 4));
    const Scenario& s = run_.scenario();
    const bool has_roles =
        s.protocol->network_servers->knows_role(s.parameters, s.protocol->roles[0].name);
    const bool is_whole = state_.side.size() == servers_.size();
    state_.awaits_election = has_roles && !is_in_side(leader);
    state_.awaited_reactions =
        has_roles || is_whole ? 0 : cluster_.reactions + 1 + random_.below(6);
    state_.awaits_write = true;
    run_.wake_at(state_.deadline = now_ + within());
  }

  void hold_for(Duration length) {
    state_.awaited_reactions = kNever;
    run_.wake_at(state_.deadline = now_ + length);
  }

  void partition(Nodes side) {
    std::ranges::sort(side);
    state_.side.assign(side.begin(), side.end());
    end_partition();
    const auto groups = adversary::groups_around(side, adversary::except(servers_, side),
                                                 random_.percent(weights().sleeps_outside));
    if (groups.size() == 1) return;
    Fault fault;
    adversary::partition_of({groups.data(), groups.size()}).write_to(fault);
    state_.partition = run_.begin_fault(fault);
  }

  void restart(NodeId server) {
    Fault fault = {.info = &faults::kTerminate};
    fault.who = Selector::of({server});
    fault.lasts = {10_ms, 10_ms};
    run_.begin_fault(fault);
  }

  void end_partition() {
    if (const auto record = std::exchange(state_.partition, std::nullopt)) run_.end_fault(*record);
  }

  void finish() {
    end_partition();
    run_.end_fault(state_.record);
    cluster_.walk.reset();
  }

  Run& run_;
  World& world_;
  ClusterRecord& cluster_;
  WalkState& state_;
  WalkOptions options_;
  Time now_;
  adversary::Random random_;
  Nodes servers_;
};

}  // namespace

void advance_quorum_walk(Run& run, ServerJournal& journal) {
  const auto walks = [](const ChaosEntry& entry) {
    return std::ranges::count(entry.one_of, &kWalk, &Fault::info) > 0;
  };
  if (run.world().now() == Time{} && std::ranges::any_of(run.scenario().chaos, walks))
    journal.cluster.kinds_of_lines.emplace();
  if (journal.cluster.walk) QuorumWalk(run, journal.cluster).advance();
}

}  // namespace seedbed::servers
