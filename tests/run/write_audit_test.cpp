// Lost and duplicated writes, counted from small histories and from whole runs.
#include "sim/run/evaluation/write_audit.h"

#include <gtest/gtest.h>

#include <ostream>

#include "tests/support/scenarios.h"

namespace seedbed {

namespace metrics {
void PrintTo(const WriteCounts& n, std::ostream* out) {  // NOLINT(readability-identifier-naming)
  *out << n.acknowledged << " acknowledged, " << n.lost << " lost, " << n.duplicated
       << " duplicated, " << n.unverified << " unverified";
}
}  // namespace metrics

namespace {

using metrics::WriteCounts;

struct AuditedStep {
  std::string function, value, type = "ok";
};

/// The steps happen one after the other, and every read is final.
WriteCounts audit_of(std::string_view model, const std::vector<AuditedStep>& steps) {
  std::string text;
  int process = 0;
  for (const AuditedStep& step : steps) {
    ++process;
    for (const std::string& type : {std::string("invoke"), step.type}) {
      text += fmt::format("{{:process {}, :type :{}, :f :{}, :value {}}}\n", process, type,
                          step.function, step.value);
    }
  }
  return audit_writes(history::read_history(text, "jepsen-edn"), model);
}

TEST(WriteAudit, CountsTheElementsOfASet) {
  EXPECT_EQ(audit_of("set-full", {{"add", "1"},
                                  {"add", "2"},
                                  {"add", "3"},
                                  {"add", "4", "info"},
                                  {"read", "[1 1]"},
                                  {"read", "[1 3]"}}),
            (WriteCounts{.acknowledged = 3, .lost = 1, .duplicated = 1}));
  EXPECT_EQ(audit_of("set-full", {{"add", "1"}}),
            (WriteCounts{.acknowledged = 1, .unverified = 1}));
}

TEST(WriteAudit, ADrainThatTimedOutMayHaveHadTheMessage) {
  std::vector<AuditedStep> steps = {{"enqueue", "1"}, {"enqueue", "2"}, {"drain", "[2]"}};
  EXPECT_EQ(audit_of("queue", steps), (WriteCounts{.acknowledged = 2, .lost = 1}));
  steps.push_back({"drain", "nil", "info"});
  EXPECT_EQ(audit_of("queue", steps), (WriteCounts{.acknowledged = 2, .unverified = 1}));
}

TEST(WriteAudit, ARegisterShowsOnlyItsLastWrites) {
  const auto ending_with = [](const std::string& value) {
    return audit_of("kv", {{"write", "1"},
                           {"write", "2"},
                           {"cas", "[2 3]"},
                           {"write", "4", "info"},
                           {"read", value}});
  };
  EXPECT_EQ(ending_with("3"), (WriteCounts{.acknowledged = 3, .unverified = 2}));
  EXPECT_EQ(ending_with("4"), (WriteCounts{.acknowledged = 3, .unverified = 3}));
  EXPECT_EQ(ending_with("1"), (WriteCounts{.acknowledged = 3, .lost = 2}));
  EXPECT_EQ(ending_with("nil"), (WriteCounts{.acknowledged = 3, .lost = 3}));
}

TEST(WriteAudit, CountsAppendsByKey) {
  EXPECT_EQ(audit_of("list-append", {{"txn", "[[:append 1 1] [:append 1 2] [:append 2 3]]"},
                                     {"txn", "[[:append 1 4]]", "fail"},
                                     {"txn", "[[:r 1 [1 1]]]"}}),
            (WriteCounts{.acknowledged = 3, .lost = 1, .duplicated = 1, .unverified = 1}));
}

TEST(WriteAudit, ARetractedBroadcastIsNotLost) {
  EXPECT_EQ(audit_of("broadcast", {{"broadcast", "[1 1]"},
                                   {"broadcast", "[2 1]"},
                                   {"broadcast", "[3 1]"},
                                   {"retract", "[2 1]"},
                                   {"read", "[1 [3]]"}}),
            (WriteCounts{.acknowledged = 2, .lost = 1}));
}

TEST(WriteAudit, CountsBlocksThatAreNotFound) {
  EXPECT_EQ(audit_of("hash-table", {{"put", "[1 true]"},
                                    {"put", "[2 true]"},
                                    {"put", "[3 true]"},
                                    {"get", "[1 true]"},
                                    {"get", "[2 nil]"}}),
            (WriteCounts{.acknowledged = 3, .lost = 1, .unverified = 1}));
}

TEST(WriteAudit, ARecordIsLostOnceConsumersHavePassedItsOffset) {
  EXPECT_EQ(audit_of("kafka", {{"send", "[[:send 1 [0 7]]]"},
                               {"send", "[[:send 1 [1 8]]]"},
                               {"send", "[[:send 1 [3 9]]]"},
                               {"poll", "[[:poll {1 [[0 7] [2 7]]}]]"}}),
            (WriteCounts{.acknowledged = 3, .lost = 1, .duplicated = 1, .unverified = 1}));
}

TEST(WriteAudit, APollMayNameItsPartitionsWithStrings) {
  EXPECT_EQ(audit_of("kafka", {{"send", "[[:send 1 [0 7]]]"},
                               {"send", "[[:send 1 [1 8]]]"},
                               {"poll", R"([[:poll {"1" [[1 8]]}]])"}}),
            (WriteCounts{.acknowledged = 2, .lost = 1}));
}

TEST(WriteAudit, ATotalGivesALowerBound) {
  const auto ending_with = [](const std::string& total) {
    return audit_of(
        "counter",
        {{"add", "5"}, {"add", "5"}, {"add", "1"}, {"add", "2", "info"}, {"read", total}});
  };
  EXPECT_EQ(ending_with("13"), (WriteCounts{.acknowledged = 3}));
  EXPECT_EQ(ending_with("5"), (WriteCounts{.acknowledged = 3, .lost = 2, .unverified = 1}));
  EXPECT_EQ(ending_with("16"), (WriteCounts{.acknowledged = 3, .duplicated = 1, .unverified = 3}));
  const AuditedStep transfer = {"transfer", "{:from 0, :to 1, :amount 5}"};
  EXPECT_EQ(audit_of("bank", {transfer, transfer, {"read", "{0 90, 1 110}"}}),
            (WriteCounts{.acknowledged = 2}));
  EXPECT_EQ(audit_of("bank", {transfer, transfer, {"read", "{0 95, 1 105}"}}),
            (WriteCounts{.acknowledged = 2, .lost = 1, .unverified = 1}));
}

WriteCounts audit_of_scenario(const std::string& name) {
  seedbed::Run run(testing::read(name));
  run.to_end();
  return audit_writes(run);
}

TEST(WriteAudit, CorrectProtocolsLoseNothing) {
  for (const std::string protocol : {"raft", "two_phase_commit", "gossip", "chord", "event_log",
                                     "message_queue", "shared_tables"}) {
    const WriteCounts counts = audit_of_scenario(protocol + "/swarm.yaml");
    EXPECT_GT(counts.acknowledged, counts.unverified) << protocol;
    EXPECT_EQ(counts.lost, 0U) << protocol;
  }
}

TEST(WriteAudit, LeaderOnlyAcknowledgementsLoseRecords) {
  const WriteCounts counts = audit_of_scenario("event_log/acks-leader.yaml");
  EXPECT_GT(counts.lost, 0U);
  EXPECT_LT(counts.lost, counts.acknowledged);
}

}  // namespace
}  // namespace seedbed
