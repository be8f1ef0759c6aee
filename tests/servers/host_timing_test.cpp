// A run has one digest whenever the watchdog ticks, or says that its replay may differ.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "sim/run/run.h"
#include "tests/servers/fake_hosts.h"
#include "tests/support/programs.h"
#include "tests/support/scenarios.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;

class HostTiming : public ::testing::Test {
 protected:
  void SetUp() override {
    SEEDBED_NEEDS("cc");
    std::filesystem::copy(source_dir() + "/tests/servers/programs/host_timing", folder_ / "");
  }

  void build(const std::string& command) const {
    ASSERT_EQ(std::system(("cd '" + folder_ / "" + "' && " + command).c_str()), 0);
  }
  void work(const std::string& what, std::vector<Setting> settings = {}) {
    build("test -x work || cc -O2 -mno-red-zone -pthread -o work work.c");
    settings.push_back({"with.command", "./work " + what});
    scenario_ = open_scenario(folder_ / "work.yaml", settings);
  }
  void serve(const std::string& command) {
    const Setting setting = {"groups", "[{ name: web, command: " + command + " }]"};
    scenario_ = open_scenario(folder_ / "web.yaml", {&setting, 1});
  }

  template <class Host>
  Result run_on() {
    const auto host = std::make_shared<Host>();
    tracer::Watchdog::install(host);
    Simulation run(scenario_);
    run.to_end();
    if constexpr (requires { host->steps; }) steps_ = host->steps;
    return judge(run);
  }

  /// Returns the violations that all hosts agree on.
  std::string expect_one_run(Verdict verdict = Verdict::kPass) {
    const Result first = run_on<NoTicks>();
    EXPECT_EQ(first.verdict, verdict) << failures(first);
    for (const Result& other : {run_on<FrequentTicks>(), run_on<LateTicks>()}) {
      EXPECT_EQ(other.digest, first.digest);
      EXPECT_EQ(failures(other), failures(first));
      EXPECT_THAT(other.notes, Contains(kReplaysExactly));
    }
    return failures(first);
  }
  void expect_harmless_probes() {
    expect_one_run();
    EXPECT_GT(steps_, 0);
  }

  TemporaryFolder folder_;
  std::shared_ptr<Scenario> scenario_;
  int steps_ = 0;
};

TEST_F(HostTiming, AProbeChangesNoComputation) {
  for (const char* what : {"pop 5e7", "popf 2e7", "pushf 3e7", "count 3e7", "pause 1e7"}) {
    SCOPED_TRACE(what);
    work(what);
    expect_harmless_probes();
  }
}

TEST_F(HostTiming, AnIgnoredTrapStaysIgnored) {
  work("ignore 2e7");
  expect_one_run();
}

TEST_F(HostTiming, NoReadIsShortened) {
  work("zero 1e8");
  expect_one_run();
}

TEST_F(HostTiming, AMainThreadHasEndedBeforeAnotherRuns) {
  for (const char* what : {"leave 1", "leave 3"}) {
    work(what);
    expect_one_run();
  }
}

TEST_F(HostTiming, TheThreadsOfACrashedProcessEndAlike) {
  work("crash 1");
  EXPECT_THAT(expect_one_run(Verdict::kFail), HasSubstr("SIGABRT"));
}

TEST_F(HostTiming, MemoryThatWasFreedAgainCounts) {
  work("peak 5e7", {{"with.memory", "32"}});
  EXPECT_THAT(expect_one_run(Verdict::kFail), HasSubstr("more than 32 MiB of memory"));
  work("peak 5e7", {{"with.memory", "64"}});
  expect_one_run();
  work("peak 5e7", {{"with.memory", "50"}});
  EXPECT_THAT(run_on<NoTicks>().notes, Contains(HasSubstr("came close to `with.memory`")));
}

TEST_F(HostTiming, TooMuchOutputFailsWithoutATick) {
  work("print 7e7");
  EXPECT_THAT(expect_one_run(Verdict::kFail), HasSubstr("wrote more than 64 MiB"));
}

TEST_F(HostTiming, NoTickMakesRoomForAWriterThatDoesNotWait) {
  SEEDBED_NEEDS("python3");
  const auto output_on = [&](const std::shared_ptr<tracer::Watchdog>& host) {
    tracer::Watchdog::install(host);
    std::ifstream script(folder_ / "output.py");
    const auto program = tracer::traced_program(
        {.command = {"python3", "-Sc", {std::istreambuf_iterator<char>(script), {}}},
         .environment = tracer::environment(),
         .directory = "/"});
    program->start({});
    EXPECT_EQ(program->ended(), 0);
    return program->take_output().size();
  };
  const std::size_t size = output_on(std::make_shared<NoTicks>());
  EXPECT_EQ(output_on(std::make_shared<FrequentTicks>()), size);
  EXPECT_EQ(output_on(std::make_shared<LateTicks>()), size);
}

TEST_F(HostTiming, ASpinIsHeldAtOnePoint) {
  work("spin 1", {{"with.cpu_limit", "1h"}});
  const Result result = run_on<FrequentTicks>();
  EXPECT_EQ(result.verdict, Verdict::kPass) << failures(result);
  EXPECT_EQ(run_on<SlowHost>().digest, result.digest);
}

TEST_F(HostTiming, TheLimitOnCpuTimeDecidesNothing) {
  for (const char* what : {"pop 1e15", "pause 1e15"}) {
    work(what, {{"with.cpu_limit", "8s"}});
    const Result result = run_on<SlowHost>();
    EXPECT_EQ(result.verdict, Verdict::kUnknown);
    EXPECT_THAT(failures(result), HasSubstr("ran for 8 s without blocking"));
    EXPECT_THAT(result.notes, Contains(HasSubstr("replay may differ")));
  }
}

TEST_F(HostTiming, DoesNotReachNode) {
  SEEDBED_NEEDS("node");
  serve("node --no-opt server.js");
  expect_harmless_probes();
}

TEST_F(HostTiming, DoesNotReachPython) {
  SEEDBED_NEEDS("python3");
  serve("python3 -S server.py");
  expect_harmless_probes();
}

TEST_F(HostTiming, DoesNotReachGo) {
  SEEDBED_NEEDS("go");
  build("go build -o server server.go");
  serve("./server");
  expect_harmless_probes();
}

TEST_F(HostTiming, DoesNotReachJava) {
  SEEDBED_NEEDS("javac");
  build("javac Server.java");
  serve("java -cp /project Server");
  expect_harmless_probes();
}

}  // namespace
}  // namespace seedbed::testing
