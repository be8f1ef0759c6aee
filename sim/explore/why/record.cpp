#include "sim/explore/why/record.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/result.h"

namespace seedbed {

DescribedState state_of(const Run& run, NodeId server) {
  const ProcessBase* const process = run.world().process(server);
  if (process == nullptr || run.scenario().protocol->real_programs) return {};
  return {*process, run.world().names()};
}

std::shared_ptr<Scenario> initial_scenario(const Run& run) {
  auto scenario = std::make_shared<Scenario>(run.scenario());
  scenario->calm = run.as_written()->calm;
  scenario->duration = run.as_written()->duration;
  return scenario;
}

std::shared_ptr<Scenario> Record::scenario_to_replay() const { return initial_scenario(run_); }

void Record::Log::on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
                          bool cut) {
  MessageLog::on_send(key, message, fate, cut);
  if (messages().size() > sent.size()) sent.push_back({key, event()});
}

void Record::Log::on_event(std::uint64_t number, Time now, const Event& event,
                           const PayloadHeader* payload, std::uint64_t digest) {
  MessageLog::on_event(number, now, event, payload, digest);
  component = event.service();
}

void Record::Log::on_turn(const Event& event, const PayloadHeader* payload) {
  MessageLog::on_turn(event, payload);
  component = event.service();
}

static bool only_replicates(const World& world, const Record::Effects& effects) {
  return world.placement() != nullptr && effects.notes.empty() &&
         (*world.placement())[effects.component].replication != nullptr;
}

/// The others are those of events that only replicate.
static void keep_own_changes(const std::string& component, std::vector<Change>& changes) {
  std::erase_if(changes, [&](const Change& change) {
    return change.field != "role" && change.field.substr(0, change.field.find('.')) != component;
  });
}

Record::Record(Run run, std::uint64_t first, std::uint64_t last)
    : run_(std::move(run)), log_(run_.world(), MessageLog::Window{}) {
  const World& world = run_.world();
  fault_events_.assign(faults().size(), 0);
  while (world.events() + 1 < first && step()) {
  }
  for (NodeId n{1}; is_server(n); ++n.value) states_[n] = state_of(run_, n);
  run_.observe(&log_);
  while (world.events() < last && step()) {
  }
  end_ = world.now();
  for (NodeId n{1}; is_server(n); ++n.value) {
    if (!world.is_up(n)) down_.push_back(n);
    else if (world.placement() != nullptr) states_[n] = state_of(run_, n);
  }
  await_disk();
  run_.observe(nullptr);
}

bool Record::step() {
  const World& world = run_.world();
  const std::vector<FaultPointCount> points = world.fault_points();
  const OperationId next_operation = world.history().invocations();
  const bool goes_on = run_.step();
  follow_writes(fault_events_.size());
  fault_events_.resize(faults().size(), world.events());
  if (effects_.size() == log_.handlers().size()) return goes_on;

  const NodeId node = log_.handlers().back().node;
  // A message to a node that does not exist fails the run when it arrives.
  const bool exists = node && node.value <= world.nodes();
  Effects effects{.clock = exists ? world.clock(node).wall(world.now()) : world.now()};
  effects.component = log_.component;
  effects.notes = std::exchange(log_.notes, {});
  // Most events of a design only replicate its services, and the explanation shows none of those.
  const bool is_shown = is_server(node) && !only_replicates(world, effects);
  if (auto state = is_shown ? state_of(run_, node) : DescribedState{}; !state.empty()) {
    if (!states_[node].empty()) effects.changes = changes_between(states_[node], state);
    states_[node] = std::move(state);
    if (world.placement() != nullptr && log_.handlers().back().kind != "boot")
      keep_own_changes((*world.placement())[effects.component].name, effects.changes);
  }
  for (std::size_t i = 0; i < world.fault_points().size(); ++i) {
    const FaultPointCount& point = world.fault_points()[i];
    if (point.taken > (i < points.size() ? points[i].taken : 0)) {
      effects.fault_points.push_back(point.name);
    }
  }
  if (world.history().invocations() > next_operation) effects.invoked = next_operation;
  if (is_server(node) && !world.is_synced(node)) unsynced_.try_emplace(node, effects_.size());
  const auto latest = last_.try_emplace(node, kNone).first;
  effects.previous = std::exchange(latest->second, effects_.size());
  effects_.push_back(std::move(effects));
  return goes_on;
}

void Record::follow_writes(std::size_t earlier_faults) {
  std::erase_if(unsynced_, [&](const auto& since) {
    const bool is_up = run_.world().is_up(since.first);
    if (!is_up && faults().size() > earlier_faults) {
      lost_writes_[earlier_faults].push_back(since.second);
    }
    return !is_up || run_.world().is_synced(since.first);
  });
}

/// A run stops at a violation, when the messages of the offending handler may still wait for an
/// fsync. The world alone goes on until they depart, unless a process is in no state to go on.
void Record::await_disk() {
  constexpr int kMostEvents = 2'000;
  const bool threw = std::ranges::count(run_.violations(), "assert", &Violation::check) > 0;
  if (effects_.empty() || threw || scenario().breakdown || !has_states()) return;
  const NodeId node = handlers().back().node;
  World& world = run_.world();
  try {
    for (int i = 0; i < kMostEvents && !world.is_synced(node) && world.step(); ++i) {
    }
  } catch (const std::exception&) {
    return;  // The protocol is already broken, and this later failure explains nothing.
  }
}

std::size_t Record::handler_of(std::uint64_t event) const {
  const auto all = handlers();
  const auto found = std::ranges::lower_bound(all, event, {}, &Handler::event);
  if (found == all.end() || found->event != event) return kNone;
  return static_cast<std::size_t>(found - all.begin());
}

Fields Record::state(NodeId server) const {
  Fields fields = states_.at(server).fields();
  if (fields.empty() || std::ranges::count(down_, server) == 0) return fields;
  (fields[0].first == "role" ? fields[0] : fields.emplace_back()) = {"role", "down"};
  return fields;
}

std::string Record::name(NodeId n) const { return scenario().node_names()(n); }

}  // namespace seedbed
