// The report files that a sweep writes for GitLab, Jenkins and GitHub.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/property_tree/ptree.hpp>
#include <boost/property_tree/xml_parser.hpp>
#include <fstream>
#include <nlohmann/json.hpp>

#include "tests/cli/command_line.h"
#include "tests/cli/sweep_rows.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

const std::string kThreeWays =
    "tests/plugin/reckless.yaml --plugin '" + reckless_plugin() + "' --mutant three-ways ";

TEST(SweepFiles, JunitIsWellFormedAndTheMarkdownIsThere) {
  TemporaryFolder folder;
  const std::string step = folder / "step.md";
  const Outcome o =
      seedbed("sweep " + kThreeWays + " --seeds 1..40 --junit '" + (folder / "junit.xml") + "'",
              "GITHUB_STEP_SUMMARY='" + step + "'");
  ASSERT_EQ(o.code, 1) << o.err;
  boost::property_tree::ptree xml;
  boost::property_tree::read_xml(folder / "junit.xml", xml);
  const auto& suite = xml.get_child("testsuites.testsuite");
  EXPECT_EQ(suite.get<std::string>("<xmlattr>.name"), "reckless");
  EXPECT_EQ(suite.get<int>("<xmlattr>.failures"), 4);
  EXPECT_EQ(suite.count("testcase"), 4U);
  const auto& failure = suite.get_child("testcase.failure");
  EXPECT_THAT(failure.data(), HasSubstr("--seed "));
  EXPECT_THAT(failure.data(), ::testing::StartsWith(failure.get<std::string>("<xmlattr>.message")))
      << "GitLab shows no attribute";
  EXPECT_THAT(failure.get<std::string>("<xmlattr>.message"), Not(IsEmpty()));
  EXPECT_THAT(slurp(step), HasSubstr("| reckless | 40 | 0 | 40 | 0 | fail |"));
}

TEST(SweepFiles, ASweepThatPassesIsACaseThatPasses) {
  TemporaryFolder folder;
  const std::string two = "sweep scenarios/raft/mutants/votes-twice.yaml " + kTiny;
  ASSERT_EQ(
      seedbed(two + "--set expect=pass --seeds 1..2 --junit '" + (folder / "j.xml") + "'").code, 1);
  ASSERT_EQ(seedbed(two + "--seeds 1..2 --junit '" + (folder / "j.xml") + "' --summary '" +
                    (folder / "s.md") + "'")
                .code,
            0);
  boost::property_tree::ptree xml;
  boost::property_tree::read_xml(folder / "j.xml", xml);
  EXPECT_EQ(xml.get<int>("testsuites.<xmlattr>.tests"), 2);
  EXPECT_EQ(xml.get<int>("testsuites.<xmlattr>.failures"), 0);
  EXPECT_EQ(xml.get<std::string>("testsuites.testsuite.testcase.<xmlattr>.name"),
            "some seed violates election_safety");
  EXPECT_THAT(slurp(folder / "s.md"), HasSubstr("election_safety (as expected)"));
}

/// A failing scenario. If several have the same name, a sweep identifies them by file.
std::string failing_file(const TemporaryFolder& folder, const std::string& name) {
  std::ofstream(folder / name) << "name: same\nprotocol: raft\nnodes: 3\nduration: 2s\n"
                                  "workload: { kind: kv, clients: 1, rate: 20/s }\n"
                                  "check: [ { name: date, always: all(current_term < 1) } ]\n";
  return "'" + (folder / name) + "' ";
}

TEST(SweepFiles, JunitIsTextWhateverFilesAndPropertiesAreCalled) {
  TemporaryFolder folder;
  const std::string files =
      failing_file(folder, "caf\xe9.yaml") + failing_file(folder, "not\xef\xbf\xbe.yaml");
  const std::string junit = folder / "junit.xml";
  EXPECT_EQ(seedbed("sweep " + files + "--seeds 1..2 --junit '" + junit + "'").code, 1);
  const std::string text = slurp(junit);
  EXPECT_NO_THROW(nlohmann::json(text).dump()) << "not UTF-8";
  EXPECT_THAT(text, HasSubstr("caf\xef\xbf\xbd.yaml"));
  EXPECT_THAT(text, Not(HasSubstr("\xef\xbf\xbe"))) << "no character of XML";
  // Rails converts an element of type `date` to a date, and GitLab then rejects the whole file.
  EXPECT_THAT(text, HasSubstr("type=\"seedbed.date\""));
}

TEST(SweepFiles, MarkdownShowsNamesAsTheyAre) {
  TemporaryFolder folder;
  std::string files;
  for (const char* name : {"__init__", "*bold*", "[a](b)", "a|b", "snake_case"}) {
    files += failing_file(folder, name + std::string(".yaml"));
  }
  seedbed("sweep " + files + "--seeds 1..1 --summary '" + (folder / "s.md") + "'");
  const std::string text = slurp(folder / "s.md");
  for (const char* name : {"/\\_\\_init\\_\\_.yaml |", "/\\*bold\\*.yaml |", "/\\[a\\](b).yaml |",
                           "/a\\|b.yaml |", "/snake_case.yaml |"}) {
    EXPECT_THAT(text, HasSubstr(name));
  }
}

TEST(SweepFiles, AStepsPageIsAddedToAndStaysBelowWhatGitHubTakes) {
  TemporaryFolder folder;
  const std::string step = folder / "step.md";
  std::ofstream(step) << "no line break";
  // Commands of half a megabyte each.
  std::ofstream script(folder / "sweep.sh");
  script << "GITHUB_STEP_SUMMARY='" << step << "' '" << binary() << "' sweep " << kThreeWays
         << "--seeds 1..20";
  for (int i = 0; i < 5; ++i) script << " --set 'about=" << std::string(100'000, 'x') << "'";
  script.close();
  EXPECT_EQ(shell("sh '" + (folder / "sweep.sh") + "'").code, 1);
  const std::string text = slurp(step);
  EXPECT_THAT(text, ::testing::StartsWith("no line break\n## Sweep: fail\n"));
  EXPECT_THAT(text, HasSubstr("# 4 more\n```")) << "the commands do not fit";
  EXPECT_LT(text.size(), 1U << 20);
}

}  // namespace
}  // namespace seedbed::testing
