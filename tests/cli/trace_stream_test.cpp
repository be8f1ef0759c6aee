// `trace` streams its output during the run, and its cost depends on the time window.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;

/// A run that would take minutes to finish.
const std::string kLongTrace =
    "trace scenarios/raft/chaos.yaml --set duration=20h --set chaos=[] --export ";

class TraceFormat : public ::testing::TestWithParam<const char*> {
 protected:
  static constexpr int kCpuSeconds = 2;
};

TEST_P(TraceFormat, StopsAfterTheWindow) {
  const Outcome o = seedbed(kLongTrace + GetParam() + " --from 1s --until 1100ms", "", kCpuSeconds);
  EXPECT_EQ(o.code, 0) << o.err;
  EXPECT_GT(o.out.size(), 1000U);
}

TEST_P(TraceFormat, IsWrittenBeforeTheRunEnds) {
  const Outcome o = seedbed(kLongTrace + GetParam() + " | head -c 5000", "", kCpuSeconds);
  EXPECT_EQ(o.out.size(), 5000U);
  EXPECT_EQ(o.err, "");
}

INSTANTIATE_TEST_SUITE_P(All, TraceFormat,
                         ::testing::Values("text", "otlp", "json", "perfetto", "shiviz",
                                           "mermaid"));

TEST(TraceInPieces, ReferencesHoldAcrossThem) {
  std::istringstream in(seedbed("trace scenarios/raft/chaos.yaml --until 20s --export json").out);
  std::vector<nlohmann::json> messages;
  std::map<std::uint64_t, nlohmann::json> handlers;
  for (std::string line; std::getline(in, line);) {
    nlohmann::json item = nlohmann::json::parse(line);
    if (item.contains("from")) {
      ASSERT_EQ(item["message"], messages.size());
      messages.push_back(std::move(item));
    } else if (item.contains("node")) {
      const std::uint64_t event = item["event"];
      ASSERT_TRUE(handlers.emplace(event, std::move(item)).second);
    }
  }
  ASSERT_GT(handlers.size() + messages.size(), 17'000U) << "more than one piece";
  for (const auto& [event, handler] : handlers) {
    if (handler["kind"] != "message") continue;
    const nlohmann::json& message = messages.at(handler.at("message"));
    ASSERT_EQ(message["text"], handler["text"]);
    ASSERT_EQ(message["fate"], "arrived");
    ASSERT_EQ(message.at("event"), handler.at("cause"));
    ASSERT_EQ(handlers.at(message["event"])["node"], message["from"]);
  }
}

TEST(TracePerfetto, EachArrowHasItsOwnId) {
  const Outcome o = seedbed(kLongTrace + "perfetto --until 500ms --set network.duplicate=50%");
  const auto trace = nlohmann::json::parse(o.out);
  std::set<std::uint64_t> ids;
  for (const auto& event : trace["traceEvents"]) {
    ASSERT_TRUE(event["ph"] != "s" || ids.insert(event["id"].get<std::uint64_t>()).second);
  }
  EXPECT_GT(ids.size(), 20U);
}

TEST(TraceOtlp, HasOnlyTheNodesThatWereAskedFor) {
  const auto trace = nlohmann::json::parse(seedbed(kLongTrace + "otlp --until 1s --nodes n2").out);
  ASSERT_FALSE(trace["resourceSpans"].empty());
  for (const auto& spans : trace["resourceSpans"]) {
    EXPECT_EQ(spans["resource"]["attributes"][1]["value"]["stringValue"], "n2");
  }
}

TEST(TraceMermaid, WarnsOfADiagramThatMermaidRefuses) {
  EXPECT_THAT(seedbed(kLongTrace + "mermaid --until 3s").err, HasSubstr("default limit is 50,000"));
  EXPECT_EQ(seedbed(kLongTrace + "mermaid --until 100ms").err, "");
}

TEST(TraceMermaid, CutsBetweenCharacters) {
  SEEDBED_NEEDS("sh");
  const TemporaryFolder folder;
  std::string umlauts;
  for (int i = 0; i < 70; ++i) umlauts += "ü";
  std::ofstream script(folder / "node.sh");
  for (const char* shift : {"", "x"}) {
    script << R"(echo '{"src":"n1","dest":"n1","body":{"type":")" << shift << umlauts << "\"}}'\n";
  }
  script << "cat >/dev/null\n" << std::flush;
  std::ofstream(folder / "s.yaml")
      << "protocol: maelstrom\nwith: { command: sh node.sh }\nnodes: 1\n";
  const Outcome o = seedbed("trace '" + folder / "s.yaml" + "' --until 10ms --export mermaid");
  EXPECT_THAT(o.out, HasSubstr("üüü")) << o.err;
  EXPECT_NO_THROW(nlohmann::json(o.out).dump()) << "not UTF-8";
}

}  // namespace
}  // namespace seedbed::testing
