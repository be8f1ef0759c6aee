// The requests that a fault substitutes, so that a database responds with an error.
#include <gmock/gmock.h>

#include <string>

#include "sim/base/rng.h"
#include "sim/programs/servers/traffic/forgery.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

TEST(Forgery, AnExecuteIsReplacedUpToItsSyncAndAPartOfOneIsNot) {
  using namespace std::string_literals;
  const std::string bind = "B\0\0\0\5x"s, execute = "E\0\0\0\5y"s, sync = "S\0\0\0\4"s;
  const traffic::Exchange commit = {.protocol = "PostgreSQL", .route = "COMMIT", .sent_at = {}};
  const std::string batch = bind + execute + bind + execute + sync;
  EXPECT_THAT(traffic::with_failing_request(batch, 1, 2, commit, "40001").value(),
              AllOf(::testing::StartsWith(bind + execute + bind + "Q"), HasSubstr("ROLLBACK; DO"),
                    ::testing::EndsWith("'40001'; END$$\0"s)));
  for (std::size_t size = 0; size < batch.size(); ++size)
    EXPECT_FALSE(traffic::with_failing_request(batch.substr(0, size), 1, 2, commit, "40001"));
}

TEST(Forgery, DamagedCommandsAreLeftAloneOrReplacedAsAWhole) {
  const traffic::Exchange set = {.protocol = "Redis", .route = "SET", .sent_at = {}};
  const std::string command = "*2\r\n$3\r\nSET\r\n$10\r\n0123456789\r\n";
  const std::string forged = traffic::with_failing_request(command, 0, 1, set, "OOM").value();
  Rng rng(1);
  for (int i = 0; i < 10'000; ++i) {
    std::string bytes = command;
    const char noise = "*$\r\n-09"[rng.below(7)];
    const std::size_t at = rng.below(bytes.size()), removed = rng.below(3);
    bytes.replace(at, removed, rng.below(25), noise);
    ASSERT_EQ(traffic::with_failing_request(bytes, 0, 1, set, "OOM").value_or(forged), forged);
  }
}

}  // namespace
}  // namespace seedbed::testing
