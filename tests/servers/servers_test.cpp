// Real servers as nodes, with the small replicated store in testdata/.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include "sim/explore/swarm.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/trace/packet_capture.h"
#include "sim/trace/text_trace.h"
#include "tests/cli/command_line.h"
#include "tests/support/paths.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

std::string store_file(const std::string& name) {
  return testing::source_dir() + "/tests/servers/testdata/" + name;
}
std::string store_scenario() { return store_file("store.yaml"); }

class TcpStore : public ::testing::Test {
 protected:
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  static std::shared_ptr<Scenario> scenario(const std::vector<Setting>& settings) {
    const ReadResult read = read_scenario_file(store_scenario(), settings);
    for (const ScenarioError& error : read.errors) ADD_FAILURE() << error.text();
    return std::make_shared<Scenario>(read.scenario.value());
  }
  static std::string errors_of(const std::vector<Setting>& settings) {
    std::string text;
    for (const auto& error : read_scenario_file(store_scenario(), settings).errors) {
      text += error.text();
    }
    return text;
  }
  /// Runs the store with these settings, and keeps the trace and the packet capture.
  Result run(const std::vector<Setting>& settings) {
    trace_.clear();
    capture_.clear();
    Simulation simulation(scenario(settings));
    TextTrace trace(simulation.world().names(), [&](std::string_view s) { trace_ += s; });
    PacketCapture capture([&](std::string_view bytes) { capture_ += bytes; });
    simulation.observers().add(trace);
    simulation.observers().add(capture);
    simulation.to_end();
    return judge(simulation);
  }
  std::string refusal_of(const std::vector<Setting>& settings) {
    try {
      run(settings);
    } catch (const CannotRun& refused) {
      return refused.what();
    }
    return "it ran";
  }
  /// Returns a command that runs this shell script.
  std::string script(const std::string& text) {
    std::ofstream(folder_ / "script.sh") << text;
    return "sh " + folder_ / "script.sh";
  }
  static std::string violation_in(const Result& result) {
    const auto& first = result.first_violation;
    return first ? first->check + ": " + first->message : "";
  }
  static std::uint64_t metric(const Result& result, std::string_view name) {
    return std::ranges::find(result.metrics, name, [](auto& m) { return m.first; })->second;
  }

  testing::TemporaryFolder folder_;
  std::string trace_, capture_;
};

TEST_F(TcpStore, ReplayExactlyUnderFaults) {
  std::vector<Setting> settings = {
      {"network", "{ loss: 3%, duplicate: 5% }"},
      {"chaos",
       "[{ at: 1s, isolate: n2, for: 500ms }, { at: 1500ms, terminate: n1, for: 200ms },"
       " { at: 2s, crash: n1, for: 200ms }, { at: 3s, pause: n2, for: 300ms }]"}};
  const Result first = run(settings);
  EXPECT_EQ(first.verdict, Verdict::kPass) << violation_in(first);
  EXPECT_GT(first.ok, 10U);
  EXPECT_GT(metric(first, "retransmissions"), 0U);
  const std::string trace = trace_;
  EXPECT_EQ(run(settings).digest, first.digest);
  EXPECT_EQ(trace_, trace);
  EXPECT_THAT(trace, ContainsRegex("Segment [0-9]+ > 7000 #[0-9]+, [0-9]+ bytes \"write "));
}

TEST_F(TcpStore, APartitionMakesLocalReadsStale) {
  const Setting chaos = {"chaos", "[{ at: 1s, isolate: follower }]"};
  EXPECT_THAT(violation_in(run({chaos, {"with.env.READS", "local"}})), HasSubstr("linearizable"));
  EXPECT_EQ(run({chaos}).verdict, Verdict::kPass);
}

TEST_F(TcpStore, TerminateKeepsUnsyncedWritesAndClosesConnections) {
  const Result result =
      run({{"with.env.SYNC", "no"}, {"chaos", "[{ at: 2s, terminate: n1, for: 300ms }]"}});
  EXPECT_EQ(result.verdict, Verdict::kPass) << violation_in(result);
  EXPECT_THAT(trace_, AllOf(HasSubstr(", FIN"), HasSubstr("connect: ConnectionRefusedError"),
                            Not(HasSubstr("TimeoutError"))));
  EXPECT_EQ(metric(result, "server_exits"), 0U);
}

TEST_F(TcpStore, ACrashLosesUnsyncedWritesAndIsSilentUntilTheBoot) {
  const Result result =
      run({{"with.env.SYNC", "no"}, {"chaos", "[{ at: 2s, crash: n1, for: 300ms }]"}});
  EXPECT_THAT(violation_in(result), HasSubstr("linearizable"));
  EXPECT_THAT(trace_, AllOf(HasSubstr("request: ConnectionResetError"),
                            Not(HasSubstr("ConnectionRefusedError"))));
}

TEST_F(TcpStore, APowerFailureAfterTerminateStillLosesThePageCache) {
  const Result result = run(
      {{"with.env.SYNC", "no"},
       {"chaos", "[{ at: 2s, terminate: n1, for: 200ms }, { at: 2100ms, crash: n1, for: 1s }]"}});
  EXPECT_THAT(violation_in(result), HasSubstr("linearizable"));
  EXPECT_THAT(trace_, Not(ContainsRegex(" 2\\.[0-9]+s[^\n]*Said leading")));
}

TEST_F(TcpStore, SplitSegmentsCauseShortReads) {
  EXPECT_EQ(run({{"with.split", "100%"}, {"duration", "1s"}}).verdict, Verdict::kPass);
  EXPECT_THAT(trace_, HasSubstr("Said short read"));
  run({{"with.split", "0%"}, {"duration", "1s"}});
  EXPECT_THAT(trace_, Not(HasSubstr("short read")));
}

TEST_F(TcpStore, LogLinesAnnounceRoles) {
  const Result result = run({{"duration", "2s"},
                             {"chaos",
                              "[{ at: 1s, pause: primary, for: 1ms },"
                              " { at: 1500ms, pause: followers, for: 1ms }]"}});
  ASSERT_EQ(result.faults.size(), 2U);
  EXPECT_EQ(result.faults[0].on, std::vector{NodeId{1}});
  EXPECT_EQ(result.faults[1].on, std::vector{NodeId{2}}) << "it has heard a UDP heartbeat";
}

TEST_F(TcpStore, ServersThatCannotStartEndTheRun) {
  const Setting command = {"with.command", script("echo \"$NODE $ADDRESS $NODES\"; exit 3")};
  EXPECT_THAT(
      refusal_of({command, {"workload.clients", "1"}}),
      AllOf(HasSubstr("n1 cannot start"), HasSubstr("code 3"), HasSubstr("n1 127.0.1.1 n1 n2")));
}

TEST_F(TcpStore, ServersThatNeverRecoverDoNotPass) {
  const std::string store = "python3 -S " + store_file("store.py");
  const Result result = run({{"with.command", script("test -e log && exit 1; exec " + store)},
                             {"chaos", "[{ at: 2s, terminate: all, for: 100ms }]"}});
  EXPECT_GT(result.ok, 10U);
  EXPECT_THAT(violation_in(result), HasSubstr("running: the server on n1 is not running"));
}

TEST_F(TcpStore, AHistoryWithoutReadsDoesNotPass) {
  const Result result = run({{"with.command", "python3 -S services.py"},
                             {"with.client", "python3 -S services.py client"},
                             {"with.env.KIND", "set"},
                             {"nodes", "1"},
                             {"settle", "100ms"},  // It is too short to repeat a final read.
                             {"workload", "{ kind: set, clients: 1, operations: 1 }"}});
  EXPECT_EQ(result.ok, 1U);
  EXPECT_EQ(result.verdict, Verdict::kUnknown);
}

TEST_F(TcpStore, WithoutAWorkloadTheServersMustCommunicate) {
  const auto verdict_with = [&](const std::string& command) {
    std::ofstream(folder_ / "s.yaml")
        << "protocol: servers\nnodes: 2\nduration: 3s\nsettle: 1s\nwith: { command: " << command
        << " }\n";
    Simulation simulation(
        std::make_shared<Scenario>(read_scenario_file(folder_ / "s.yaml", {}).scenario.value()));
    simulation.to_end();
    return judge(simulation).verdict;
  };
  EXPECT_EQ(verdict_with("python3 -S " + store_file("store.py")), Verdict::kPass);
  EXPECT_EQ(verdict_with("sleep 100"), Verdict::kUnknown);
  EXPECT_EQ(verdict_with("sleep 1.2"), Verdict::kFail);
}

TEST_F(TcpStore, AdaptersServeEveryWorkloadAndRepeatFailedFinalReads) {
  const std::string program = "python3 -S services.py";
  for (const char* kind : {"echo", "unique-ids", "set", "counter", "broadcast", "txn", "log"}) {
    const Result result = run({{"with.command", program},
                               {"with.client", program + " client"},
                               {"with.env.KIND", kind},
                               {"nodes", "1"},
                               {"settle", "4s"},
                               {"workload", fmt::format("{{ kind: {}, clients: 1 }}", kind)}});
    EXPECT_EQ(result.verdict, Verdict::kPass) << kind << " " << violation_in(result);
    EXPECT_GT(result.ok, 20U) << kind;
  }
}

TEST_F(TcpStore, ACopyOfARunEndsAsTheOriginal) {
  Simulation original(scenario({{"chaos", "[{ at: 1s, terminate: n1, for: 200ms }]"}}));
  original.to(Time{} + 1'100_ms);
  Simulation copy = original;
  original.to_end();
  copy.to_end();
  EXPECT_EQ(copy.world().digest(), original.world().digest());
}

TEST_F(TcpStore, TerminateSparesThePageCacheOfMaelstromNodesToo) {
  const auto verdict_under = [](const std::string& fault) {
    const std::vector<Setting> settings = {
        {"duration", "3s"}, {"chaos", "[{ every: 300ms..600ms, " + fault + ": n1, for: 100ms }]"}};
    const std::string file = testing::source_dir() + "/scenarios/maelstrom/store-careless.yaml";
    Simulation simulation(
        std::make_shared<Scenario>(read_scenario_file(file, settings).scenario.value()));
    simulation.to_end();
    return judge(simulation).verdict;
  };
  EXPECT_EQ(verdict_under("crash"), Verdict::kFail);
  EXPECT_EQ(verdict_under("terminate"), Verdict::kPass);
}

TEST_F(TcpStore, AnAdapterThatHangsIsReplaced) {
  const Result result = run({{"with.client", script("exec sleep 1000")},
                             {"workload", "{ kind: kv, clients: 1, timeout: 1s }"}});
  EXPECT_GE(metric(result, "adapter_restarts"), 3U);
  EXPECT_EQ(result.verdict, Verdict::kFail);
}

TEST_F(TcpStore, AnAdapterThatMisbehavesIsNamed) {
  EXPECT_THAT(violation_in(run({{"with.client", script("read x; echo hello; sleep 9")}})),
              AllOf(HasSubstr("invalid response"), HasSubstr("hello")));
  EXPECT_THAT(refusal_of({{"with.client", script("echo no module >&2; exit 1")}}),
              AllOf(HasSubstr("the adapter of c1"), HasSubstr("no module")));
}

TEST_F(TcpStore, AMissingProgramIsNamedWithItsRemedy) {
  EXPECT_EQ(refusal_of({{"with.needs", "{ sh: unused, no-such-server: apt-get install it }"}}),
            "no-such-server is not installed; install it with: apt-get install it");
  EXPECT_THAT(refusal_of({{"with.command", "no-such-server"}}), HasSubstr("no-such-server"));
}

TEST_F(TcpStore, MistakesInScenariosAreExplained) {
  EXPECT_THAT(errors_of({{"chaos", "[{ at: 1s, crash: candidate }]"}}),
              HasSubstr("roles: { candidate: TEXT }"));
  EXPECT_THAT(errors_of({{"with.roles.king", "x"}}), HasSubstr("keys of `roles`"));
  EXPECT_THAT(errors_of({{"with.warmup", "4s"}}), HasSubstr("warm-up"));
  EXPECT_THAT(errors_of({{"chaos", "[{ at: 1s, betray: n1, how: silent }]"}}),
              HasSubstr("cannot be made Byzantine"));
  EXPECT_THAT(errors_of({{"chaos", "[{ at: 1s, lose_tail: n1, entries: 1 }]"}}),
              HasSubstr("not log entries"));
  EXPECT_THAT(errors_of({{"first_node", "n0"}}), HasSubstr("expected n1"));
  EXPECT_THAT(errors_of({{"with.env", "[A]"}}), HasSubstr("map"));
}

TEST_F(TcpStore, SwarmsRespectTheWarmUpAndTheScenariosRoles) {
  const auto base = scenario({});
  std::set<std::string_view> faults;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const auto drawn = scenario(swarm_settings(*base, seed));
    EXPECT_EQ(drawn->nodes, 2U);
    for (const ChaosEntry& entry : drawn->chaos) {
      if (entry.episode == 0) {  // The times of an episode count from its start.
        EXPECT_GE(entry.at.value_or(entry.from), Time{} + 500_ms) << entry.text;
      }
      faults.insert(name_of(entry.one_of[0]));
    }
  }
  EXPECT_THAT(faults, AllOf(Contains("terminate"), Contains("crash"), Contains("isolate")));
}

std::uint32_t number_at(std::string_view bytes, std::size_t offset, std::size_t size) {
  std::uint32_t number = 0;
  for (const char c : bytes.substr(offset, size))
    number = number << 8 | static_cast<std::uint8_t>(c);
  return number;
}

/// Reassembles each TCP stream from its sequence numbers, as Wireshark does.
TEST_F(TcpStore, ThePacketCaptureHasConsistentStreams) {
  run({{"network.loss", "10%"}, {"with.split", "50%"}});
  ASSERT_EQ(number_at(capture_, 0, 4), 0xa1b23c4d);
  struct Stream {
    std::uint32_t first = 0;
    std::string bytes;
  };
  std::map<std::string_view, Stream> streams;
  int datagrams = 0, repeated = 0;
  for (std::string_view rest = std::string_view(capture_).substr(24); !rest.empty();) {
    EXPECT_LE(number_at(rest, 0, 4), 6U) << "the time in seconds";
    const std::string_view packet = rest.substr(16, number_at(rest, 8, 4));
    rest.remove_prefix(16 + packet.size());
    ASSERT_EQ(number_at(packet, 2, 2), packet.size());
    datagrams += packet[9] == 17 && packet.substr(28) == "alive";
    if (packet[9] != 6) continue;
    Stream& stream = streams[packet.substr(12, 12)];  // The addresses and ports.
    if ((packet[33] & 2) != 0) stream.first = number_at(packet, 24, 4) + 1;
    const std::string_view data = packet.substr(20 + number_at(packet, 32, 1) / 16 * 4);
    if (data.empty()) continue;
    const std::uint32_t offset = number_at(packet, 24, 4) - stream.first;
    ASSERT_LE(offset, stream.bytes.size());
    if (offset == stream.bytes.size()) stream.bytes += data;
    else ++repeated;
    EXPECT_EQ(stream.bytes.substr(offset, data.size()), data);
  }
  EXPECT_GT(datagrams, 10);
  EXPECT_GT(repeated, 0);
  for (const auto& [ends, stream] : streams) {
    if (number_at(ends, 10, 2) != 7000) continue;
    EXPECT_THAT(stream.bytes, ::testing::MatchesRegex("((read|write|cas)( [0-9]+| None)+\n)*"));
  }
}

TEST_F(TcpStore, RunCopiesTheDataFoldersAtAChosenTime) {
  const auto log_size = [&](const std::string& at) {
    const testing::Outcome outcome = testing::seedbed(
        fmt::format("run {} --set with.env.SYNC=no --set 'chaos=[{{ at: 2s, crash: n1 }}]' "
                    "--data {} --data-at {}",
                    store_scenario(), folder_ / at, at));
    EXPECT_EQ(outcome.err, "");
    std::error_code missing;
    const auto size = std::filesystem::file_size(folder_ / (at + "/n1/log"), missing);
    return missing ? 0 : size;
  };
  EXPECT_GT(log_size("1900ms"), 0U);
  EXPECT_EQ(log_size("2100ms"), 0U) << "the power has failed";
  EXPECT_THAT(testing::seedbed("run " + store_scenario() + " --data " + folder_ / "1900ms").err,
              HasSubstr("expected a new or empty directory"));
}

}  // namespace
}  // namespace seedbed
