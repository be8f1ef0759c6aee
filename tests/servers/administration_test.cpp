// Declared actions, damaged files, an adapter's own violations, races between requests, and hunts.
#include <fmt/format.h>

#include "sim/run/result.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/servers/search/pilot.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class Administration : public ApplicationTest {
 protected:
  /// A log of changes in one file, with a thread for each request. With BUG=race they share no
  /// lock, and with BUG=deaf a watch omits the last change.
  Administration() {
    write("log.py", R"(
import json, os, socket, threading
BUG, lock = os.environ["BUG"], threading.Lock()
def changes(): return [json.loads(line) for line in open("a.log")]
def respond(name, value):
    if name == "watch":
        return [e for e in changes()[:-1 if BUG == "deaf" else None] if e[0] > value]
    revision = len(changes()) + 1
    with open("a.log", "a") as log:
        log.write(json.dumps([revision, value]) + "\n"), log.flush()
        if BUG != "race": os.fsync(log.fileno())
    if revision == 3:
        with open(os.environ["ANTITHESIS_SDK_LOCAL_OUTPUT"], "a") as sdk:
            print(json.dumps({"antithesis_assert": dict(message="the log grows", hit=True,
                must_hit=True, condition=True, assert_type="sometimes")}), file=sdk)
    return revision
def serve(peer):
    for line in peer.makefile():
        with threading.Lock() if BUG == "race" else lock: result = respond(*json.loads(line))
        peer.sendall(json.dumps(result).encode() + b"\n")
open("a.log", "a").close(), os.sync()
listener = socket.create_server(("", 7000))
listener.settimeout(0.5)
while True:
    try: threading.Thread(target=serve, args=[listener.accept()[0]]).start()
    except TimeoutError: pass
)");
    write("client.py", R"(
import json, os, socket
from seedbed_adapter import Violation, serve
class Client:
    def __init__(self, node): self.file = socket.create_connection((node, 7000)).makefile("rw")
    def call(self, *request):
        print(json.dumps(request), file=self.file, flush=True)
        return json.loads(self.file.readline())
    def put(self, value):
        revision = self.call("put", value)
        if os.environ["BUG"] == "picky" and revision > 3:
            raise Violation("revisions stay small", f"got {revision}")
        return "first" if os.environ["BUG"] == "text" else revision
    def delete(self): return self.call("put", None)
    def watch(self, after): return self.call("watch", after)
    def close(self): self.file.close()
serve(Client, errors=(ValueError,))
)");
    write("compact.sh", "echo compacting on $NODE; sed -i 1d a.log");
  }
  void service(const std::string& bug, const std::string& chaos = "",
               const std::string& actions = "") const {
    scenario(fmt::format(
        "with: {{ command: /usr/bin/python3 -S log.py, client: /usr/bin/python3 -S client.py,\n"
        "        warmup: 1s, env: {{ BUG: {} }}, actions: {{ {} }} }}\nnodes: 1\nduration: 3s\n"
        "settle: 4s\nworkload: {{ kind: watch, clients: 3 }}\nchaos: [{}]",
        bug, actions, chaos));
  }
};

TEST_F(Administration, AnActionRunsBesideTheServerAndShrinkKeepsOnlyTheHarmfulOne) {
  const std::string actions = "compact: sh compact.sh, look: ls, typo: no-such-program";
  service("none", "{ at: 2s, action: look, on: n1 }", actions);
  EXPECT_THAT(run("--verify"), Ends(0, "PASS"));
  EXPECT_THAT(log("n1"), HasSubstr("look: a.log"));
  service("none", "{ at: 2s, action: typo, on: n1 }", actions);
  EXPECT_THAT(run(), Ends(3, "typo never succeeded; it last exited with code 127"));
  service("none", "{ at: 2s, action: compcat, on: n1 }", actions);
  EXPECT_THAT(run(), Ends(2, "'compact'"));

  service("none", "{ every: 700ms, action: look, on: n1 }, { at: 2s, action: compact, on: n1 }",
          actions);
  EXPECT_THAT(run(), Ends(1, "is both"));
  EXPECT_THAT(log("n1"), HasSubstr("compacting on n1"));
  std::filesystem::create_directory(folder_ / "elsewhere");
  const std::string small = folder_ / "elsewhere/small.yaml";
  EXPECT_THAT(call("shrink", "--seed 1 --runs 10 -o " + small), Ends(0, "reproduces the failure"));
  EXPECT_THAT(slurp(small), AllOf(HasSubstr("action: compact"), Not(HasSubstr("action: look"))));
  EXPECT_THAT(slurp(small), HasSubstr("settle: 4s")) << "only a final watch shows the violation";
}

TEST_F(Administration, APilotKnowsThePointsOfAssertions) {
  service("none");
  Simulation pilot_run(detail::pilot_scenario(*open_scenario(folder_ / "app.yaml", {})));
  EXPECT_THAT(
      detail::run_pilot(pilot_run).points,
      ::testing::Contains(::testing::Field(&detail::Pilot::Point::name, "assert the log grows")));
  service("none", R"({ after: reaches "assert the log grows", terminate: it, for: 10ms })");
  EXPECT_THAT(run(), Ends(0, "sigkill n1 for 10ms"));
}

TEST_F(Administration, AHuntRunsActionsAndSkipsOnlyWhatTheUserDidNotName) {
  service("none", "", "compact: sh compact.sh");
  write("other.yaml",
        "protocol: servers\nwith: { command: db, client: db, needs: { /no/db: get db } }\n"
        "workload: { kind: set }");
  EXPECT_THAT(call("hunt", folder_ / "other.yaml" + " --seeds 1..1"),
              Ends(2, "/no/db is not installed; install it with: get db"));
  write("scenarios/servers/db/other.yaml", slurp(folder_ / "other.yaml"));
  EXPECT_THAT(shell("cd " + folder_ / "" + " && " + binary() + " hunt --seeds 1..1").err,
              HasSubstr("other: skipped: /no/db is not installed; install it with: get db"));
  const Outcome hunt = call("hunt", "--seeds 1..3");
  EXPECT_EQ(hunt.code, 1);
  EXPECT_THAT(hunt.out, AllOf(HasSubstr("events"), HasSubstr("--swarm --experiment")));
  EXPECT_THAT(call("hunt", "etdc"),
              Ends(2, "unknown system 'etdc'; expected a scenario file, or one of: consul"));
}

TEST_F(Administration, DamageHitsTheNamedFileAndSurvivesACrash) {
  service("none",
          "{ at: 2s, truncate_file: n1, file: /data/*.log, bytes: 1000000, for: 10ms },"
          "{ at: 2020ms, crash: n1, for: 10ms }");
  EXPECT_THAT(run("--verify"), Ends(1, "is both"));
  EXPECT_THAT(log("n1"), HasSubstr("cutting 1000000 bytes from /data/a.log"));
  service("none", "{ at: 2s, corrupt_file: n1, file: /data/a.log, bits: 40, for: 10ms }");
  EXPECT_NE(run().code, 0);
  EXPECT_THAT(log("n1"), HasSubstr("DecodeError"));
  service("none", "{ at: 2s, corrupt_file: n1, file: /data/b.log, bits: 1, for: 10ms }");
  EXPECT_THAT(run(), Ends(3, "corrupt_file"));
  service("none", "{ at: 2s, corrupt_file: n1, file: a.log, bits: 1 }");
  EXPECT_THAT(run(), Ends(2, "expected an absolute path"));
}

TEST_F(Administration, AnAdapterReportsItsOwnViolationsButNoMalformedResult) {
  service("picky");
  EXPECT_THAT(run(), AllOf(Ends(1, "revisions stay small"), Ends(1, "got 4")));
  service("text");
  EXPECT_THAT(run(), Ends(1, "expected an integer as `revision`"));
}

TEST_F(Administration, ARaceNeedsOverlappingRequestsAndARandomSchedule) {
  const std::string races = "--set with.processing=10ms --set with.shuffle=true";
  service("race");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(run(races), Ends(1, "is both"));
  service("none");
  EXPECT_THAT(run(races), Ends(0, "PASS"));
}

TEST_F(Administration, ARunThatEndsEarlyStillWaitsForTheFinalReads) {
  const std::string early = "--set with.ends_early=true --set calm=1s --set settle=60s";
  service("deaf");
  EXPECT_THAT(run(early), Ends(1, "a final watch"));
  service("none", "{ at: 2s, crash: n1, for: 100ms }");
  const auto scenario = open_scenario(
      folder_ / "app.yaml", {{{"with.ends_early", "true"}, {"calm", "1s"}, {"settle", "8s"}}});
  Simulation simulation(scenario);
  simulation.to_end();
  EXPECT_EQ(judge(simulation).verdict, Verdict::kPass);
  EXPECT_LT(simulation.world().now(), simulation.scenario().final_reads_at() + 2_s);
  EXPECT_LT(simulation.scenario().calm, 5_s) << "`recovery` is 20 s";
}

}  // namespace
}  // namespace seedbed::testing
