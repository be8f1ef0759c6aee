// The workload `http`, the stub, and the checks that an identifier arrives.
#include <fmt/format.h>

#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;

/// An API passes each order on to a stub, and tries again after any error. MODE selects its bug.
class HttpWorkload : public ApplicationTest {
 protected:
  HttpWorkload() {
    write("api.py", R"py(
import os, socket, time
mode, listener, count = os.environ["MODE"], socket.create_server(("", 80)), 0
def charge(order):
    key = {"key": order, "same-key": "k"}.get(mode, "")
    body = order.rjust(2000)
    for attempt in range(3):
        try:
            with socket.create_connection(("pay", 80), 1) as peer:
                peer.sendall(f"POST /charges HTTP/1.1\r\nIdempotency-Key: {key}\r\n"
                             f"Content-Length: 2000\r\n\r\n{body}".encode())
                if peer.recv(99)[9:12] == b"200": return
        except OSError: time.sleep(0.3)
while True:
    with listener.accept()[0] as peer:
        request = ""
        while not request.endswith("}"): request += peer.recv(999).decode()
        order, count = request.partition("\r\n\r\n")[2], count + 1
        refuses = mode == "refuses" or (mode == "breaks" and count > 3)
        if not refuses and not (mode == "forgets" and count == 3): charge(order)
        peer.sendall(b"HTTP/1.1 404 X\r\n\r\nno route" if refuses else b"HTTP/1.1 201 X\r\n\r\n")
    if mode == "late" and count == 1: first = order
    if mode == "late" and count > 4 and first:
        if os.fork() == 0: time.sleep(6), charge(first), os._exit(0)
        first = ""
)py");
  }
  void shop(const std::string& mode, const std::string& keys = "exactly_once: pay",
            const std::string& more = "") const {
    scenario(fmt::format(
        "groups:\n- {{ name: api, command: python3 -SB api.py, env: {{ MODE: {} }} }}\n"
        "- {{ name: pay, like: stub }}\nduration: 5s\nworkload:\n  kind: http\n  within: 5s\n"
        "  requests: 'post api/orders {{\"order\": \"{{uuid}}\"}}'\n  {}\n{}",
        mode, keys, more));
  }
  static constexpr const char* kLostReply = "chaos: [{ at: 3s, lose_reply: POST /charges }]";
};

TEST_F(HttpWorkload, ARetryIsADuplicateUnlessItHasAKey) {
  shop("plain", "exactly_once: pay", kLostReply);
  EXPECT_THAT(run(), AllOf(Ends(1, "duplicate: "), Ends(1, "has reached pay twice")));
  shop("plain", "at_least_once: pay POST /charges", kLostReply);
  EXPECT_THAT(run(), Ends(0, "pass at-least-once"));
  shop("key", "exactly_once: pay", kLostReply);
  EXPECT_THAT(run(), Ends(0, "pass exactly-once"));
}

TEST_F(HttpWorkload, AnAcceptedIdentifierMustArrive) {
  for (const char* mode : {"forgets", "same-key"}) {
    shop(mode, "at_least_once: pay");
    EXPECT_THAT(run(), Ends(1, "was accepted, but has not reached pay")) << mode;
  }
  shop("plain", "exactly_once: pay POST /charge");
  EXPECT_THAT(run(), Ends(1, "has not reached pay POST /charge"));
}

TEST_F(HttpWorkload, ItWaitsForLateDuplicates) {
  shop("late");
  EXPECT_THAT(run(), Ends(1, "duplicate: "));
}

TEST_F(HttpWorkload, TheRequestsMustSucceedBeforeAndAfterTheFaults) {
  shop("refuses");
  EXPECT_THAT(run(), AllOf(Ends(1, "FAIL first-request"), Ends(1, "to api got 404 no route")));
  shop("breaks");
  EXPECT_THAT(run(), Ends(1, "FAIL last-request"));
}

TEST_F(HttpWorkload, TheStubKeepsItsRecordsThroughAPowerFailure) {
  shop("key", "exactly_once: pay", "chaos: [{ at: 3500ms, crash: pay, for: 1ms }]");
  EXPECT_THAT(run(), Ends(0, "pass exactly-once"));
}

TEST_F(HttpWorkload, TheStubReadsRequestsAsAnApiWould) {
  write("api.py", R"py(
import _socket as S, os, zlib
def call(route, body="", head=""):
    body, peer = body if isinstance(body, bytes) else body.encode(), S.socket()
    peer.connect((b"pay", 80))
    peer.sendall(f"{route} HTTP/1.1\r\n{head}Content-Length: {len(body)}\r\n\r\n".encode())
    if "Expect" in head: peer.recv(99)
    peer.sendall(body), peer.recv(99)
def post(body, head=""): call("POST /charges", body, head and head + "\r\n")
listener = S.socket(); listener.bind(("", 80)); listener.listen()
while True:
    peer, request = S.socket(fileno=listener._accept()[0]), ""
    while not request.endswith("}"): request += peer.recv(999).decode()
    n = request[-11:-2]; order = '{"order": %s}' % n
    exec(open("/project/charge.py").read())
    peer.sendall(b"HTTP/1.1 201 X\r\n\r\n"), peer.close()
)py");
  const auto outcome_of = [&](const std::string& charge, const std::string& method = "POST",
                              const std::string& batches = "detect") {
    write("charge.py", charge);
    shop("x", "operations: 1\n  exactly_once: pay " + method + " /charges\n  batches: " + batches);
    return run();
  };
  for (const char* once :
       {"post(order), call(f'POST /charges/{n}/capture')", "call(f'POST /charges/{n}/', order)",
        "post('note=Order%20' + n)", "post('note=%2523' + n)", "post('ref=2024' + n)",
        R"(post('"\\u0023%s"' % n))", "post(order, 'Expect: 100-continue')",
        "post(zlib.compress(order.encode() * 9, wbits=31), 'Content-Encoding: gzip')",
        "post(zlib.compress(order.encode(), wbits=-15), 'Content-Encoding: deflate')",
        R"(post('{"a": %s, "lines": [[%s, 1], [%s, 2]]}' % (n, n, n)))",
        "post(f'metadata[order]={n}&lines[0][order]={n}&lines[1][order]={n}')",
        "post(f'<order><id>{n}</id><line><id>{n}</id></line><line><id>{n}</id></line></order>')",
        R"(post(f'Order {n}\nThank you for the order {n}.\n'))",
        R"(post('{"payment": {"order": %s, "sum": 5}, "metadata": %s}' % (n, order)))",
        R"(post('{"a": {"id": %s}, "lines": [%s, %s]}' % (n, order, order)))",
        R"(post('{"tags": [{"value": %s}, {"value": "/receipts/%s"}]}' % (n, n)))",
        R"(call(f'POST /charges/{n}', f'[{order}, {order}]'))",
        R"(post('{"index": {"_id": %s}}\n%s\n' % (n, order)))"})
    EXPECT_THAT(outcome_of(once), Ends(0, "pass exactly-once")) << once;
  for (const char* twice : {"post(f'[{order}, {order}]')", R"(post(f'{order}\n{order}\n'))",
                            R"(post('{"ids": [%s, %s]}' % (n, n)))",
                            R"(post('{"charges": [%s, %s]}' % (order, order)))",
                            R"(post(2 * ('{"index": {"_id": %s}}\n%s\n' % (n, order))))"})
    EXPECT_THAT(outcome_of(twice), Ends(1, "duplicate: ")) << twice;
  for (const char* open :
       {"post(f'id={n}&id={n}')", "post(f'ids={n}%2C{n}')",
        R"(post('[{"order": %s, "debit": 5}, {"order": %s, "credit": 5}]' % (n, n)))",
        "post(f'charges%5B0%5D={n}&charges%5B1%5D={n}')",
        R"(post('{"lines": [{"order": %s, "id": 1}, {"order": %s, "id": 2}]}' % (n, n)))",
        R"(post('{"batch": "b-%s", "charges": [%s, %s]}' % (n, order, order)))",
        R"(post('{"charges": {"a": %s, "b": %s}}' % (order, order)))",
        R"(post('{"new": [%s], "again": [%s]}' % (order, order)))",
        R"(post('{"ids": [%s, "%s"]}' % (n, n)))", R"(post('{"params": [%s, 5, %s]}' % (n, n)))",
        R"(post(f'order,sum\r\n{n},5\r\n{n},6\r\n'))",
        R"(post(f'<?xml?><all><a order="{n}" id="1"/><a order="{n}" id="2"/></all>'))"})
    EXPECT_THAT(outcome_of(open), Ends(3, "workload.batches")) << open;
  EXPECT_THAT(outcome_of("post(f'{n},5\\n{n},5')", "POST", "always"), Ends(1, "duplicate: "));
  EXPECT_THAT(outcome_of("post(f'[{order}, {order}]')", "POST", "never"),
              Ends(0, "pass exactly-once"));
  EXPECT_THAT(outcome_of("post(f'last={n}&a[0]={n}&a[1]={n}')", "POST", "always"),
              Ends(1, "twice"));
  EXPECT_THAT(outcome_of("post(order), post(order)", "POST", "never"), Ends(1, "duplicate: "));
  EXPECT_THAT(outcome_of("for _ in 1, 2: call('GET /charges?id=' + n)", "GET"), Ends(1, "twice"));
  EXPECT_THAT(outcome_of("call('POST /charges/preview', order)"),
              Ends(1, "it came with POST /charges/preview"));
  EXPECT_THAT(outcome_of("call('POST /charges/3ds', order)"), Ends(1, "it came with"));
  EXPECT_THAT(outcome_of("post(hex(int(n)))"), Ends(1, "had no readable identifier"));
}

TEST_F(HttpWorkload, AnErrorPageIsShownAsOneLine) {
  scenario(R"(
groups: [{ name: api, like: stub, command: [--status, "422", --body, "{\n  no name\n}"] }]
duration: 3s
workload: { kind: http, requests: GET api/, within: 1s })");
  EXPECT_THAT(run(), Ends(1, "got 422 { no name }"));
}

TEST_F(HttpWorkload, OwnCommandsRunBesideIt) {
  command("eventually_count.sh", "echo $(wc -l <$SHARED/accepted) orders; exit 1");
  shop("plain", "folder: tests\n  operations: 3");
  EXPECT_THAT(run(), Ends(1, "5 orders"));
}

TEST_F(HttpWorkload, MistakesAreNamed) {
  shop("plain");
  for (const auto& [setting, message] :
       {std::pair{"requests=GET ftp://api/{id}", "expected http://"},
        {"requests=GET http://web/{id}", "'web' is not the name of a service"},
        {"requests=/orders", "expected a request such as"},
        {"requests=GET api/health", "requires {id} or {uuid}"},
        {"requests=POST api/{{order}}", "no earlier request captures"},
        {"requests=POST api/{id}/{order_id}", "only placeholders"},
        {"requests=POST api/{id} HTTP/2", "only HTTP/1.1"},
        {"requests=POST api/{id} -d a=1", "options of curl"},
        {R"(requests="POST api/{id} Accept: a\n\nb")", "headers belong under"},
        {"requests=GET api/{id}?q=a b", "ends at a space"},
        {"exactly_once=api", "'api' is not a service with `like: stub`"},
        {"exactly_once=pay /charges", "expected a stub, a method"},
        {"headers.Content-Length=1", "cannot be sent as a header"}}) {
    EXPECT_THAT(call("run", fmt::format("--set 'workload.{}'", setting)), Ends(2, message));
  }
}

TEST_F(HttpWorkload, TheTraceHasASpanAtBothEndsOfEachRequest) {
  shop("key", "exactly_once: pay", kLostReply);
  EXPECT_THAT(call("trace", "--export otlp"),
              AllOf(Ends(0, R"("name":"POST /charges","kind":3)"),
                    Ends(0, R"("name":"POST /charges","kind":2)"),
                    Ends(0, R"("status":{"message":"no reply","code":2})")));
}

}  // namespace
}  // namespace seedbed::testing
