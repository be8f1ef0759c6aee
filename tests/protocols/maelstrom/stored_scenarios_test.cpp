// What stored scenarios and Maelstrom's users rely on: message names, pacing and envelope ids.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/workload/client_timers.h"
#include "tests/support/paths.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed {
namespace {

class MaelstromUsage : public ::testing::Test {
 protected:
  void SetUp() override {
    SEEDBED_NEEDS("python3");
    std::filesystem::copy(testing::source_dir() + "/tests/protocols/maelstrom/programs/ids.py",
                          folder_ / "ids.py");
  }

  Simulation& start(const std::string& workload, const std::string& rest,
                    const std::string& with = "") {
    std::ofstream(folder_ / "s.yaml") << fmt::format(
        "protocol: maelstrom\nwith: {{ command: python3 -S ids.py{} }}\nduration: 2s\nsettle: 2s\n"
        "workload: {{ kind: unique-ids, {} }}\n{}",
        with, workload, rest);
    run_.reset();
    run_ = std::make_unique<Simulation>(
        std::make_shared<Scenario>(read_scenario_file(folder_ / "s.yaml", {}).scenario.value()));
    return *run_;
  }
  Result run(const std::string& workload, const std::string& rest, const std::string& with = "") {
    start(workload, rest, with).to_end();
    return judge(*run_);
  }
  std::uint64_t invocations() const { return run_->world().history().invocations(); }

  testing::TemporaryFolder folder_;
  std::unique_ptr<Simulation> run_;
};

constexpr const char* kTenOperations = "clients: 1, think: 20ms, operations: 10, timeout: 150ms";

TEST_F(MaelstromUsage, EnvelopeIdsAreUniqueAmongAllNodes) {
  EXPECT_EQ(run("clients: 2, rate: 20/s", "nodes: 2").verdict, Verdict::kPass);
}

TEST_F(MaelstromUsage, ReleasedNamesSelectTheLinesOfClientsInConditions) {
  const Result result = run(kTenOperations, R"(nodes: 1
check:
  - { name: starts, sometimes: fired Initialise }
  - { name: asks, sometimes: delivered ValueRequest and not delivered ValueReply }
  - { name: responds, sometimes: delivered ValueReply and not delivered ValueRequest }
  - { name: calls, sometimes: time > 1s and delivered Line }
  - { name: ends, always: time < 1s or not (delivered ValueRequest or sent ValueReply) }
chaos: [{ after: sent ValueReply, pause: it, for: 1ms }]
)");
  EXPECT_EQ(result.verdict, Verdict::kPass);
  EXPECT_EQ(result.faults.size(), 1U);
}

TEST_F(MaelstromUsage, ReleasedNamesSelectOneDirectionOfALinkOrAFault) {
  const auto lost_on_link = [&](const std::string& ends, const std::string& name) {
    run(kTenOperations,
        fmt::format("nodes: 1\nnetwork: {{ links: [{{ {}, only: {}, loss: 100% }}] }}", ends,
                    name));
    return run_->world().messages().lost;
  };
  EXPECT_EQ(lost_on_link("from: n1, to: c1", "ValueReply"), 10U);
  EXPECT_EQ(lost_on_link("from: n1, to: c1", "ValueRequest"), 0U);
  const Result result =
      run(kTenOperations, "nodes: 1\nchaos: [{ at: 0s, delay: 1ms, on: c1, only: ValueRequest }]");
  EXPECT_EQ(result.faults.at(0).touched, 10U);
}

TEST_F(MaelstromUsage, RateIsAnOpenLoopWhateverTheNodesAreCalled) {
  const std::string workload = "clients: 1, rate: 100/s, arrivals: even";
  const std::string slow = "nodes: 1\nnetwork: { latency: 50ms }\n";
  EXPECT_EQ(run(workload, slow).verdict, Verdict::kPass);
  EXPECT_EQ(invocations(), 199U);
  run(workload, slow + "first_node: n0");
  EXPECT_EQ(invocations(), 199U);
  run(workload, slow, ", open_loop: false");
  EXPECT_EQ(invocations(), 20U);
  run(workload, slow + "first_node: n0", ", open_loop: false");
  EXPECT_EQ(invocations(), 20U);
}

TEST_F(MaelstromUsage, AClientContinuesWhenTheRunIsExtended) {
  for (const char* with : {", open_loop: true", ", open_loop: false"}) {
    Simulation& simulation = start("clients: 1, rate: 10/s, arrivals: even", "nodes: 1", with);
    simulation.to(Time{} + 2_s);
    const std::uint64_t before = invocations();
    simulation.world().tell(NodeId{2}, detail::Extend{.by = 1_s});
    simulation.to(Time{} + 3'500_ms);
    EXPECT_EQ(invocations() - before, 10U) << with;
  }
}

TEST_F(MaelstromUsage, ProgramsCanStopAfterTheFinalReads) {
  const std::string rest =
      "nodes: 1\ncheck: [{ name: stops, always: time < 3.1s or not sent Line }]";
  EXPECT_EQ(run(kTenOperations, rest, ", stop_after_reads: true").verdict, Verdict::kPass);
  EXPECT_EQ(run(kTenOperations, rest).verdict, Verdict::kFail);
}

TEST_F(MaelstromUsage, AnOptionWithATypographicDashGetsANote) {
  const auto has_note = ::testing::Contains(::testing::HasSubstr("typographic dash"));
  EXPECT_THAT(run(kTenOperations, "nodes: 1", " \u2013-nemesis partition").notes, has_note);
  EXPECT_THAT(run(kTenOperations, "nodes: 1", " --verbose").notes, ::testing::Not(has_note));
}

}  // namespace
}  // namespace seedbed
