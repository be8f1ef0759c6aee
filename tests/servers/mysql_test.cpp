// Faults and races with a real MariaDB.
#include "tests/servers/application.h"
#include "tests/support/paths.h"

namespace seedbed::testing {
namespace {

/// The name of the instance makes `tools/test --servers` install MariaDB and PyMySQL.
class MysqlOfDebianServers : public ApplicationTest,
                             public ::testing::WithParamInterface<const char*> {
 protected:
  void with_database(const std::string& rest) const {
    write("init.sql", "CREATE TABLE counter (n INT); INSERT INTO counter VALUES (0);");
    scenario(
        "groups:\n  - { name: db, like: mariadb, init: init.sql, env: { MARIADB_DATABASE: app } "
        "}\n" +
        rest);
  }
};
INSTANTIATE_TEST_SUITE_P(Decoded, MysqlOfDebianServers,
                         ::testing::Values("servers_galera_requests"),
                         [](const auto& test) { return std::string(test.param); });

TEST_P(MysqlOfDebianServers, ADeadlockRollsBackAndATimeoutDoesNot) {
  command("singleton_driver_update", R"(sleep 2; mariadb -h db -u root --force app <<END
BEGIN; UPDATE counter SET n = n + 1; DELETE FROM counter; COMMIT;
BEGIN; UPDATE counter SET n = n + 10; INSERT INTO counter VALUES (0); COMMIT;
SELECT 4700 + sum(n) FROM counter;
SHOW TABLES;
END)");
  with_database(R"(with: { split: 0% }
duration: 6s
workload: { kind: commands, folder: tests }
chaos:
  - { at: 2s, fail_request: DELETE, status: 40001 }
  - { at: 2s, fail_request: INSERT, status: 1205 }
  - { at: 2s, fail_request: SHOW }
)");
  run();
  EXPECT_THAT(log("c1"), ::testing::AllOf(::testing::ContainsRegex("1213 .40001.*1205 .*1053 "),
                                          ::testing::HasSubstr(": 4710")));
}

TEST_P(MysqlOfDebianServers, ALostUpdateIsFound) {
  write("api.py", slurp(source_dir() + "/tests/servers/testdata/counter_api.py"));
  const auto with = [&](const std::string& lock) {
    with_database("  - { name: api, command: [python3, api.py, '" + lock + R"('] }
duration: 60s
workload: { kind: http, requests: [POST api/count, GET api/count], serializable: all, think: 4s }
chaos: [{ at: 3s, interleave: POST /count, before: UPDATE counter }]
)");
    return run();
  };
  EXPECT_THAT(with(";"), Ends(1, "is +1, but the serial orders give +2"));
  EXPECT_THAT(with("FOR UPDATE"), Ends(0, "PASS"));
}

}  // namespace
}  // namespace seedbed::testing
