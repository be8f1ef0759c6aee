// The table of system calls, the manual's list that follows from it, and the log of calls.
#if defined(__linux__) && defined(__x86_64__)
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>
#include <sstream>

#include "sim/programs/tracer/syscalls/syscall.h"
#include "tests/tracer/node_driver.h"

namespace seedbed::tracer {
namespace {

std::string text_of_file(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

std::string list_of_calls() {
  using Treatment = Syscall::Treatment;
  constexpr std::pair<Treatment, std::string_view> kSections[] = {
      {Treatment::kEmulated,
       "Simulated\n\nThe tracer answers these, or decides when the kernel may."},
      {Treatment::kNative,
       "Native\n\nThese affect only the program itself. They do not stop, and are not logged."},
      {Treatment::kFixed,
       "Fixed result\n\nThese return the value or error that is shown, and then have no effect. An "
       "error is reported as a gap."},
      {Treatment::kDeclined,
       "Declined\n\nThese, and calls that are newer than this list, fail with ENOSYS and are "
       "reported as gaps."},
      {Treatment::kUnsupported, "Not simulated\n\nThese end the run with the verdict `unknown`."}};
  std::string page =
      "# System calls\n\nThis list is generated from [`syscalls/table.cpp`](syscalls/table.cpp).\n";
  for (const auto& [treatment, heading] : kSections) {
    std::set<std::string> names;
    for (const Syscall& row : syscall_table()) {
      if (row.treatment != treatment) continue;
      const std::string result = row.result < 0 ? strerrorname_np(static_cast<int>(-row.result))
                                                : std::to_string(row.result);
      const bool shows_result = treatment == Treatment::kFixed;
      names.insert(fmt::format("`{}`{}", row.name,
                               !shows_result      ? ""
                               : row.is_native_if ? " (" + result + " for a few arguments)"
                                                  : " (" + result + ")"));
    }
    page += fmt::format("\n## {}\n\n{}\n", heading, fmt::join(names, ", "));
  }
  page += "\n## Limits\n\n| Call | Difference from Linux |\n|---|---|\n";
  for (const Syscall& row : syscall_table()) {
    if (!row.note.empty()) page += fmt::format("| `{}` | {} |\n", row.name, row.note);
  }
  return page;
}

TEST(SyscallTable, HasOneRowPerCall) {
  for (const Syscall& row : syscall_table()) EXPECT_EQ(find_syscall(row.number), &row) << row.name;
}

TEST(SyscallTable, IsListedInTheManual) {
  const std::string path = testing::source_dir() + "/sim/programs/tracer/calls.md";
  if (std::getenv("SEEDBED_REWRITE") != nullptr) std::ofstream(path) << list_of_calls();
  EXPECT_EQ(text_of_file(path), list_of_calls()) << "set SEEDBED_REWRITE=1 to update it";
}

TEST(SyscallTable, OnlyOneFolderNamesARegister) {
  const std::regex name(
      R"(\b(orig_rax|r[acd]x|r[sd]i|r[is]p|r8|r9|r10|user_regs_struct|PTRACE_\w+)\b)");
  std::set<std::string> folders;
  const std::filesystem::path root = testing::source_dir() + "/sim/programs/tracer";
  for (const auto& entry : std::filesystem::recursive_directory_iterator(root)) {
    const bool is_source = entry.path().extension() == ".h" || entry.path().extension() == ".cpp";
    if (is_source && std::regex_search(text_of_file(entry.path()), name)) {
      folders.insert(entry.path().parent_path().filename());
    }
  }
  EXPECT_THAT(folders, ::testing::ElementsAre("ptrace"));
}

TEST(SyscallLog, ShowsArgumentsAndResultsAndChangesNothing) {
  const std::string script = "echo hello > f; cat missing; sleep 1; date +%N";
  testing::NodeDriver driver;
  driver.options.logs_syscalls = true;
  EXPECT_EQ(driver.shell(script), testing::NodeDriver().shell(script));
  const std::string log = fmt::to_string(fmt::join(driver.node.take_syscalls(), "\n"));
  for (const char* line : {R"(5000000 write(1, "hello\n", 6) = 6)", "5000000 fork() = 5000001",
                           R"(5000001 openat(-100, "missing", 0x0, 0x0) = -1 ENOENT)",
                           "5000002 clock_nanosleep(0, 0x0, 1.000000000s, ", " <blocked>"}) {
    EXPECT_THAT(log, ::testing::HasSubstr(line));
  }
}

}  // namespace
}  // namespace seedbed::tracer
#endif
