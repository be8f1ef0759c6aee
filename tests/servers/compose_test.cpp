// Reading Compose files, their env files, and Procfiles.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/base/rng.h"
#include "sim/programs/servers/compose/project.h"
#include "sim/programs/servers/compose/variables.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "tests/support/images.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace compose_files {
namespace {

using Variables = compose::Variables::Entries;
using ::testing::Contains;
using ::testing::HasSubstr;

std::optional<std::string> known_variable(const std::string& name) {
  return compose::Variables(Variables{{"A", "1"}, {"EMPTY", ""}}).value_of(name);
}

std::string interpolated(std::string_view text) {
  std::vector<std::string> unset;
  try {
    const std::string result = compose::interpolate(text, known_variable, unset);
    return unset.empty() ? result : fmt::format("{} lacks {}", result, fmt::join(unset, " "));
  } catch (const compose::SyntaxError& error) {
    return error.what();
  }
}

TEST(ComposeVariables, AreSubstitutedAsTheSpecificationSays) {
  EXPECT_EQ(interpolated("$A ${A}b $Ab $$A $1 $ $(x)"), "1 1b  $A $1 $ $(x) lacks Ab");
  EXPECT_EQ(interpolated("${EMPTY:-x}|${EMPTY-x}|${NO-x}|${A:-x}"), "x||x|1");
  EXPECT_EQ(interpolated("${EMPTY:+x}|${EMPTY+x}|${NO+x}|${A:+x}"), "|x||x");
  EXPECT_EQ(interpolated("${NO:-${NO:-$A}}|${A:-${NO:?unused}}|${NO:-{a}b}c"), "1|1|{a}bc");
  EXPECT_EQ(interpolated("${EMPTY?x}"), "");
  EXPECT_EQ(interpolated("${EMPTY:?set $A}"), "the variable EMPTY must be set: set 1");
  for (const char* invalid : {"${A", "${}", "${A/x/y}", "${ A}", "${A:}", "${A:-x"}) {
    EXPECT_THAT(interpolated(invalid), HasSubstr("invalid interpolation"));
  }
}

Variables variables_in(std::string_view text, bool is_raw = false) {
  compose::Variables variables;
  std::vector<std::string> unset;
  compose::read_env_file(text, is_raw, known_variable, variables, unset);
  return variables.entries();
}

TEST(ComposeVariables, EnvFilesHaveQuotesCommentsAndEscapes) {
  const std::pair<const char*, const char*> cases[] = {{"X=a b  # c", "a b"},
                                                       {"X=a#b", "a#b"},
                                                       {R"(X='a\\')", R"(a\\)"},
                                                       {"X= #a", "#a"},
                                                       {"X=\"a # b\" # c", "a # b"},
                                                       {"X='$A\\t'", "$A\\t"},
                                                       {R"(X='it\'s')", "it's"},
                                                       {R"(X="\"$A\t\$A\\")", "\"1\t$A\\"},
                                                       {"X=a\\tb", "a\\tb"},
                                                       {"export X = a\r\n", "a"},
                                                       {"# c\n\n  X: a:b", "a:b"},
                                                       {"X=\"a\r\nb\"\r\n", "a\nb"},
                                                       {"X=\nNO", ""},
                                                       {"X=a\nX=${X}b=$A", "ab=1"}};
  for (const auto& [text, value] : cases)
    EXPECT_EQ(variables_in(text), (Variables{{"X", value}})) << text;
  EXPECT_EQ(variables_in("A\nX='$A' # c", true), (Variables{{"A", "1"}, {"X", "'$A' # c"}}));
  for (const char* invalid : {"X='a", "a b=c", "=a", "X='a' b"}) {
    EXPECT_THROW(variables_in(invalid), compose::SyntaxError) << invalid;
  }
}

class ComposeFile : public ::testing::Test {
 protected:
  void write(const std::string& name, const std::string& text) const {
    write_bytes(folder_ / name, text);
  }

  /// Returns the groups or the errors. The test's folder is shown as "~".
  std::string translated(const std::string& text, const std::string& name = "compose.yaml") {
    write(name, text);
    project_ = compose::read_project(folder_ / name, *find_protocol("servers"));
    std::string result =
        project_.has_errors() ? "" : to_line(servers::groups_from(project_.services));
    for (const ScenarioError& error : project_.take_errors()) result += error.text() + "\n";
    const std::string path = std::filesystem::path(folder_ / "").parent_path();
    for (std::size_t at = 0; (at = result.find(path)) != result.npos;)
      result.replace(at, path.size(), "~");
    // The names of the containers come from the random name of that folder.
    for (std::size_t at = 0; (at = result.find("seedbed-")) != result.npos;) {
      const std::size_t from = result[at - 1] == ' ' ? at - 2 : at;
      result.erase(from, result.find_first_of(",]", at) - from);
    }
    constexpr std::string_view kNoAliases = "aliases: [], ";
    for (std::size_t at = 0; (at = result.find(kNoAliases)) != result.npos;)
      result.erase(at, kNoAliases.size());
    return result;
  }
  std::string service(const std::string& keys, const std::string& rest = "") {
    return translated("services:\n  a: { image: i, " + keys + " }\n  b: { image: i }\n" + rest);
  }

  TemporaryFolder folder_;
  compose::Project project_;
};

TEST_F(ComposeFile, AVolumeThatIsBoundToAFolderIsSharedOnce) {
  std::filesystem::create_directory(folder_ / "real");
  const std::string text = translated(R"(
services: { a: { image: x, volumes: ["v:/d"] }, b: { image: x, volumes: ["./real:/e"] } }
volumes: { v: { driver_opts: { type: none, o: bind, device: ./real } } })");
  EXPECT_THAT(text, HasSubstr("shared: { /d: ~/real }"));
}

// The expected values are those of `docker compose config`.
TEST_F(ComposeFile, VariablesAndDocumentsAreReadAsComposeDoes) {
  write(".env", "V=dot\nBOTH=dot\nCOMPOSE_PROFILES=p, q");
  write("ci.env", "V=ci\nCOMPOSE_PROFILES=z,*");
  write("a.env", "X=$OWN\nY=$BOTH");
  write("compose.override.yaml", "# An old Mac.\rname: over\r");
  std::filesystem::create_directory(folder_ / "sub");
  write("sub/.env", "K=value");
  write("sub/c.yaml",
        "services: { s: { image: i, secrets: [k] } }\nsecrets: { k: { environment: K } }");
  const std::string text = R"(---
include: [sub/c.yaml]
services:
  a:
    image: x${COMPOSE_PROJECT_NAME}
    env_file: a.env
    environment: { OWN: own, BOTH: own, FROM: "${V:-none}" }
  q: { image: i, profiles: [q] }
--- # The second document.
services: { a: { hostname: second } })";
  for (const char* part :
       {"image: xover", "X: own, Y: dot", "FROM: dot", "name: q", "second", "k: value"})
    EXPECT_THAT(translated(text), HasSubstr(part));
  EXPECT_THAT(translated(text + "\nvolume: {}"), HasSubstr("compose.yaml:11:"));
  setenv("COMPOSE_DISABLE_ENV_FILE", "1", 1);
  EXPECT_THAT(translated(text), HasSubstr("FROM: none"));
  setenv("COMPOSE_ENV_FILES", "ci.env", 1);
  EXPECT_THAT(translated(text), ::testing::AllOf(HasSubstr("FROM: ci"), HasSubstr("name: q")));
  unsetenv("COMPOSE_ENV_FILES"), unsetenv("COMPOSE_DISABLE_ENV_FILE");
}

TEST_F(ComposeFile, BothSpellingsOfEachKeyAgree) {
  write("one.env", "X=1");
  const std::string rest = "volumes: { v: }\nsecrets: { s: { file: one.env } }";
  const std::tuple<const char*, const char*, const char*> cases[] = {
      {R"(command: "sh -c 'a \"b\"' c\\ d ''")", R"(command: [sh, -c, 'a "b"', c d, ""])",
       R"(command: [sh, -c, "a \"b\"", "c d", ""])"},
      {"environment: { X: True, Y: 1.5 }", "environment: [X=true, Y=1.5]", R"(X: "true", Y: 1.5)"},
      {"entrypoint: ''", "entrypoint: []", "entrypoint: []"},
      {"environment: [X=a=b, Y=, UNSET_HERE]", "environment: { X: a=b, Y: '', UNSET_HERE: }",
       R"(env: { X: "a=b", Y: "" })"},
      {"env_file: one.env", "env_file: [{ path: one.env }, { path: none, required: false }]",
       "env: { X: 1 }"},
      {"depends_on: [b]",
       "depends_on: { b: { condition: service_started }, c: { required: false } }",
       "depends_on: { b: service_started }"},
      {"healthcheck: { test: a || b, timeout: 1m1.5s }",
       "healthcheck: { test: [CMD-SHELL, a || b], timeout: 61500ms }",
       R"(test: [CMD, /bin/sh, -c, "a || b"], timeout: 61.5s)"},
      {"healthcheck: { disable: true }", "healthcheck: { test: [NONE] }", "test: [NONE]"},
      {"volumes: ['v:/d/', /e]",
       "volumes: [{ type: volume, source: v, target: /d }, { type: volume, target: /e }]",
       "disk: [/d, /e]"},
      {"volumes: ['./one.env:/f:ro,z']", "volumes: [{ type: bind, source: one.env, target: /f }]",
       "mounts: { /f: ~/one.env }"},
      {"tmpfs: '/t:size=1m'", "volumes: [{ type: tmpfs, target: /t }]", "tmpfs: [/t]"},
      {"secrets: [s]", "secrets: [{ source: s, target: s }]",
       "mounts: { /run/secrets/s: ~/one.env }"},
      {"scale: 3", "deploy: { replicas: 3 }", "count: 3"},
      {"restart: always", "deploy: { restart_policy: { condition: any } }", "restart: always"},
      {"stop_signal: INT", "stop_signal: 2", "stop_signal: SIGINT"},
      {"container_name: c", "networks: { n: { aliases: [c] } }", "aliases: [c]"}};
  for (const auto& [first, second, expected] : cases) {
    EXPECT_THAT(service(first, rest), HasSubstr(expected));
    EXPECT_EQ(service(first, rest), service(second, rest));
  }
}

TEST_F(ComposeFile, TheShellPrecedesDotEnvAndEnvironmentPrecedesEnvFiles) {
  write(".env", "\xEF\xBB\xBFTAG=7\nPATH=overridden\nPASSED=on");
  write("a.env", "X=a\nY=a\nZ=$TAG\nREMOVED=a");
  write("b.env", "Y=b");
  EXPECT_THAT(service("env_file: [a.env, b.env], environment: [X=own$NO_SUCH, PASSED, REMOVED]"),
              HasSubstr("env: { X: own, Y: b, Z: 7, PASSED: on }"));
  EXPECT_THAT(project_.notes, Contains("The variable NO_SUCH is not set, so it is empty."));
  EXPECT_THAT(service("user: $PATH"), HasSubstr(std::getenv("PATH")));
}

TEST_F(ComposeFile, NamesProfilesBuildsAndPorts) {
  EXPECT_EQ(translated(R"(
name: My Shop
x-common: &common { build: ., mem_limit: 1g }
services:
  replica: { <<: *common, ports: ["127.0.0.1:80:8080", "53/udp", { target: 90 }],
             links: ["a.b:db"] }
  a.b: { image: i }
  debug: { image: i, profiles: [debug], privileged: true })"),
            "[{ name: service-replica, image: myshop-replica, pull: false, aliases: "
            "[myshop-replica-1, replica], "
            "depends_on: { a-b: service_started }, restart: no }, "
            "{ name: a-b, image: i, aliases: [a.b, db, myshop-a.b-1], restart: no }]");
  EXPECT_EQ(project_.ports,
            (decltype(project_.ports){{"service-replica", 8080}, {"service-replica", 90}}));
  EXPECT_THAT(project_.notes, Contains("`mem_limit` has no effect."));
}

TEST_F(ComposeFile, WhatCannotBeHonouredIsRefusedByName) {
  const std::pair<const char*, const char*> cases[] = {
      {"privileged: true", "privileged: not supported"},
      {"environment: { V: 1.10 }", "environment.V: Compose would respell"},
      {"extends: a", "extends: the references form a cycle"},
      {"extends: c", "extends: there is no service 'c'"},
      {"network_mode: host", "network_mode: not supported"},
      {"enviroment: []", "enviroment: unknown key; did you mean 'environment'?"},
      {"networks: { n: { ipv4_address: 10.0.1 } }", "networks.n.ipv4_address: expected an IPv4"},
      {"restart: often", "restart: expected no, always"},
      {"command: a && b", "command: no shell runs this command"},
      {"depends_on: [c]", "depends_on[0]: 'c' is not a service that runs"},
      {"env_file: none", "env_file: 'none': no such file"},
      {"volumes: ['w:/d']", "volumes[0]: 'w' is not declared"},
      {"volumes: ['/var/run/docker.sock:/s']",
       "volumes[0]: not supported: it needs the host's /var/run/docker.sock; list a under"},
      {"volumes: ['.:/etc/hosts']", "volumes[0]: expected another target"},
      {"stop_grace_period: 10", "stop_grace_period: expected a duration"},
      {"user: '${WHO_IS_UNSET:?}'", "user: the variable WHO_IS_UNSET must be set"}};
  for (const auto& [keys, message] : cases) {
    EXPECT_THAT(service(keys, "volumes: { v: }"), ::testing::ContainsRegex("^~/compose.yaml:2:"));
    EXPECT_THAT(service(keys, "volumes: { v: }"), HasSubstr(std::string("services.a.") + message));
  }
  for (const std::string value : {"010", "0x1f", "1_000", "1e3", "+5", ".5", "2024-01-01"}) {
    EXPECT_THAT(service("environment: { V: " + value + " }"), HasSubstr("put it in quotes"));
  }
  for (const std::string value : {"0", "-10", "0.5", "1.2.0", "1e", "'010'", "10s", "1-2"}) {
    EXPECT_THAT(service("environment: { V: " + value + " }"), HasSubstr("env: { V: "));
  }
  EXPECT_THAT(translated("include: [other.yaml]"), HasSubstr("other.yaml: "));
  write(".env", "A=1\nB='open\n");
  EXPECT_THAT(service(""), HasSubstr("~/.env:2:1: the quote is not closed"));
}

TEST_F(ComposeFile, LaterFilesAreMergedAsTheSpecificationSays) {
  const std::string base = R"(
services:
  a: { image: i, command: [x, y], environment: [A=1, B=1], volumes: [/v, "/run/docker.sock:/s"],
       tmpfs: /t, user: u, extra_hosts: ["h:1.1.1.1"], depends_on: [b] }
  b: { image: i })";
  write("docker-compose.override.yml", R"(
services:
  a: { command: [z], environment: { B: 2 }, volumes: [/s], tmpfs: [/u], user: !reset null,
       extra_hosts: !override { g: 2.2.2.2 },
       depends_on: { b: { condition: service_healthy } } })");
  EXPECT_THAT(translated(base),
              HasSubstr("{ name: a, image: i, command: [z], env: { A: 1, B: 2 }, disk: [/v, /s], "
                        "tmpfs: [/t, /u], extra_hosts: { g: 2.2.2.2 }, "
                        "depends_on: { b: service_healthy }, restart: no }"));
  EXPECT_THAT(translated(base, "other.yaml"), HasSubstr("docker.sock"));
  write("other.yaml", "services: { c: { image: j } }");
  write("last.yaml", "services: { c: { image: k } }");
  write(".env", "COMPOSE_FILE=other.yaml:last.yaml");
  EXPECT_EQ(translated(base), "[{ name: c, image: k, restart: no }]");
}

TEST_F(ComposeFile, ExtendedAndIncludedFilesKeepTheirFoldersAndVariables) {
  write("sub/own.env", "X=sub");
  write("sub/.env", "TAG=7\nPASSED=on");
  write("sub/base.yaml",
        "services: { root: { env_file: own.env }, base: { extends: root, user: u } }");
  write("sub/more.yaml",
        "services: { c: { image: 'i:$TAG', environment: [PASSED], volumes: ['./own.env:/f'] } }");
  const std::string groups =
      service("extends: { file: sub/base.yaml, service: base }", "include: [sub/more.yaml]");
  EXPECT_THAT(groups, HasSubstr("name: a, image: i, env: { X: sub }, user: u"));
  EXPECT_THAT(groups, HasSubstr("env: { PASSED: on }, mounts: { /f: ~/sub/own.env }"));
  EXPECT_THAT(groups, HasSubstr("i:7"));
  write("sub/more.yaml", "services:\n  c: { image: i, scale: x }");
  EXPECT_THAT(service("", "include: [sub/more.yaml]"), HasSubstr("~/sub/more.yaml:2:25: "));
}

TEST_F(ComposeFile, AVolumeIsSharedIfSeveralInstancesMountIt) {
  EXPECT_THAT(service("volumes: ['v:/a', 'v:/b', 'w:/c'], platform: ''",
                      "volumes: { v: , w: { external: true } }"),
              HasSubstr("disk: [/c], shared: { /a: v, /b: v }"));
  EXPECT_THAT(service("volumes: ['.:/a'], scale: 2"), HasSubstr("shared: { /a: ~ }"));
  EXPECT_THAT(service("volumes: ['.:/a:ro'], scale: 2"), HasSubstr("mounts: { /a: ~ }"));
}

TEST_F(ComposeFile, AScenarioRepairsTheFileBeforeItIsJudged) {
  write("compose.yaml",
        "services: { a: { image: i, pid: host, depends_on: [b] }, b: { gpus: all } }");
  const auto read = [&](const std::string& keys) {
    return read_scenario(folder_ / "s.yaml",
                         "{ protocol: servers, compose: { file: compose.yaml, " + keys + " } }",
                         {});
  };
  const ReadResult repaired = read("without: b, override: { a: { pid: null, scale: 2 } }");
  EXPECT_EQ(repaired.scenario.value().nodes, 2U);
  EXPECT_THAT(read("without: c").errors.at(0).text(), HasSubstr("there is no service 'c'"));
}

TEST_F(ComposeFile, AProcfileRunsItsReleaseFirst) {
  EXPECT_THAT(
      translated("# c\r\nweb:  serve -p $PORT\r\n\r\nrelease: migrate\r\n", "Procfile"),
      HasSubstr(R"({ name: web, image: host, command: [/bin/sh, -c, "exec serve -p $PORT"], )"
                "env: { PORT: 5000 }, "
                "workdir: /app, mounts: { /app: ~ }, depends_on: { release: "
                "service_completed_successfully } }"));
  EXPECT_THAT(translated("web: a\nweb serve", "Procfile"),
              HasSubstr("Procfile:2:1: expected `name: command`"));
}

TEST_F(ComposeFile, AScenarioOverridesItsServices) {
  write("compose.yaml",
        "services: { db: { image: postgres, user: postgres, environment: [A=1, B=1] }, api: { "
        "build: ., command: serve } }");
  const ReadResult read = read_scenario(folder_ / "s.yaml", R"(
protocol: servers
compose: compose.yaml
groups: [{ name: api, image: host, count: 2 }, { name: more, command: sleep 9 },
         { name: db, like: postgres, env: [B=2] }])",
                                        {});
  ASSERT_TRUE(read.scenario) << read.errors[0].text();
  const auto& services = read.scenario.value().application->services;
  ASSERT_EQ(services.size(), 3U);
  EXPECT_FALSE(services[0].container);
  EXPECT_EQ(services[0].env.entries(), (Variables{{"A", "1"}, {"B", "2"}}));
  EXPECT_EQ(services[1].container.value().image, "host");
  EXPECT_EQ(services[1].count, 2U);
}

TEST_F(ComposeFile, AKeyOfTheScenarioReplacesOnlyItsOwnPart) {
  write("compose.yaml", R"(
services:
  a: { image: i, build: ., volumes: [/v], tmpfs: /t, depends_on: [b], healthcheck: { test: x } }
  b: { image: i, command: redis-server --save 1, stop_signal: HUP, working_dir: /w, user: u })");
  const ReadResult read = read_scenario(folder_ / "s.yaml", R"(
protocol: servers
compose: compose.yaml
groups: [{ name: a, image: j, disk: [/d], depends_on: [], healthcheck: [NONE] },
         { name: b, like: redis }])",
                                        {});
  ASSERT_TRUE(read.scenario) << read.errors[0].text();
  const auto& services = read.scenario.value().application->services;
  const servers::Container& container = services[0].container.value();
  ASSERT_EQ(container.root.mounts.size(), 2U);
  EXPECT_EQ(container.root.mounts[0].target + container.root.mounts[1].target, "/t/d");
  EXPECT_TRUE(container.may_pull && container.has_own_health_check);
  EXPECT_TRUE(services[0].depends_on.empty() && !services[0].health_check.test);
  EXPECT_THAT(to_text(services[1].command.words()), ::testing::EndsWith("redis --save 1"));
  EXPECT_EQ(services[1].stop_signal, 15);
  EXPECT_FALSE(services[1].workdir);
}

TEST_F(ComposeFile, RulesBetweenServicesNameTheLineInTheFile) {
  const std::pair<const char*, const char*> cases[] = {
      {"depends_on: [a]", "compose.yaml:4:17: services.a.depends_on: 'a' depends on itself"},
      {"depends_on: { b: { condition: service_completed_successfully } }", "compose.yaml:4:17: "},
      {"volumes: [/t/v]\n    tmpfs: /t", "compose.yaml:4:14: services.a.volumes: /t/v lies in"},
      {"hostname: a b", "compose.yaml:4:15: services.a.hostname: 'a b' is not a host name"}};
  for (const auto& [keys, message] : cases) {
    write("compose.yaml",
          fmt::format("services:\n  a:\n    image: i\n    {}\n  b: {{ image: i, restart: always }}",
                      keys));
    const ReadResult read = read_scenario(
        folder_ / "s.yaml",
        "{ protocol: servers, compose: compose.yaml, chaos: [{ at: 9s, crash: b }] }", {});
    ASSERT_EQ(read.errors.size(), 1U) << keys;
    EXPECT_THAT(read.errors[0].text(), HasSubstr(message));
  }
}

TEST_F(ComposeFile, TheScenarioKeepsItsWarningsWithTheirPlaces) {
  write("compose.yaml", "services:\n  a:\n    image: i\n    user: a$NO_SUCH\n    mem_limit: 1g");
  write("compose.override.yaml", "services:\n  a: { tty: true }");
  const ReadResult read =
      read_scenario(folder_ / "s.yaml", "{ protocol: servers, compose: compose.yaml }", {});
  EXPECT_THAT(
      read.scenario.value().warnings,
      ::testing::ElementsAre(HasSubstr("compose.yaml:4:11: The variable NO_SUCH is not set"),
                             HasSubstr("compose.yaml:5:5: `mem_limit` has no effect"),
                             HasSubstr("compose.override.yaml:2:8: `tty` has no effect")));
}

// A random value of a valid file is replaced. Nothing may throw or crash.
TEST_F(ComposeFile, DamagedFilesAreReadOrRefused) {
  const std::string valid =
      R"(services: { a: { image: i, command: "a 'b'", environment: [X=$A],
  env_file: [{ path: e, required: false }],
  volumes: ['v:/d:ro', { type: bind, source: ., target: /e }],
  depends_on: { b: { condition: service_healthy } }, secrets: [s], links: ['b:c'],
  ports: ['1:2/tcp'], deploy: { replicas: 1 }, networks: { n: { aliases: [x] } } },
  b: { build: ., healthcheck: { test: [CMD, x], timeout: 1.5s } } }
volumes: { v: }
secrets: { s: { content: x } })";
  const std::vector<std::string> pieces = {
      "[]", "{}", "~",        "''",  "[[]]", "${", "$", ":", "9999999999999999999h",
      ".",  "/",  "{ a: b }", "'\\'"};
  Rng rng(1);
  int accepted = 0;
  for (int i = 0; i < 1'500; ++i) {
    std::string text = valid;
    const std::size_t from = text.find_first_of(" [", rng.below(text.size() - 2)) + 1;
    text.replace(from, text.find_first_of(",]}", from) - from, pieces[rng.below(pieces.size())]);
    write("compose.yaml", text);
    const ReadResult read =
        read_scenario(folder_ / "s.yaml", "{ protocol: servers, compose: compose.yaml }", {});
    EXPECT_NE(read.scenario.has_value(), !read.errors.empty()) << text;
    accepted += read.scenario ? 1 : 0;
  }
  EXPECT_GT(accepted, 20);
}

}  // namespace
}  // namespace compose_files
}  // namespace seedbed::testing
