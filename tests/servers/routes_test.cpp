// Names in paths, and the patterns that select routes.
#include "sim/servers/traffic/traffic.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

class NamesInPaths : public ApplicationTest {
 protected:
  /// The driver asks for this many users, and then for `last`.
  void visit(int users, const std::string& last, const std::string& keys = "") const {
    write("web.py", R"py(
import socket
listener = socket.create_server(("", 80))
while True:
    with listener.accept()[0] as peer:
        try: peer.sendall(b"HTTP/1.1 %d X\r\n\r\n" % (500 if b"checkout" in peer.recv(99) else 200))
        except OSError: pass
)py");
    write("tests/singleton_driver_visit.py",
          "#!/usr/bin/env python3\nusers, last = " + std::to_string(users) + ", '" + last + R"py('
import socket, time
for path in ["/users/" + chr(97 + i // 26) + chr(97 + i % 26) for i in range(users)] + [last]:
    with socket.create_connection(("web", 80)) as peer:
        peer.sendall(f"GET {path} HTTP/1.1\r\n\r\n".encode()), peer.recv(99), time.sleep(0.1)
)py");
    scenario(
        "groups: [{ name: web, command: python3 -S web.py }]\nduration: 20s\n"
        "network: { latency: 1ms }\nworkload: { kind: commands, folder: tests }\n" +
        keys);
  }
};

TEST_F(NamesInPaths, AFaultAtOneNameLeavesNoDutyUnmet) {
  visit(6, "/", "with: { split: 0% }\nchaos: [{ at: 2250ms, fail_request: GET }]");
  EXPECT_THAT(run(), Ends(0, "503: 1"));
}

TEST_F(NamesInPaths, ManyNamesHideNoBrokenRoute) {
  for (const char* broken : {"/checkout", "/users/checkout"}) {
    visit(110, broken, "with: { split: 0% }");
    EXPECT_THAT(run(), ::testing::AllOf(Ends(3, "GET /users/* 2ms 2ms 200: 110"),
                                        Ends(3, std::string("no GET ") + broken + " to web")));
  }
}

TEST_F(NamesInPaths, TheyShowTogetherThatARouteBrokeAtARestart) {
  command("parallel_driver_get", R"(bash -c 'exec 3<>/dev/tcp/web/80
printf "GET /users/%s HTTP/1.1\r\n\r\n" $(tr 0-9 a-j <<<$SRANDOM) >&3; read -r <&3'; :)");
  scenario(R"(
groups:
  - name: web
    command: test -e up && s=500; touch up; exec /.seedbed/http stub --status ${s:-200}
with: { recovery: 1s }
duration: 5s
workload: { kind: commands, folder: tests, think: 300ms }
chaos: [{ at: 4s, sigkill: web, for: 10ms }])");
  EXPECT_THAT(run(), Ends(3, "`GET /users/*` requests to web failed in a row"));
}

TEST_F(NamesInPaths, ADeclaredRouteCanBeStruck) {
  visit(3, "/",
        "with: { split: 0%, routes: '/users/{name}' }\nchaos: [{ at: 2050ms, fail_request: GET "
        "/users }]");
  EXPECT_THAT(run(), Ends(0, "GET /users/* 2ms 2ms 200: 2, 503: 1"));
}

TEST_F(NamesInPaths, AMethodOfGrpcThatAlwaysFailsIsADuty) {
  write("rpc.py", R"py(
import socket, sys
def headers(*pairs):
    block = b"".join(bytes([0, len(name), *name, len(value), *value]) for name, value in pairs)
    return bytes([0, 0, len(block), 1, 5, 0, 0, 0, 1]) + block
for path in sys.argv[2:]:
    peer = socket.create_connection(("rpc", 80))
    peer.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" +
                 headers((b":path", path.encode()), (b"content-type", b"application/grpc")))
    peer.recv(99)
listener = sys.argv[1] == "serve" and socket.create_server(("", 80))
while listener:
    peer = listener.accept()[0]
    peer.sendall(headers((b":status", b"200"), (b"grpc-status", peer.recv(999).split(b"_")[1])))
)py");
  scenario(
      "with: { split: 0% }\ngroups: [{ name: rpc, command: python3 -S rpc.py serve }]\n"
      "duration: 3s\nworkload: { kind: commands, folder: tests }");
  command("singleton_driver_call", "python3 -S /project/rpc.py call /a/_0_ /a/_13_");
  EXPECT_THAT(run(), Ends(3, "no a/_13_ to rpc succeeded (1 with INTERNAL)"));
  command("singleton_driver_call", "python3 -S /project/rpc.py call /a/_0_ /a/_5_");
  EXPECT_THAT(run(), Ends(0, "no a/_5_ to rpc succeeded (1 with NOT_FOUND)"));
}

TEST_F(NamesInPaths, ARouteThatIsRefusedSinceAFaultIsNoted) {
  command(
      "parallel_driver_get",
      R"(bash -c 'exec 3<>/dev/tcp/web/80; printf "GET / HTTP/1.1\r\n\r\n" >&3; read -r <&3'; :)");
  scenario(R"(
groups:
  - name: web
    command: test -e up && s=401; touch up; exec /.seedbed/http stub --status ${s:-200}
duration: 5s
workload: { kind: commands, folder: tests, think: 200ms }
chaos: [{ at: 3s, sigkill: web, for: 10ms }])");
  EXPECT_THAT(run(), Ends(0, "GET / to web succeeded before the faults, but its last"));
}

TEST(RoutePatterns, MayBeSpelledAsRequestsAre) {
  for (const char* pattern : {"PUT /charges/{id}", "put /charges/", "PUT /charges/:id",
                              "PUT http://pay:80/charges/{id}?a=b", "PUT /charges", "PUT"})
    EXPECT_TRUE(traffic::matches_route(pattern, "PUT /charges/*")) << pattern;
  for (const char* route : {"PUT /charges/preview", "PUT /charges/*/capture", "GET /charges"})
    EXPECT_FALSE(traffic::matches_route("PUT /charges", route)) << route;
  EXPECT_EQ(traffic::http_route("POST", "/v1beta2/oauth2/user7"), "POST /v1beta2/oauth2/*");
  EXPECT_EQ(traffic::http_route("POST", "/facade/caabcadc/feed"), "POST /facade/*/feed");
  EXPECT_TRUE(traffic::matches_route("POST /*/token", "POST /oauth2/token"));
}

}  // namespace
}  // namespace seedbed::testing
