// Interleaved requests, switches of threads, and deadlocks.
#include <cstdlib>

#include "sim/external/net/stream_gate.h"
#include "tests/servers/small_api.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

class Interleavings : public SmallApi {
 protected:
  static constexpr const char* kRead = "old = seen.get(key, 0); call('payments', 'POST /fees'); ";
  static constexpr const char* kHold = "--experiment '{ interleave: POST /add, before: POST }' ";
  static constexpr const char* kPromise = "--set workload.serializable=all ";

  /// Its answers also have a time, a random value and one that cycles.
  void counter(const std::string& add, const std::string& key = "{id}") const {
    program("api.py",
            "key = path[5:]; seen[0] = seen.get(0, 0) + 1\n    if 'add' in path: " + add +
                "\n    body = '{\"n\": %d, \"at\": %d, \"id\": \"%s\", \"turn\": \"t%d\"}' % "
                "(seen.get(key, 0), time.time(), os.urandom(4).hex(), seen[0] % 9)",
            "lock = threading.Lock()");
    scenario(R"(groups:
  - { name: payments, like: stub }
  - { name: api, command: python3 -SBu api.py }
workload: { kind: http, clients: 1, requests: ["POST api/add/)" +
             key + R"(", "GET api/get/)" + key + "\"] }\n");
  }
  Outcome promised() const { return run(std::string(kPromise) + kHold); }
};

TEST_F(Interleavings, ALostUpdateIsANoteUnlessTheRoutesAreSerializable) {
  counter(std::string(kRead) + "seen[key] = old + 1");
  EXPECT_THAT(run(kHold), Ends(0, "is 1, but the serial orders give 2; `workload.serializable`"));
  EXPECT_THAT(promised(), Ends(1, "POST /add/{id} races with itself"));
  EXPECT_THAT(call("why", std::string(kPromise) + kHold).out,
              HasSubstr("(held before POST /fees) | | payments: POST /fees -> 200"));
  counter(std::string(kRead) + "seen[key] = old + 1", "7");
  EXPECT_THAT(promised(), Ends(1, "is +1, but the serial orders give +2"));
}

TEST_F(Interleavings, ALockPassesAndSoDoesARefusalWithoutAnEffect) {
  counter("lock.acquire(); " + std::string(kRead) + "seen[key] = old + 1; lock.release()");
  EXPECT_THAT(promised(), Ends(0, "pass interleavings"));
  const std::string refuses = std::string(kRead) + "status += 209 * (seen.get(key, 0) != old); ";
  counter(refuses + "seen[key] = old + 1");
  EXPECT_THAT(promised(), Ends(0, "pass interleavings"));
  counter(refuses + "seen[key] = seen.get(key, 0) + 1");
  EXPECT_THAT(promised(), Ends(1, "The refusal has had an effect: `n`"));
}

TEST_F(Interleavings, APairThatWasComparedDoesNotHideOneThatWasNot) {
  counter("call('payments', 'POST /fees'); status += ('odd' in path) * (seen[0] % 4)");
  std::string requests;
  for (const char* query : {"a", "b", "c", "d", "odd"})
    requests += std::string("\"POST api/add/7?") + query + "\",";
  requests.pop_back();
  EXPECT_THAT(run(std::string(kPromise) + kHold + "--set 'workload.requests=[" + requests + "]'"),
              Ends(3, "could not be compared: their statuses vary"));
}

TEST_F(Interleavings, AnUpdateThatIsLostOnlySometimesIsNoPass) {
  counter(std::string(kRead) +
          "raced = seen.get(key, 0) != old; seen[1] = seen.get(1, 0) + raced; "
          "seen[key] = (old if seen[1] % 2 else seen.get(key, 0)) + 1");
  EXPECT_THAT(promised(), Ends(3, "only some of their interleavings differ"));
}

TEST_F(Interleavings, ANumberOfPagesIsNoAnomaly) {
  for (const char* page : {"7", "10", "11"}) {
    counter(
        "call('payments', 'POST /fees'); seen[1] = seen.get(1, 0) + 1; seen[key] = seen[1] // " +
            std::string(page),
        "7");
    EXPECT_THAT(promised(), Ends(0, "pass interleavings"));
  }
}

TEST(StreamGate, LetsOtherStreamsOvertakeWhereverTheBytesAreCut) {
  const auto frame = [](char type, char stream) {
    return std::string{0, 0, 2, type, 4, 0, 0, 0, stream, 'a', 'b'};
  };
  const std::string start = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(1, 1),
                    other = frame(1, 3) + frame(0, 3);
  const std::string sent = start + frame(0, 1) + other, expected = start + other + frame(0, 1);
  for (std::size_t cut = 0; cut < sent.size(); ++cut) {
    external::StreamGate gate;
    gate.hold(1);
    std::string passed = gate.pass(sent.substr(0, cut));
    passed += gate.pass(sent.substr(cut, sent.size() - 1 - cut));
    gate.hold(0);
    EXPECT_EQ(gate.pass(""), "");  // The last frame is incomplete.
    EXPECT_EQ(passed + gate.pass("b"), expected);
  }
}

TEST_F(Interleavings, ARouteThatBeginsAnotherMeansOnlyItself) {
  counter("call('payments', 'POST /fees/1'); " + std::string(kRead) + "seen[key] = old + 1");
  EXPECT_THAT(run("--experiment '{ interleave: POST /add, before: POST /fees }'"),
              Ends(0, "races with itself"));
}

TEST_F(Interleavings, ASweepPairsOnlyWhatMayConflict) {
  counter(std::string(kRead) + "seen[key] = old + 1");
  EXPECT_THAT(call("experiments").out, AllOf(HasSubstr("POST /add/* before POST /fees to payments"),
                                             Not(HasSubstr("interleave with GET"))));
  EXPECT_THAT(call("sweep", std::string(kPromise) + "--swarm --seeds 1..6 -j1 --until-failure"),
              Ends(1, "races with itself"));
}

TEST_F(Interleavings, AnAuditSeesNoDuplicateThatTheScenarioHasNotAllowed) {
  api("call('payments', 'POST ' + path)");
  const std::string once = "--set workload.exactly_once=payments ";
  EXPECT_THAT(run(once + "--experiment '{ interleave: POST /orders, before: POST }'"),
              Ends(0, "PASS"));
  EXPECT_THAT(call("experiments", once).out, HasSubstr("it needs `workload.serializable`"));
}

TEST_F(Interleavings, TestCommandsAndBackgroundJobsTakePart) {
  const std::string update = "old = len(seen); call('payments', 'POST /fees'); ";
  const std::string commands = "--set 'workload={ kind: commands, folder: tests, clients: 1 }' ";
  command("parallel_driver_add", R"(bash -c 'exec 3<>/dev/tcp/api/80
printf "POST /add HTTP/1.0\r\n\r\n" >&3; read -r line <&3')");
  api(update + "seen[old] = os.abort() if old in seen else 1");
  EXPECT_THAT(run(commands), Ends(0, "PASS"));
  EXPECT_THAT(run(commands + kHold), Ends(1, "SIGABRT"));
  api("seen[len(seen)] = 1",
      "while True: time.sleep(0.7); " + update + "len(seen) == old or os.abort()");
  EXPECT_THAT(run(commands + "--experiment '{ interleave: api, with: POST /add, before: POST }'"),
              Ends(1, "SIGABRT"));
}

TEST_F(Interleavings, OneThatIsNotCarriedOutIsNoPass) {
  counter(std::string(kRead) + "seen[key] = old + 1");
  EXPECT_THAT(run("--experiment '{ interleave: POST /add, before: PUT }'"), Ends(3, "no effect"));
  EXPECT_THAT(run("--set 'chaos=[{ at: 3s, interleave: PUT /x, before: POST }]'"),
              Ends(3, "no effect"));
  EXPECT_THAT(
      run(std::string(kPromise) +
          "--set duration=6s --set 'chaos=[{ at: 3s, interleave: POST /add, before: POST }]'"),
      Ends(3, "set a longer `duration`"));
  EXPECT_THAT(run("--experiment '{ interleave: apy, before: PUT }'"), Ends(2, "or a service"));
}

class ThreadSwitches : public SmallApi {
 protected:
  static constexpr const char* kSwitch = "--experiment '{ switch_threads: api, for: 3s }' ";

  void compile(const std::string& options = "") const {
    const std::string line = "cc -O1 -pthread " + options + " -o " + folder_ / "locks" + " " +
                             std::string(source_dir()) + "/tests/servers/locks.c";
    ASSERT_EQ(std::system(line.c_str()), 0);
  }
  void use(const std::string& style) const {
    scenario("groups: [{ name: web, like: stub }, { name: api, command: ./locks " + style +
             " }]\nworkload: { kind: http, requests: GET web }\n");
  }
};

TEST_F(ThreadSwitches, ASplitCriticalSectionNeedsOneSwitch) {
  SEEDBED_NEEDS("cc");
  for (const char* linking : {"-static", ""}) {
    compile(linking);
    use("correct");
    EXPECT_THAT(run(kSwitch), Ends(0, "pass no_deadlock"));
    use("split");
    EXPECT_THAT(run(), Ends(0, "PASS"));
    EXPECT_THAT(run(kSwitch), Ends(1, "SIGABRT"));
  }
  call("shrink", kSwitch + ("--out " + folder_ / "small.yaml"));
  EXPECT_THAT(slurp(folder_ / "small.yaml"), ContainsRegex("switches: \"[a-z]+ in sell[^,]* #1\""));
  EXPECT_THAT(run("--experiment '{ switch_threads: api, for: 1s, switches: lock in buy }'"),
              Ends(3, "no effect"));
}

TEST_F(ThreadSwitches, ADeadlockNamesItsLocksEvenWithoutASwitch) {
  SEEDBED_NEEDS("cc");
  compile();
  use("inverted");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(run(kSwitch), Ends(1, "holds mutex `till` (taken in sell+"));
  EXPECT_THAT(run("--set check=[no_deadlock]"), Ends(3, "no thread was switched"));
  use("sleepy");
  EXPECT_THAT(run(), Ends(1, "holds mutex `shelf` and waits for mutex `till`"));
}

TEST_F(ThreadSwitches, PythonsLocksDeadlockButItsQueuesAndEventsDoNot) {
  const std::string locks = "locks = [threading.Lock(), threading.Lock()]";
  api("a, b = locks[::1 if int(path[-1]) % 2 else -1]\n    with a:\n        len(seen)\n"
      "        with b: pass",
      locks);
  EXPECT_THAT(call("sweep", "--swarm --seeds 1..8 -j1 --until-failure"), Ends(1, "no_deadlock"));
  api("pool.submit(time.sleep, 0.01).result()",
      "import concurrent.futures; pool = concurrent.futures.ThreadPoolExecutor(3)");
  EXPECT_THAT(run(kSwitch), Ends(0, "pass no_deadlock"));
  api("g = threading.Lock(); g.acquire(); t = threading.Thread(target=g.acquire); t.start(); "
      "threading.Timer(1.5, g.release).start(); t.join()");
  EXPECT_THAT(run(kSwitch), Ends(0, "pass no_deadlock"));
  EXPECT_EQ(call("verify", std::string(kSwitch) + "--seeds 1").code, 0);
}

}  // namespace
}  // namespace seedbed::testing
