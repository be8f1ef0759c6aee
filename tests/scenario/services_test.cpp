// `services:` of the workload `calls`, rates that change, and words as parameters.
#include <gtest/gtest.h>

#include "sim/workload/service_graph.h"
#include "tests/scenario/support.h"

namespace seedbed {
namespace {

using testing_scenario::errors_of;

std::string calls(const std::string& services) {
  return "protocol: services\nworkload:\n  kind: calls\n  services:\n" + services;
}

TEST(Services, AreNodesAndGroups) {
  const auto result = read_scenario("test.yaml",
                                    calls("    - { service: shop, calls: [stock, payment] }\n"
                                          "    - { service: stock, instances: 3, takes: 5ms }\n"
                                          "    - { service: payment, optional: true }\n") +
                                        "chaos: [{ at: 1s, crash: stock, for: 1s }]\n",
                                    {});
  ASSERT_TRUE(result.scenario) << result.errors[0].text();
  EXPECT_EQ(result.scenario->nodes, 5U);
  ASSERT_EQ(result.scenario->groups.size(), 3U);
  EXPECT_EQ(result.scenario->groups[1].name, "stock");
  const calls::ServiceGraph& graph = *result.scenario->workload->calls.services;
  EXPECT_EQ(graph[0].calls, (std::vector<std::uint32_t>{1, 2}));
  EXPECT_EQ(graph.service_of({4}), 1U);
  EXPECT_EQ(graph.service_of({5}), 2U);
  EXPECT_EQ(graph.first_of(1).value, 2U);
  EXPECT_EQ(graph.callers_of(1), (std::vector<NodeId>{{1}}));
  EXPECT_TRUE(graph.callers_of(0).empty());
  EXPECT_TRUE(graph[2].optional);
}

TEST(Services, AreRefusedWithTheirPlace) {
  EXPECT_EQ(errors_of(calls("    - { service: a, calls: [a] }\n")),
            "test.yaml:5:29: workload.services[0].calls[0]: a service can only call services "
            "that are listed after it\n");
  EXPECT_EQ(errors_of(calls("    - { service: a }\n    - { service: a }\n")),
            "test.yaml:6:18: workload.services[1].service: duplicate service name 'a'\n");
  EXPECT_EQ(errors_of("nodes: 3\n" + calls("    - { service: a }\n")),
            "test.yaml:1:8: nodes: must equal the total number of service instances (1); omit "
            "`nodes` to use that number\n");
  EXPECT_EQ(errors_of(calls("    - { service: all }\n")),
            "test.yaml:5:18: workload.services[0].service: 'all' is a reserved selector in "
            "`chaos`; choose another name\n");
  EXPECT_EQ(errors_of("protocol: services\nworkload: { kind: calls, retry: 1s }\n"),
            "test.yaml:2:26: workload.retry: calls does not accept 'retry'; expected one of: "
            "kind, clients, rate, arrivals, hot_client_factor, think_time, burst, servers, "
            "writes, services, groups, operations, timeout\n");
}

TEST(Services, CallsInheritTheSettingsOfTheirService) {
  const auto result = read_scenario("test.yaml", calls(R"(
    - service: api
      calls: [db, { to: cache, timeout: 20ms, breaker: { window: 50 }, ejection: false }]
      timeout: 2s
      breaker: { open_for: 1m }
      ejection: { max_ejection_percent: 30%, base_ejection_time: 10m }
    - { service: db, cores: 4 }
    - { service: cache }
)"),
                                    {});
  ASSERT_TRUE(result.scenario) << result.errors[0].text();
  const calls::ServiceGraph& graph = *result.scenario->workload->calls.services;
  EXPECT_EQ(graph[1].cores, 4U);
  const calls::CallSettings& db = graph[0].call_settings[0];
  EXPECT_EQ(db.timeout, 2_s);
  EXPECT_EQ(db.retries, std::nullopt);
  EXPECT_EQ(db.ejection.settings.most, 600_s) << "at least the base ejection time";
  EXPECT_FALSE(db.ejection.settings.always_one) << "an explicit maximum is strict";
  const calls::CallSettings& cache = graph[0].call_settings[1];
  EXPECT_EQ(cache.timeout, 20_ms);
  EXPECT_EQ(cache.breaker.settings.window_calls, 50U);
  EXPECT_EQ(cache.breaker.settings.open_for, 60_s);
  EXPECT_EQ(cache.ejection.enabled, false);
}

TEST(Services, InvalidCallSettingsAreReportedAtTheirKey) {
  const std::pair<std::string, std::string> rows[] = {
      {"to: c", "to"},
      {"to: b, breaker: maybe", "breaker"},
      {"to: b, breaker: { failure_rate: 0% }", "breaker.failure_rate"},
      {"to: b, breaker: { window: 0 }", "breaker.window"},
      {"to: b, breaker: { window: 1ns }", "breaker.window"},
      {"to: b, breaker: { trial_calls: 0 }", "breaker.trial_calls"},
      {"to: b, ejection: { interval: 0s }", "ejection.interval"},
      {"to: b, ejection: { max_ejection_time: 1s }", "ejection.max_ejection_time"}};
  for (const auto& [call, key] : rows) {
    const std::string errors = errors_of(calls(
        fmt::format("    - {{ service: a, calls: [{{ {} }}] }}\n    - {{ service: b }}\n", call)));
    EXPECT_NE(errors.find(fmt::format("services[0].calls[0].{}: ", key)), std::string::npos)
        << errors;
  }
}

TEST(Services, TakeWordsAndRates) {
  const auto result = read_scenario(
      "test.yaml",
      "protocol: services\nwith: { balance: round_robin, limit: 20/s }\n"
      "workload: { kind: calls, rate: [{ from: 0s, rate: 5/s }, { from: 9s, rate: 50/s }] }\n",
      {});
  ASSERT_TRUE(result.scenario) << result.errors[0].text();
  EXPECT_EQ(result.scenario->workload->rate_millihertz, 50'000U) << "the highest";
  EXPECT_EQ(result.scenario->workload->rates.size(), 2U);
  EXPECT_EQ(errors_of("protocol: services\nwith: { balance: fair }\n"),
            "test.yaml:2:18: with.balance: invalid value 'fair'; expected one of: random, "
            "round_robin, least_requests, least_of_all, ring, bounded_ring\n");
  EXPECT_EQ(
      errors_of("protocol: services\nworkload: { kind: calls, rate: [{ from: 1s, rate: 5/s }] }\n"),
      "test.yaml:2:41: workload.rate[0].from: the first rate must start at 0s\n");
}

}  // namespace
}  // namespace seedbed
