// A short, seeded run of the fuzz targets without libFuzzer: the corpus, and mutations of it.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <ostream>

#include "sim/base/rng.h"
#include "sim/host/errors.h"
#include "sim/host/input/unpack.h"
#include "tests/fuzz/parser_inputs.h"
#include "tests/fuzz/scenario_input.h"
#include "tests/support/paths.h"

namespace seedbed {
namespace {

std::string fuzz_file(const std::filesystem::path& path) {
  std::ifstream file(std::filesystem::path(testing::source_dir()) / "tests/fuzz" / path,
                     std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

std::vector<std::string> corpus_in(const std::string& folder) {
  std::vector<std::string> inputs;
  for (const auto& entry :
       std::filesystem::directory_iterator(testing::source_dir() + "/tests/fuzz/" + folder)) {
    inputs.push_back(fuzz_file(entry.path()));
  }
  std::ranges::sort(inputs);
  return inputs;
}

/// One of the inputs, with up to three truncations, changed bytes, deletions or splices.
std::string mutated(const std::vector<std::string>& corpus, Rng& rng) {
  std::string text = corpus[rng.below(corpus.size())];
  for (std::uint64_t changes = 1 + rng.below(3); changes > 0 && !text.empty(); --changes) {
    const std::size_t at = rng.below(text.size());
    const std::string& other = corpus[rng.below(corpus.size())];
    switch (rng.below(4)) {
      case 0: text.resize(at); break;
      case 1: text[at] = static_cast<char>(rng.below(256)); break;
      case 2: text.erase(at, 1 + rng.below(8)); break;
      default: {
        const std::size_t from = rng.below(other.size() + 1);
        text.insert(at, other, from, 1 + rng.below(16));
      }
    }
  }
  return text;
}

struct ParserTarget {
  std::string name;
  bool (*accepts)(std::string_view bytes);

  friend std::ostream& operator<<(std::ostream& out, const ParserTarget& target) {
    return out << target.name;
  }
};

class SeededFuzzing : public ::testing::TestWithParam<ParserTarget> {};

TEST_P(SeededFuzzing, BreaksNoPromiseOfTheParser) {
  constexpr int kInputs = 3'000;
  const ParserTarget& target = GetParam();
  const std::vector<std::string> corpus = corpus_in("testdata/" + target.name);
  ASSERT_GT(std::ranges::count_if(corpus, target.accepts), 1);
  Rng rng(1);
  int accepted = 0;
  for (int i = 0; i < kInputs; ++i) {
    const std::string input = mutated(corpus, rng);
    ASSERT_NO_THROW(accepted += target.accepts(input) ? 1 : 0) << ::testing::PrintToString(input);
  }
  EXPECT_GT(accepted, 0);
  EXPECT_LT(accepted, kInputs);
}

INSTANTIATE_TEST_SUITE_P(Parsers, SeededFuzzing,
                         ::testing::Values(ParserTarget{"samples", fuzz::try_samples},
                                           ParserTarget{"matrix", fuzz::try_matrix},
                                           ParserTarget{"graphml", fuzz::try_graphml},
                                           ParserTarget{"gzip", fuzz::try_gzip},
                                           ParserTarget{"maelstrom", fuzz::try_maelstrom},
                                           ParserTarget{"schema", fuzz::try_schema},
                                           ParserTarget{"requests", fuzz::try_requests},
                                           ParserTarget{"traffic", fuzz::try_traffic}),
                         ::testing::PrintToStringParamName());

// corpus_test.cpp does the same for histories.
TEST(SeededScenarioFuzzing, BreaksNoPromiseOfTheReader) {
  const std::vector<std::string> corpus = corpus_in("corpus");
  Rng rng(1);
  for (int i = 0; i < 1'000; ++i) {
    const std::string input = mutated(corpus, rng);
    ASSERT_NO_THROW(fuzz::try_scenario(input)) << ::testing::PrintToString(input);
  }
}

TEST(GzipFiles, AreReadToTheirEnd) {
  const std::string member = fuzz_file("testdata/gzip/one.gz");
  const std::string text = host::unpacked(member).value();
  const std::string padding(5, '\0');
  EXPECT_EQ(host::unpacked(member + member + padding), text + text);
  EXPECT_THROW(host::unpacked(member + text), host::BadInput);
  EXPECT_THROW(host::unpacked(member + padding + member), host::BadInput);
  EXPECT_THROW(host::unpacked(member + member.substr(0, 1)), host::BadInput);
}

}  // namespace
}  // namespace seedbed
