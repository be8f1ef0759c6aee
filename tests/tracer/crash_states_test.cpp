// The crash states of each file system, against the table in tools/guides/crashes.md.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <sys/stat.h>

#include <fstream>
#include <functional>
#include <map>
#include <set>
#include <sstream>

#include "sim/base/hash.h"
#include "sim/programs/tracer/crash_states/plans.h"
#include "sim/programs/tracer/crash_states/random_crash.h"
#include "sim/programs/tracer/recorded_command.h"
#include "tests/support/paths.h"

namespace seedbed::tracer::crash {
namespace {

using Files = std::map<std::string, std::string>;

Files files_of_disk(const DiskState& disk) {
  Files files;
  for (const auto& [path, id] : names_in(disk)) {
    if (!S_ISREG(disk[id]->mode)) continue;
    std::string& text = files[path.substr(path.rfind('/') + 1)];
    text.resize(disk[id]->size);
    for (const auto& [offset, page] : disk[id]->pages) text.replace(offset, page->size(), *page);
  }
  return files;
}

/// The disk begins with the file `old`, which has two pages of "o". The function `put FILE BYTES
/// [OPTION...]` writes that many "n" in one call.
CommandResult record_script(const std::string& script, Command command = {}) {
  const DiskImage disk = {
      {{"/data", S_IFDIR | 0755},
       {"/data/old", S_IFREG | 0644, 2 * kPage, {{0, std::string(2 * kPage, 'o')}}}}};
  command.text = R"(put() { f=$1 n=$2; shift 2; head -c $n /dev/zero | tr '\0' n |
    dd of=$f bs=$n iflag=fullblock conv=notrunc status=none "$@"; }; )" +
                 script;
  command.is_recorded = true;
  Workbench bench;
  return bench.run(command, bench.state_of(disk));
}

/// The states in which a crash after the last call can leave the disk.
std::set<Files> final_states(const Recording& recording, const Rules& rules) {
  const Model model(std::make_shared<const Recording>(recording), rules);
  std::set<Files> states;
  for (const Plan& plan : plans_of(model).all) {
    const Crash crash = crash_of(model, plan);
    EXPECT_TRUE(model.permits(crash));
    if (plan.point == model.end()) states.insert(files_of_disk(model.state(crash)));
  }
  return states;
}

bool has(const std::string& text, std::string_view part) { return text.contains(part); }

struct Property {
  std::string script;
  std::function<bool(Files)> holds;
};

const std::map<std::string, Property> kProperties = {
    {"A large append ends at a page boundary",
     {"put f 10000", [](Files f) { return f["f"] == std::string(kPage, 'n'); }}},
    {"A file has grown, and ends in zeros",
     {"put f 10000", [](Files f) { return f["f"].ends_with('\0'); }}},
    {"An append ends within a page",
     {"put f 100", [](Files f) { return f["f"] == std::string(50, 'n'); }}},
    {"Appended data follows a gap of zeros",
     {"put f 10000", [](Files f) { return has(f["f"], {"\0\0\0nnn", 6}); }}},
    {"A file has grown, and holds garbage",
     {"put f 100",
      [](Files f) { return f["f"].find_first_not_of({"n\0", 2}) != std::string::npos; }}},
    {"An overwrite is torn between two pages",
     {"put old 8192", [](Files f) { return f["old"].find('n') == kPage; }}},
    {"An overwrite is torn between two sectors of a page",
     {"put old 4096", [](Files f) { return f["old"].find('o') == 2'048; }}},
    {"A truncated and rewritten file is empty",
     {"echo new >old", [](Files f) { return f["old"].empty(); }}},
    {"A file that was renamed to a new name is empty",
     {"echo new >t; mv t f", [](Files f) { return f.contains("f") && f["f"].empty(); }}},
    {"A file that was renamed over another is empty",
     {"echo new >t; mv t old", [](Files f) { return f["old"].empty(); }}},
    {"A rename or removal is lost, although the file was synced before",
     {"echo new >t; sync t; mv t old", [](Files f) { return f["old"][0] == 'o'; }}},
    {"A change of names is lost, and a later one is kept",
     {"rm old; : >f", [](const Files& f) { return f.size() == 2; }}},
    {"A change of names is lost, although a new file was synced later",
     {"rm old; echo new >f; sync f", [](const Files& f) { return f.contains("old"); }}},
    {"A change of names is lost, although an overwritten file was synced later",
     {": >f; put old 1; sync old", [](const Files& f) { return !f.contains("f"); }}},
    {"A shortened file keeps its size, but the rest of its new last page is zeros",
     {"truncate -s 9 old", [](Files f) { return f["old"].find('\0') == 9; }}},
    {"A file that was moved to another folder is in both",
     {"mkdir d; sync; mv old d/f; sync d", [](const Files& f) { return f.size() == 2; }}},
    {"A file that was moved to another folder is in neither",
     {"mkdir d; sync; mv old d/f; sync .", [](const Files& f) { return f.empty(); }}},
    {"A new file is missing after its sync",
     {"echo new >f; sync f", [](const Files& f) { return !f.contains("f"); }}},
    {"Data is lost after the sync of its file and its folder",
     {"put f 10000; sync f .", [](Files f) { return f["f"] != std::string(10'000, 'n'); }}},
};

TEST(CrashStates, AreThoseOfTheTableInTheManual) {
  std::ifstream manual(testing::source_dir() + "/tools/guides/crashes.md");
  std::string line;
  while (std::getline(manual, line) && !line.ends_with("| `ext4` | `xfs` | `btrfs` | `posix` |"))
    continue;
  std::getline(manual, line);
  std::size_t rows = 0;
  for (; std::getline(manual, line) && line.starts_with('|'); ++rows) {
    const std::string name = line.substr(2, line.find(" |") - 2);
    ASSERT_TRUE(kProperties.contains(name)) << name;
    const Recording recording = record_script(kProperties.at(name).script).recording;
    std::string found = "| " + name + " |";
    for (const Rules& rules : kRules)
      found += std::ranges::any_of(final_states(recording, rules), kProperties.at(name).holds)
                   ? " yes |"
                   : " no |";
    EXPECT_EQ(found, line);
  }
  EXPECT_EQ(rows, kProperties.size());
}

TEST(CrashStates, AFailedSyncDropsItsPagesUntilTheyAreWrittenAgain) {
  const CommandResult result = record_script(
      "put old 8192; sync old || echo failed; put old 1; sync old", {.failed_sync = 0});
  EXPECT_EQ(result.output, "failed\n");
  const Files dropped = {{"old", std::string(kPage, 'n') + std::string(kPage, 'o')}};
  const std::set<Files> states =
      final_states(result.recording, rules_of(detail::FileSystem::kExt4));
  EXPECT_TRUE(states.contains(dropped));
  for (Files files : states) EXPECT_EQ(files["old"].substr(0, kPage), std::string(kPage, 'n'));
}

std::set<Files> random_states(const Recording& recording, bool torn) {
  const Model model(std::make_shared<const Recording>(recording), kGenericRules);
  std::set<Files> states;
  for (std::uint64_t bits = 0; bits < 3'000; ++bits)
    states.insert(files_of_disk(model.state(random_crash(model, bits, torn))));
  return states;
}

TEST(CrashStates, TheCrashOfANodeCanLeaveEachStateOfExt4) {
  for (const char* script : {"put new 5000; mv new old", "put old 1500", ": >old; put old 10",
                             "put a 10; sync a; put b 10; rm old", "put old 9000"}) {
    const Recording recording = record_script(script).recording;
    std::set<Files> missing = final_states(recording, rules_of(detail::FileSystem::kExt4));
    const Model model(std::make_shared<const Recording>(recording), kGenericRules);
    // A page can tear in 256 ways, so each of them is rare.
    for (std::uint64_t bits = 0; bits < 1'000'000 && !missing.empty(); ++bits)
      missing.erase(files_of_disk(model.state(random_crash(model, bits, bits % 8 != 0))));
    EXPECT_EQ(missing.size(), 0U) << script;
  }
}

TEST(CrashStates, ByDefaultASyncedAppendDoesNotPersistTheRenameOfAnotherFile) {
  const Recording recording =
      record_script("put log 1; sync log; mv old new; echo x >>log; sync log").recording;
  const std::string old(2 * kPage, 'o');
  const Files kept = {{"log", "nx\n"}, {"new", old}}, lost = {{"log", "nx\n"}, {"old", old}};
  EXPECT_EQ(final_states(recording, rules_of(detail::FileSystem::kExt4)), std::set{kept});
  for (const bool torn : {false, true})
    EXPECT_EQ(random_states(recording, torn), (std::set{kept, lost}));
}

TEST(CrashStates, OnlyOneWriteFindsTheDiskFull) {
  const CommandResult result = record_script(
      "for f in a b c; do echo x >$f && echo $f; done; put old 10", {.refused_allocation = 1});
  EXPECT_EQ(result.output, "a\nc\n");
  EXPECT_EQ(result.allocations, 3U);
}

TEST(CrashStates, DoNotDependOnTheStateThatWasCheckedBefore) {
  const Recording recording =
      record_script(
          "mkdir d d.x; put d/a 9000; ln d/a b; ln -s b l; mv d e; chmod 500 e; "
          "fallocate -p -l 5000 old; touch -d @5 old; mv b d.x; rm l; mkfifo l; chmod 400 old")
          .recording;
  const Model model(std::make_shared<const Recording>(recording),
                    rules_of(detail::FileSystem::kPosix));
  const Command show = {
      .text = "ls -liR --full-time; cksum old */? b; echo x >>old; mv d.x y; rm e/a b"};
  const std::vector<Plan> plans = plans_of(model).all;
  Workbench reused;
  std::set<std::string> outputs;
  for (std::uint64_t i = 0; i < 25; ++i) {
    const DiskState disk = model.state(crash_of(model, plans[hash_of(i) % plans.size()]));
    EXPECT_EQ(*outputs.insert(reused.run(show, disk).output).first,
              Workbench().run(show, disk).output);
  }
  EXPECT_GT(outputs.size(), 15U);
}

/// The kernel is the reference: without a loss, and after `sync`, the model has its files.
TEST(CrashStates, RandomCallsLeaveWhatTheKernelHas) {
  const std::vector<std::string> steps = {"put {0} {2}",
                                          "put {0} {2} seek=2",
                                          "echo {2} >>{0}",
                                          "echo {2} >{0}",
                                          "truncate -s {2} {0}",
                                          "mv {0} {1}",
                                          "cp {0} {1}",
                                          "rm {0}",
                                          "sync {0}",
                                          "fallocate -l {2} {0}",
                                          "fallocate -p -o 100 -l {2} {0}"};
  const std::vector<std::string> names = {"a", "b", "old", "d/c"};
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    std::string script = "mkdir d; ";
    for (std::uint64_t i = 0; i < 14; ++i) {
      const auto pick = [&](const auto& list, std::uint64_t salt) {
        return list[hash_of(seed, i, salt) % list.size()];
      };
      script += fmt::format(fmt::runtime(pick(steps, 0)), pick(names, 1), pick(names, 2),
                            1 + hash_of(seed, i) % 9'000) +
                "; ";
    }
    const CommandResult result = record_script(script + "sync; cat a b d/c old");
    for (const Rules& rules : kRules) {
      const std::set<Files> states = final_states(result.recording, rules);
      ASSERT_EQ(states.size(), 1U) << script;
      std::string all;
      for (const auto& [name, text] : *states.begin()) all += text;
      EXPECT_TRUE(all == result.output) << script;
    }
  }
}

}  // namespace
}  // namespace seedbed::tracer::crash
