#include "sim/base/crc32c.h"

#include <gtest/gtest.h>

#include <boost/crc.hpp>
#include <string>

#include "sim/base/rng.h"

namespace seedbed {
namespace {

TEST(Crc32c, MatchesTheStandardCheckValue) { EXPECT_EQ(crc32c("123456789"), 0xE3069283U); }

TEST(Crc32c, AgreesWithBoostAtEveryLength) {
  Rng rng(1);
  for (std::string bytes; bytes.size() < 600; bytes += static_cast<char>(rng.below(256))) {
    boost::crc_optimal<32, 0x1EDC6F41, 0xFFFFFFFF, 0xFFFFFFFF, true, true> expected;
    expected.process_bytes(bytes.data(), bytes.size());
    ASSERT_EQ(crc32c(bytes), expected.checksum()) << bytes.size() << " bytes";
  }
}

}  // namespace
}  // namespace seedbed
