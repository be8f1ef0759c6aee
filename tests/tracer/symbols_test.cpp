// The names of functions in stacks.
#include "sim/programs/tracer/stacks/symbols.h"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "sim/base/rng.h"

namespace seedbed::tracer {
namespace {

TEST(Symbols, NamesLeaveOutWhatVariesBetweenBuilds) {
  for (const auto& [symbol, name] : {
           std::pair{"flush.part.0", "flush"},
           {"_ZNK3Log6appendEPKc.cold", "Log::append"},
           {"_ZN2db12_GLOBAL__N_14syncEv", "db::sync"},
           {"_Z3putISt4pairIiiEEvT_", "put"},
           {"_ZN3wal3Log4sync17h0123456789abcdefE.llvm.7", "wal::Log::sync"},
       }) {
    EXPECT_EQ(short_name_of_symbol(symbol), name);
  }
  EXPECT_EQ(short_name_of_go_function("a.io/b/wal.(*Log[c/d.T]).Save"), "wal.Log.Save");
}

TEST(Symbols, ADamagedFileYieldsOnlyNamesThatNeedNoQuotes) {
  std::ifstream in("/bin/bash");
  const std::string intact(std::istreambuf_iterator<char>(in), {});
  Rng rng(1);
  int found = 0;
  for (int round = 0; round < 100; ++round) {
    std::string file = intact;
    for (int i = 0; i < round; ++i) {  // The headers are at both ends.
      const std::uint64_t at = rng.below(2048);
      file[i % 2 == 0 ? at : file.size() - 1 - at] = static_cast<char>(rng.below(256));
    }
    const Symbols symbols(file);
    const auto function = symbols.function_at(symbols.address_of(rng.below(file.size())));
    if (!function) continue;
    ++found;
    EXPECT_EQ(function->name.find_first_of(" \"\\@+\n"), std::string::npos);
  }
  EXPECT_GT(found, 0);
}

}  // namespace
}  // namespace seedbed::tracer
