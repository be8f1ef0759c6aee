// The table of experiments, and the order in which a journal deals it. No program runs here.
#include "sim/programs/servers/search/journal.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "sim/check/temporal/point_pattern.h"
#include "sim/programs/servers/search/experiment_table.h"
#include "sim/programs/servers/search/experiments.h"
#include "sim/programs/servers/search/promise_filter.h"
#include "sim/programs/servers/search/swarm_clients.h"
#include "sim/programs/servers/search/swarm_experiments.h"
#include "sim/programs/servers/search/variable_words.h"
#include "sim/scenario/scenario_reader.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class Journals : public ::testing::Test {
 protected:
  using Ending = ExperimentRecord::Outcome;
  using Names = std::multiset<std::string>;

  Journals() {
    using enum servers::Pilot::Context;
    for (const auto context : {kFirstUse, kLoad, kAction, kRecovery}) {
      for (const char* name :
           {"write /data/a", "sync /data/a", "after sync /data/a", "reply 80", "log x", "assert y"})
        pilot_.points.push_back({context, "backup", name, {1}, 2, 1_s, 500_ms});
    }
  }
  static ReadResult read(const std::string& more) {
    return read_scenario("s.yaml",
                         "protocol: servers\nworkload: { kind: kv }\n"
                         "with: { command: db, client: db, actions: { backup: a, mend: b } }\n" +
                             more,
                         {});
  }
  void open(const std::string& keys, Shard shard = {}) {
    keys_ = keys;
    dealt_.clear();
    journal_ = servers::make_journal(read(keys).scenario.value(), pilot_, shard);
  }
  /// Lets the next hands pass, and returns their entries, all of which the scenario must accept.
  std::string play(int hands) {
    const Scenario scenario = read(keys_).scenario.value();
    std::string all;
    for (; hands > 0; --hands) {
      auto hand = journal_->deal(seed_ += stride_);
      if (hand.experiments.empty()) continue;
      const auto drawn = servers::draw_experiments(scenario, {}, seed_, {}, hand.experiments);
      const std::string list = fmt::format("[{}]", fmt::join(drawn.value().entries, ", "));
      for (const ScenarioError& error : read(keys_ + "\nduration: 900s\nchaos: " + list).errors)
        ADD_FAILURE() << error.text();
      all += list;
      for (const ExperimentRecord& r : hand.records) {
        dealt_.insert(r.trigger + " | " + r.fault);
        journal_->learn({r.trigger, r.fault, Ending::kPassed, 1});
      }
    }
    return all;
  }
  std::string entries(const std::string& keys, int hands) { return open(keys), play(hands); }
  std::size_t distinct() const { return std::set(dealt_.begin(), dealt_.end()).size(); }

  servers::Pilot pilot_ = {.load = 4_s, .failover = 1_s, .boot = 1_s, .points = {}};
  std::string keys_;
  std::unique_ptr<detail::ExperimentJournal> journal_;
  std::uint64_t seed_ = 0, stride_ = 1;
  Names dealt_;
};

TEST_F(Journals, AnyRangeOfSeedsBeginsWithTheSevereOutagesAndCoversAllRows) {
  for (const std::uint64_t first : {0U, 3U, 987'654U}) {
    seed_ = first;
    EXPECT_THAT(entries("nodes: 3\npromise: { survives: 1 }", 4),
                AllOf(HasSubstr("isolate: random"), HasSubstr("crash: random"),
                      HasSubstr("s, crash: all"), HasSubstr("torn_write: all")));
    play(96);
    EXPECT_GE(dealt_.count("any server | cannot send"), 5U) << "outages are repeated";
    EXPECT_GE(dealt_.count("sync /data/a | torn_write"), 5U) << "and so is the main path";
    EXPECT_EQ(distinct(), journal_->records().size());
  }
}

TEST_F(Journals, APowerFailureOfAClusterBeginsItsBoot) {
  open("nodes: 3");
  int count = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const auto hand = journal_->deal(seed);
    for (const ExperimentRecord& r : hand.records) {
      if (r.trigger != "all servers" || r.fault != "crash") continue;
      EXPECT_EQ(&r, hand.records.data());
      ++count;
    }
  }
  EXPECT_GE(count, 2);
}

TEST(ExpectedLength, AddsDelaysAndAuditsButNotFaultsThatOverlap) {
  for (const auto& [steps, length] :
       {std::pair{"{reset: n1}", 4_s},
        {"[{pause: n1, for: 8s..12s}, {at: 3s, sigterm: n2, for: 1s}]", 14_s},
        {"[{crash: n1, for: 1s}, audit, {at: 15s, reset: it}]", 24_s}})
    EXPECT_EQ(servers::expected_length(servers::ExperimentStep::parse(steps)), length) << steps;
}

TEST_F(Journals, CanDealEachRowOnceAndThenEnd) {
  open("nodes: 3");
  journal_->deal_each_row_once();
  while (journal_->can_deal()) ASSERT_NE(play(1), "");
  EXPECT_EQ(dealt_.size(), journal_->records().size());
  EXPECT_EQ(distinct(), dealt_.size());

  open("nodes: 3");
  journal_->deal_each_row_once();
  for (std::uint64_t seed = 1; journal_->can_deal(); ++seed) {
    ASSERT_LT(seed, 10'000U) << "it ends even if no run completes an experiment";
    for (const ExperimentRecord& untried : journal_->deal(seed).records) journal_->learn(untried);
  }
}

TEST_F(Journals, StayWithinThePromiseAndSayWhatThatLeavesOut) {
  EXPECT_THAT(entries("nodes: 3\npromise: { faults: minority }", 40),
              AllOf(HasSubstr("crash: it"), Not(HasSubstr("crash: all")),
                    Not(HasSubstr("torn_write: all")), Not(HasSubstr("sigkill: ["))));
  for (std::uint64_t seed = 41; seed <= 48; ++seed)
    EXPECT_FALSE(journal_->deal(seed).experiments.empty()) << "no seed has a random schedule";
  EXPECT_THAT(journal_->omissions(), HasSubstr("promise.faults"));
  EXPECT_THAT(entries("nodes: 3\npromise: { repair: mend }", 4),
              HasSubstr("at: 1s, action: mend, on: all"));
  EXPECT_THAT(entries("nodes: 1\nswarm: [{ chance: 100%, without: [crash] }]", 40),
              AllOf(HasSubstr("torn_write: it"), Not(HasSubstr("crash"))));
  EXPECT_THAT(journal_->omissions(), HasSubstr("crash (excluded"));
  const std::string services =
      "groups: [{ name: proxy, command: a }, { name: api, count: 2, command: b }]\n";
  EXPECT_THAT(
      entries(services + "promise: { faults: deployments }", 4),
      AllOf(HasSubstr("rolling_restart: api"), Not(HasSubstr("proxy")), Not(HasSubstr("crash"))));
  EXPECT_THAT(entries(services, 4),
              AllOf(HasSubstr("sigkill: proxy"), HasSubstr("sigterm: proxy, for: 2s..6s")));
  EXPECT_THAT(entries("groups: [{ name: api, image: shop }]", 12),
              HasSubstr("rolling_restart: api"));
}

TEST_F(Journals, AStockDatabaseIsTheSubjectOnlyIfItIsAlone) {
  const std::string database = "groups: [{ name: db, image: 'postgres:16' }";
  EXPECT_THAT(entries(database + "]", 20), HasSubstr("torn_write: it"));
  EXPECT_THAT(entries(database + ", { name: api, image: shop }]", 20),
              AllOf(HasSubstr("reset: it"), Not(HasSubstr("torn_write: it"))));
}

TEST_F(Journals, ShardsDivideTheRows) {
  std::set<std::string> all;
  std::size_t sum = 0;
  stride_ = 4;
  for (std::uint64_t index = 1; index <= stride_; ++index) {
    seed_ = index;
    open("nodes: 1", {index, stride_});
    play(40);
    sum += distinct();
    all.insert(dealt_.begin(), dealt_.end());
  }
  EXPECT_EQ(all.size(), journal_->records().size());
  EXPECT_EQ(sum, all.size());
}

TEST_F(Journals, ARowThatDidNotStrikeIsDealtAgain) {
  pilot_.points.clear();
  open("nodes: 1");
  const ExperimentRecord first = journal_->deal(1).records.at(0);
  journal_->learn({first.trigger, first.fault, Ending::kNotStruck, 0, 1});
  play(1);
  EXPECT_EQ(dealt_.count(first.trigger + " | " + first.fault), 1U);
}

TEST_F(Journals, APointWhoseRowsMissGetsRowsInAnotherContext) {
  open("nodes: 1");
  const std::string point =
      servers::Discovery{"rename /data/b", {1}, true, 1, 1, 1_s, 9_s}.encode();
  const auto adds_rows = [&](const char* fault) {
    const std::size_t before = journal_->records().size();
    journal_->learn({"all servers", fault, Ending::kPassed, 1, 0, "", {point}});
    return journal_->records().size() > before;
  };
  EXPECT_TRUE(adds_rows("torn_write"));
  EXPECT_FALSE(adds_rows("crash"));
  const ExperimentRecord row = journal_->records().back();
  journal_->learn({row.trigger, row.fault, Ending::kNotStruck, 0, 2});
  EXPECT_FALSE(adds_rows("torn_write"));
  EXPECT_TRUE(adds_rows("crash"));
}

TEST_F(Journals, AStoredRowOfARandomScheduleIsSkipped) {
  open("nodes: 1");
  const std::size_t rows = journal_->records().size();
  ExperimentRecord stored = {"random schedule", "[{ pause: n1, for: 1s }]", Ending::kFailed, 1};
  stored.discoveries = {servers::Discovery{"mkdir /data/b", {1}, false, 1, 1, 1_s, 9_s}.encode()};
  journal_->inherit({&stored, 1});
  EXPECT_EQ(journal_->records().size(), rows);
  EXPECT_NE(play(1), "");
}

TEST_F(Journals, LogLinesGetRowsOnlyAsFastAsTheseAreTried) {
  open("nodes: 1");
  const auto rows_for = [&](const std::string& verb) {
    ExperimentRecord record = {"the server", "sigkill", Ending::kPassed, 1};
    for (int i = 0; i < 200; ++i) {
      const std::string name = fmt::format("{}{:c}{:c}", verb, 'a' + i / 20, 'a' + i % 20);
      record.discoveries.push_back(servers::Discovery{name, {1}, false, 1, 1, 1_s, 9_s}.encode());
    }
    const std::size_t before = journal_->records().size();
    journal_->learn(record);
    return journal_->records().size() - before;
  };
  EXPECT_EQ(rows_for("log "), 64U);
  EXPECT_EQ(rows_for("log "), 0U);
  play(12);
  EXPECT_GT(rows_for("log "), 0U);
  EXPECT_EQ(rows_for("assert "), 600U) << "other points have no such limit";
}

TEST_F(Journals, EachChangeOfTheMembersIsUndoneOnce) {
  const Scenario scenario = read("nodes: 3\nspares: 1").scenario.value();
  const auto undone = [&](const std::string& steps) {
    const servers::Experiment e = {
        .trigger = "", .fault = "", .steps = servers::ExperimentStep::parse(steps)};
    const auto all = servers::with_initial_members({scenario, pilot_}, e).steps;
    return servers::ExperimentStep::text_of(std::span(all).subspan(e.steps.size()));
  };
  EXPECT_EQ(undone("[{ add_member: n4 }, { remove_member: leader }]"),
            "[audit, { add_member: [n1, n2, n3] }, audit, { remove_member: [n4] }]");
  EXPECT_EQ(undone("[{ remove_member: random }, { add_member: it }]"), "[]");
  EXPECT_EQ(undone("[{ remove_member: leader }, audit, { add_member: [n1, n2, n3] }]"), "[]");
}

TEST_F(Journals, OnlyLaterBootsHaveManyClients) {
  const Scenario scenario = read("nodes: 3").scenario.value();
  std::uint64_t busy = 1;
  while (!servers::draws_many_clients(scenario, busy)) ++busy;
  open("nodes: 3");
  for (int boot = 0; boot < 2; ++boot)
    EXPECT_FALSE(servers::draws_many_clients(scenario, journal_->deal(busy).like));
  EXPECT_EQ(journal_->deal(busy).like, busy);
}

TEST_F(Journals, ALaterSweepBeginsWithFailuresAndNewPointsAndKeepsTheDiscoveries) {
  open("nodes: 1");
  play(3);
  const std::string repair =
      servers::Discovery{"rename /data/b", {1}, true, 1, 1, 1_s, 9_s}.encode();
  journal_->learn({"all servers", "torn_write", Ending::kPassed, 1, 0, "", {repair}});
  journal_->learn({"log x", "sigkill", Ending::kFailed, 1});
  const std::string stored = encode_experiments(journal_->records());

  pilot_.points.push_back({servers::Pilot::Context::kLoad, "", "log new", {1}, 2, 1_s, 500_ms});
  open("nodes: 1");
  journal_->inherit(decode_experiments(stored));
  play(1);
  EXPECT_THAT(dealt_, ::testing::IsSupersetOf({"log x | sigkill", "log new | sigkill"}));
  play(30);
  EXPECT_GE(dealt_.count("after torn_write (all servers): rename /data/b | sigkill"), 1U);
}

TEST_F(Journals, AFailureAtADiscoveredFirstUseInAnOlderJournalComesFirst) {
  open("nodes: 1");
  const std::string point = servers::Discovery{"mkdir /data/b", {1}, false, 0, 1, {}, 1_s}.encode();
  const ExperimentRecord old[] = {{"all servers", "crash", Ending::kPassed, 1, 0, "", {point}},
                                  {"first use: mkdir /data/b", "crash", Ending::kFailed, 1}};
  journal_->inherit(old);
  EXPECT_EQ(std::ranges::count(journal_->records(), Ending::kFailed, &ExperimentRecord::outcome),
            1);
  play(1);
  EXPECT_EQ(dealt_.count("after more load: mkdir /data/b | crash"), 1U);
}

TEST_F(Journals, EachTryChoosesItsConditions) {
  pilot_.points = {
      {servers::Pilot::Context::kAction, "backup", "write /data/a", {1}, 41, 1_s, 1_s}};
  EXPECT_THAT(entries("nodes: 1", 30),
              AllOf(HasSubstr("occurrence: 1,"), HasSubstr("occurrence: 41,"),
                    HasSubstr("occurrence: 1..41,"), HasSubstr("pause: clients"),
                    HasSubstr("sigterm: random"), HasSubstr("at: 15s"), Not(HasSubstr("every"))));
}

TEST_F(Journals, ThePromiseCountsTheServersThatFailTogether) {
  const auto allows = [](const std::string& promise, const char* steps) {
    const Scenario s = read("nodes: 3\npromise: { " + promise + " }").scenario.value();
    return servers::why_beyond_promise(s, servers::ExperimentStep::parse(steps)).empty();
  };
  for (const char* steps : {"[{crash: n1}, {pause: n1}]", "[{crash: random}, {stop: it}]",
                            "[{crash: n1}, audit, {crash: n2}]", "[{pause: clients}, {stop: n2}]",
                            R"([{crash: n2}, {after: reaches "x" on server 2, crash: it}])"})
    EXPECT_TRUE(allows("faults: minority", steps)) << steps;
  for (const char* steps : {"{crash: all}", "{stop: [n1, n2]}", "[{crash: n1}, {isolate: leader}]",
                            "[{crash: random}, {crash: random}]",
                            R"([{crash: n2}, {after: reaches "x", crash: it}])"}) {
    EXPECT_FALSE(allows("faults: minority", steps)) << steps;
    EXPECT_FALSE(allows("repair: mend", steps)) << steps;
    EXPECT_TRUE(allows("faults: all", steps)) << steps;
  }
  EXPECT_TRUE(allows("repair: mend", "[{crash: all}, {action: mend}]"));
  EXPECT_FALSE(allows("repair: mend", "[{crash: all}, {action: mend}, {crash: n1}]"));
}

TEST_F(Journals, AnInterruptedActionRunsAgainBeforeTheSecondRestart) {
  EXPECT_THAT(entries("nodes: 1", 40), HasSubstr("action: backup, on: it"));
}

TEST(VariableWords, DifferBetweenTwoRecordingsAndHideNoOtherName) {
  const auto parts = servers::variable_parts(
      {"write /data/log", "write /data/tmpqwertz", "sync /data/a/.tmp-ab_*/x", "sync /data/b/late"},
      {"write /data/log", "write /data/tmpasdfgh", "sync /data/a/.tmp-couvoyxn/x"});
  EXPECT_THAT(parts, ::testing::UnorderedElementsAre("/tmp**", "/.tmp-**"));
  EXPECT_EQ(servers::generalized("unlink /data/c/.tmp-*/y @ f", parts),
            "unlink /data/c/.tmp-**/y @ f");
}

TEST(VariableWords, ARandomNameMayContainHyphens) {
  const auto parts = servers::variable_parts(
      {"sync /data/log", "sync /data/up/*", "sync /data/up/*-Kq-*", "sync /data/up/xY-*"},
      {"sync /data/log", "sync /data/up/*", "sync /data/up/-*-Zb", "sync /data/up/Tr-*-*"});
  for (const char* name : {"*", "*-Kq-*", "-ab-", "w-*-*-v"})
    EXPECT_EQ(servers::generalized(fmt::format("sync /data/up/{}", name), parts),
              "sync /data/up/**");
  EXPECT_TRUE(matches_point("^sync /**-old.**$", "sync /a-b-old.c-d"));
  EXPECT_FALSE(matches_point("^sync /**-old$", "sync /old"));
  EXPECT_FALSE(matches_point("^sync /**-old$", "sync /-old"));
}

TEST(VariableWords, TheExtensionTellsARandomNameFromAFixedOne) {
  const auto parts = servers::variable_parts({"sync /data/log", "sync /data/-mxojw.tmp"},
                                             {"sync /data/log", "sync /data/qr-vu.tmp"});
  EXPECT_EQ(servers::generalized("sync /data/_ab-.tmp", parts), "sync /data/**.tmp");
  EXPECT_EQ(servers::generalized("sync /data/log", parts), "sync /data/log");
}

TEST(VariableWords, LaterNamesShareAPatternUnlessTheyRecur) {
  servers::LaterFileNames names;
  names.add_fixed("write /data/log");
  for (const auto& [file, wanted] : {std::pair{"tmpqwertz", "tmpqwertz"},
                                     {"tmpasdfgh", "tmp**"},
                                     {"*_fzm", "*_fzm"},
                                     {"*_pyfbl", "***"},
                                     {"-q-*-Zb", "**"},
                                     {"*-*-", "**"},
                                     {"manifest", "**"},
                                     {"log", "log"}}) {
    const std::string point = fmt::format("sync /data/{} @ f", file);
    EXPECT_EQ(names.name_for(point, 1), fmt::format("sync /data/{} @ f", wanted));
    EXPECT_TRUE(matches_point(fmt::format("^sync /data/{}$", wanted), point)) << point;
  }
  EXPECT_FALSE(matches_point("/data/***", "sync /data/log"));
  EXPECT_EQ(names.name_for("sync /data/manifest", 2), "sync /data/manifest");
}

TEST_F(Journals, OnlyASweepThatRepeatsItsRowsHasBriefAudits) {
  open("nodes: 1");
  EXPECT_THAT(journal_->deal(1).experiments.at(0), HasSubstr("audits: brief"));
  journal_->deal_each_row_once();
  EXPECT_THAT(journal_->deal(2).experiments.at(0), Not(HasSubstr("brief")));
}

TEST_F(Journals, ADamagedRecordIsSkippedOrStaysValid) {
  const ExperimentRecord record = {
      "the server", "sigterm", Ending::kPassed, 1, 0, "", {"1 0 1 2 5000 7000 0 write /data/c"}};
  const std::string text = encode_experiments({&record, 1});
  EXPECT_THAT(decode_experiments(text), ::testing::ElementsAre(record));
  open("nodes: 1");
  for (std::size_t i = 0; i < text.size(); ++i) {
    for (const char* other : {"", "\t", "\n", "-", "99999999999"}) {
      const auto records = decode_experiments(std::string(text).replace(i, 1, other));
      EXPECT_EQ(decode_experiments(encode_experiments(records)), records);
      journal_->inherit(records);
    }
  }
  EXPECT_EQ(journal_->deal(1).experiments.size(), 8U);
}

}  // namespace
}  // namespace seedbed::testing
