// Experiments with an audit of their own, and the sweeps that search with them.
#include <nlohmann/json.hpp>

#include "tests/servers/application.h"
#include "tools/http/records.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class Experiments : public ApplicationTest {
 protected:
  static constexpr const char* kStore = "tests/findings/checkpoint/scenario.yaml";
  static constexpr const char* kKill = " --experiment '{ sigkill: api, for: 10ms }'";
  static constexpr const char* kPause = " --experiment '{ pause: api, for: 2s }'";

  /// After a pause, this service fails every request until it is restarted.
  void fragile_service(const std::string& workload) const {
    write("api.py", R"(import socket, time
server = socket.create_server(("", 80))
server.settimeout(0.2)
status, last = b"200", time.monotonic()
while True:
    if 0.7 < time.monotonic() - last < 600: status = b"500"
    last = time.monotonic()
    try:
        with server.accept()[0] as client:
            client.recv(999)
            client.sendall(b"HTTP/1.0 " + status + b" x\r\nContent-Length: 0\r\n\r\n")
    except OSError: pass
)");
    scenario(
        "groups: [{ name: api, command: python3 -SB api.py }]\npromise: { recovery: 3s }\n"
        "workload: " +
        workload);
  }
  static nlohmann::json sweep(const std::string& options) {
    const Outcome swept = seedbed(std::string("sweep --json --swarm ") + kStore + " " + options);
    EXPECT_NE(swept.out, "") << swept.err;
    return nlohmann::json::parse(swept.out);
  }
  static std::ptrdiff_t count(const nlohmann::json& swept, const std::string& outcome) {
    return std::ranges::count_if(swept["scenarios"][0]["search"]["rows"],
                                 [&](const auto& row) { return row["outcome"] == outcome; });
  }
};

TEST_F(Experiments, ALaterRestartHealsNothingWithHttpOrTestCommands) {
  SEEDBED_NEEDS("curl");
  command("parallel_driver_get", "curl -s api; true");
  command("eventually_get", "curl -fs api");
  for (const char* workload : {"{ kind: http, requests: 'GET http://api/' }",
                               "{ kind: commands, folder: tests, clients: 1 }"}) {
    fragile_service(workload);
    EXPECT_THAT(run(std::string(kKill) + kKill), Ends(0, "the audits up to episode 1 passed"));
    EXPECT_THAT(run(std::string(kKill) + kPause + kKill), Ends(1, "ended in episode 2"));
  }
}

TEST_F(Experiments, TheDriversResumeAfterAnAuditThatOutlastsSettle) {
  SEEDBED_NEEDS("curl");
  fragile_service("{ kind: commands, folder: tests, clients: 1 }");
  command("parallel_driver_get", "curl -s api; true");
  command("eventually_get", "sleep 6; curl -fs api");
  std::string options = "--set tie_break=random";
  for (int i = 0; i < 8; ++i) options += kKill;
  EXPECT_THAT(run(options), Ends(0, "the audits up to episode 7 passed"));
}

TEST_F(Experiments, ASweepReportsTheFailingOneAloneAndItsCommandNeedsNoJournal) {
  fragile_service("{ kind: http, requests: 'GET http://api/' }");
  const auto swept = nlohmann::json::parse(
      seedbed("sweep --swarm --seeds 1..9 --until-failure -j1 --json " + folder_ / "app.yaml").out);
  const std::string replay = swept["failures"].at(0)["command"];
  EXPECT_GT(count(swept, "passed"), 0);
  EXPECT_THAT(replay, HasSubstr("--experiment '[{ pause: api"));
  EXPECT_EQ(replay.find("--experiment"), replay.rfind("--experiment"));
  EXPECT_EQ(shell("XDG_CACHE_HOME=" + folder_ / "none" + " " + replay).code, 1);
}

TEST_F(Experiments, ASweepUntilAllAreTriedPassesOnlyWithItsWholeTable) {
  scenario(R"(groups: [{ name: api, count: 2, like: stub }]
workload: { kind: http, requests: 'GET http://api/' }
)");
  EXPECT_THAT(call("sweep", "--swarm --until-tried --seeds 1..1"), Ends(3, "no run has tried"));
  EXPECT_THAT(call("sweep", "--swarm --until-tried --set promise.faults=deployments"),
              Ends(0, "PASS"));
  EXPECT_THAT(call("sweep", "--until-tried"), Ends(2, "requires --swarm"));
}

TEST_F(Experiments, AnAuditThatDestroysItsSubjectGetsABootOfItsOwn) {
  SEEDBED_NEEDS("curl");
  fragile_service(
      "{ kind: commands, folder: tests, clients: 1 }\n"
      "swarm: [{ chance: 100%, without: [pause, drop] }]");
  command("parallel_driver_get", "curl -s api; true");
  command("eventually_once", "mkdir audited && curl -fs api");
  EXPECT_THAT(call("sweep", "--swarm --seeds 1..2 --summary " + folder_ / "summary.md"),
              AllOf(Ends(0, "experiments: 2 passed"), Ends(0, "left out: load after an audit"),
                    Ends(0, "the second audit did not pass because `eventually_once` failed")));
  EXPECT_THAT(slurp(folder_ / "summary.md"), HasSubstr("2 passed"));
  EXPECT_THAT(call("sweep", "--swarm --seeds 1..1 --set with.repeat_audit=always"),
              Ends(1, "eventually_once"));
}

TEST_F(Experiments, AFailureOfThePilotRunIsNotBlamedOnAHarmlessAudit) {
  SEEDBED_NEEDS("curl");
  // The file vanishes some time after a restart: before the pilot's first audit, or its second.
  command("parallel_driver_get", "curl -s api; true");
  command("eventually_get", "curl -fs api/file");
  scenario(R"(groups: [{ name: api, command: sh start.sh }]
workload: { kind: commands, folder: tests, clients: 1 }
)");
  for (const std::string seconds : {"1", "5"}) {
    write("start.sh", "touch file; mkdir booted || (sleep " + seconds +
                          "; rm file) & sleep 0.1; sync; exec python3 -SB -m http.server 80");
    EXPECT_THAT(call("sweep", "--swarm --seeds 1..1"), Ends(1, "eventually_get"));
  }
}

TEST_F(Experiments, AFailureThatOnlyThePilotRunHasSeenLeavesTheSweepUnknown) {
  SEEDBED_NEEDS("curl");
  command("parallel_driver_get", "curl -s api; true");
  command("eventually_get", "test -n \"$IN_SWARM\"");
  scenario(R"(groups: [{ name: api, like: stub }]
workload: { kind: commands, folder: tests, clients: 1 }
swarm: [{ chance: 100%, set: { with.env.IN_SWARM: x } }]
)");
  EXPECT_THAT(call("sweep", "--swarm --seeds 1..1"),
              Ends(3, "no run has reproduced the failure of `eventually_get`"));
}

TEST_F(Experiments, ARowThatMissesGetsTheSettingsThatLedToItsPoint) {
  write("api.py", R"(import os, socket, time
server = socket.create_server(("", 80))
status = b"500" if os.path.exists("dirty") else b"200"
while True:
    try:
        with server.accept()[0] as client:
            client.settimeout(0.2), client.recv(999)
            if "RARE" in os.environ: open("dirty", "w").close(), os.remove("dirty")
            client.sendall(b"HTTP/1.0 " + status + b" x\r\nContent-Length: 0\r\n\r\n")
    except OSError: pass
)");
  scenario(R"(groups: [{ name: api, command: python3 -SB api.py }]
workload: { kind: http, requests: "GET http://api/" }
promise: { faults: minority, recovery: 2s }
swarm:
  - { chance: 2%, set: { with.env.RARE: 1 } }    # Seed 2 has it.
  - { chance: 100%, without: [crash, torn_write, pause, drop, reset, sigterm, disk_error] }
)");
  const auto swept = nlohmann::json::parse(
      seedbed("sweep --swarm --seeds 2..30 -j1 --until-failure --json " + folder_ / "app.yaml")
          .out);
  const std::string replay = swept["failures"].at(0)["command"];
  EXPECT_THAT(replay, HasSubstr("[{ like: 2, "));
  EXPECT_EQ(shell(replay).code, 1);
  EXPECT_THAT(run("--experiment '{ like: x, crash: api }'"), Ends(2, "`like` must be a seed"));
}

TEST_F(Experiments, PacketLossDoesNotExtendThePromisedRecoveryTime) {
  const std::string store = shell("printf %s $PWD").out + "/tests/findings/checkpoint/server.py";
  for (const std::string seconds : {"19", "21.5"}) {
    write("start.sh", "mkdir /data/booted || sleep " + seconds + "; exec python3 -SB " + store);
    for (const char* earlier : {"", " --experiment '{ pause: n1, for: 10ms }'"}) {
      const Outcome ran =
          seedbed(std::string("run ") + kStore + " --set 'with.command=sh " + folder_ / "start.sh" +
                  "' --set promise.recovery=20s --set network.loss=1%" + earlier +
                  " --experiment '{ sigkill: n1, for: 10ms }'");
      EXPECT_EQ(ran.code, seconds == "19" ? 0 : 1) << ran.out;
    }
  }
}

TEST_F(Experiments, PacketLossExcusesNoApplication) {
  SEEDBED_NEEDS("curl");
  command("parallel_driver_get", "curl -sm 1 api; true");
  for (const std::string kind : {"http, requests: 'GET http://api/'", "commands, folder: tests"}) {
    scenario(R"(groups: [{ name: api, command: sh start.sh }]
network: { loss: 1% }
duration: 6s
promise: { recovery: 3s }
workload: { clients: 1, think: 300ms, kind: )" +
             kind + " }");
    for (const std::string seconds : {"1", "5.5"}) {
      write("start.sh",
            "mkdir booted || sleep " + seconds + "; exec python3 -SB -m http.server 80");
      for (const char* fault : {kKill, "--set 'chaos=[{ at: 5.5s, sigkill: api, for: 10ms }]'"})
        EXPECT_THAT(run(fault), Ends(seconds == "1" ? 0 : 1, "recovery")) << kind << fault;
    }
  }
  EXPECT_THAT(run("--set with.install=false"), Ends(0, "with.install: has no effect"));
}

TEST_F(Experiments, AServerThatHangsIsLateWhetherOrNotItsClientsWait) {
  SEEDBED_NEEDS("curl");
  write("api.py", R"(import os, socket, sys, time
server = socket.create_server(("", 80))
time.sleep(int(sys.argv[1])) if os.path.exists("booted") else os.mkdir("booted")
while True:
    with server.accept()[0] as client:
        client.recv(999)
        client.send(b"HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n")
)");
  write("hasty/parallel_driver_get", "#!/bin/sh\ncurl -sm 1 api; true\n");
  command("parallel_driver_get", "curl -s api; true");
  for (const std::string kind : {"http, requests: 'GET http://api/', timeout: 30s",
                                 "commands, folder: tests", "commands, folder: hasty"}) {
    for (const std::string seconds : {"2", "7"}) {
      scenario("groups: [{ name: api, command: python3 -SB api.py " + seconds + R"( }]
promise: { recovery: 3s }
workload: { clients: 1, think: 300ms, kind: )" +
               kind + " }");
      EXPECT_THAT(run(std::string("--set with.split=0%") + kKill),
                  Ends(seconds == "2" ? 0 : 1, "recovery"))
          << kind;
    }
  }
  EXPECT_THAT(run("--set duration=12s --set network.loss=0.01% --set with.split=0% "
                  "--set 'chaos=[{ at: 3s, sigkill: api, for: 10ms }]'"),
              Ends(0, "`promise.recovery` counts only from 12"));
}

TEST_F(Experiments, LatentDamageShowsInTheSecondAudit) {
  const std::string torn =
      std::string("run ") + kStore + R"( --set with.env.BUG=latent --experiment '[
      { after: reaches "after sync /data/log", pause: it, for: 1ms },
      { after: reaches "write /data/log", occurrence: 2, sigkill: it, for: 10ms })";
  EXPECT_EQ(seedbed(torn + "]'").code, 0);
  const Outcome twice = seedbed(torn + ", audit, { sigkill: it, for: 10ms }]' --verify");
  EXPECT_EQ(twice.code, 1) << twice.out << twice.err;
  EXPECT_THAT(twice.out, HasSubstr("lost"));
}

TEST_F(Experiments, PointsBeyondThePilotBecomeRowsAlsoAfterAnotherFault) {
  EXPECT_THAT(seedbed(std::string("experiments ") + kStore).out,
              AllOf(HasSubstr("sync /data/log"), Not(HasSubstr("snapshot"))));
  // With other rows before it, a crash happens to meet the snapshot before that has its own row.
  for (const auto& [bug, point] :
       {std::pair{"snapshot", "/data/snapshot"}, {"repair", "/data/log"}}) {
    const auto swept =
        sweep(std::string("--seeds 1..99 -j1 --until-failure --set promise.faults=minority "
                          "--set 'swarm=[{ chance: 100%, without: [switch_threads] }]' "
                          "--set with.env.BUG=") +
              bug);
    EXPECT_THAT(swept["failures"].at(0)["command"].get<std::string>(), HasSubstr(point));
  }
}

TEST_F(Experiments, ARandomScheduleAddsRowsThatALaterSweepCarriesOut) {
  write("api.py", R"(import socket, time
server = socket.create_server(("", 80))
server.settimeout(0.2)
while True:
    before = time.monotonic()
    try:
        with server.accept()[0] as client:
            client.settimeout(0.2), client.recv(999)
            client.sendall(b"HTTP/1.0 200 x\r\nContent-Length: 0\r\n\r\n")
    except OSError: pass
    if time.monotonic() - before > 1: open("/data/late", "w").close()
)");
  const std::string service = R"(groups: [{ name: api, command: python3 -SB api.py }]
duration: 10s
workload: { kind: http, requests: "GET http://api/" }
)";
  scenario(service + R"(swarm:
  - chance: 100%
    without: [crash, torn_write, sigkill, sigterm]
    chaos: [{ at: 3s, pause: api, for: 1234ms }]
)");
  const auto outcomes = [&](const std::string& options) {
    const Outcome swept = seedbed("sweep --swarm --json " + folder_ / "app.yaml " + options);
    const auto result = nlohmann::json::parse(swept.out);
    std::string all;
    for (const auto& row : result["scenarios"][0]["search"]["rows"]) {
      if (row["trigger"].get<std::string>().ends_with("(random schedule): truncate /data/late"))
        all += row["outcome"];
    }
    return all;
  };
  EXPECT_EQ(outcomes("--seeds 4..4 --out " + folder_ / "first.db"), "") << "all are excluded";
  scenario(service);
  EXPECT_THAT(outcomes("--seeds 1..6 --journal " + folder_ / "first.db"), HasSubstr("passed"));
}

TEST_F(Experiments, ALateRecoveryFailsEvenIfRequestsAreSparse) {
  SEEDBED_NEEDS("curl");
  const auto delayed = [](const std::string& server, int seconds) {
    return "mkdir /data/booted || sleep " + std::to_string(seconds) + "; exec " + server;
  };
  command("parallel_driver_get", "curl -s api; true");
  scenario(R"(groups: [{ name: api, command: sh start.sh, healthcheck: curl -s localhost }]
promise: { recovery: 5s }
workload: { kind: commands, folder: tests, clients: 1, think: 60s }
)");
  write("start.sh", delayed("python3 -SB -m http.server 80", 9));
  EXPECT_THAT(run(kKill), Ends(1, "still failed its health check"));

  const std::string store =
      "python3 -SB " + shell("printf %s $PWD").out + "/tests/findings/checkpoint/server.py";
  for (const int seconds : {4, 9}) {
    write("start.sh", delayed(store, seconds));
    const Outcome ran =
        seedbed(std::string("run ") + kStore + " --set 'with.command=sh " + folder_ / "start.sh" +
                "' --set promise.recovery=5s --set workload.think=3s --set workload.clients=1 "
                "--experiment '{ sigkill: n1, for: 10ms }'");
    EXPECT_EQ(ran.code, seconds > 5 ? 1 : 0) << ran.out;
  }
}

TEST_F(Experiments, ResultsDoNotDependOnJobsAndALaterSweepGoesOn) {
  const std::string first = folder_ / "first.db";
  const auto alone = sweep("--seeds 1..6 --jobs 1 --out " + first);
  EXPECT_EQ(alone["verdict"], "pass");
  EXPECT_EQ(sweep("--seeds 1..6 --jobs 6")["scenarios"], alone["scenarios"]);
  const auto listed = nlohmann::json::parse(seedbed("experiments --json " + first).out);
  EXPECT_EQ(listed["scenarios"][0]["search"], alone["scenarios"][0]["search"]);

  const auto later = sweep("--seeds 1..1 --set with.env.OTHER=1 --journal " + first);
  EXPECT_GE(later["scenarios"][0]["search"]["tried_earlier"], count(alone, "passed") - 2);
  EXPECT_GT(count(sweep("--seeds 1..7 --resume --out " + first), "passed"), count(alone, "passed"));
}

TEST_F(Experiments, AnAuditLastsUntilTheQueueIsEmpty) {
  write("server.py", R"(import socket, time
stream, items = socket.create_server(("", 7000)).accept()[0].makefile("rw"), []
for line in stream:
    items += line.split()
    time.sleep(0.1)
    print("" if line.strip() or not items else items.pop(0), file=stream, flush=True)
)");
  write("adapter.py", R"(import socket, seedbed_adapter
class Client:
    def __init__(self, node): self.stream = socket.create_connection((node, 7000)).makefile("rw")
    def call(self, word):
        print(word, file=self.stream, flush=True)
        return self.stream.readline().strip()
    def enqueue(self, item): self.call(item)
    def dequeue(self): return int(item) if (item := self.call("")) else None
seedbed_adapter.serve(Client)
)");
  scenario(R"(nodes: 1
with: { command: python3 -SB server.py, client: python3 -SB adapter.py, warmup: 1s,
        audits_episodes: true, ends_early: true }
settle: 2s
workload: { kind: queue, clients: 1, dequeues: 0% }
chaos: [{ episode: 1, at: 8s, pause: n1, for: 9ms }, { episode: 2, at: 1s, pause: n1, for: 9ms }]
)");
  EXPECT_THAT(run(), Ends(0, "the audits up to episode 1 passed"));
}

TEST_F(Experiments, AClusterThatAwaitsAnOperatorHasABlindAudit) {
  write("start.sh", "mkdir booted && sync && exec python3 -SB " + shell("printf %s $PWD").out +
                        "/tests/findings/checkpoint/server.py\nsleep 999");
  const Outcome ran = seedbed(std::string("run ") + kStore +
                              " --set nodes=2 --set 'with.command=sh " + folder_ / "start.sh" +
                              "' --set workload.reads=0% --set promise.recovery=3s --json "
                              "--set 'chaos=[{ at: 3s, crash: all, for: 1s }]'");
  EXPECT_THAT(ran.out, AllOf(HasSubstr("the audit was blind"), HasSubstr("promise.repair")))
      << ran.err;
}

TEST_F(Experiments, ThePointOfARequestFollowsItsBody) {
  write("api.py", R"(import socket
server = socket.create_server(("", 80))
while True:
    with server.accept()[0].makefile() as request: print(request.read().split("\n")[-1], flush=True)
)");
  write("caller.py", R"(import socket, time
time.sleep(4)
api = socket.create_connection(("api", 80))
for part in b"POST /pay HTTP/1.1\r\nContent-Length: 9\r\n\r\n", b"the whole", b" and more":
    api.sendall(part)
    time.sleep(0.1)
)");
  scenario(R"(duration: 6s
settle: 1s
groups: [{ name: api, command: python3 -SB api.py }, { name: web, command: python3 -SB caller.py }]
chaos: [{ after: reaches "request POST /pay", sigkill: it, for: 2s }]
)");
  const Outcome ran = run();
  EXPECT_THAT(log("api"), HasSubstr("the whole\n")) << ran.out;
}

TEST_F(Experiments, ATornAppendSpoilsNoEarlierRecordOfAStub) {
  const std::string path = folder_ / "calls";
  const http::Journal journal(path.c_str());
  ASSERT_TRUE(journal.append("first"));
  std::ofstream(path, std::ios::app) << std::string(9, '\0');
  ASSERT_TRUE(journal.append("third"));
  EXPECT_EQ(journal.records(), "first\nthird\n");
}

TEST_F(Experiments, ASlowDiskDelaysARecoveryOnlyByASecond) {
  write("db.py", R"(import os, time
file = open("file", "wb", 0)
for step in "recovered", "worked":
    start = time.monotonic()
    for _ in range(40): file.write(b"x"), os.fsync(file)
    print(step, "in", round(time.monotonic() - start), flush=True)
    open("/tmp/ready", "w").close()
    time.sleep(2)
time.sleep(999)
)");
  scenario(R"(groups: [{ name: db, command: python3 -SB db.py, healthcheck: test -e /tmp/ready }]
with: { audits_episodes: true, instant_warmup_syncs: true, instant_recovery_syncs: true }
disk: { sync: 100ms }
chaos: [{ episode: 1, at: 9s, crash: db, for: 9ms }, { episode: 1, at: 9s, pause: db, for: 9ms }]
)");
  const Outcome ran = run();
  EXPECT_GT(time_of("db", "recovered in 1"), 9) << ran.out << log("db");
  EXPECT_GT(time_of("db", "worked in 4", true), 12) << log("db");
}

TEST_F(Experiments, OnlyADiskThatTheSwarmHasChosenIsHastened) {
  int hastened = 0;
  for (int seed = 1; seed <= 6; ++seed) {
    const std::string line = std::string("run -v ") + kStore +
                             " --experiment '{ pause: n1, for: 1ms }' --seed " +
                             std::to_string(seed);
    hastened += seedbed(line).out.find("instant_recovery_syncs") != std::string::npos;
    EXPECT_THAT(seedbed(line + " --set disk.sync=5ms").out,
                Not(HasSubstr("instant_recovery_syncs")));
  }
  EXPECT_GT(hastened, 0);
}

TEST_F(Experiments, TheWaitBeforeAnAuditDoesNotDoubleTheRecoveryTime) {
  write("start.sh", "mkdir booted || sleep $DELAY\nexec python3 -SB " +
                        shell("printf %s $PWD").out + "/tests/findings/checkpoint/server.py");
  for (const auto& [delay, code] : {std::pair{"17", 0}, {"27", 1}}) {
    const Outcome ran =
        seedbed(std::string("run ") + kStore + " --set 'with.command=sh " + folder_ / "start.sh" +
                "' --experiment '{ sigkill: n1, for: 1s }' --set promise.recovery=20s --set "
                "network.loss=1% --set with.env.DELAY=" +
                delay);
    EXPECT_EQ(ran.code, code) << ran.out << ran.err;
  }
}

TEST_F(Experiments, MistakesInTheOptionAreRefused) {
  const std::string store = std::string("run ") + kStore + " --experiment ";
  for (const auto& [line, error] : std::vector<std::pair<std::string, std::string>>{
           {store + "crash", "expected a list of faults"},
           {store + "'[{ crash: n7 }]'", "n7"},
           {store + "'[{ crash: n1 }]' --set chaos=[]", "cannot be combined"},
           {"run scenarios/raft/swarm.yaml --experiment '{ crash: n1 }'", "protocol: servers"}}) {
    const Outcome refused = seedbed(line);
    EXPECT_EQ(refused.code, 2) << line;
    EXPECT_THAT(refused.err, HasSubstr(error));
  }
}

}  // namespace
}  // namespace seedbed::testing
