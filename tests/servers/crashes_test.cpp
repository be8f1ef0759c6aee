// The command `crashes`, and the key `disk.file_system`.
#include "tests/servers/crashes.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

TEST_F(Crashes, EachMissingSyncIsNamed) {
  EXPECT_THAT(
      replace("echo new >t && mv t f && sync .", "--fs XFS"),
      AllOf(Ends(1, "lost write t, bytes 0..4 kept rename t to f"),
            Ends(1, "possible on: ext4, xfs, btrfs, posix"),
            Ends(1, "sync t after the write to t at byte 0, and before the rename of t to f")));
  EXPECT_THAT(replace("echo new >t && mv t f && sync .", ""), Ends(1, "loses the write to t"));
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
                    Ends(1, "FAIL 1 failure"), Not(Ends(1, "prevent"))));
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
              Ends(3, "the run made more than 20,000 changes"));
}

TEST_F(Crashes, TheUsersFilesAreCopiedAndNeverChanged) {
  write("project/settings", "a=1\n");
  write("project/large", std::string(5 << 20, 'x'));
  EXPECT_THAT(crashes("", "echo a=2 >settings", "grep -q a= settings && test -s large"),
              Ends(1, "resize settings to 0 bytes"));
  EXPECT_THAT(crashes("", "echo y >large", "test -s large"), Ends(1, "resize large to 0 bytes"));
  EXPECT_THAT(crashes("", "echo y >>/project/large; echo y >f", "true"),
              Ends(3, "/project/large, which is not on the simulated disk"));
  EXPECT_EQ(slurp(folder_ / "project/settings"), "a=1\n");
  EXPECT_EQ(std::filesystem::file_size(folder_ / "project/large"), 5U << 20);
  EXPECT_THAT(crashes("echo old >/var/lib/x/f", "echo new >/var/lib/x/f", "test -s /var/lib/x/f",
                      "--disk /var/lib/x"),
              Ends(1, "resize /var/lib/x/f"));
}

TEST_F(Crashes, NoCommandAppendsToALargeFolderOrTheHome) {
  write("project/store/large", std::string(5 << 20, 'x'));
  write("project/store/log", "old\n");
  write("home/log", "old\n");
  const std::string once =
      "for f in store/log ~/log; do echo x >>$f; [ $(wc -l <$f) = 2 ] || exit; done; ";
  EXPECT_THAT(
      crashes("", "echo 1 >n && sync n && echo 1", once + "! read -r _ || grep -q 1 n", kOnlyPower),
      Ends(0, "The check has changed a private copy of " + folder_ / "home/log"));
  EXPECT_THAT(
      crashes(": >store/new", "echo 1 >>store/log; echo 1", "! read -r _ || grep -q 1 store/log"),
      Ends(1, "loses the write to store/log"));
  const std::string setup = "mkdir -p ~/.app && echo old >~/.app/f", work = "echo new >~/.app/f";
  EXPECT_THAT(crashes(setup, work, "test -s ~/.app/f"), Ends(3, "add --disk"));
  EXPECT_THAT(crashes(setup, work, "test -s ~/.app/f", "--disk " + folder_ / "home/.app"),
              Ends(1, "resize"));
  EXPECT_EQ(
      shell("cd " + folder_ / "home" + "; ls -A; cat log; cd ../project/store; ls; cat log").out,
      "log\nold\nlarge\nlog\nold\n");
}

TEST_F(Crashes, EachCommandHasItsOwnBootAndALaterClock) {
  const std::string note =
      "date +%s >>times; cat /proc/sys/kernel/random/boot_id >>ids; od -An -N8 /dev/urandom "
      ">>ids; ";
  EXPECT_THAT(crashes("sleep 100; " + note, "sleep 50; " + note,
                      note + "sort -cu times && echo $(sort -u ids | wc -l) distinct; false"),
              Ends(3, "6 distinct"));
}

TEST_F(Crashes, ASyncCoversOnlyWhatLinuxCovers) {
  EXPECT_THAT(
      crashes(
          "head -c 4096 /dev/zero >f",
          "yes b | head -c 8192 >>f; echo c | dd of=f oflag=append,dsync conv=notrunc; echo done",
          "! read -r _ || [ $(tr -cd b <f | wc -c) = 4096 ]", kOnlyPower),
      Ends(1, "zeros write f"));
  EXPECT_THAT(
      crashes("echo a | tee f g x", "echo b 1<>f; echo c >>g; sync g; mv x y; sync f; echo done",
              "! read -r _ || [ -s y ]", kOnlyPower),
      Ends(1, "loses the rename of x to y"));
}

TEST_F(Crashes, ModesAndTimesPersistLikeOtherChanges) {
  EXPECT_THAT(crashes("echo old >f", "echo new >f; sync f; chmod 444 f; sync f",
                      "[ $(stat -c %a f) != 444 ] || grep -q new f", kOnlyPower),
              Ends(0, "PASS"));
  EXPECT_THAT(
      crashes(": >f", "chmod +x f; sync -d f; echo done", "! read -r _ || [ -x f ]", kOnlyPower),
      Ends(1, "with fsync, and not fdatasync, after the new mode of f"));
  EXPECT_THAT(
      crashes("touch -d 2020-01-01 a", "echo 2 >b; sync", "[ ! -e b ] || [ b -nt a ]", kOnlyPower),
      Ends(0, "PASS"));
  EXPECT_THAT(crashes("echo 1 >b; sleep 1; : >a", "echo 2 1<>b; sync -d b; echo done",
                      "! read -r _ || [ b -nt a ]", kOnlyPower),
              Ends(1, "loses the time of the write to b"));
}

/// Two bytes of a file of 64 pages must stay equal.
TEST_F(Crashes, TheBytesThatChangeAreTornApart) {
  const auto change = [&](int a, int b, const std::string& code) {
    write("project/change.py",
          fmt::format("import mmap, os, time\nf = os.open('f', 2); a, b = {}, {}\n{}", a, b, code));
    return crashes("head -c 256k /dev/zero >f", "python3 -S change.py",
                   fmt::format("cmp -n 1 f f {} {}", a, b), kOnlyPower);
  };
  const std::string rewrite = "d = bytearray(1 << 18); d[a] = d[b] = 1; os.write(f, d)";
  EXPECT_THAT(change(0, 512, rewrite), Ends(1, "the write is in <module> (change.py:3)"));
  EXPECT_THAT(change(20 * 4'096, 21 * 4'096, rewrite), Ends(1, "torn write f"));
  EXPECT_THAT(change(0, 1, rewrite), Ends(0, "PASS"));
  EXPECT_THAT(change(0, 1, "m = mmap.mmap(f, 0); m[a] = 1; time.sleep(60); m[b] = 1; m.flush()"),
              Ends(1, "store f"));
}

TEST_F(Crashes, UnusualWaysToWriteAreSeenOrNamed) {
  SEEDBED_NEEDS("cc");
  write("project/w.c", R"c(#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>
_Alignas(4096) char data[4096] = "x";
int main(int count, char** words) {
  int f = open("f", O_RDWR | O_DIRECT);
  char* page = mmap(0, 4096, PROT_READ, MAP_SHARED, f, 0);
  if (*words[1] == 'm') return mprotect(page, 4096, PROT_WRITE), *page = 'x', 0;
  struct iocb w = {.aio_lio_opcode = 1, .aio_fildes = f, .aio_buf = (long)data, .aio_nbytes = 512};
  struct iocb sync = {.aio_lio_opcode = 2, .aio_fildes = f}, *both[] = {&w, &sync};
  struct io_event events[2];
  long context = 0, batch = *words[1] - '0';
  syscall(SYS_io_uring_setup, 1, data), syscall(SYS_io_setup, 2, &context);
  for (int i = 0; i < 2; i += batch) {
    syscall(SYS_io_submit, context, batch, both + i);
    syscall(SYS_io_getevents, context, batch, batch, events, 0);
  }
})c");
  ASSERT_EQ(shell("cd " + folder_ / "project" + " && cc -g -o w w.c").code, 0);
  const auto with = [&](const std::string& way) {
    return crashes("head -c 4096 /dev/zero >f", "./w " + way + "; echo done",
                   "! read -r _ || grep -q x f", kOnlyPower);
  };
  EXPECT_THAT(with("mprotect"), Ends(1, "loses the store to f"));
  EXPECT_THAT(with("2"), Ends(1, "the write is in main (w.c:18)"));
  EXPECT_THAT(with("1"), Ends(0, "refused call io_uring_setup"));
}

TEST_F(Crashes, ARestartMustNotTrustTheCache) {
  const std::string store = "[ -e f ] || { echo data >t && sync t && mv t f && sync . || exit; }; ",
                    check = "! read -r _ || grep -q data f";
  EXPECT_THAT(crashes("", store + "echo stored", check),
              AllOf(Ends(1, "After a kill and a restart, a power failure loses the rename of t"),
                    Ends(1, "After a failed sync of . and a restart"), Ends(1, "at each start")));
  EXPECT_THAT(crashes("", store + "sync . && echo stored", check), Ends(0, "PASS"));
}

TEST_F(Crashes, ARestartThatFailsWithoutALossNeverCountsAsPassed) {
  const std::string store = "echo ok >t && sync t && mv t f && sync . || exit; ",
                    check = "! read -r _ || grep -q ok f";
  EXPECT_THAT(crashes("", "if [ -e f ]; then echo bad >f; else " + store + "fi; echo done", check),
              Ends(0, "of the restarts before a power failure, because the check fails"));
  EXPECT_THAT(crashes("echo old >f", "set -e; grep -q old f; echo new >>t; sync t; mv t f; sync .",
                      "[ $(wc -c <f) = 4 ]"),
              Ends(1, "After a kill and a restart, the check fails"));
  // Only a failed sync leaves the marker, so no second run after a power failure meets it.
  EXPECT_THAT(crashes("", "[ -e m ] || (" + store + ") || { : >m; exit 1; }; echo done", check),
              Ends(1, "and a restart, the check fails although nothing is lost"));
}

TEST_F(Crashes, AStoreOfEqualBytesMakesItsPageDirtyAfterAFailedSync) {
  const auto mapped = [&](const std::string& code) {
    write("project/run.py", "import mmap\nf = open('f', 'r+b')\nm = mmap.mmap(f.fileno(), 0)\n" +
                                code + "\nprint('done')");
    return crashes("head -c 8192 /dev/zero >f", "python3 -S run.py",
                   "! read -r _ || grep -q x f && { ! read -r _ || grep -q y f; }");
  };
  const std::string both = "m[0] = 120; m[4096] = 121; m.flush(); print()";
  EXPECT_THAT(mapped(both), Ends(0, "PASS"));
  EXPECT_THAT(mapped("if m[4096] != 121: m[4096] = 121\nm[0] = 120; m.flush(); print()"),
              Ends(1, "After a failed sync of f and a restart"));
  EXPECT_THAT(mapped("try: " + both + "\nexcept OSError: " + both), Ends(0, "PASS"));
  EXPECT_THAT(mapped("try: " + both + "\nexcept OSError: m.flush()"),
              Ends(1, "After a failed sync of f,"));
}

TEST_F(Crashes, MappingsMayBeProtectedMovedInheritedOrReadOnly) {
  SEEDBED_NEEDS("gcc");
  const auto with = [&](const std::string& code) {
    write("project/p.c",
          "int main() { int f = open(\"f\", 2); char* m = mmap(0, 4096, 3, 1, f, 0);" + code +
              "write(1, \"done\\n\", 5); }");
    EXPECT_EQ(shell("cd " + folder_ / "project && gcc -D_GNU_SOURCE -include fcntl.h -include "
                                      "unistd.h -include sys/mman.h -include sys/wait.h p.c")
                  .code,
              0);
    return crashes("head -c 8192 /dev/zero >f", "./a.out", "! read -r _ || grep -q x f");
  };
  for (const std::string store : {"mprotect(m, 1, 3); *m = 'x'; mprotect(m, 1, 1);",
                                  "if (!fork()) *m = 'x', _exit(0); wait(0);",
                                  "m = mremap(m, 4096, 8192, 1); m[4096] = 'x';"})
    EXPECT_THAT(with(store + "if (fsync(f)) return 1;"), Ends(0, "PASS")) << store;
  EXPECT_THAT(
      with("*m = 'x'; if (msync(mmap(0, 1, 1, 1, open(\"f\", 0), 0), 1, MS_SYNC)) return 1;"),
      Ends(1, "loses the store"));
}

TEST_F(Crashes, AMappedPageMayBeWrittenBetweenAnyTwoStores) {
  SEEDBED_NEEDS("gcc");
  const auto with = [&](const std::string& code, const std::string& options = "") {
    write("project/p.c",
          "int main() { int f = open(\"f\", 2); char* m = mmap(0, 65536, 3, 1, f, 0);\n" + code +
              "\nm[9] = 'x'; fsync(f); write(1, \"done\\n\", 5); }");
    EXPECT_EQ(shell("cd " + folder_ / "project && gcc -g -include fcntl.h -include unistd.h "
                                      "-include sys/mman.h p.c")
                  .code,
              0);
    return crashes("head -c 64k /dev/zero >f", "./a.out",
                   "! grep -q B f && { ! read -r _ || grep -q x f; }", options + kOnlyPower);
  };
  const std::string busy = "*m = 'B'; m[1] = 1; *m = 0;",
                    fill =
                        "for (int i = 0; i < 999; ++i) m[i] = 1; char* to = m; long n = 9000;"
                        "asm volatile(\"rep stosb\" : \"+D\"(to), \"+c\"(n) : \"a\"(2));";
  EXPECT_THAT(with(busy), AllOf(Ends(1, "store f, bytes 0..1 crash"), Ends(1, "main (p.c:2)")));
  EXPECT_THAT(with(fill + busy), Ends(1, "store"));
  EXPECT_THAT(with("*m = 'A'; *m = 0;"), Ends(0, "PASS"));
  EXPECT_THAT(with("for (int i = 30; i < 80; ++i) *m = i;"), Ends(1, "store"));
  EXPECT_THAT(with("int p[2]; pipe(p); write(p[1], \"B\", 1); read(*p, m, 1); *m = 0;"),
              Ends(1, "store"));
  // The kernel cannot store into a read-only mapping.
  const std::string call = "getcwd(m + 20, 99);";
  EXPECT_THAT(with(call + busy), Ends(3, "behaves differently"));
  EXPECT_THAT(with(call, "--accept 99% "), Ends(0, "only at the next system call"));
  EXPECT_THAT(crashes("head -c 64k /dev/zero >f", "echo x >g", "./a.out", "--skip rerun,restart"),
              Ends(3, "the check behaves differently"));
}

TEST_F(Crashes, AShortRunIsKilledAfterEachCall) {
  const std::string store =
      "for i in 1 2 3 4 5 6; do [ -e f$((i + 1)) -o $i = $bad -a -e f$i ] || { : >f$i; sync .; }; "
      "echo $i; done";
  for (const char* bad : {"bad=1; ", "bad=3; ", "bad=6; "})
    EXPECT_THAT(crashes("", bad + store, "while read -r i; do [ -e f$i ] || exit; done",
                        "--skip failed-sync,recovery,rerun"),
                Ends(1, "After a kill"));
}

TEST_F(Crashes, CopiesKeepTheirLinksAndTheOrderOfTheirTimes) {
  write("project/a", "");
  shell("cd " + folder_ / "project" + " && ln a b && touch -d 2021-01-01 c");
  EXPECT_THAT(crashes("[ a -ef b -a a -nt c ]", "echo x >a; sync a; echo done",
                      "! read -r _ || [ -s b ]", kOnlyPower),
              Ends(0, "PASS"));
}

TEST_F(Crashes, AnErrorThatDoesNotMatterIsNotReported) {
  EXPECT_THAT(crashes("echo a >f", "echo b >>f; sync f", "[ $(tr -d 'ab\\n' <f | wc -c) = 0 ]",
                      "--skip power"),
              AllOf(Ends(1, "1. A power failure loses the write to f"), Not(Ends(1, "EIO"))));
}

/// The whole search would take many minutes.
TEST_F(Crashes, AnUnfinishedSearchPassesOnlyIfItsShareIsAccepted) {
  const auto with = [&](const std::string& options) {
    return crashes("echo x >f", "for i in $(seq 1000); do echo $i >>f; done", "grep -q ^x$ f",
                   options);
  };
  EXPECT_THAT(with("--budget 2s"), Ends(3, "UNKNOWN"));
  EXPECT_THAT(with("--budget 8s --accept 0%"), Ends(0, "% of the search"));
  EXPECT_THAT(crashes("while :; do :; done", "true", "true", "--budget 1s"),
              Ends(3, "the setup did not end within the budget"));
}

TEST_F(Crashes, AFileSystemAlsoAppliesToAnImage) {
  write("files/f", "old\n");
  write("files/kept", "kept\n");
  write("work.sh",
        "cd /project/files; echo found $(cat f kept).; echo old >f; sync; echo new >t; mv t f; "
        "sleep 99");
  scenario(
      "groups: [{ name: app, image: host, command: sh /project/work.sh }]\nduration: 9s\n"
      "chaos: [{ every: 200ms, crash: app, for: 10ms }]\ndisk: { file_system: ext4 }");
  EXPECT_THAT(run("--verify").out, Not(HasSubstr("FAIL")));
  EXPECT_THAT(log("app"), AllOf(HasSubstr("found old kept."), HasSubstr("found kept."),
                                HasSubstr("found new kept.")));
}

TEST_F(Crashes, TheResultDoesNotDependOnTheJobs) {
  const std::string work = "echo new >t; mv t f; echo more >g; rm g";
  EXPECT_EQ(replace(work, "--fs posix --json -j1").out, replace(work, "--fs posix --json -j3").out);
}

TEST_F(Crashes, TheEvidenceRepeatsTheFailure) {
  write("project/private.txt", "");
  EXPECT_THAT(replace("echo new >t && mv t f && sync .",
                      "--fs xfs -o ../out --junit ../junit.xml --report ../report.html"),
              Ends(1, "FAIL"));
  EXPECT_TRUE(std::filesystem::is_empty(folder_ / "out/1/disk/data/f"));
  EXPECT_FALSE(std::filesystem::exists(folder_ / "out/1/disk/data/private.txt"));
  EXPECT_THAT(slurp(folder_ / "out/1/README.txt"), HasSubstr("seedbed crashes --setup"));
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
  EXPECT_THAT(with("WAL FULL"), Ends(0, "PASS"));
  EXPECT_THAT(with("DELETE FULL"), Ends(1, "loses the removal of db-journal"));
  EXPECT_THAT(with("WAL OFF"), Ends(1, "FAIL"));
}

/// Linux 6.1 loses the same commit if its disk fails during the first process.
TEST_F(Crashes, SqliteTrustsAWalWhoseSyncHasFailed) {
  SEEDBED_NEEDS("sqlite3");
  EXPECT_THAT(crashes("sqlite3 db 'PRAGMA journal_mode=WAL; CREATE TABLE t (v)'",
                      "sqlite3 db 'INSERT INTO t VALUES (1); SELECT 1'",
                      "[ $(sqlite3 db 'SELECT count(*) FROM t') -ge $(wc -l) ]",
                      "--skip power,full-disk,recovery,rerun"),
              Ends(1, "1. After a failed sync of db-wal and a restart"));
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
  EXPECT_THAT(log_on("ext4"), HasSubstr("size 0\n"));
}

}  // namespace
}  // namespace seedbed::testing
