// Long histories with timeouts need work and memory in proportion to their length, and the
// algorithms that achieve this agree with exhaustive ones.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <bitset>
#include <deque>
#include <map>

#include "sim/base/rng.h"
#include "sim/check/history/check_report.h"
#include "sim/check/history/recorded.h"
#include "sim/check/linearizability/linearize.h"
#include "sim/check/transactions/causality.h"
#include "sim/check/transactions/order_solver.h"

namespace seedbed::long_histories {
namespace {

using txn::Arc;
using txn::Id;

Id below(Rng& rng, std::size_t n) { return static_cast<Id>(rng.below(n)); }

bool has_cycle(std::span<const Arc> arcs, std::size_t nodes) {
  return txn::topological_order(arcs, std::vector<std::uint64_t>(nodes)).size() < nodes;
}

constexpr Id kNodes = 90;

/// Each node reads a recent write or writes. `past` becomes the strict causal past of each node.
txn::Causality random_causality(Rng& rng, std::vector<std::bitset<kNodes>>& past) {
  txn::Causality c;
  c.lane_count = 1 + below(rng, 30);
  c.keys = 1 + below(rng, 2);
  std::vector<Id> last(c.lane_count, txn::kNone);
  std::vector<std::vector<Id>> writers(c.keys, {txn::kNone});
  const Id staleness = 1 + below(rng, 6);
  past.assign(kNodes, {});
  for (Id v = 0; v < kNodes; ++v) {
    const auto follow = [&](Id u) {
      if (u == txn::kNone) return;
      c.arcs.push_back({u, v});
      (past[v] |= past[u]).set(u);
    };
    c.lanes.push_back(below(rng, c.lane_count));
    c.ranks.push_back(below(rng, kNodes));
    follow(std::exchange(last[c.lanes[v]], v));
    const Id key = below(rng, c.keys);
    std::vector<Id>& all = writers[key];
    if (below(rng, 2) == 0) {
      c.writes.push_back({v, key});
      all.push_back(v);
    } else {
      const Id age =
          below(rng, 4) == 0 ? below(rng, std::min<std::size_t>(staleness, all.size())) : 0;
      c.reads.push_back({v, key, all[all.size() - 1 - age]});
      follow(c.reads.back().from);
    }
  }
  return c;
}

TEST(LongHistories, CausalWindowsAgreeWithTheTransitiveClosure) {
  Rng rng(1);
  std::map<std::pair<bool, bool>, int> seen;
  for (int i = 0; i < 2000; ++i) {
    std::vector<std::bitset<kNodes>> past;
    const txn::Causality c = random_causality(rng, past);
    const auto conflict = [&](Id writer, Id from) {
      return Arc{writer, from == txn::kNone ? writer : from};
    };
    bool is_overwritten = false;
    std::vector<Arc> all = c.arcs, some = c.arcs;
    for (const auto& r : c.reads) {
      for (const auto& w : c.writes) {
        if (w.key != r.key || w.node == r.from || !past[r.node][w.node]) continue;
        is_overwritten |= r.from == txn::kNone || past[w.node][r.from];
        all.push_back(conflict(w.node, r.from));
      }
    }
    ASSERT_EQ(!txn::overwritten_reads(c, {}).value().empty(), is_overwritten) << i;
    for (const txn::Visible& v : txn::write_conflicts(c, {}, 0, {}).value()) {
      ASSERT_TRUE(past[c.reads[v.read].node][v.writer]) << i;
      some.push_back(conflict(v.writer, c.reads[v.read].from));
    }
    ASSERT_EQ(has_cycle(some, kNodes), has_cycle(all, kNodes)) << i;
    ++seen[{is_overwritten, has_cycle(all, kNodes)}];
  }
  EXPECT_EQ(seen.size(), 3U);
}

// Hundreds of independent choices lie between those that matter, so every backjump is cut short.
TEST(LongHistories, ShortBackjumpsAgreeWithAllAssignments) {
  constexpr Id kCore = 6, kChoices = 9, kPadding = 270;
  Rng rng(2);
  int passes = 0;
  for (int i = 0; i < 200; ++i) {
    txn::OrderSolver solver(kCore + 2, {});
    std::vector<Arc> arcs;  // Each choice has two for each side.
    for (Id c = 0; c < kChoices; ++c) {
      solver.add_choice();
      for (const bool side : {true, true, false, false}) {
        const Id from = below(rng, kCore);
        arcs.push_back({from, (from + 1 + below(rng, kCore - 1)) % kCore});
        solver.add_edge(side, from, arcs.back().to);
      }
      for (Id p = 0; p < kPadding; ++p) {
        solver.add_choice();
        solver.add_edge(true, kCore, kCore + 1);
        solver.add_edge(false, kCore + 1, kCore);
      }
    }
    bool exists = false;
    for (Id sides = 0; sides < 1U << kChoices && !exists; ++sides) {
      std::vector<Arc> chosen;
      for (Id c = 0; c < kChoices; ++c) {
        chosen.append_range(std::span(arcs).subspan(4 * c + 2 * (sides >> c & 1), 2));
      }
      exists = !has_cycle(chosen, kCore);
    }
    ASSERT_EQ(solver.solve({}), exists ? Verdict::kPass : Verdict::kFail) << i;
    passes += exists ? 1 : 0;
  }
  EXPECT_GT(passes, 20);
  EXPECT_LT(passes, 180);
}

/// Writes the history of a correct store with eight clients. One change in 25 times out, and its
/// client continues as a new process. If `is_stale`, one late read is too old. With a `lag`, reads
/// miss up to that many of the latest writes, but each process sees an ever longer prefix of them.
class Store {
 public:
  Store(std::string_view model, bool is_stale, Id lag = 0)
      : model_(model), is_stale_(is_stale), lag_(lag) {}

  std::string history(std::size_t size) {
    std::vector<Client> clients(8);
    for (Id p = 0; p < clients.size(); ++p) clients[p].process = p;
    for (std::size_t done = 0; done < size;) {
      Client& c = clients[below(rng_, clients.size())];
      if (c.phase == 0) invoke(c, size);
      if (c.phase == 1) apply(c, done > size * 9 / 10 && c.operations > 20);
      if (c.phase == 2) complete(c), ++done;
      c.phase = (c.phase + 1) % 3;
    }
    return text_;
  }

 private:
  struct Client {
    Id process = 0, phase = 0, operations = 0, key = 0;
    std::size_t seen = 0;  // A length of `log_`.
    bool is_read = false, is_lost = false;
    std::string value;
  };

  void invoke(Client& c, std::size_t size) {
    c.is_read = model_ == "set" ? below(rng_, size) < 100 : below(rng_, 2) == 0;
    c.is_lost = !c.is_read && below(rng_, 25) == 0;
    c.key = model_ == "set" || model_ == "counter" || model_ == "register" ? 0 : below(rng_, 4);
    ++written_;
    const Id fresh = model_ == "counter" ? 1 : model_ == "register" ? written_ % 5 : written_;
    c.value = c.is_read ? "nil" : std::to_string(fresh);
    emit(c, "invoke");
  }
  void apply(Client& c, bool is_late) {
    std::vector<std::string>& values = values_[c.key];
    if (!c.is_read) {
      if (!c.is_lost || below(rng_, 2) == 0) values.push_back(c.value), log_.push_back(c.key);
      c.seen = log_.size();
      return;
    }
    c.seen = log_.size() - below(rng_, std::min<std::size_t>(lag_, log_.size() - c.seen) + 1);
    std::size_t end = values.size();
    for (const Id key : std::span(log_).subspan(c.seen)) end -= key == c.key ? 1 : 0;
    if (is_late && std::exchange(is_stale_, false)) end -= 100;
    c.value = end == 0 ? "nil" : values[end - 1];
    if (model_ == "counter") c.value = std::to_string(end);
    if (model_ != "set") return;
    c.value = "[";
    for (std::size_t i = 0; i < end; ++i) c.value += values[i] + " ";
    c.value += "]";
  }
  void complete(Client& c) {
    emit(c, c.is_lost ? "info" : "ok");
    c.operations = c.is_lost ? 0 : c.operations + 1;
    if (c.is_lost) c.process += 8;
  }
  void emit(const Client& c, std::string_view type) {
    const char* const write = model_ == "set" || model_ == "counter" ? "add" : "write";
    std::string call = fmt::format(":{} :value {}", c.is_read ? "read" : write, c.value);
    if (model_ == "kv") call += fmt::format(" :key {}", c.key);
    if (model_.ends_with("-register")) {
      call = fmt::format(":txn :value [[:{} {} {}]]", c.is_read ? "r" : "w", c.key, c.value);
    }
    text_ += fmt::format("{{:process {} :type :{} :f {}}}\n", c.process, type, call);
  }

  std::string_view model_;
  bool is_stale_;
  Id lag_;
  std::vector<Id> log_;  // The key of each write.
  Rng rng_{3};
  Id written_ = 0;
  std::map<Id, std::vector<std::string>> values_;
  std::string text_;
};

constexpr std::size_t kLength = 10'000;

CheckReport judged(std::string_view model, const std::string& level, bool is_stale,
                   SearchBudget budget, std::size_t length = kLength) {
  const std::string text = Store(model, is_stale).history(length);
  CheckOptions options;
  options.level = level;
  options.budget = std::move(budget);
  return judge_history(*find_history_check(model), {text, "jepsen-edn", ""}, options);
}

/// Allows work and memory per operation that no quadratic algorithm can keep to.
SearchBudget linear(std::uint64_t steps, std::size_t bytes) {
  return {steps * kLength, bytes * kLength, {}};
}

TEST(LongHistories, AStaleReadIsFoundAndShrunkDespiteTimeouts) {
  for (const char* level : {"weak-causal", "causal-convergence", "causal", "sequential"}) {
    const CheckReport report = judged("kv", level, true, linear(20, 100));
    EXPECT_EQ(report.verdict, Verdict::kFail) << level << ": " << report.message;
    EXPECT_LT(report.witness.size(), 12U) << level;
  }
}

TEST(LongHistories, ALinearizableHistoryIsAtomicWithoutASearchOfWindows) {
  EXPECT_EQ(judged("register", "2-atomic", false, linear(100, 1000)).verdict, Verdict::kPass);
}

TEST(LongHistories, SlightlyStaleReadsNeedOnlyALocalSearch) {
  const std::string text = Store("kv", false, 4).history(kLength);
  for (const char* level : {"sequential", "causal", "pram", "writes-follow-reads", "k-atomic"}) {
    CheckOptions options;
    options.level = level;
    options.budget = linear(4000, 4000);
    const CheckReport report =
        judge_history(*find_history_check("kv"), {text, "jepsen-edn", ""}, options);
    EXPECT_EQ(report.verdict, Verdict::kPass) << level << ": " << report.message;
    EXPECT_LT(report.steps, 200 * kLength) << level;
  }
}

TEST(LongHistories, CausalTransactionsNeedNoClockForEachSession) {
  for (const char* level : {"causal-cerone", "parallel-snapshot-isolation", "causal"}) {
    EXPECT_EQ(judged("rw-register", level, false, linear(1, 1000)).verdict, Verdict::kPass)
        << level;
  }
  EXPECT_EQ(judged("rw-register", "causal", true, linear(2000, 1000)).verdict, Verdict::kFail);
}

TEST(LongHistories, OnlyNearWritesOfAKeyAreSearched) {
  for (const char* level : {"serializable", "snapshot-isolation", "strict-serializable"}) {
    const CheckReport report = judged("rw-register", level, false, linear(4000, 4000));
    EXPECT_EQ(report.verdict, Verdict::kPass) << level << ": " << report.message;
  }
  EXPECT_EQ(judged("rw-register", "strict-serializable", true, linear(4000, 4000)).verdict,
            Verdict::kFail);
}

TEST(LongHistories, TimeoutsDoNotMultiplyTheSearchForALinearization) {
  for (const char* model : {"set", "counter"}) {
    for (const bool is_stale : {false, true}) {
      EXPECT_EQ(judged(model, "linearizable", is_stale, linear(100, 2000)).verdict,
                is_stale ? Verdict::kFail : Verdict::kPass)
          << model;
    }
  }
  EXPECT_EQ(judged("multi-register", "", false, linear(100, 2000)).verdict, Verdict::kPass);
  // A failed search visits every configuration of the concurrent writes.
  EXPECT_EQ(judged("multi-register", "", true, linear(200, 2000), 1200).verdict, Verdict::kFail);
}

TEST(LongHistories, TimeoutsDoNotMultiplyTheSearchOfAFailingLock) {
  const std::uint32_t owners = 500;
  std::deque<Act> acts;
  std::vector<Call<Act>> calls;
  const auto add = [&](Lock::Code code, std::uint32_t owner, bool returns) {
    const std::uint64_t at = 2 * calls.size() + 1;
    calls.push_back({&acts.emplace_back(Act{code, owner, Lock::kUnfenced}), at,
                     returns ? at + 1 : Call<Act>::kNever});
  };
  for (std::uint32_t owner = 0; owner < owners; ++owner) {
    add(Lock::kAcquire, owner, true);
    add(Lock::kRelease, owner, owner % 2 == 0);
    if (owner % 2 == 0) add(Lock::kAcquire, owner, false);
  }
  const auto verdict = [&] {
    const SearchBudget budget{.steps = 10 * calls.size()};
    Meter meter(budget);
    return linearize(Lock(), std::span<const Call<Act>>(calls), meter).verdict;
  };
  add(Lock::kAcquire, owners, true);
  EXPECT_EQ(verdict(), Verdict::kPass);
  add(Lock::kAcquire, owners + 1, true);
  EXPECT_EQ(verdict(), Verdict::kFail);
}

TEST(LongHistories, AFailureOutlastsABudgetThatEndsWhileItIsExplained) {
  for (const auto& [model, level] :
       {std::pair{"kv", "causal"}, {"kv", "linearizable"}, {"rw-register", "causal"}}) {
    bool has_failed = false;
    int late_polls = 0;
    SearchBudget budget;
    budget.failed = [&] { has_failed = true; };
    budget.expired = [&] { return has_failed && ++late_polls > 0; };
    EXPECT_EQ(judged(model, level, true, budget).verdict, Verdict::kFail) << level;
    EXPECT_THAT(late_polls, ::testing::AllOf(::testing::Gt(0), ::testing::Lt(5))) << level;
  }
}

TEST(JsonComments, AreSkipped) {
  const std::string invoke = R"({"process": 0, "type": "invoke", "f": "write", "value": 1})";
  const std::string ok = R"({"process": 0, /* ] */ "type": "ok", "f": "write", "value": 1})";
  for (const std::string comment : {"// a, b\n", "/* {:a\n*/", "# a\r\n", "#\n", ";; a\n"}) {
    for (const std::string& text : {comment + invoke + "\n" + comment + ok + comment,
                                    comment + "[ // a\n" + invoke + "," + ok + "]"}) {
      ASSERT_EQ(history::guess_format(text), "jepsen-json") << text;
      EXPECT_EQ(history::read_history(text, "jepsen-json").operations.size(), 1U) << text;
    }
  }
  EXPECT_EQ(history::guess_format("; {\"a\"\n{:process 0}"), "jepsen-edn");
}

}  // namespace
}  // namespace seedbed::long_histories
