// Results that count requests, the faults on one request, and the story of an identifier.
#include <fmt/format.h>

#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

/// An API charges each order at a second service, and tries again after any error.
class Requests : public ApplicationTest {
 protected:
  Requests() {
    write("web.py", R"py(
import os, socket, sys
def call(host, head, body="", timeout=2):
    with socket.create_connection((host, 80), timeout) as peer:
        peer.sendall(f"{head} HTTP/1.1\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        head, _, body = peer.makefile(newline="").read().partition("\r\n\r\n")
    if head[9:12] != "200": raise OSError(head[9:12])
    return body
def api(order):
    for attempt in range(3):
        try: return call("payments", "POST /charges", order)
        except OSError as error: print("retrying", order, error, file=sys.stderr)
def payments(order):
    if order and not (os.environ.get("ONCE") and order in charges): charges.append(order)
    return "" if order else " ".join(charges)
if sys.argv[1] == "order":
    try: call("api", "POST /orders", "order-" + os.urandom(4).hex() + "0", 20)
    except OSError: pass
elif sys.argv[1] == "audit":
    charges = call("payments", "GET /charges").split()
    for order in charges:
        if charges.count(order) > 1: sys.exit(f"{order} was charged twice")
else:
    charges, listener = [], socket.create_server(("", 80))
    while True:
        try:
            with listener.accept()[0] as peer:
                if request := peer.recv(999).decode():
                    body = globals()[sys.argv[1]](request.partition("\r\n\r\n")[2])
                    status = os.environ.get("STATUS", "200")
                    peer.sendall(f"HTTP/1.1 {status} X\r\n\r\n{body or ''}".encode())
        except OSError: pass
)py");
    command("parallel_driver_order.sh", "sleep 0.4; exec python3 -SB /project/web.py order");
    command("eventually_audit.sh", "exec python3 -SB /project/web.py audit");
  }
  void shop(const std::string& more, const std::string& api = "",
            const std::string& payments = "") const {
    scenario(
        fmt::format("groups:\n- {{ name: api, command: python3 -SB web.py api, env: {{ {} }} }}\n"
                    "- {{ name: payments, command: python3 -SB web.py payments, env: {{ {} }} }}\n"
                    "workload: {{ kind: commands, folder: tests, clients: 1 }}\nduration: 7s\n{}",
                    api, payments, more));
  }
};

TEST_F(Requests, AResultCountsThemByServiceAndRoute) {
  shop("");
  EXPECT_THAT(run(), AllOf(Ends(0, "api POST /orders"), Ends(0, "payments GET /charges")));
  EXPECT_THAT(
      call("run", "--json"),
      Ends(0, R"("route": "GET /charges", "count": 1, "served": 1, "statuses": { "200": 1 })"));
}

TEST_F(Requests, ARouteThatNeverSucceedsDoesNotPass) {
  shop("", "STATUS: 503");
  EXPECT_THAT(run(), Ends(3, "no POST /orders to api succeeded"));
  EXPECT_THAT(call("sweep", "--seeds 1..2"), Ends(3, "UNKNOWN"));
  shop("", "STATUS: 401");
  EXPECT_THAT(run(), Ends(0, "no POST /orders to api succeeded"));
}

TEST_F(Requests, AnObjectiveMeasuresOneRoute) {
  shop("slo: { route: POST /charges, p99: 100ms, success_rate: 100% }");
  EXPECT_THAT(run(), Ends(0, "slo"));
  EXPECT_THAT(run("--set 'chaos=[{ at: 3s, fail_request: POST /charges }]'"),
              Ends(1, "success_rate was"));
  EXPECT_THAT(run("--set slo.p99=1us"), Ends(1, "p99 was"));
  EXPECT_THAT(run("--set 'slo.route=POST /nothing'"), Ends(3, "not measured"));
}

TEST_F(Requests, OnlyALostOrLateReplyChargesTwice) {
  const auto with = [&](const std::string& fault, const std::string& payments = "") {
    shop("chaos: [{ at: 3s, " + fault + " }]", "", payments);
    return run("--verify");
  };
  EXPECT_THAT(with("lose_request: POST /charges"), Ends(0, "no reply: 1"));
  EXPECT_THAT(log("api"), HasSubstr("reset"));
  EXPECT_THAT(with("fail_request: post /charges"), Ends(0, "503: 1"));
  EXPECT_THAT(log("api"), HasSubstr(" 503"));
  EXPECT_THAT(with("lose_reply: POST, on: payments"), Ends(1, "was charged twice"));
  EXPECT_THAT(with("delay_reply: POST /charges, by: 3s"), Ends(1, "was charged twice"));
  EXPECT_THAT(with("delay_reply: POST /charges, by: 600ms"), Ends(0, "PASS"));
  EXPECT_THAT(with("lose_reply: POST /charges", "ONCE: 1"), Ends(0, "PASS"));
  EXPECT_THAT(with("lose_reply: POST /charge"),
              Ends(3, "lose_reply met no request `POST /charge`"));
}

TEST_F(Requests, ASwarmLosesTheReplyUnasked) {
  shop(
      "swarm: [{ chance: 100%, without: [crash, torn_write, terminate, stop, drop, pause, "
      "isolate] }]\npromise: { faults: minority }");
  EXPECT_THAT(call("sweep", "--swarm --seeds 701..704 --until-failure"),
              Ends(1, "was charged twice"));
  EXPECT_THAT(run("--swarm --seed 701").out, ::testing::HasSubstr("s lose_reply "));
}

TEST_F(Requests, WhyFollowsTheIdentifier) {
  shop("chaos: [{ at: 3s, lose_reply: POST /charges }]");
  EXPECT_THAT(call("why"), AllOf(Ends(0, "The story follows order-"),
                                 Ends(0, "payments answers 200, but the reply is lost"),
                                 Ends(0, "POST /orders order-"), Ends(0, "retrying order-")));
}

}  // namespace
}  // namespace seedbed::testing
