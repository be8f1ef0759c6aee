// The scanner that finds the assertions in Python source code.
#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "sim/base/rng.h"
#include "sim/programs/servers/node/sdk_reader.h"
#include "sim/programs/tracer/machine/python_assertions.h"

namespace seedbed::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

std::vector<std::string> declared_in(const std::string& source) {
  std::vector<std::string> messages;
  for (const servers::SdkRecord& record :
       servers::SdkReader().read(tracer::python_declarations(source))) {
    const auto& assertion = std::get<servers::SdkAssertion>(record);
    EXPECT_TRUE(assertion.must_hit && !assertion.is_hit);
    messages.push_back(assertion.message);
  }
  return messages;
}

constexpr const char* kPythonSource = R"py(
from antithesis.assertions import (always, sometimes as maybe,
    unreachable, always_or_unreachable)
from antithesis import assertions as a
import antithesis.assertions
always(f(1, "x") == [2, 3], "one", {"k": "v"})  # always(True, "comment", {})
maybe(x, details={}, message='two ' "\"parts\"")
a.reachable("""three
lines""", {}); antithesis.assertions.always(x == 1, r"fo\ur", {})
unreachable("no", {}), always_or_unreachable(x, "no", {}), other.always(x, "no", {})
always(x, f"{no}", {}), always(x, "no" + y, {}), always(x, "\x6eo", {}), "always(x, 'no', {})"
)py";

TEST(PythonAssertions, AreFoundByTheirImportsAndLiteralMessages) {
  EXPECT_THAT(declared_in(kPythonSource),
              ElementsAre("one", "two \"parts\"", "three\nlines", "fo\\ur"));
  EXPECT_THAT(declared_in("from antithesis.assertions import *\nreachable('a', {})"),
              ElementsAre("a"));
  EXPECT_THAT(declared_in("# antithesis\nfrom mine import always\nalways(x, 'a', {})"), IsEmpty());
}

TEST(PythonAssertions, DamagedSourceGivesOnlyValidRecords) {
  Rng rng(1);
  for (int i = 0; i < 2'000; ++i) {
    std::string source = kPythonSource;
    for (int k = 0; k < 4; ++k)
      source[rng.below(source.size())] = "\"'\\()#\n,\xff=*"[rng.below(11)];
    source.resize(rng.below(source.size()) + 1);
    EXPECT_LE(declared_in(source).size(), 12U);
  }
}

}  // namespace
}  // namespace seedbed::testing
