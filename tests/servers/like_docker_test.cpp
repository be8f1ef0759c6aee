// What the containers of a Compose project have in common, as under Docker.
#include "tests/servers/app_images.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;

TEST_F(AppImages, NestedMountsSingleFilesAndVolumesOfOneNameAreShared) {
  image("{}", {base_layer()});
  for (const char* file : {"data/uploads/a", "data/inner", "app.db"}) write(file, "old-");
  service("");
  write("compose.yaml", R"(
services:
  api:
    image: ./image.tar
    volumes: ["./data:/data", "./app.db:/app.db", "one:/named"]
    command: >
      sh -c 'for f in /data/uploads/a /data/inner /app.db /named/a /data/new/a;
      do echo new >>$$f; done; exec sleep 99'
  web:
    image: ./image.tar
    volumes: [./data/uploads:/u:ro, ./app.db:/s/db, two:/n, ./data/new:/w]
    configs: [i]
    command: sh -c 'sleep 1; echo $$(cat /u/a /i /s/db /n/a /w/a; find /s -type f); exec sleep 99'
configs: { i: { file: data/inner } }
volumes: { one: { name: common }, two: { name: common } })");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(log("web"), HasSubstr("old-new old-new old-new new new /s/db"));
  for (const char* file : {"data/uploads/a", "data/inner", "app.db"})
    EXPECT_EQ(slurp(folder_ / file), "old-");
}

TEST_F(AppImages, ContainersHaveDockersHostNames) {
  image("{}", {base_layer()});
  write(".env", "COMPOSE_PROJECT_NAME=shop");
  service("image: ./image.tar, scale: 2, command: sh -c 'cat /etc/hosts; exec sleep 99'");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(log("app-1"),
              ::testing::AllOf(HasSubstr("::1 localhost"), HasSubstr("1.2 app-2 shop-app-2 n2"),
                               HasSubstr("1.2 app\n")));
}

class SmallInputs : public ApplicationTest {};

TEST_F(SmallInputs, AnOptionMayBeEmptyAndAScriptMayHaveAByteOrderMark) {
  write("out/file", "");
  scenario(
      "with: { writable: out }\ngroups: [{ name: api, like: stub, command: [--body, ''] }]\n"
      "duration: 3s\nworkload: { kind: http, requests: GET api/ }");
  write("script", "\xEF\xBB\xBFon api true\n");
  const Outcome outcome =
      shell("('" + binary() + "' debug " + folder_ / "app.yaml <" + folder_ / "script)");
  EXPECT_EQ(outcome.code, 0) << outcome.err;
  EXPECT_THAT(outcome.err, HasSubstr("are not undone"));
}

TEST_F(SmallInputs, OutsideARepositoryTheJobsGoBesideTheComposeFile) {
  write("compose.yaml", "services: { api: { build: . } }");
  ASSERT_EQ(seedbed("new app " + folder_ / "compose.yaml").code, 0);
  EXPECT_THAT(slurp(folder_ / ".github/workflows/seedbed.yml"), HasSubstr("-f compose.yaml build"));
}

}  // namespace
}  // namespace seedbed::testing
