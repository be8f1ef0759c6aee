#include "sim/explore/pilot.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <sstream>

#include "sim/explore/swarm_services.h"
#include "sim/interfaces/packets.h"
#include "sim/programs/log.h"
#include "sim/protocol/server_journal.h"
#include "sim/run/figures.h"

namespace seedbed::detail {

namespace {

constexpr Duration kSteadyTime = 3_s, kLongestWait = 12_s;
constexpr std::size_t kMostPoints = 400;

class PointCounter final : public Observer {
 public:
  PointCounter(Pilot& pilot, Time from) : pilot_(pilot), from_(from) {}

  void on_event(std::uint64_t, Time at, const Event& event, const PayloadHeader* payload,
                std::uint64_t) override {
    if (payload == nullptr) return;
    pilot_.has_datagrams |= payload->type == &kPayloadType<ip::Datagram>;
    if (at < from_ || payload->type != &kPayloadType<programs::Reached>) return;
    const std::string& name = static_cast<const programs::Reached*>(payload->object())->point;
    if (points_.size() == kMostPoints && !points_.contains(name)) return;
    Pilot::Point& point =
        points_.try_emplace(name, Pilot::Point{name, 0, has_crashed_}).first->second;
    const bool is_news = ++point.count == 1 && name.starts_with("log ");
    point.follows_news |= std::exchange(has_news_[event.node], is_news) && !is_news;
  }
  void note_crash() { has_crashed_ = true; }
  void finish() {
    for (auto& [name, point] : points_) pilot_.points.push_back(std::move(point));
  }

 private:
  Pilot& pilot_;
  Time from_;
  bool has_crashed_ = false;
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

void measure_outage(Run& run, Pilot& pilot) {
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
  if (scenario.protocol->network_servers == nullptr || !scenario.workload) return nullptr;
  if (is_application(scenario)) return nullptr;
  auto pilot = std::make_shared<Scenario>(scenario);
  pilot->world.seed = 1;
  pilot->chaos.clear();
  pilot->triggers.clear();
  pilot->watches_points = true;
  pilot->duration = clients_start(scenario) - Time{} + kSteadyTime + kLongestWait * 2;
  return pilot;
}

Pilot run_pilot(Run& run) {
  Pilot pilot;
  const Time start = clients_start(run.scenario());
  PointCounter counter(pilot, start);
  run.observers().add(counter);
  if (run.to(start + kSteadyTime)) {
    counter.note_crash();
    measure_outage(run, pilot);
  }
  run.observe(nullptr);
  counter.finish();
  return pilot;
}

std::string encode_pilot(const Pilot& pilot) {
  std::string bytes =
      fmt::format("{} {} {:d}\n", pilot.failover.count(), pilot.boot.count(), pilot.has_datagrams);
  for (const Pilot::Point& p : pilot.points) {
    bytes += fmt::format("{} {:d} {:d} {}\n", p.count, p.needs_fault, p.follows_news, p.name);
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
    std::getline(in, p.name);
    pilot.points.push_back(p);
  }
  return pilot;
}

}  // namespace seedbed::detail
