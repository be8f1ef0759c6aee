#include "sim/run/monitor.h"

#include <gtest/gtest.h>

#include "sim/run/run.h"
#include "tests/support/scenarios.h"

namespace seedbed::detail {
namespace {

struct EventCounter : MonitorOf<EventCounter> {
  bool on_event(Run&, const Step&) override { return ++events, true; }
  bool after_event(Run&, const Step&) override { return ++times_woken, false; }
  void on_milestone(Run&, Milestone milestone) override { milestones.push_back(milestone); }
  void sample(Run&) override { ++samples; }

  std::uint64_t events = 0, times_woken = 0, samples = 0;
  std::vector<Milestone> milestones;
};

Simulation calm_raft() {
  const auto scenario = testing::read("raft/swarm.yaml");
  scenario->duration = scenario->calm = 5_s;
  return Simulation(scenario);
}

TEST(Monitors, SeeEachEventAndMilestone) {
  using enum Milestone;
  Simulation run = calm_raft();
  const EventCounter& counter = run.monitors().add<EventCounter>();
  run.to_end();
  EXPECT_EQ(counter.events, run.world().events());
  EXPECT_EQ(counter.samples, run.world().events() / Monitors::kSampleEvery);
  EXPECT_EQ(counter.milestones, (std::vector{kFaultsEnd, kRecoveryBegins, kClientsAreDue, kEnd}));
  EXPECT_EQ(counter.times_woken, 4U) << "at first, and in the three events with milestones";
}

TEST(Monitors, ACopyOfARunHasItsOwn) {
  Simulation run = calm_raft();
  const EventCounter& counter = run.monitors().add<EventCounter>();
  run.to(Time{} + 1_s);
  Simulation copy = run;
  copy.to_end();
  EXPECT_EQ(counter.events, run.world().events());
  EXPECT_EQ(copy.monitors().find<EventCounter>()->events, copy.world().events());
  copy.monitors().remove<EventCounter>();
  EXPECT_EQ(copy.monitors().find<EventCounter>(), nullptr);
}

}  // namespace
}  // namespace seedbed::detail
