// The run that happened is the run that was written.
#include "tests/servers/app_images.h"

namespace seedbed::testing {
namespace {

class AsWritten : public ApplicationTest {
 protected:
  void stub(const std::string& keys, const std::string& service = "") const {
    scenario("groups: [{ name: api, like: stub, " + service +
             " }]\nduration: 4s\n"
             "workload: { kind: http, requests: 'POST api/{id}', within: 3s }\n" +
             keys);
  }
};

TEST_F(AsWritten, AConditionDoesNotCountDuringTheFirstRequest) {
  write("api.py", R"py(
import os, socket
count = int(open("count").read()) if os.path.exists("count") else 0
listener = socket.create_server(("", 80))
while True:
    with listener.accept()[0] as peer, peer.makefile() as request:
        while request.readline().strip(): pass
        with open("count", "w") as file: file.write("1")
        peer.sendall(b"HTTP/1.1 204 X\r\n\r\n")
)py");
  scenario(R"(
groups: [{ name: api, command: python3 -S api.py, restart: "no" }]
duration: 3s
promise: { recovery: 1s }
workload: { kind: http, requests: POST api/, within: 1s, clients: 1 }
chaos: [{ after: reaches "write /data/count", sigkill: it, for: 100ms }])");
  EXPECT_THAT(run(), Ends(1, "invalid literal for int"));
}

TEST_F(AsWritten, WhatNeverStruckIsNamed) {
  stub(std::string(kCallsNothing) + R"(chaos:
- { after: logs "never", crash: it }
- { episode: 1, after: reaches "nowhere", wait: 100ms, sigkill: it }
- { episode: 2, pause: api, for: 5s }
- { episode: 3, crash: api })");
  EXPECT_THAT(run(), ::testing::AllOf(Ends(0, "faults that never struck: "),
                                      Ends(0, "never struck: 1 (sigkill)"),
                                      Ends(0, "took too long: 3 (crash)")));
}

TEST_F(AsWritten, EpisodesGoOnAfterASlowRecovery) {
  stub(
      "with: { recovery: 1s }\n"
      "chaos: [{ episode: 1, sigkill: api, for: 10ms }, { episode: 2, lose_reply: POST }]",
      "healthcheck: test ! -s /data/calls || sleep 2");
  EXPECT_THAT(run("--set duration=8s"), Ends(0, "no reply: 1"));
}

TEST_F(AsWritten, ASwarmWithoutAFaultDoesNotPass) {
  stub("promise: { faults: deployments }");
  for (const char* verb : {"run", "sweep"})
    EXPECT_THAT(call(verb, "--swarm"), Ends(2, "the swarm has no fault to inject"));
  stub(
      "promise: { faults: deployments }\nswarm: [{ chance: 100%, without: [sigterm, "
      "rolling_restart] }]",
      "count: 2");
  EXPECT_THAT(call("sweep", "--swarm --seeds 1..2"), Ends(3, "no run has injected a fault"));
}

TEST_F(AsWritten, TheCatalogueRepairsALogOnlyIfAsked) {
  SEEDBED_NEEDS("redis-server");
  command("parallel_driver_set", "redis-cli -h db set a 1 || true");
  scenario(R"(
with: { recovery: 2s, actions: { tear: "head -c 99 /dev/zero | tee -a /data/appendonlydir/*.aof" } }
groups: [{ name: db, like: redis, command: --appendonly yes }]
duration: 4s
workload: { kind: commands, folder: tests, operations: 1 }
chaos: [{ at: 3s, action: tear, on: db }, { at: 3100ms, sigkill: db, for: 10ms }])");
  command("eventually_get", "redis-cli -h db get a");
  EXPECT_THAT(run(), Ends(1, "FAIL"));
  EXPECT_THAT(run("--set 'groups[0].env={REDIS_REPAIR: yes}'"), Ends(0, "PASS"));
}

TEST_F(AppImages, TheResultDoesNotDependOnWhereTheOutputGoes) {
  image("{}", {base_layer({{"error.log", "/dev/stderr", TarEntry::kLink}})});
  const TemporaryFolder elsewhere;
  const std::string file = elsewhere / "out";
  for (const char* keys : {"image: ./image.tar, command: [/bin/sh, -ec, 'echo a >>/error.log;",
                           "command: [/bin/sh, -ec, 'ln -sf /dev/stderr log; echo a >>log;"}) {
    scenario(std::string(kCallsNothing) +
             "duration: 3s\nworkload: { kind: commands, folder: tests }\n" +
             "groups: [{ name: app, " + keys + " echo b >/dev/stdout; exec sleep 99'] }]");
    const std::string line = "'" + binary() + "' run " + folder_ / "app.yaml";
    EXPECT_EQ(shell("(" + line + " >" + file + " 2>&1)").code, 0) << slurp(file);
    EXPECT_THAT(slurp(file), ::testing::EndsWith(shell("(" + line + " 2>&1 | cat)").out));
    EXPECT_EQ(shell("(" + line + " <&- >&- 2>&-)").code, 0);
  }
}

}  // namespace
}  // namespace seedbed::testing
