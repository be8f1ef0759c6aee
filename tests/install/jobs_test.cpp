// How the generated CI jobs obtain Seedbed, and how they fit into an existing pipeline.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;

class GeneratedJob : public ::testing::Test {
 protected:
  /// Makes an empty repository, and beside it an archive whose program prints "unpacked".
  void SetUp() override {
    const Outcome made = shell("cd '" + folder_ / "" + R"(' && git init -q repo && mkdir -p s/bin &&
        echo 'echo unpacked' >s/bin/seedbed && chmod +x s/bin/seedbed &&
        tar -czf seedbed-1.tar.gz s && sha256sum seedbed-1.tar.gz)");
    ASSERT_EQ(made.code, 0) << made.err;
    sum_ = made.out.substr(0, 64);
  }
  Outcome in_repository(const std::string& command) const {
    return shell("cd '" + folder_ / "repo" + "' && " + command);
  }
  Outcome generate(const std::string& options) const {
    return in_repository("rm -rf db .github && '" + binary() + "' new server db " + options);
  }
  Outcome unpack() const { return in_repository("rm -rf .seedbed && sh db/get-seedbed.sh"); }
  void expect_refusal(const std::string& message) const {
    const Outcome o = unpack();
    EXPECT_EQ(o.code, 2);
    EXPECT_THAT(o.err, HasSubstr(message));
    EXPECT_FALSE(std::filesystem::exists(folder_ / "repo/.seedbed"));
  }

  TemporaryFolder folder_;
  std::string sum_;
};

TEST_F(GeneratedJob, SaysWhatToDoUntilOneArchiveIsCommitted) {
  EXPECT_THAT(generate("").out, HasSubstr("need an archive"));
  expect_refusal("Commit seedbed-VERSION-linux-x86_64.tar.gz beside db/get-seedbed.sh");
  in_repository("echo pointer >db/seedbed-1.tar.gz");
  expect_refusal("is not an archive of Seedbed");
  in_repository("cp ../seedbed-1.tar.gz db");
  EXPECT_EQ(unpack().out, "unpacked\n");
  in_repository("touch db/seedbed-2.tar.gz");
  expect_refusal("several archives");
}

TEST_F(GeneratedJob, UnpacksADownloadOnlyIfItHasTheChecksum) {
  if (!is_installed("curl")) GTEST_SKIP() << "curl is not installed";
  generate("--archive 'file://" + folder_ / "seedbed-1.tar.gz" + "' --sha256 " + sum_);
  EXPECT_EQ(unpack().out, "unpacked\n");
  in_repository("echo >>../seedbed-1.tar.gz");
  expect_refusal("wrong checksum");
  in_repository("rm ../seedbed-1.tar.gz");
  expect_refusal("Cannot download");
}

TEST_F(GeneratedJob, GetsACopyOfAnArchiveOnlyFromOutsideTheRepository) {
  generate("--archive ../seedbed-1.tar.gz");
  in_repository("mv ../seedbed-1.tar.gz 'it is $here.tgz'");
  EXPECT_EQ(unpack().out, "unpacked\n");
  generate("--archive 'it is $here.tgz'");
  EXPECT_EQ(unpack().out, "unpacked\n");
  in_repository("rm *.tgz");
  expect_refusal("is not in the repository");
}

TEST_F(GeneratedJob, IsNotWrittenWithAnUnusableArchive) {
  for (const auto& [options, message] :
       {std::pair("--archive file:///a.tar.gz", "also needs --sha256"),
        std::pair("--archive file:///a.tar.gz --sha256 12", "64 hexadecimal digits"),
        std::pair("--archive absent.tar.gz", "no such file"),
        std::pair("--archive .git/HEAD", "gzip")}) {
    const Outcome o = generate(options);
    EXPECT_EQ(o.code, 2) << options;
    EXPECT_THAT(o.err, HasSubstr(message));
    EXPECT_EQ(in_repository("ls -A").out, ".git\n");
  }
}

TEST_F(GeneratedJob, TakesAStageThatTheExistingPipelineHas) {
  for (const auto& [pipeline, stage] :
       {std::pair("stages: [lint, unit, deploy]", "unit"),
        std::pair("stages:\r\n  - make\r\n  - ship\r\na: { script: !reference [.b, script] }",
                  "make"),
        std::pair("a: { script: [make] }", "test"), std::pair("include: stages.yml", ".post"),
        std::pair("stages: [", ".post")}) {
    std::ofstream(folder_ / "repo/.gitlab-ci.yml") << pipeline;
    generate("");
    const std::string job = slurp(folder_ / "repo/db/seedbed.gitlab-ci.yml");
    EXPECT_THAT(job, ::testing::ContainsRegex(std::string("\n  stage: \"?") + stage)) << pipeline;
    EXPECT_THAT(job, HasSubstr("\n  before_script: []\n"));
  }
}

}  // namespace
}  // namespace seedbed::testing
