// Every state that Linux has left in linux/*.txt must be one that the search builds.
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>

#include "sim/base/os/scratch.h"
#include "sim/programs/tracer/crash_states/plans.h"
#include "sim/programs/tracer/recorded_command.h"
#include "tests/support/paths.h"

namespace seedbed::tracer::crash {
namespace {

/// Returns " d/ d/f=a*100,0*20,#600@7": runs of bytes, then a mode and a time that were set.
std::string text_of(const DiskState& disk) {
  std::string text;
  for (const auto& [path, id] : names_in(disk)) {
    if (!path.starts_with("/data/")) continue;
    const DiskFile& file = *disk[id];
    text += " " + path.substr(6) + (S_ISDIR(file.mode) ? "/" : "=");
    if (S_ISDIR(file.mode)) continue;
    std::string bytes(file.size, '\0');
    for (const auto& [offset, page] : file.pages) bytes.replace(offset, page->size(), *page);
    for (std::size_t at = 0, end = 0; at < bytes.size(); at = end) {
      end = std::min(bytes.find_first_not_of(bytes[at], at), bytes.size());
      text += fmt::format("{}*{},", bytes[at] != 0 ? bytes[at] : '0', end - at);
    }
    if ((file.mode & ALLPERMS) != 0644) text += fmt::format("#{:o}", file.mode & ALLPERMS);
    if (file.inode.modified.tv_sec <= 1'000) text += fmt::format("@{}", file.inode.modified.tv_sec);
  }
  return text;
}

CommandResult run_file_calls(const std::string& calls, const DiskState& disk, Workbench& bench) {
  CommandResult result = bench.run(
      {.text = "c='" + calls + "'; IFS=';'; exec /project/file_calls $c", .is_recorded = true},
      disk);
  EXPECT_EQ(result.failure, "") << result.errors;
  return result;
}

/// A sequence has the form SETUP|CALLS. Many share their setup, so `prepared` keeps its result.
std::set<std::string> states_of(const std::string& sequence, const Rules& rules, Workbench& bench,
                                std::map<std::string, DiskState>& prepared) {
  const std::size_t bar = sequence.find('|');
  const std::string setup = sequence.substr(0, bar);
  if (!prepared.contains(setup))
    prepared.emplace(setup, run_file_calls(setup, bench.state_of({}), bench).disk);
  const CommandResult result = run_file_calls(sequence.substr(bar + 1), prepared.at(setup), bench);
  const Model model(std::make_shared<const Recording>(result.recording), rules);
  std::set<std::string> states;
  for (const Plan& plan : plans_of(model).all) {
    const std::string text = text_of(model.state(crash_of(model, plan)));
    states.insert("during" + text);
    if (plan.point == model.end()) states.insert("after" + text);
  }
  return states;
}

/// `xfs_fs_sync_fs` only forces the log. If an earlier sync has emptied that, nothing flushes the
/// disk's cache, so the state from before `syncfs` may remain. The manual names this exception.
bool lacks_flush(const Rules& rules, const std::string& calls, const std::string& state,
                 const std::set<std::string>& built) {
  if (rules.name != "xfs" || !calls.ends_with(";syncfs .") || !state.starts_with("after"))
    return false;
  const std::string earlier = calls.substr(0, calls.rfind(';'));
  return earlier.find("sync", earlier.rfind(';')) != earlier.npos &&
         built.contains("during" + state.substr(5));
}

void expect_all_states_of(const Rules& rules) {
  const std::string here = testing::source_dir() + "/tests/tracer/linux",
                    folder = os::new_name("calls");
  std::filesystem::create_directory(folder);
  ASSERT_EQ(
      std::system(fmt::format("cc -O1 -o '{}/file_calls' '{}/file_calls.c'", folder, here).c_str()),
      0);
  Workbench bench(folder);
  std::ifstream recorded(fmt::format("{}/{}.txt", here, rules.name));
  std::set<std::string> built;
  std::map<std::string, DiskState> prepared;
  std::size_t sequences = 0;
  for (std::string line, calls; std::getline(recorded, line);) {
    if (line.starts_with("calls "))
      built = states_of(calls = line.substr(6), rules, bench, prepared), ++sequences;
    else if (!line.starts_with('#') && !built.contains(line) &&
             !lacks_flush(rules, calls, line, built))
      ADD_FAILURE() << calls << "\n" << line;
  }
  EXPECT_GE(sequences, 232U);
}

TEST(LinuxStates, OfExt4AreBuilt) { expect_all_states_of(rules_of(FileSystem::kExt4)); }
TEST(LinuxStates, OfXfsAreBuilt) { expect_all_states_of(rules_of(FileSystem::kXfs)); }
TEST(LinuxStates, OfBtrfsAreBuilt) { expect_all_states_of(rules_of(FileSystem::kBtrfs)); }

}  // namespace
}  // namespace seedbed::tracer::crash
