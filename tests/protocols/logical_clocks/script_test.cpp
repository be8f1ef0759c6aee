// Message-level scripts for the delivery orders (testdata/*.txt), and tests of the measures.
// A script uses total order if its name says so, and otherwise causal order. In addition to the
// commands in script.h:
//
//   client        # adds the client
//   broadcast 1   # n1 broadcasts a new value
//   beat 2        # n2 sends a heartbeat
#include <gtest/gtest.h>

#include <utility>

#include "protocols/logical_clocks/server.h"
#include "sim/run/measures.h"
#include "tests/support/scenarios.h"
#include "tests/support/script_files.h"

namespace seedbed::logical_clocks {
namespace {

std::string describe(const World& world, NodeId n) {
  const auto* server = static_cast<const Server*>(world.process(n));
  if (server == nullptr) return "down";
  std::string text = fmt::format("lamport {}, delivered", server->now().lamport);
  for (const Dot& id : server->delivered()) text += fmt::format(" n{}#{}", id.member, id.count);
  return server->delivered().empty() ? text + " nothing" : text;
}

/// Sends an injected request, with a new value, to the server that its id names.
struct BroadcastClient : Process<BroadcastClient, broadcast::Request, broadcast::Reply> {
  void start(Context&, const Recovered&) {}
  void on(Context&, const broadcast::Reply&) {}
  void on(Context& ctx, broadcast::Request m) {
    const NodeId server = std::exchange(m.id.client, ctx.self());
    m.value = ++values;
    ctx.send(server, m);
  }
  broadcast::Value values = 0;
};

void send_broadcast(World& world, NodeId n) {
  world.inject(NodeId{world.nodes()}, {},
               broadcast::Request{.id = {n, 0}, .function = broadcast::Function::kBroadcast});
}

class LogicalClocksScripts : public ::testing::TestWithParam<std::string> {};

TEST_P(LogicalClocksScripts, MatchTheirExpectedOutput) {
  const bool is_total = testing::script_name(GetParam()).starts_with("total");
  const Value order{static_cast<std::int64_t>(is_total ? Delivery::kTotal : Delivery::kCausal), 0};
  testing::Script script(
      *find_protocol("logical_clocks"),
      {{"heartbeat_interval", {(60_s).count(), 0}}, {"order", order}},
      {{"client",
        [](World& w, NodeId) { w.add_node({std::make_shared<const BroadcastClient>()}); }},
       {"broadcast", &send_broadcast},
       {"beat", [](World& w, NodeId n) { w.inject(n, {}, Tick{}); }}},
      describe);
  testing::check_script_file(GetParam(), script);
}

INSTANTIATE_TEST_SUITE_P(LogicalClocks, LogicalClocksScripts,
                         ::testing::ValuesIn(testing::script_files("logical_clocks")),
                         [](const auto& tested) { return testing::script_name(tested.param); });

TEST(LogicalClocksScriptFiles, ShowNoViolationOfTheCorrectProtocol) {
  testing::expect_correct_unbroken(*find_protocol("logical_clocks"));
}

std::int64_t measured(std::string_view name, const std::string& file,
                      const std::vector<Setting>& settings) {
  const std::string path = testing::source_dir() + "/scenarios/" + file;
  auto scenario = std::make_shared<Scenario>(read_scenario_file(path, settings).scenario.value());
  scenario->published.reset();
  Simulation run(scenario);
  detail::add_measure(run,
                      *std::ranges::find(scenario->protocol->measures, name, &MeasureInfo::name));
  run.to_end();
  return detail::measured_value(run, 0).value();
}

TEST(LogicalClocksMeasures, CountTheMessagesOnTheNetwork) {
  constexpr std::int64_t kUnit = 1'000'000'000;
  const auto messages = [](std::vector<Setting> settings) {
    settings.push_back({"duration", "3s"});
    return measured("messages_of_broadcast", "papers/logical_clocks/total.yaml", settings);
  };
  EXPECT_EQ(messages({}), 20 * kUnit);
  EXPECT_EQ(messages({{"nodes", "7"}, {"network.latency", "1ms..200ms"}}), 42 * kUnit);
  EXPECT_EQ(messages({{"variant", "causal"}}), 4 * kUnit);
  EXPECT_GT(messages({{"network.loss", "30%"}}), 21 * kUnit) << "retransmissions count";
}

/// The wall clock is corrected at 6 s, and the run ends 19 s later.
TEST(LogicalClocksMeasures, HybridClocksWaitForTheWallClocksAfterAJump) {
  const std::string file = "logical_clocks/jump-by-a-day.yaml";
  const Duration lead{measured("hybrid_lead", file, {})};
  EXPECT_LE(lead, 86'400_s - 19_s);
  EXPECT_GT(lead, 86'400_s - 19'500_ms);
  EXPECT_EQ(measured("hybrid_lead", file, {{"chaos", "[]"}, {"check", "[clock_condition]"}}), 0);
}

}  // namespace
}  // namespace seedbed::logical_clocks
