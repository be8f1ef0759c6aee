// A command writes files only through tools/cli/common/outputs.h, which protects existing ones.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>

#include "tests/lint/source.h"
#include "tests/support/paths.h"

namespace seedbed::lint {
namespace {

/// How often each name occurs in a file.
using FileWrites = std::map<std::string, int>;

/// Counts the names that create, change or remove a file.
FileWrites file_writes_in(const Source& source) {
  static const std::set<std::string> kNames = {
      "ofstream", "fstream", "filebuf",  "output_file", "O_WRONLY",   "O_RDWR",
      "O_CREAT",  "O_TRUNC", "NodeLogs", "DataFolders", "SyscallLogs"};
  static const std::set<std::string> kFunctions = {"write_file",       "fopen",
                                                   "freopen",          "creat",
                                                   "mkstemp",          "mkdir",
                                                   "gzopen",           "truncate",
                                                   "unlink",           "remove",
                                                   "remove_all",       "resize_file",
                                                   "copy_file",        "copy_symlink",
                                                   "create_directory", "create_directories",
                                                   "create_symlink",   "create_directory_symlink",
                                                   "create_hard_link", "merge_results",
                                                   "open_store",       "run_sweep"};
  const auto is = [&](std::size_t i, std::string_view text) {
    return i < source.tokens.size() && source.tokens[i].is(text);
  };
  FileWrites found;
  for (std::size_t i = 0; i < source.tokens.size(); ++i) {
    const Token& token = source.tokens[i];
    if (token.kind != Token::Kind::kWord || token.directive) continue;
    const bool is_member = is(i - 1, ".") || is(i - 1, "->");
    // Functions that have nothing to do with files have these names too.
    const bool moves = (token.is("copy") && (is(i - 2, "fs") || is(i - 2, "filesystem"))) ||
                       (token.is("rename") && is(i - 1, "::"));
    // A reference or a pointer to an OutputFile can only lead to one that is already open.
    const bool opens =
        token.is("OutputFile") && !is(i + 1, "&") && !is(i + 1, "::") && !is(i - 2, "unique_ptr");
    if (kNames.contains(token.text) || moves || opens ||
        (kFunctions.contains(token.text) && is(i + 1, "(") && !is_member)) {
      ++found[token.text];
    }
  }
  return found;
}

TEST(OutputsLint, CommandsWriteFilesOnlyThroughOutputs) {
  // These implement the outputs, or write to paths that the commands below have opened.
  const std::set<std::string> writers = {
      "tools/cli/common/outputs",         "tools/cli/text/output_file",
      "tools/cli/text/node_logs",         "tools/cli/text/syscall_logs",
      "tools/cli/text/data_folders",      "sim/host/errors",
      "sim/host/drivers/stored_runs",     "sim/host/drivers/sweep",
      "sim/explore/results/result_store", "sim/explore/results/result_merge",
      "sim/host/output/output_guard"};
  const std::map<std::string, FileWrites> expected = {
      // It fills a new folder, which Outputs has opened.
      {"sim/programs/crashes/disk_folders.cpp",
       {{"O_CREAT", 1},
        {"O_WRONLY", 1},
        {"create_directories", 1},
        {"create_hard_link", 1},
        {"create_symlink", 1}}},
      // These two write only to Seedbed's own cache.
      {"sim/host/pilot_process.cpp", {{"create_directories", 1}, {"ofstream", 1}, {"remove", 1}}},
      {"tools/cli/commands/test.cpp",
       {{"copy_file", 1}, {"create_directories", 1}, {"remove", 1}, {"remove_all", 1}}},
      {"sim/public/tries.cpp", {{"write_file", 2}}},
      {"tools/cli/commands/bench.cpp", {{"open_store", 1}}},
      {"tools/cli/commands/bundle.cpp", {{"remove", 1}}},  // The core files of its own replay.
      // It lends env files to the new folder of a bundle.
      {"tools/cli/commands/bundle_variables.cpp", {{"copy_file", 1}, {"remove", 1}}},
      {"tools/cli/text/secret_files.h", {{"O_RDWR", 1}}},  // A file that was just written.
      {"tools/cli/commands/maelstrom.cpp", {{"create_directory_symlink", 1}, {"remove", 1}}},
      {"tools/cli/commands/merge.cpp", {{"merge_results", 1}}},
      {"tools/cli/common/standard_streams.h", {{"O_RDWR", 1}}},  // It opens only /dev/null.
      {"tools/cli/run/run.cpp", {{"SyscallLogs", 1}}},
      {"tools/cli/run/run_streams.cpp", {{"DataFolders", 1}, {"NodeLogs", 1}, {"SyscallLogs", 1}}},
      {"tools/cli/commands/sweep_results.cpp", {{"run_sweep", 1}}}};
  std::map<std::string, FileWrites> found;
  for (const Source& source : read_tree(testing::source_dir())) {
    const bool serves_commands = source.in("tools/cli/") || source.in("sim/host/") ||
                                 source.in("sim/report/") || source.in("sim/programs/crashes/") ||
                                 source.in("sim/explore/") || source.in("sim/public/");
    const bool is_writer = writers.contains(source.path.substr(0, source.path.rfind('.')));
    if (!serves_commands || is_writer) continue;
    if (FileWrites writes = file_writes_in(source); !writes.empty()) found[source.path] = writes;
  }
  EXPECT_THAT(found, ::testing::ContainerEq(expected))
      << "Open the file with Outputs::open before the run, and write it through the Output.";
}

TEST(OutputsLint, CommandsPrintOnlyThroughTheirStreams) {
  for (const Source& source : read_tree(testing::source_dir())) {
    if (!source.in("tools/cli/") || source.in("tools/cli/text/streams.")) continue;
    for (std::size_t i = 0; i + 3 < source.tokens.size(); ++i) {
      const Token &token = source.tokens[i], &first_argument = source.tokens[i + 3];
      const bool is_print = token.is("::") && source.tokens[i + 1].is("print");
      const bool is_wrong =
          is_print ? first_argument.kind != Token::Kind::kWord || first_argument.is("stderr")
                   : token.kind == Token::Kind::kWord && token.is("stdout");
      EXPECT_FALSE(is_wrong) << source.path << ":" << token.line
                             << ": use result_stream() or print_diagnostic()";
    }
  }
}

TEST(OutputsLint, FindsOtherWaysToWrite) {
  for (const char* code :
       {"write_file(options.log, text);", "std::ofstream(path) << text;", "std::fopen(p, \"w\");",
        "OutputFile file(path, flush);", "std::optional<OutputFile> file;", "open(p, O_WRONLY);",
        "fs::copy(from, to);", "std::filesystem::rename(a, b);", "fmt::output_file(path);"}) {
    EXPECT_EQ(file_writes_in(parse("tools/cli/a.cpp", code)).size(), 1U) << code;
  }
  for (const char* code : {"report.write(text);", "void f(OutputFile& file);", "list.remove(x);",
                           "#include <fstream>\n", "std::ifstream in(path);"}) {
    EXPECT_THAT(file_writes_in(parse("tools/cli/a.cpp", code)), ::testing::IsEmpty()) << code;
  }
}

}  // namespace
}  // namespace seedbed::lint
