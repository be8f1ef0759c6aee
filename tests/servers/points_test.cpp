// Faults before a server's system calls, and the pilot run that lets a swarm aim at them.
#include <fmt/format.h>

#include <algorithm>

#include "sim/scenario/scenario_reader.h"
#include "sim/servers/search/pilot.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::Not;
using Point = detail::Pilot::Point;

class Points : public ApplicationTest {
 protected:
  /// A set in one file, which a thread saves after each request. With SAVE=rewrite it truncates
  /// the file, and with SAVE=late it responds without waiting for that thread.
  Points() {
    write("set.py", R"(
import os, socket, threading, time
time.sleep(0.7)
threading.excepthook = lambda error: os._exit(1)
elements = open("set").read().split() if os.path.exists("set") else []
def save():
    name = "set" if os.environ["SAVE"] == "rewrite" else "new1"
    with open(name, "w") as file:
        file.write(" ".join(elements)), file.flush(), os.fsync(file.fileno())
    os.rename(name, "set"), os.fsync(folder)
folder, saver, listener = os.open(".", 0), None, socket.create_server(("", 7000))
while True:
    with listener.accept()[0] as peer:
        try:
            line = peer.makefile().readline()
            if line.endswith("\n") and (element := line.strip()):
                if saver: saver.join()
                os.write(2, f"adding {element}\n".encode()), elements.append(element)
                (saver := threading.Thread(target=save)).start()
                if os.environ["SAVE"] != "late": saver.join()
            peer.sendall(f"[{','.join(elements)}]".encode())
        except OSError: pass
)");
    write("client.py", R"(
import json, socket, sys
for line in sys.stdin:
    body = json.loads(line)["body"]
    try:
        with socket.create_connection(("n1", 7000), 1) as s:
            s.sendall(f"{body.get('element', '')}\n".encode())
            value, result = json.load(s.makefile()), {"type": body["type"] + "_ok"}
            if body["type"] == "read": result["value"] = value
    except (OSError, ValueError): result = {"type": "error", "code": 13}
    print(json.dumps({"body": {**result, "in_reply_to": body["msg_id"]}}), flush=True)
)");
  }
  void store(const std::string& save, const std::string& chaos = "") const {
    scenario(
        "with: { command: /usr/bin/python3 -S set.py, client: /usr/bin/python3 -S client.py,\n"
        "        warmup: 1s, recovery: 6s, env: { SAVE: " +
        save +
        " } }\nnodes: 1\nduration: 4s\nsettle: 2s\ndisk: { sync: 100us }\n"
        "workload: { kind: set, clients: 1, think: 200ms }\nchaos: [" +
        chaos + "]");
  }
};

TEST_F(Points, AKillBetweenTwoCallsShowsARewriteButNotARename) {
  const std::string kill = R"({ at: 2s, after: reaches "write /data", terminate: it, for: 10ms })";
  store("rewrite", kill);
  EXPECT_THAT(run(), Ends(1, "lost"));
  const std::string small = folder_ / "small.yaml";
  EXPECT_THAT(call("shrink", "--seed 1 --runs 10 -o " + small), Ends(0, "reproduces the failure"));
  EXPECT_THAT(slurp(small), AllOf(HasSubstr("reaches"), HasSubstr("sigkill: n1")));
  store("rename", kill);
  EXPECT_THAT(run("--verify"), Ends(0, "PASS"));
  store("rewrite", R"({ after: reaches "write /data/other", terminate: it })");
  EXPECT_THAT(run(), Ends(3, "nothing matched"));
}

TEST_F(Points, AStallHoldsOneThreadWhileTheOthersGoOn) {
  const std::string stall = R"({ at: 2s, after: reaches "rename", stall: it, for: 50ms })";
  const std::string then_kill = stall + ", { after: over stall, terminate: it, for: 10ms }";
  store("late", then_kill);
  EXPECT_THAT(run(), Ends(1, "lost"));
  store("late", stall);
  EXPECT_THAT(run("--verify"), Ends(0, "PASS"));
  store("rename", then_kill);
  EXPECT_THAT(run(), Ends(0, "PASS"));
}

TEST_F(Points, AStallWithoutATriggerHoldsTheNextThreadUntilItEnds) {
  store("rename", "{ at: 1s, stall: n1, for: 2s }");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_NEAR(time_of("n1", "adding"), 3, 0.01);
}

TEST_F(Points, APilotNamesThemAndMeasuresTheBoot) {
  store("rename", "{ at: 2s, kill: n1 }");
  Simulation pilot_run(detail::pilot_scenario(*open_scenario(folder_ / "app.yaml", {})));
  const detail::Pilot pilot = detail::decode_pilot(encode_pilot(detail::run_pilot(pilot_run)));
  for (const char* name : {"log adding *", "truncate /data/*", "write /data/*", "sync /data/*",
                           "rename /data/set", "sync /data", "reply 7000"}) {
    EXPECT_THAT(pilot.points, Contains(AllOf(Field(&Point::name, name),
                                             Field(&Point::context, detail::Pilot::Context::kLoad),
                                             Field(&Point::count, ::testing::Gt(5U)))));
  }
  EXPECT_GT(pilot.boot, 700_ms);
  EXPECT_LT(pilot.boot, 1'500_ms);
}

TEST_F(Points, ASwarmFindsTheRewriteWithoutAHintAndWithAnyNumberOfJobs) {
  store("rewrite");
  const Outcome found = call("sweep", "--swarm --seeds 1..200 --until-failure --jobs 1");
  ASSERT_THAT(found, Ends(1, "lost"));
  const int seed = std::stoi(found.out.substr(found.out.rfind("--seed ") + 7));
  const std::string around = fmt::format("--swarm --seeds 1..{} --jobs 2", seed);
  EXPECT_THAT(call("sweep", around), Ends(1, fmt::format("first seed {} ", seed)));
  store("rename");
  EXPECT_THAT(call("sweep", around), Ends(0, "PASS"));
  EXPECT_THAT(call("run", "--swarm --seed 3 --verbose").out, Not(HasSubstr("isolate")));
}

TEST(PointsInScenarios, ModelsHaveNone) {
  for (const std::string entry : {R"(after: reaches "sync", crash: it)", "at: 1s, stall: n1"}) {
    const ReadResult read =
        read_scenario("s.yaml", "protocol: raft\nchaos: [{ " + entry + " }]", {});
    ASSERT_FALSE(read.errors.empty()) << entry;
    EXPECT_THAT(read.errors[0].text(), HasSubstr("requires `protocol: servers`"));
  }
}

}  // namespace
}  // namespace seedbed::testing
