// Which reads are final, and what a read of a counter may return while the counter changes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/base/rng.h"
#include "tests/check/domain_support.h"

namespace seedbed {
namespace {

struct SettlingCase {
  std::string_view model;
  std::string_view level;
  testing_domain::Ops early;  // a change, and a read that misses it: seconds 0 to 7
  std::string_view right;     // a last read, at second 8
  std::string_view wrong;
};

std::vector<SettlingCase> settling_cases() {
  return {{"counter",
           "settled",
           {"0 add - 2", "0 add - 3", "0 read - 5", "1 read - 2"},
           "1 read - 5",
           "1 read - 2"},
          {"set-full",
           "settled",
           {"0 add - 2", "0 add - 3", "0 read - [2 3]", "1 read - [2]"},
           "1 read - [2 3]",
           "1 read - [2]"},
          {"convergence",
           "",
           {"0 add - 2", "0 add - 3", "0 read - [2 3]", "1 read - [2]"},
           "1 read - [2 3]",
           "1 read - [2]"},
          {"broadcast",
           "delivery",
           {"0 broadcast - 2", "0 broadcast - 3", "0 read - [2 3]", "2 read - [2]"},
           "1 read - [2 3]",
           "1 read - [2]"}};
}

/// The verdict if the history says, with `mark` in the map of line `line`, when it had settled.
Verdict verdict_with_mark(const SettlingCase& c, const testing_domain::Ops& last, std::size_t line,
                          std::string_view mark) {
  testing_domain::Ops operations = c.early;
  operations.insert(operations.end(), last.begin(), last.end());
  std::string text = testing_domain::history(operations);
  std::size_t at = 0;
  for (; line > 0; --line) at = text.find('\n', at) + 1;
  text.insert(at + 1, mark);
  return find_history_check(c.model)
      ->judge({text, "jepsen-edn", ""}, {.level = std::string(c.level)})
      .verdict;
}

TEST(FinalReads, BeginAtTheSettlingTimeOfARun) {
  constexpr std::string_view kAtEight = ":seedbed {:settled 8000000000} ";
  for (const SettlingCase& c : settling_cases()) {
    SCOPED_TRACE(c.model);
    const std::string other = "0" + std::string(c.right.substr(1));
    EXPECT_EQ(verdict_with_mark(c, {c.right, other}, 0, kAtEight), Verdict::kPass);
    EXPECT_EQ(verdict_with_mark(c, {c.wrong, other}, 0, kAtEight), Verdict::kFail);
    EXPECT_EQ(verdict_with_mark(c, {}, 0, kAtEight), Verdict::kUnknown);
    EXPECT_EQ(verdict_with_mark(c, {c.right, other}, 0, ""), Verdict::kFail) << "without a time";
  }
}

TEST(FinalReads, BeginWhereMaelstromMarksThem) {
  for (const SettlingCase& c : settling_cases()) {
    SCOPED_TRACE(c.model);
    const std::string other = "0" + std::string(c.right.substr(1));
    EXPECT_EQ(verdict_with_mark(c, {c.right, other}, 8, ":final? true "), Verdict::kPass);
    EXPECT_EQ(verdict_with_mark(c, {c.wrong, other}, 8, ":final? true "), Verdict::kFail);
  }
}

TEST(CounterBounds, SpanAllValuesDuringARead) {
  const auto read_of = [](int seen) {
    const std::string end = fmt::format("ok: 0 read - {}", seen);
    return testing_domain::judge("counter", {"1 add - 5", "invoke: 0 read - nil", "1 add - -2",
                                             "1 add - 4", "1 add - -1", end});
  };
  for (const int seen : {3, 5, 6, 7}) EXPECT_EQ(read_of(seen).verdict, Verdict::kPass) << seen;
  EXPECT_EQ(read_of(2).message, "lost-increment: a read returned 2, expected a value from 3 to 7");
  EXPECT_EQ(read_of(8).message,
            "unexpected-increment: a read returned 8, expected a value from 3 to 7");
}

TEST(CounterBounds, AFinalReadHasAllOrNothingOfAnUnknownAdd) {
  const auto verdict_of = [](int seen) {
    const std::string read = fmt::format("0 read - {}", seen);
    return testing_domain::judge(
               "counter", {"0 add - 2", "invoke: 1 add - 4", "info: 1 add - 4", read}, "settled")
        .verdict;
  };
  for (const int seen : {2, 6}) EXPECT_EQ(verdict_of(seen), Verdict::kPass) << seen;
  for (const int seen : {1, 3, 5, 7}) EXPECT_EQ(verdict_of(seen), Verdict::kFail) << seen;
}

/// Three processes add to an atomic counter and read it; an operation takes three steps.
std::vector<std::string> atomic_counter_history(Rng& rng) {
  struct Client {
    int step = 0;
    bool reads = false;
    std::int64_t value = 0;
  };
  std::array<Client, 3> clients;
  std::int64_t counter = 0;
  std::vector<std::string> lines;
  for (int i = 0; i < 60; ++i) {
    const std::uint64_t p = rng.below(clients.size());
    Client& c = clients[p];
    if (c.step == 0) c = {0, rng.below(2) == 0, static_cast<std::int64_t>(rng.below(11)) - 5};
    if (c.step == 1 && c.reads) c.value = counter;
    if (c.step == 1 && !c.reads) counter += c.value;
    if (c.step != 1) {
      lines.push_back(fmt::format("{}: {} {} - {}", c.step == 0 ? "invoke" : "ok", p,
                                  c.reads ? "read" : "add",
                                  c.reads && c.step == 0 ? "nil" : std::to_string(c.value)));
    }
    c.step = (c.step + 1) % 3;
  }
  return lines;
}

TEST(CounterBounds, HoldInEveryLinearizableHistory) {
  Rng rng(1);
  for (int i = 0; i < 200; ++i) {
    const std::vector<std::string> lines = atomic_counter_history(rng);
    const CheckReport report = testing_domain::judge("counter", {lines.begin(), lines.end()});
    ASSERT_EQ(report.verdict, Verdict::kPass) << i << ": " << report.message;
  }
}

TEST(TablesCheck, FindsARowThatNoClientWrote) {
  const auto verdict_of = [](const testing_domain::Ops& operations) {
    return testing_domain::judge("tables", operations).verdict;
  };
  EXPECT_EQ(verdict_of({"0 put - [:users 1 7]", "0 get - [[:users 1 7]]"}), Verdict::kPass);
  EXPECT_EQ(verdict_of({"0 put - [:users 1 7]", "0 get - [[:users 1 8]]"}), Verdict::kFail);
  EXPECT_EQ(verdict_of({"0 get - [[:users 1 7]]", "0 put - [:users 1 7]"}), Verdict::kFail);
  EXPECT_EQ(verdict_of({"0 put - [:users 1 7]", "0 get - []"}), Verdict::kUnknown);
}

}  // namespace
}  // namespace seedbed
