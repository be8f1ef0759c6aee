// `seedbed new app --from`.
#include <nlohmann/json.hpp>

#include "tests/servers/application.h"
#include "tests/support/paths.h"

namespace seedbed::testing {
namespace {

class Drafts : public ApplicationTest {
 protected:
  Outcome here(const std::string& arguments) const {
    return shell("cd " + folder_ / ". && (" + binary() + " " + arguments + " 2>&1)");
  }
  std::string drafted(const std::string& key) const {
    return slurp(folder_ / ("seedbed/" + key + ".hurl"));
  }
};

TEST_F(Drafts, OpenApiYieldsPairsAndNamesWhatIsMissing) {
  write("api.yaml", R"(openapi: 3.0.0
servers: [{ url: "http://localhost:3000/v1" }]
security: [{ token: [] }]
paths:
  /lists:
    post:
      requestBody: &list
        { content: { application/json: { schema: { $ref: "#/components/schemas/List" } } } }
      responses: { 201: *list }
  /lists/{listId}: { get: {} }
  /lists/{list}/tags/{tag}: { put: {}, get: {} }
  /restart: { post: {} }
components:
  securitySchemes: { token: { type: http, scheme: bearer } }
  schemas:
    List:
      allOf: [{ required: [id, kind],
                properties: { id: { readOnly: true }, kind: { enum: [todo] } } }]
      properties: { title: { type: string }, parent: { $ref: "#/components/schemas/List" } }
)");
  write("compose.yaml",
        "services: { db: { image: a, ports: [5432] }, web: { image: b, ports: [3000] } }");
  EXPECT_THAT(here("new app --from api.yaml"),
              ::testing::AllOf(Ends(0, "http://web:3000/v1"), Ends(0, "POST /restart")));
  EXPECT_THAT(
      drafted("requests"),
      ::testing::ContainsRegex(
          R"(GUESS.*"kind": "todo",.*"title": "seedbed.id.".*lists_listId: jsonpath "..id")"));
  EXPECT_THAT(drafted("verify"),
              ::testing::HasSubstr(
                  "/lists/{{lists_listId}}/tags/seedbed{id}\nAuthorization: Bearer {{token}}"));
  EXPECT_THAT(here("validate seedbed/scenario.yaml"), Ends(0, "variables.token: replace FILL_IN"));
  EXPECT_THAT(here("new app --from compose.yaml"), Ends(2, "expected an OpenAPI document"));
}

TEST_F(Drafts, ARecordingBecomesATestThatFindsALoss) {
  nlohmann::json har;
  const auto visit = [&](const std::string& path, const std::string& form, int status,
                         const std::string& reply) {
    nlohmann::json& entry = har["log"]["entries"].emplace_back();
    entry["request"] = {{"method", form.empty() ? "GET" : "POST"},
                        {"url", "http://localhost:80" + path}};
    entry["request"]["postData"] = {{"mimeType", "application/x-www-form-urlencoded"},
                                    {"text", form}};
    entry["response"] = {{"status", status},
                         {"content", {{"mimeType", "text/html"}, {"text", reply}}}};
    if (status == 303)
      entry["response"]["headers"].push_back({{"name", "Location"}, {"value", reply}});
  };
  visit("/signup", "user=ann&password=hunter2", 201, "");
  visit("/login", "", 200, R"(<input type="hidden" name="csrf" value="0123456789+">)");
  visit("/login", "user=ann&password=hunter2&csrf=0123456789%2B", 303, "/notes");
  visit("/notes", "text=milk%26tea&csrf=0123456789%2B", 303, "/notes/1");
  visit("/notes/1", "", 200, "milk&amp;tea");
  write("a.har", har.dump());
  write("notes.py", slurp(source_dir() + "/tests/servers/testdata/notes.py"));
  EXPECT_THAT(here("new app --from a.har --command 'python3 -S notes.py $FLAW'"),
              Ends(0, "variables.password"));
  EXPECT_THAT(drafted("setup") + drafted("login"), ::testing::Not(::testing::HasSubstr("hunter2")));
  const std::string run =
      "run seedbed/scenario.yaml --set 'chaos=[{at: 32s, sigkill: app, for: 1s}]' --set "
      "with.env.FLAW=";
  EXPECT_THAT(here(run + "none"), Ends(0, "read-back"));
  EXPECT_THAT(here(run + "forgets"), Ends(1, "lost:"));
}

}  // namespace
}  // namespace seedbed::testing
