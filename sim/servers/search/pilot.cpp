#include "sim/servers/search/pilot.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <sstream>

#include "sim/interfaces/packets.h"
#include "sim/programs/log.h"
#include "sim/protocol/declared_actions.h"
#include "sim/run/figures.h"
#include "sim/servers/faults/server_faults.h"
#include "sim/servers/node/server_journal.h"
#include "sim/servers/search/swarm_services.h"
#include "sim/servers/spec/commands.h"

namespace seedbed::detail {

namespace {

constexpr Duration kSteadyTime = 3_s, kActionTime = 1_s, kLongestWait = 12_s;
constexpr std::size_t kMostPoints = 400;

class PointCounter final : public Observer {
 public:
  explicit PointCounter(Pilot& pilot) : pilot_(pilot) {}

  void on_event(std::uint64_t, Time, const Event& event, const PayloadHeader* payload,
                std::uint64_t) override {
    if (payload == nullptr) return;
    pilot_.has_datagrams |= payload->type == &kPayloadType<ip::Datagram>;
    if (!has_begun_ || payload->type != &kPayloadType<programs::Reached>) return;
    const std::string& name = static_cast<const programs::Reached*>(payload->object())->point;
    if (points_.size() == kMostPoints && !points_.contains(name)) return;
    Pilot::Point& point =
        points_.try_emplace(name, Pilot::Point{name, 0, has_crashed_, false, action_})
            .first->second;
    const bool is_news =
        ++point.count == 1 && (name.starts_with("log ") || name.starts_with("assert "));
    point.follows_news |= std::exchange(has_news_[event.node], is_news) && !is_news;
  }
  void begin() { has_begun_ = true; }
  void note_action(std::string name) { action_ = std::move(name); }
  void note_crash() { has_crashed_ = true, action_.clear(); }
  void finish() {
    for (auto& [name, point] : points_) pilot_.points.push_back(std::move(point));
  }

 private:
  Pilot& pilot_;
  bool has_begun_ = false, has_crashed_ = false;
  std::string action_;
  std::map<std::string, Pilot::Point> points_;
  std::map<NodeId, bool> has_news_;
};

/// Returns how long it takes until the condition holds, or zero if it does not within the limit.
Duration time_until(Run& run, const auto& holds) {
  constexpr Duration kStep = 100_ms;
  const Time start = run.world().now();
  for (Duration waited = kStep; waited <= kLongestWait && run.to(start + waited); waited += kStep) {
    if (holds()) return waited;
  }
  return {};
}

/// A first boot may outlast the warm-up, and no fault can reach its points.
void await_service(Run& run) {
  constexpr Duration kStep = 100_ms;
  Time at = clients_start(run.scenario());
  while (run.to(at) && !server_journal(run.world()).available_at) at = at + kStep;
  if (runs_commands(run.scenario().workload)) return;
  time_until(run, [&] { return run.world().history().count(Completion::kOk) > 0; });
}

/// Crashes the leader, or else the first server, and returns the fault's record.
std::optional<std::size_t> crash_one(Run& run) {
  Fault crash;
  crash.info = &faults::kCrash;
  crash.who.kind = Selector::Kind::kRole;
  crash.who.role = run.scenario().protocol->roles[0].name;
  if (const auto record = run.begin_fault(crash)) return record;
  crash.who = Selector::of({NodeId{1}});
  return run.begin_fault(crash);
}

/// Returns false if the run is over.
bool try_action(Run& run, const std::string& name) {
  Fault action;
  action.info = &kRunAction;
  action.*kSubjectOfFault = name;
  run.begin_fault(action);
  return run.to(run.world().now() + kActionTime);
}

/// Services need not replace each other, so there is no failover to measure.
void measure_restart_of_services(Run& run, Pilot& pilot) {
  Fault crash;
  crash.info = &faults::kCrash;
  const std::optional<std::size_t> record = run.begin_fault(crash);
  if (!record) return;
  run.end_fault(*record);
  const std::vector<NodeId> all = run.chaos().records()[*record].on;
  pilot.boot = time_until(run, [&] {
    return std::ranges::all_of(all, [&](NodeId n) { return is_available(run.world(), n); });
  });
}

void measure_outage(Run& run, Pilot& pilot) {
  if (is_application(run.scenario())) return measure_restart_of_services(run, pilot);
  const Time crashed = run.world().now();
  const std::optional<std::size_t> record = crash_one(run);
  if (!record) return;
  const NodeId victim = run.chaos().records()[*record].on.front();
  if (run.scenario().nodes > 1) {
    pilot.failover = time_until(run, [&] {
      return std::ranges::any_of(run.world().history().operations(), [&](const Operation& op) {
        return op.invoked_at > crashed && op.completion == Completion::kOk && op.function != "read";
      });
    });
  }
  if (run.over()) return;
  run.end_fault(*record);
  const Time restarted = run.world().now();
  pilot.boot = time_until(
      run, [&] { return server_journal(run.world()).of(victim).last_served > restarted; });
}

}  // namespace

std::shared_ptr<const Scenario> pilot_scenario(const Scenario& scenario) {
  if (!scenario.workload) return nullptr;
  auto pilot = std::make_shared<Scenario>(scenario);
  pilot->world.seed = 1;
  pilot->chaos.clear();
  pilot->triggers.clear();
  pilot->watches_points = true;
  const auto actions = std::ssize(action_names(scenario.protocol->parameters, scenario.parameters));
  pilot->duration = kSteadyTime + kActionTime * actions + kLongestWait * 3 +
                    (scenario.application ? scenario.duration : clients_start(scenario) - Time{});
  return pilot;
}

Pilot run_pilot(Run& run) {
  Pilot pilot;
  const Scenario& scenario = run.scenario();
  const std::vector<std::string> actions =
      action_names(scenario.protocol->parameters, scenario.parameters);
  PointCounter counter(pilot);
  run.observers().add(counter);
  await_service(run);
  counter.begin();
  bool goes_on = run.to(run.world().now() + kSteadyTime);
  for (const std::string& name : actions) {
    counter.note_action(name);
    goes_on = goes_on && try_action(run, name);
  }
  counter.note_crash();
  if (goes_on) measure_outage(run, pilot);
  run.observe(nullptr);
  counter.finish();
  return pilot;
}

std::string encode_pilot(const Pilot& pilot) {
  std::string bytes =
      fmt::format("{} {} {:d}\n", pilot.failover.count(), pilot.boot.count(), pilot.has_datagrams);
  for (const Pilot::Point& p : pilot.points) {
    bytes += fmt::format("{} {:d} {:d} {}:{}\n", p.count, p.needs_fault, p.follows_news, p.action,
                         p.name);
  }
  return bytes;
}

Pilot decode_pilot(const std::string& bytes) {
  Pilot pilot;
  std::istringstream in(bytes);
  std::int64_t failover = 0, boot = 0;
  in >> failover >> boot >> pilot.has_datagrams;
  pilot.failover = Duration(failover);
  pilot.boot = Duration(boot);
  for (Pilot::Point p; in >> p.count >> p.needs_fault >> p.follows_news >> std::ws;) {
    std::getline(std::getline(in, p.action, ':'), p.name);
    pilot.points.push_back(p);
  }
  return pilot;
}

}  // namespace seedbed::detail
