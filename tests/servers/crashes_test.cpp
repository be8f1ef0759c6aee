// The command `crashes`, and the key `disk.file_system`.
#include <fmt/format.h>

#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class Crashes : public ApplicationTest {
 protected:
  Outcome in_folder(const std::string& arguments) const {
    std::filesystem::create_directories(folder_ / "project");
    Outcome outcome = shell(
        fmt::format("cd {} && timeout 300 '{}' {}", folder_ / "project", binary(), arguments));
    std::istringstream words(outcome.out + outcome.err);
    outcome.out.clear();
    for (std::string word; words >> word;) outcome.out += word + " ";
    return outcome;
  }
  Outcome crashes(const std::string& setup, const std::string& work, const std::string& check,
                  const std::string& options = "") const {
    write("project/setup.sh", setup);
    write("project/run.sh", work);
    write("project/check.sh", check);
    return in_folder("crashes --setup '. ./setup.sh' --run '. ./run.sh' --check '. ./check.sh' " +
                     options);
  }
  Outcome replace(const std::string& work, const std::string& options) const {
    return crashes("echo old >f", work + " && echo done",
                   "read -r said; grep -qx new f || { [ ! $said ] && grep -qx old f; }", options);
  }
};

TEST_F(Crashes, EachMissingSyncIsNamed) {
  EXPECT_THAT(
      replace("echo new >t && mv t f && sync .", "--fs XFS"),
      AllOf(Ends(1, "lost write t, bytes 0..4 kept rename t to f"),
            Ends(1, "possible on: xfs, btrfs, posix"),
            Ends(1, "sync t after the write to t at byte 0, and before the rename of t to f")));
  EXPECT_THAT(replace("echo new >t && mv t f && sync .", ""), Ends(0, "on ext4 passed"));
  EXPECT_THAT(
      replace("echo new >t && sync t && mv t f", ""),
      Ends(1, "sync the current folder after the rename of t to f, and before the program prints"));
  EXPECT_THAT(replace("echo new >t && sync t && mv t f && sync .", "--fs posix"), Ends(0, "PASS"));
  EXPECT_THAT(replace("echo new >f && sync f", ""),
              AllOf(Ends(1, "after the resize of f loses nothing"), Not(Ends(1, "prevent"))));
}

TEST_F(Crashes, TheGuideShowsWhatHappens) {
  const std::string guide = slurp(source_dir() + "/tools/guides/crashes.md");
  std::vector<std::string> blocks;
  for (std::size_t at = guide.find("```"); at != guide.npos;
       at = guide.find("```", guide.find("```", at + 3) + 3)) {
    const std::size_t from = guide.find('\n', at) + 1;
    blocks.push_back(guide.substr(from, guide.find("```", from) - from));
  }
  ASSERT_EQ(blocks.size(), 5U);
  write("project/save.py", blocks[0]);
  write("project/check.sh", blocks[1]);
  const std::string command =
      fmt::format("cd {} && '{}'{}", folder_ / "project", binary(), blocks[2].substr(7));
  const std::string output = shell(command + "true").out;
  std::istringstream shown(blocks[3]);
  for (std::string line; std::getline(shown, line);)
    EXPECT_THAT(output, HasSubstr(line == "..." ? "" : line));
  write("project/save.py", blocks[4]);
  EXPECT_THAT(shell(command + "true").out, HasSubstr("PASS"));
}

TEST_F(Crashes, AnIgnoredErrorIsFound) {
  const std::string no_space = "{ echo new >t; sync t; } && mv t f && sync .",
                    no_sync = "echo new >t && { sync t; sync t; } && mv t f && sync .";
  EXPECT_THAT(replace(no_space, ""),
              AllOf(Ends(1, "After a failed write to t"), Ends(1, "ENOSPC write t")));
  EXPECT_THAT(replace(no_space, "--skip full-disk"), Ends(0, "PASS"));
  EXPECT_THAT(replace(no_sync, ""),
              AllOf(Ends(1, "After a failed sync of t, a power failure loses the write to t"),
                    Not(Ends(1, "prevent"))));
}

TEST_F(Crashes, ARecoveryThatIsNotRepeatableIsFound) {
  const std::string work =
      "echo new >t && sync t && mv t log && sync . && cp log f && sync f && rm log";
  const auto recovering = [&](const std::string& recovery) {
    return crashes("echo old >f", work,
                   "[ ! -f log ] || { " + recovery + "; }; grep -qx -e old -e new f");
  };
  EXPECT_THAT(recovering("cp log f; rm log"),
              Ends(1, "During the recovery, a power failure loses the write to f"));
  EXPECT_THAT(recovering("cp log f; sync f; rm log"), Ends(0, "PASS"));
}

TEST_F(Crashes, ATornTailThatHidesLaterWritesIsFound) {
  const std::string append =
      "for i in 1 2; do echo entry >>log && sync log && echo ok || exit; done";
  const std::string check = "[ $(grep -acx entry log) -ge $(wc -l) ]";
  EXPECT_THAT(crashes(": >log", append, check),
              Ends(1, "Before a second run, a power failure loses the write to log"));
  EXPECT_THAT(crashes(": >log", "echo >>log || exit; " + append, check), Ends(0, "PASS"));
}

TEST_F(Crashes, AnAcknowledgementBeforeAnotherThreadHasSyncedIsFound) {
  EXPECT_THAT(crashes(": >f", "echo new >f; sync f & sleep 0.005; echo done; wait",
                      "! read -r _ || grep -q new f", "--skip failed-sync,full-disk,rerun"),
              Ends(1, "A power failure loses the write to f"));
}

TEST_F(Crashes, StoresToAMappingAreRecordedAndPythonDoesNotBuffer) {
  const auto mapped = [&](const std::string& flush) {
    return crashes("head -c 8192 /dev/zero >f",
                   "python3 -S -c \"import mmap; f = open('f', 'r+b'); m = mmap.mmap(f.fileno(), "
                   "0); m[0] = 120; " +
                       flush + "print('done'); m.flush()\"",
                   "! read -r _ || grep -q x f", "--skip rerun");
  };
  EXPECT_THAT(mapped(""), Ends(1, "loses the store to f"));
  EXPECT_THAT(mapped("m.flush(); "), Ends(0, "PASS"));
}

TEST_F(Crashes, ThereIsNoVerdictWithoutEvidence) {
  EXPECT_THAT(crashes("", "echo x >f", "echo broken; false"),
              Ends(3, "without any crash, the check exited with code 1 broken"));
  EXPECT_THAT(crashes("", "echo x >/tmp/f", "true"), Ends(3, "the run changes no file"));
  EXPECT_THAT(crashes("", "echo x >f", "true"), Ends(3, "the check passes even if"));
  EXPECT_THAT(crashes("", "echo x >f; exit 7", "true"),
              Ends(2, "without any fault, the run exited with code 7"));
  EXPECT_THAT(crashes("", "sleep 1000", "true"), Ends(2, "did not end"));
  EXPECT_THAT(crashes("no-such-program", "true", "true"),
              Ends(2, "the setup exited with code 127"));
  EXPECT_THAT(crashes("", "true", "true", "--fs ntfs"), Ends(2, "ext4"));
  EXPECT_THAT(crashes("", "dd if=/dev/zero of=f bs=1 count=30000", "true"),
              Ends(3, "more than 20,000 changes"));
}

TEST_F(Crashes, TheUsersFilesAreCopiedAndNeverChanged) {
  write("project/settings", "a=1\n");
  write("project/large", std::string(5 << 20, 'x'));
  EXPECT_THAT(crashes("", "echo a=2 >settings", "grep -q a= settings && test -s large"),
              Ends(1, "resize settings to 0 bytes"));
  EXPECT_THAT(crashes("", "echo y >large; echo y >f", "true"),
              Ends(3, "/project/large, which is not on the simulated disk"));
  EXPECT_EQ(slurp(folder_ / "project/settings"), "a=1\n");
  EXPECT_EQ(std::filesystem::file_size(folder_ / "project/large"), 5U << 20);
  EXPECT_THAT(crashes("echo old >/var/lib/x/f", "echo new >/var/lib/x/f", "test -s /var/lib/x/f",
                      "--disk /var/lib/x"),
              Ends(1, "resize /var/lib/x/f"));
}

TEST_F(Crashes, TheResultDoesNotDependOnTheJobs) {
  const std::string work = "echo new >t; mv t f; echo more >g; rm g";
  EXPECT_EQ(replace(work, "--fs posix --json -j1").out, replace(work, "--fs posix --json -j3").out);
}

TEST_F(Crashes, TheEvidenceRepeatsTheFailure) {
  EXPECT_THAT(replace("echo new >t && mv t f && sync .",
                      "--fs xfs -o ../out --junit ../junit.xml --report ../report.html"),
              Ends(1, "FAIL"));
  EXPECT_TRUE(std::filesystem::is_empty(folder_ / "out/1/disk/data/f"));
  EXPECT_THAT(slurp(folder_ / "junit.xml"), HasSubstr(R"(<failure type="seedbed.power")"));
  EXPECT_THAT(slurp(folder_ / "report.html"), HasSubstr(R"("fate":"lost")"));
  EXPECT_THAT(in_folder("bundle ../out/1/replay.yaml -o ../bundle"), Ends(0, "check fails"));
  EXPECT_TRUE(std::filesystem::exists(folder_ / "bundle/test/disk/data/f"));
  write("out/1/disk/data/f", "new\n");
  EXPECT_THAT(in_folder("run ../out/1/replay.yaml"), Ends(0, "PASS"));
}

TEST_F(Crashes, SqliteNeedsItsSyncs) {
  write("project/db.py", R"py(
import sqlite3, sys
db = sqlite3.connect("db", isolation_level=None)
if sys.argv[1] == "check":
    assert db.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
    assert db.execute("SELECT count(*) FROM t").fetchone()[0] > len(sys.stdin.readlines())
else:
    db.executescript(f"PRAGMA journal_mode={sys.argv[1]}; PRAGMA synchronous={sys.argv[2]}")
    db.execute("CREATE TABLE IF NOT EXISTS t (v)")
    db.execute("INSERT INTO t VALUES (randomblob(3000))")
    print("committed")
)py");
  const auto with = [&](const std::string& settings) {
    const std::string work = "python3 -S db.py " + settings;
    return crashes(work, work, "python3 -S db.py check", "--until-failure --skip recovery,rerun");
  };
  EXPECT_THAT(with("TRUNCATE FULL"), Ends(0, "PASS"));
  EXPECT_THAT(with("DELETE FULL"), Ends(1, "loses the removal of db-journal"));
  EXPECT_THAT(with("WAL OFF"), Ends(1, "FAIL"));
}

TEST_F(Crashes, AScenarioChoosesItsFileSystem) {
  write("work.sh",
        "[ ! -f f ] || echo size $(wc -c <f); echo old >f; sync; head -c 10000 /dev/zero | tr "
        "'\\0' n >t; mv t f; sleep 99");
  const auto log_on = [&](const std::string& file_system) {
    scenario(
        "with: { command: sh work.sh, warmup: 10ms }\nnodes: 1\nduration: 6s\nchaos: [{ every: "
        "100ms, crash: n1, for: 10ms }]\n"
        "disk: { file_system: " +
        file_system + " }");
    EXPECT_THAT(run("--verify").out, Not(HasSubstr("FAIL")));
    return log("n1");
  };
  EXPECT_THAT(log_on("xfs"),
              AllOf(HasSubstr("size 4\n"), HasSubstr("size 0\n"), HasSubstr("size 10000\n")));
  EXPECT_THAT(log_on("ext4"),
              AllOf(HasSubstr("size 4\n"), Not(HasSubstr("size 0\n")), HasSubstr("size 10000\n")));
}

}  // namespace
}  // namespace seedbed::testing
