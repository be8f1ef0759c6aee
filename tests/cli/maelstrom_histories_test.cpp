// `seedbed check` on histories as Maelstrom stores them, and the explanations that it gives.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>

#include "sim/base/sanitizers.h"
#include "tests/cli/command_line.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;

struct StoredOp {
  int process = 0;
  std::string function;
  std::string request;
  std::string result = {};  // If it is empty, the request is repeated.
  std::string type = "ok";
  bool is_final = false;
};
using StoredOps = std::vector<StoredOp>;

/// Returns history.edn, or history.txt, which has neither times nor marks.
std::string stored_history(const StoredOps& operations, bool as_edn) {
  std::string text = as_edn ? "{:type :info, :process :nemesis, :f :stop-partition, :value nil}\n"
                            : ":nemesis\t:info\t:stop-partition\tnil\n";
  int index = 0;
  const auto add = [&](const StoredOp& op, const std::string& type, const std::string& value) {
    const bool timed_out = type == "fail" || type == "info";
    ++index;
    text += as_edn
                ? fmt::format(
                      "{{:index {0}, :time {0}000, :type :{1}, :process {2}, :f :{3}, "
                      ":value {4}{5}{6}}}\n",
                      index, type, op.process, op.function, value,
                      op.is_final ? ", :final? true" : "", timed_out ? ", :error :net-timeout" : "")
                : fmt::format("{}\t:{}\t:{}\t{}{}\n", op.process, type, op.function, value,
                              timed_out ? "\t:net-timeout" : "");
  };
  for (const StoredOp& op : operations) {
    add(op, "invoke", op.request);
    add(op, op.type, op.result.empty() ? op.request : op.result);
  }
  return text;
}

Outcome check_stored(const StoredOps& operations, const std::string& options, bool as_edn = true) {
  const TemporaryFolder folder;
  std::ofstream(folder / "history") << stored_history(operations, as_edn);
  return seedbed("check " + folder / "history " + options);
}

void expect_stored(const StoredOps& operations, const std::string& options, int code,
                   const std::string& part = "") {
  for (const bool as_edn : {true, false}) {
    const Outcome o = check_stored(operations, options, as_edn);
    SCOPED_TRACE(options + '\n' + stored_history(operations, as_edn) + o.out + o.err);
    EXPECT_EQ(o.code, code);
    EXPECT_THAT(o.out + o.err, HasSubstr(part));
  }
}

StoredOps followed_by(StoredOps operations, const StoredOps& more) {
  operations.insert(operations.end(), more.begin(), more.end());
  return operations;
}

StoredOp final_read_of(int process, const std::string& value) {
  return {process, "read", "nil", value, "ok", true};
}

TEST(MaelstromHistories, EchoIsTheWholeResponse) {
  const StoredOps good = {{0, "echo", R"("a")", R"({:type "echo_ok", :echo "a", :in_reply_to 1})"}};
  expect_stored(good, "--model echo", 0);
  expect_stored(good, "", 0, "echo");
  expect_stored(followed_by(good, {{0, "echo", R"("b")", R"({:echo "a"})"}}), "--model echo", 1,
                R"(the request was "b", but the response was "a")");
  expect_stored({{0, "echo", R"("b")", R"({:type "echo_ok"})"}}, "--model echo", 1, "nil");
  expect_stored(followed_by(good, {{0, "echo", R"("b")", "", "info"}}), "--model echo", 1,
                "no-answer");
}

TEST(MaelstromHistories, LinKvHasIndependentKeys) {
  const StoredOps good = {{0, "read", "[7 nil]", "", "fail"},
                          {0, "write", "[7 1]"},
                          {1, "cas", "[7 [1 2]]"},
                          {1, "write", "[8 4]"},
                          {1, "cas", "[8 [4 0]]", "", "info"},
                          {0, "read", "[7 nil]", "[7 2]"}};
  const StoredOps stale = followed_by(good, {{0, "read", "[7 nil]", "[7 1]"}});
  for (const char* options : {"", "--model lin-kv", "--model kv", "--model cas-register",
                              "--model cas-register --independent"}) {
    expect_stored(good, options, 0);
    expect_stored(stale, options, 1, "key 7");
  }
  expect_stored(good, "--model kv --level sequential", 2, "add --independent");
  expect_stored({{0, "write", "[7 1]", "", "fail"}, {0, "read", "[7 nil]"}}, "--model lin-kv", 3,
                "no :write succeeded");
}

TEST(MaelstromHistories, ARegisterOfPairsIsNotSplitIntoKeys) {
  expect_stored({{0, "write", "[7 1]"}, {0, "write", "[8 1]"}, {0, "read", "nil", "[7 1]"}},
                "--model register", 1);
}

TEST(MaelstromHistories, CountersAreCheckedByTheirFinalReads) {
  const StoredOps before = {{0, "add", "2"},
                            {1, "add", "4", "", "info"},
                            {3, "read", "nil", "0"},
                            {0, "read", "nil", "1"},
                            final_read_of(0, "2")};
  for (const char* model : {"--model g-counter", "--model pn-counter"}) {
    expect_stored(followed_by(before, {final_read_of(3, "6")}), model, 0);
    expect_stored(followed_by(before, {final_read_of(3, "0")}), model, 1, "lost-increment");
    expect_stored(followed_by(before, {final_read_of(3, "3")}), model, 1, "impossible-sum");
  }
}

TEST(MaelstromHistories, SetsAndBroadcastsLoseNothing) {
  for (const auto& [model, add] : {std::pair{"g-set", "add"}, {"broadcast", "broadcast"}}) {
    // Process 1 is replaced by process 3 after its timeout.
    const StoredOps before = {
        {0, add, "0"}, {1, add, "1"}, {1, add, "2", "", "info"}, {0, "read", "nil", "[0 2]"}};
    const auto ending_with = [&](const std::string& values) {
      return followed_by(before, {final_read_of(0, values), final_read_of(3, values)});
    };
    const std::string option = std::string("--model ") + model;
    expect_stored(ending_with("[0 1 2]"), option, 0);
    expect_stored(ending_with("[0 2]"), option, 1);
    expect_stored(ending_with("[0 1]"), option, 1);
  }
}

TEST(MaelstromHistories, KafkaMustPollEveryAcknowledgedMessage) {
  const StoredOps good = {{0, "send", R"([[:send "9" 1]])", R"([[:send "9" [0 1]]])"},
                          {1, "crash", "nil", "", "info"},
                          {3, "assign", R"(["9"])"},
                          {3, "poll", "[[:poll]]", R"([[:poll {"9" [[0 1]]}]])"}};
  expect_stored(good, "--model kafka", 0);
  expect_stored(followed_by(good, {{0, "send", R"([[:send "9" 2]])", R"([[:send "9" [1 2]]])"}}),
                "--model kafka", 1, "unseen");
}

TEST(MaelstromHistories, TransactionsUseEllesModels) {
  for (const auto& [model, write] :
       {std::pair{"--model txn-list-append", "append"}, {"--model txn-rw-register", "w"}}) {
    const StoredOps stale = {{0, "txn", fmt::format("[[:{} 5 1]]", write)},
                             {0, "txn", "[[:r 5 nil]]"}};
    expect_stored(stale, model, 1);
    expect_stored(stale, model + std::string(" --level snapshot-isolation"), 0);
  }
  expect_stored({{0, "txn", "[[:r 5 nil]]", "[[:r 5 0]]"}}, "--model txn-rw-register", 0);
  expect_stored({{0, "generate", "nil", "4"}, {1, "generate", "nil", "4"}}, "", 1, "twice");
}

TEST(CheckExplains, AnEmptyReadAfterAVisibleWrite) {
  const StoredOps lists = {{0, "txn", "[[:append :x 1]]"},
                           {1, "txn", "[[:r :x nil]]", "[[:r :x [1]]]"},
                           {1, "txn", "[[:append :y 1]]"},
                           {1, "txn", "[[:r :x nil]]", "[[:r :x []]]"}};
  const Outcome o = check_stored(lists, "--model list-append --level causal --json");
  const auto json = nlohmann::json::parse(o.out);
  EXPECT_EQ(json["message"],
            "causality-violation: T4 read key x as empty, although the append of T1 was visible "
            "to it: T1 -wr(x)-> T2 -session-> T4 -rw(x)-> T1");
  EXPECT_EQ(json["witness"].size(), 3U);
  expect_stored({{0, "txn", "[[:w 1 1] [:w 2 1]]"},
                 {1, "txn", "[[:r 1 nil] [:r 2 nil]]", "[[:r 1 1] [:r 2 nil]]"}},
                "--model rw-register --level read-atomic", 1, "T1 -wr(1)-> T2 -rw(2)-> T1");
}

TEST(CheckExplains, ReadsThatGotNoResponse) {
  const StoredOp lost_read = {0, "read", "nil", "", "fail"};
  for (const auto& [model, add] : {std::pair{"counter --level settled", "add"},
                                   {"g-counter", "add"},
                                   {"convergence", "add"},
                                   {"broadcast", "broadcast"}}) {
    const std::string option = std::string("--model ") + model;
    const StoredOps before = {{0, add, "1"}, {0, "read", "nil", add[0] == 'a' ? "1" : "[1]"}};
    expect_stored(followed_by(before, {{0, add, "2"}, lost_read}), option, 3,
                  "the read after the last change timed out or failed");
    expect_stored(followed_by(before, {lost_read, lost_read, {0, add, "2"}}), option, 3,
                  "the last 2 reads timed out or failed");
  }
  expect_stored({{0, "add", "1"}, lost_read, lost_read}, "--model set", 3,
                "the 2 reads timed out or failed");
  expect_stored({{0, "read", "nil", "0"}, {0, "add", "1"}}, "--model counter --level settled", 3,
                "no read began after the last change");
}

TEST(IndependentKeys, AreRecognizedOrSuggestedForEveryModel) {
  const StoredOps adds = {{0, "add", "[0 5]"}};
  const StoredOps good = followed_by(adds, {{1, "read", "[0 nil]", "[0 5]"}});
  expect_stored(good, "", 2, "--model: a value is required");
  expect_stored(good, "--model counter", 0, "keys are checked separately");
  expect_stored(followed_by(adds, {{1, "read", "[0 nil]", "[0 7]"}}), "--model counter", 1,
                "key 0");
  expect_stored(followed_by(adds, {{1, "read", "[0 nil]", "[0 [5]]"}}), "--model set", 0);
  expect_stored(adds, "--model counter", 2, "add --independent");
}

TEST(LargeHistories, ThatExhaustTheMemoryAreUndecided) {
  if (detail::has_address_sanitizer()) GTEST_SKIP() << "the sanitizer takes all addresses";
  const TemporaryFolder folder;
  const std::string writes = "yes '0 :invoke :write 1\n0 :ok :write 1'";
  const std::string check = "(ulimit -v 150000; '" + binary() + "' check --model register ";
  shell(writes + " | head -n 3000000 >" + folder / "history");
  for (const std::string& command : {check + folder / "history)", writes + " | " + check + "-)"}) {
    const Outcome o = shell(command);
    EXPECT_EQ(o.code, 3) << command;
    EXPECT_THAT(o.out + o.err, HasSubstr("out of memory"));
  }
}

}  // namespace
}  // namespace seedbed::testing
