// Logins, captures and the check `read-back` of the workload `http`.
#include "tests/servers/application.h"
#include "tests/support/paths.h"

namespace seedbed::testing {
namespace {

class Conversations : public ApplicationTest {
 protected:
  Outcome notes(const std::string& flaw, const std::string& verify,
                const std::string& options = "") {
    write("notes.py", slurp(source_dir() + "/tests/servers/testdata/notes.py"));
    write("verify.hurl", verify);
    scenario("groups: [{ name: web, command: python3 -S notes.py " + flaw + R"yaml( }]
duration: 8s
chaos: [{ at: 2s, sigkill: web, for: 100ms }]
workload:
  kind: http
  within: 5s
  setup: curl -d user=ann{id} http://web/signup
  login: |
    GET http://web/login
    HTTP 200
    [Captures]
    csrf: xpath "string(//input[@name='csrf']/@value)"

    POST http://web/login
    [Form]
    user: ann{id}
    csrf: {{csrf}}
    HTTP 303
  requests: |
    POST http://web/notes text=n{id}&csrf={{csrf}}
    HTTP 303
    [Captures]
    page: header "Location"
    number: header "Location" regex /(\d+)$/
  verify: verify.hurl
)yaml");
    return run(options);
  }
};

TEST_F(Conversations, ALossIsFoundWhateverShapeTheReadHas) {
  for (const char* verify :
       {"GET {{page}}", "GET web/notes", "GET web/texts/n{id}",
        "GET web/search/n{id}\nHTTP 200\n[Asserts]\njsonpath \"$.hits\" count == 1",
        "GET web/notes\n[Asserts]\njsonpath \"$[?(@.text == 'n{id}')]\" exists"}) {
    EXPECT_THAT(notes("none", verify), Ends(0, "read-back")) << verify;
    EXPECT_THAT(notes("forgets", verify), Ends(1, "was accepted, but")) << verify;
  }
}

TEST_F(Conversations, ASuccessfulStatusIsNoProof) {
  EXPECT_THAT(notes("forgets", "GET web/notes/{{number}}"), Ends(1, "does not contain it"));
  EXPECT_THAT(notes("blanks", "GET web/texts/n{id}"), Ends(1, "does not contain it"));
  EXPECT_THAT(notes("forgets", "GET web/search/n{id}"), Ends(3, "that was never sent"));
  EXPECT_THAT(notes("none", "GET web/typo/{id}"), Ends(1, "first-request"));
}

TEST_F(Conversations, ALossIsFoundEvenIfItsOwnRoundMeetsIt) {
  write("round.hurl", "POST web/notes text={id}&csrf={{csrf}}\nHTTP 303\nGET web/texts/{id}");
  EXPECT_THAT(notes("drops", "GET web/notes", "--set workload.requests=round.hurl"),
              Ends(1, "lost:"));
}

TEST_F(Conversations, TheAcceptedWriteOfAnUnfinishedRoundMustStay) {
  write("round.hurl", "POST web/notes text={id}&csrf={{csrf}}\nHTTP 303\nGET web/slow/{id}");
  const std::string round = "--set workload.requests=round.hurl";
  EXPECT_THAT(notes("drops", "GET web/notes", round), Ends(1, "was written before"));
  EXPECT_THAT(notes("none", "GET web/notes", round), Ends(0, "PASS"));
}

TEST_F(Conversations, TheCheckOfADeletionMustBeAbleToFail) {
  write("round.hurl", "POST web/notes text={id}&csrf={{csrf}}\nHTTP 303\nDELETE web/texts/{id}");
  const std::string round = "--set workload.requests=round.hurl --set chaos=[]";
  for (const char* verify :
       {"GET web/texts/{id}\nHTTP 404", "GET web/notes\n[Asserts]\nbody not contains \"{id}\""}) {
    EXPECT_THAT(notes("none", verify, round), Ends(0, "PASS")) << verify;
    EXPECT_THAT(notes("keeps", verify, round), Ends(1, "not deleted")) << verify;
    EXPECT_THAT(notes("refuses-late", verify, round), Ends(1, "can be read back")) << verify;
  }
  EXPECT_THAT(notes("keeps", "GET web/typo/{id}\nHTTP 404", round), Ends(3, "also passes before"));
}

TEST_F(Conversations, ADeletionMayBeRefusedOrBeFollowedByAFailure) {
  write(
      "round.hurl",
      "POST web/notes text={id}&csrf={{csrf}}\nHTTP 303\nDELETE web/texts/{id}\nGET web/slow/{id}");
  const auto with = [&](const std::string& flaw) {
    return notes(flaw, "GET web/texts/{id}\nHTTP 404",
                 "--set workload.requests=round.hurl --set chaos=[] --set workload.refusable=all");
  };
  EXPECT_THAT(with("none"), Ends(0, "PASS"));
  EXPECT_THAT(with("keeps-some"), Ends(1, "was written before"));
  EXPECT_THAT(with("locks"), Ends(0, "PASS"));
  EXPECT_THAT(with("locks-late"), Ends(1, "can be read back"));
}

TEST_F(Conversations, ASessionMayEndDuringAnAudit) {
  EXPECT_THAT(notes("expires", "GET {{page}}"), Ends(0, "read-back"));
}

TEST_F(Conversations, ARefusalMustHaveNoEffect) {
  EXPECT_THAT(notes("refuses", "GET web/notes"), Ends(0, "PASS"));
  EXPECT_THAT(notes("refuses-late", "GET web/notes"), Ends(1, "can be read back, although"));
  EXPECT_THAT(notes("refuses-late", "GET web/notes", "--set workload.refusable=none"),
              Ends(0, "PASS"));
  EXPECT_THAT(notes("refuses-late", "GET {{page}}"), Ends(3, "cannot look for the effect"));
  EXPECT_THAT(notes("refuses-late", "GET {{page}}", "--set workload.refusable=all"),
              Ends(2, "needs no value of the refused"));
}

TEST_F(Conversations, TheSetupFollowsAFirstCommandOfTheUser) {
  command("first_wait", "sleep 1");
  command("eventually_nothing", "true");
  EXPECT_THAT(notes("none", "GET {{page}}", "--set workload.folder=tests"), Ends(0, "PASS"));
  EXPECT_GE(time_of("c1", "starting first-request"), time_of("c1", "starting first_wait") + 1);
}

}  // namespace
}  // namespace seedbed::testing
