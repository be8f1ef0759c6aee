// The workloads `lock` and `watch` against one real server, with and without defects.
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

class RealStore : public ApplicationTest {
 protected:
  RealStore() {
    write("store.py", R"(
import json, os, socket, threading
BUG, mutex = os.environ["BUG"], threading.Lock()
s = dict(token=0, owner=None, events=[], oldest=1)
if os.path.exists("state"):
    s = json.loads(open("state").read())
    if BUG == "loses-key": s["oldest"] = len(s["events"]) + 1
def acquire():
    if s["owner"] and BUG != "no-exclusion": return None
    s["token"] = s["owner"] = s["token"] + 1
    return s["token"]
def release(token):
    is_held = token is not None and token == s["owner"]
    if is_held or BUG == "anyone-releases": s["owner"] = None
    return is_held
def put(value):
    s["events"].append([len(s["events"]) + 1, value])
    return len(s["events"])
def delete(): return put(None)
def watch(after): return s["events"][after:] if after + 1 >= s["oldest"] else s["oldest"]
def serve(peer):
    for line in peer.makefile():
        with mutex:
            name, *arguments = json.loads(line)
            for _ in range(20 * (BUG == "slow")): os.sync()
            if BUG == "hangs": threading.Event().wait()
            result = globals()[name](*arguments)
            open("next", "w").write(json.dumps(s)), os.rename("next", "state")
        peer.sendall(json.dumps(result).encode() + b"\n")
listener = socket.create_server(("", 7000))
while True: threading.Thread(target=serve, args=[listener.accept()[0]]).start()
)");
    write("client.py", R"(
import json, socket
from seedbed_adapter import Compacted, serve
class Client:
    def __init__(self, node): self.file = socket.create_connection((node, 7000)).makefile("rw")
    def __getattr__(self, name):
        def call(*arguments):
            print(json.dumps([name, *arguments]), file=self.file, flush=True)
            result = json.loads(self.file.readline())
            if name == "watch" and isinstance(result, int): raise Compacted(result)
            return result
        return call
    def close(self): self.file.close()
serve(Client, errors=(ValueError,))
)");
  }
  Outcome store(const std::string& bug, const std::string& workload,
                const std::string& rest = "") const {
    scenario(
        "with: { command: python3 -SB store.py, client: python3 -SB client.py, warmup: 200ms,\n"
        "  recovery: 3s, env: { BUG: " +
        bug +
        " } }\nnodes: 1\nduration: 2s\nsettle: 2s\n"
        "workload: { clients: 3, " +
        workload + " }\n" + rest);
    return run();
  }
};

TEST_F(RealStore, ALockThatIsLostEarlyDoesNotPass) {
  EXPECT_THAT(store("none", "kind: lock"), Ends(0, "PASS"));
  EXPECT_THAT(store("none", "kind: lock, lease: 2s"), Ends(0, "PASS"));
  for (const char* bug : {"no-exclusion", "anyone-releases"}) {
    EXPECT_THAT(store(bug, "kind: lock"), Ends(3, "set the workload's `lease`"));
    EXPECT_THAT(store(bug, "kind: lock, lease: 2s"), Ends(1, "FAIL mutual-exclusion"));
  }
}

TEST_F(RealStore, AHistoryThatARestartRemovesNeedsAPromise) {
  const std::string restart = "chaos: [{ at: 1s, terminate: n1, for: 100ms }]";
  EXPECT_THAT(store("none", "kind: watch", restart), Ends(0, "PASS"));
  EXPECT_THAT(store("loses-key", "kind: watch", restart), Ends(3, "set `workload.compacts`"));
  EXPECT_THAT(store("loses-key", "kind: watch, compacts: true", restart), Ends(0, "PASS"));
}

TEST_F(RealStore, AServerMayRefuseToStartWithADamagedFile) {
  const std::string damage =
      "chaos: [{ at: 1s, truncate_file: n1, file: /data/state, bytes: 5, for: 100ms }]\n";
  EXPECT_THAT(store("none", "kind: lock", damage), Ends(3, "survives"));
  EXPECT_THAT(store("none", "kind: lock", damage + "promise: { survives: 0 }"), Ends(0, "PASS"));
  EXPECT_THAT(store("none", "kind: lock", damage + "promise: { survives: 1 }"), Ends(1, "FAIL"));
}

TEST_F(RealStore, AServerThatIsTooSlowForItsClientsRecoversOnFasterHardware) {
  const std::string slow = "disk: { sync: 60ms }\nabout: It is slow.\nprogress: off\ncalm: 1s\n";
  EXPECT_THAT(store("slow", "kind: watch", slow), Ends(0, "time out even without faults"));
  EXPECT_THAT(store("hangs", "kind: watch", slow), Ends(1, "FAIL recovery"));
}

}  // namespace
}  // namespace seedbed::testing
