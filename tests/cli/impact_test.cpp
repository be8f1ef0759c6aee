// Compares the fault impact that `run` reports with a naive calculation from the recorded history,
// which follows the definitions in sim/workload/metrics and scenarios/compare.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "tests/cli/command_line.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing::impact {
namespace {

using Ns = std::int64_t;
constexpr Ns kOneSecond = 1'000'000'000;

struct Op {
  Ns began = 0, ended = 0;
  std::string outcome;
};

std::vector<Op> operations_in(const std::string& history) {
  std::vector<Op> ops;
  std::map<std::string, Ns> open;
  std::istringstream lines(history);
  for (std::string line; std::getline(lines, line);) {
    const auto field = [&](const std::string& name) {
      const std::size_t at = line.find(name) + name.size() + 1;
      return line.substr(at, line.find(',', at) - at);
    };
    const Ns time = std::stoll(field(":time"));
    if (field(":type") == ":invoke") {
      open[field(":process")] = time;
    } else {
      ops.push_back({open.at(field(":process")), time, field(":type")});
    }
  }
  return ops;
}

Ns middle_of(std::vector<Ns> values) {
  std::sort(values.begin(), values.end());
  return values.at((values.size() - 1) / 2);
}

struct ByHand {
  Ns unanswered = 0, out = 0, of = 0, recovery = -1;
  std::map<std::string, int> outcomes;
};

ByHand by_hand(const std::vector<Op>& ops, Ns fault, Ns healed, Ns end) {
  ByHand found;
  std::vector<Ns> answers, latencies;
  for (const Op& op : ops) {
    if (op.outcome != ":ok" || op.ended >= end) continue;
    answers.push_back(op.ended);
    if (op.ended < fault) latencies.push_back(op.ended - op.began);
  }
  found.of = end - answers.front();
  const Ns slow = std::max(5 * middle_of(latencies), kOneSecond / 10);
  std::vector<std::pair<Ns, Ns>> outages;
  for (std::size_t i = 0; i <= answers.size(); ++i) {
    const Ns last = i == 0 ? 0 : answers[i - 1];
    const Ns until = i == answers.size() ? end : answers[i];
    Ns from = until;
    for (const Op& op : ops) {
      if (op.ended > last) from = std::min(from, std::max(op.began, last));
    }
    found.unanswered = std::max(found.unanswered, until - std::max(from, fault));
    if (i > 0 && until - from > slow) outages.emplace_back(from, until), found.out += until - from;
  }
  const auto within = [&](Ns from, Ns length) {
    return std::ranges::count_if(answers, [&](Ns at) { return at >= from && at < from + length; });
  };
  const Ns ten = 10 * kOneSecond;
  const Ns window = std::max(kOneSecond, 100 * ten / within(fault - ten, ten));
  const Ns sample = std::min<Ns>(within(fault - ten, ten), 1000);
  const Ns latency = middle_of({latencies.end() - sample, latencies.end()});
  const auto offered = [&](Ns from) {
    return std::ranges::count_if(ops, [&](const Op& op) {
      return op.began + latency >= from && op.began + latency < from + window;
    });
  };
  std::vector<Ns> usual;
  for (Ns at = fault - window; at >= fault - ten; at -= window) {
    usual.push_back(std::min<Ns>(1000 * within(at, window) / offered(at), 1000));
  }
  for (const Ns answer : answers) {
    const Ns at = std::max(answer, fault);
    bool back = at + 3 * window <= end;
    for (const auto& [from, until] : outages) back &= until <= at || from >= at + window;
    for (Ns from = at; from < at + 3 * window && back; from += window)
      back = within(from, window) * 10 >= offered(from) * middle_of(usual) / 1000 * 9;
    if (!back) continue;
    found.recovery = at - fault;
    break;
  }
  const Ns over = found.recovery < 0 ? end : std::max(healed, fault + found.recovery);
  for (const Op& op : ops) found.outcomes[op.outcome] += op.began <= over && op.ended >= fault;
  return found;
}

TEST(Impact, IsWhatTheHistorySaysInTenRuns) {
  const char* const faults[] = {
      "{ at: 12s, crash: leader, for: 3s }", "{ at: 12s, pause: all, for: 3s }",
      "{ at: 12s, isolate: n1, for: 2s }, { at: 13s, isolate: n2, for: 2s }",
      "{ at: 12s, loss: 1%, for: 3s }", "{ at: 12s, fail_permanently: majority }"};
  const TemporaryFolder folder;
  for (int i = 0; i < 10; ++i) {
    SCOPED_TRACE(i);
    const Outcome o = seedbed(fmt::format(
        "run scenarios/compare/consensus.yaml --json --seed {} --history '{}' --set protocol={} "
        "--set workload.rate={}/s --set 'chaos=[{}]'",
        i, folder / "history", i < 5 ? "raft" : "paxos", i < 5 ? 150 : 60, faults[i % 5]));
    const auto result = nlohmann::json::parse(o.out);
    ByHand hand = by_hand(operations_in(slurp(folder / "history")), 12 * kOneSecond,
                          15 * kOneSecond, 25 * kOneSecond);
    ASSERT_EQ(result["incidents"].size(), 1U) << "faults that overlap are one";
    const auto& incident = result["incidents"][0];
    const auto ns = [](const auto& s) {
      return s.is_null() ? -1 : std::llround(s.template get<double>() * 1e9);
    };
    EXPECT_EQ(ns(incident["unanswered_s"]), hand.unanswered);
    EXPECT_EQ(ns(incident["recovery_s"]), hand.recovery);
    EXPECT_EQ(incident["recovered"], i % 5 != 4);
    EXPECT_EQ(incident["failed"], hand.outcomes[":fail"]);
    EXPECT_EQ(incident["unknown"], hand.outcomes[":info"]);
    EXPECT_NEAR(result["availability"].get<double>(),
                1 - static_cast<double>(hand.out) / static_cast<double>(hand.of), 1e-8);
    EXPECT_TRUE(i % 5 != 1 || hand.recovery >= 3 * kOneSecond) << "not while all are paused";
  }
}

/// One server that takes a millisecond for a request.
TEST(Impact, ARampFindsWhatAServerCanTake) {
  const Outcome o = seedbed(
      "run scenarios/compare/capacity.yaml --json --set nodes=1 --set cpu.per_message=1ms "
      "--set disk.sync=0ms --set workload.arrivals=even --set workload.timeout=20s --set "
      "workload.retry=20s "
      "--set 'workload.rate={ from: 300/s, to: 1200/s, over: 12s, steps: 4 }'");
  const auto result = nlohmann::json::parse(o.out);
  ASSERT_EQ(result["load"].size(), 4U);
  EXPECT_EQ(result["load"][2]["rate_per_s"], 900);
  EXPECT_EQ(result["load"][2]["knee"], true);
  EXPECT_LE(result["load"][3]["throughput_per_s"].get<double>(), 1000);
}

TEST(Impact, CountsMessagesAndForcedWrites) {
  const auto cost = nlohmann::json::parse(
      seedbed("run scenarios/papers/pbft/messages-4.yaml --json --set workload.keys=1")
          .out)["per_operation"];
  EXPECT_EQ(cost["messages"], 29);
  EXPECT_EQ(cost["syncs"], 8) << "each of four accepts and prepares";
}

TEST(Impact, AHotKeyHasItsShare) {
  const TemporaryFolder folder;
  seedbed(
      "run scenarios/compare/consensus.yaml --set 'workload.distribution={ hot: 70% }' --history "
      "'" +
      (folder / "history") + "'");
  const auto lines_with = [&](const std::string& text) {
    return std::stod(shell("grep -c '" + text + "' '" + (folder / "history") + "'").out);
  };
  EXPECT_NEAR(lines_with(":key 0,") / lines_with(":key"), 0.7, 0.02);
}

}  // namespace
}  // namespace seedbed::testing::impact
