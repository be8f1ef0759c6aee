// try_seeds and try_mutant with worker processes and HTML reports.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <memory>
#include <span>
#include <string>

#include "sim/public/protocol.h"
#include "sim/public/tries.h"
#include "tests/support/temporary_folder.h"

namespace seedbed {
namespace {

/// Keeps the store in memory only. If `Aborts` is set, a request after a restart ends the process.
template <bool Aborts>
class VolatileServer : public Process<VolatileServer<Aborts>, kv::Request> {
 public:
  void start(Context&, const Recovered& disk) {
    restarted_ = disk.log<kv::Request>().last_index() > 0;
  }
  void on(Context& ctx, const Envelope& from, const kv::Request& request) {
    if (Aborts && restarted_) std::raise(SIGABRT);
    ctx.append(request);
    if (const auto reply = store_.apply(request)) ctx.reply(from, *reply);
  }

  static std::unique_ptr<ProcessBase> make(std::span<const Value> /*parameters*/) {
    return std::make_unique<VolatileServer>();
  }

 private:
  kv::Store store_;
  bool restarted_ = false;
};

constexpr MutantInfo kVolatileMutants[] = {
    {"forgets", "loses its store", "linearizable", &VolatileServer<false>::make, "Request"},
    {"aborts", "ends the process", "linearizable", &VolatileServer<true>::make, "Request"}};

constinit const Protocol kVolatileStore = {.name = "volatile_store",
                                           .title = "Volatile store",
                                           .paper = "none",
                                           .about = "One server keeps the store in memory.",
                                           .workload = "kv",
                                           .mutants = kVolatileMutants,
                                           .make = &VolatileServer<false>::make};

class TriesInWorkers : public ::testing::Test {
 protected:
  void SetUp() override {
    if (find_protocol(kVolatileStore.name) == nullptr) add_protocol(kVolatileStore);
    std::ofstream(file_) << "name: volatile\nprotocol: volatile_store\nnodes: 1\nduration: 2s\n"
                            "workload: { kind: kv, clients: 1, rate: 20/s, keys: 1 }\n"
                            "chaos: [{ at: 1s, crash: n1, for: 100ms }]\n";
  }

  testing::TemporaryFolder folder_;
  std::string file_ = folder_ / "volatile.yaml";
  std::string report_ = folder_ / "report.html";
  std::chrono::milliseconds budget_ = std::chrono::days(1);  // It never expires.
};

TEST_F(TriesInWorkers, RunsEverySeedAndWritesNoReportIfAllPass) {
  const Tried tried = try_seeds(file_, {.seeds = {1, 9},
                                        .pinned = {77},
                                        .budget = budget_,
                                        .settings = {{"chaos", "[]"}},
                                        .jobs = 3,
                                        .report = report_});
  EXPECT_TRUE(tried.as_wanted);
  EXPECT_EQ(tried.text, "10 seeds");
  EXPECT_FALSE(std::filesystem::exists(report_));
}

TEST_F(TriesInWorkers, FindsTheSameSeedAsTheCallingProcess) {
  const Tried here = try_mutant(file_, "forgets", {.budget = budget_});
  const Tried parallel =
      try_mutant(file_, "forgets", {.budget = budget_, .jobs = 4, .report = report_});
  EXPECT_TRUE(here.as_wanted && parallel.as_wanted) << parallel.text;
  EXPECT_EQ(parallel.seed, here.seed);
  EXPECT_GT(std::filesystem::file_size(report_), 10'000U);
}

TEST_F(TriesInWorkers, ShrinksAndReportsACrash) {
  const Tried tried = try_seeds(
      file_, {.budget = budget_, .settings = {{"mutant", "aborts"}}, .jobs = 2, .report = report_});
  EXPECT_FALSE(tried.as_wanted);
  EXPECT_THAT(tried.text, ::testing::StartsWith("seed 1 of volatile: crash: "));
  EXPECT_THAT(tried.text, ::testing::HasSubstr("in the shrunk scenario: crash: "));
  EXPECT_THAT(tried.text, ::testing::EndsWith("report: " + report_ + "\n"));
}

TEST_F(TriesInWorkers, ACrashDoesNotKillAMutant) {
  const Tried tried = try_mutant(file_, "aborts", {.budget = budget_, .jobs = 1});
  EXPECT_FALSE(tried.as_wanted);
  EXPECT_THAT(tried.text, ::testing::HasSubstr("SIGABRT"));
}

TEST_F(TriesInWorkers, AnUnwritableReportDoesNotHideTheFailure) {
  const Tried tried = try_seeds(file_, {.budget = budget_, .report = folder_ / "absent/a.html"});
  EXPECT_THAT(tried.text, ::testing::HasSubstr("in the shrunk scenario: linearizable"));
  EXPECT_THAT(tried.text, ::testing::HasSubstr("cannot be written"));
}

TEST_F(TriesInWorkers, AReportReplacesOnlyAnEarlierReport) {
  const std::string notes = folder_ / "notes.html";
  std::ofstream(notes) << "notes";
  for (const std::string& path : {notes, file_}) {
    const auto size = std::filesystem::file_size(path);
    const Tried tried = try_mutant(file_, "forgets", {.budget = budget_, .report = path});
    EXPECT_THAT(tried.text, ::testing::HasSubstr("report: not written: "));
    EXPECT_EQ(std::filesystem::file_size(path), size);
  }
  try_mutant(file_, "forgets", {.budget = budget_, .report = report_});
  EXPECT_THAT(try_mutant(file_, "forgets", {.budget = budget_, .report = report_}).text,
              ::testing::EndsWith("report: " + report_ + "\n"));
}

}  // namespace
}  // namespace seedbed
