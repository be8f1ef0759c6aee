// The stubs for outside APIs over HTTPS, and for mail.
#include "tests/servers/application.h"
#include "tests/support/paths.h"

namespace seedbed::testing {
namespace {

class Stubs : public ApplicationTest {
 protected:
  static constexpr const char* kCharges = "https://api.example.com/v1/charges ";

  Outcome shop(const std::string& arguments, const std::string& target,
               const std::string& fault = "", const std::string& options = "") {
    write("outside.py", slurp(source_dir() + "/tests/servers/testdata/outside.py"));
    scenario(R"(groups:
  - name: pay
    like: stub
    aliases: [api.example.com]
    responses: { POST /v1/refunds: 404, POST /v1/charges: '201 {"id": "ch_{unique}"}' }
  - { name: mail, like: smtp, aliases: [smtp.example.com] }
  - { name: api, command: 'python3 -S outside.py )" +
             arguments + R"(' }
duration: 4s
workload: { kind: http, requests: 'POST api/{id}', within: 3s, linger: 1s, exactly_once: )" +
             target + " }\n" + (fault.empty() ? "" : "chaos: [{ at: 2s, " + fault + " }]"));
    return run(options);
  }
};

TEST_F(Stubs, ALostReplyOverHttpsShowsADoubleCharge) {
  const std::string url = kCharges, fault = "lose_reply: POST /v1/charges";
  EXPECT_THAT(shop(url, "pay", fault), Ends(1, "has reached pay twice"));
  EXPECT_THAT(shop(url + "keyed tls1.2", "pay", fault), Ends(0, "PASS"));
  EXPECT_THAT(log("api"), ::testing::ContainsRegex("201 ..id.: .ch_[0-9]{10}"));
  EXPECT_THAT(shop(url, "pay", "fail_request: POST /v1/charges, status: 429"), Ends(0, "PASS"));
  EXPECT_THAT(log("api"), ::testing::HasSubstr("429"));
  EXPECT_THAT(shop(url + "refuses", "pay", "", "--set workload.refusable=all"),
              Ends(1, "has reached pay, although"));
}

TEST_F(Stubs, TheBytesOfTlsFollowFromTheSeed) {
  command("singleton_driver_hello", R"sh(python3 -S -c "
import socket, ssl
tls = ssl.create_default_context().wrap_socket(
    socket.create_connection(('pay', 443)), server_hostname='pay')
print('saw', tls.get_channel_binding().hex(),
      open('/.seedbed/authority.pem').read()[-80:-60].encode())")sh");
  scenario(
      "groups: [{ name: pay, like: stub }]\nduration: 4s\nworkload: { kind: commands, folder: "
      "tests }\n");
  const auto seen = [&](const std::string& seed) {
    run("--seed " + seed);
    const std::string line = log("c1").substr(log("c1").find("saw "));
    return line.substr(0, line.find('\n'));
  };
  const std::string first = seen("1"), other = seen("2");
  EXPECT_EQ(seen("1"), first);
  EXPECT_NE(other.substr(other.rfind(' ')), first.substr(first.rfind(' ')));
}

TEST_F(Stubs, ARunNamesWhatWasNotReached) {
  EXPECT_THAT(shop("https://other.example.com/", "pay"),
              Ends(1, "like: stub, aliases: [other.example.com] }"));
  EXPECT_THAT(shop("https://api.example.com:8443/", "pay"), Ends(1, "command: --port 8443"));
  EXPECT_THAT(shop(std::string(kCharges) + "pinned", "pay"),
              Ends(1, "a TLS handshake of api with pay has failed"));
}

TEST_F(Stubs, AMessageCountsAsAnArrival) {
  EXPECT_THAT(shop("587", "mail", "lose_reply: MAIL"), Ends(1, "has reached mail twice"));
  EXPECT_THAT(shop("587", "mail Bestätigung", "lose_request: MAIL"), Ends(0, "PASS"));
  EXPECT_THAT(shop("465", "mail ann@example.com", "fail_request: MAIL"), Ends(0, "PASS"));
  EXPECT_THAT(shop("465", "mail bob@"), Ends(1, "it came with MAIL to ann@example.com"));
  EXPECT_THAT(shop("587 careless", "mail", "fail_request: MAIL, status: 451, times: 2"),
              Ends(1, "has not reached mail"));
}

}  // namespace
}  // namespace seedbed::testing
