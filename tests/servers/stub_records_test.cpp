// The file in which a stub records its calls.
#include <gmock/gmock.h>

#include <fstream>
#include <string>

#include "tests/support/temporary_folder.h"
#include "tools/http/records.h"

namespace seedbed::testing {
namespace {

TEST(Experiments, ATornAppendSpoilsNoEarlierRecordOfAStub) {
  const TemporaryFolder folder;
  const std::string path = folder / "calls";
  const http::Journal journal(path.c_str());
  ASSERT_TRUE(journal.append("first"));
  std::ofstream(path, std::ios::app) << std::string(9, '\0');
  ASSERT_TRUE(journal.append("third"));
  EXPECT_EQ(journal.records(), "first\nthird\n");
}

}  // namespace
}  // namespace seedbed::testing
