// The keys of the workload `commands`. It finds the commands in a folder, or in its subfolders.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <optional>

#include "sim/scenario/forms/cursor.h"
#include "sim/servers/spec/commands.h"

namespace seedbed::detail {

namespace {

/// Returns the sorted entries, without helpers, hidden files and the backups of editors.
std::vector<std::filesystem::path> test_entries_of(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> entries;
  std::error_code unreadable;
  for (const auto& entry : std::filesystem::directory_iterator(folder, unreadable)) {
    const std::string name = entry.path().filename();
    if (name.starts_with("helper_") || name.starts_with('.') || name.ends_with('~')) continue;
    if (name != "__pycache__" && name != "node_modules") entries.push_back(entry.path());
  }
  std::ranges::sort(entries);
  return entries;
}

std::optional<TestCommand::Kind> command_kind_of(const std::filesystem::path& file) {
  for (std::size_t i = 0; i < std::size(kCommandPrefixes); ++i) {
    if (!file.filename().string().starts_with(fmt::format("{}_", kCommandPrefixes[i]))) continue;
    return static_cast<TestCommand::Kind>(i);
  }
  return std::nullopt;
}

/// Returns the words that run the file, or none if it is not a program. A script also runs if it
/// has lost its mode, or has a byte order mark or the line ends of Windows.
std::vector<std::string> words_that_run(const std::filesystem::path& file) {
  using std::filesystem::perms;
  std::string line(256, '\0');
  std::ifstream(file, std::ios::binary).read(line.data(), std::ssize(line));
  line.resize(std::min({line.find('\n'), line.find('\0'), line.size()}));
  std::error_code missing;
  const bool is_executable =
      (std::filesystem::status(file, missing).permissions() & perms::owner_exec) != perms::none;
  const std::size_t mark = line.starts_with("\xEF\xBB\xBF") ? 3 : 0;
  if (line.compare(mark, 2, "#!") != 0 || (is_executable && mark == 0 && !line.ends_with('\r'))) {
    return is_executable ? std::vector<std::string>{file} : std::vector<std::string>{};
  }
  if (line.ends_with('\r')) line.pop_back();
  std::vector<std::string> words = split_command(std::string_view(line).substr(mark + 2));
  words.push_back(file);
  return words;
}

/// Returns no commands if no file of the folder has a command's prefix.
TestTemplate read_template(const Cursor& at, const std::filesystem::path& folder,
                           const std::filesystem::path& root) {
  std::vector<std::filesystem::path> files = test_entries_of(folder);
  std::erase_if(files, [](const auto& file) {
    std::error_code missing;
    return std::filesystem::is_directory(file, missing);
  });
  const auto has_prefix = [](const auto& file) { return command_kind_of(file).has_value(); };
  if (std::ranges::none_of(files, has_prefix)) return {};
  TestTemplate commands;
  for (const std::filesystem::path& file : files) {
    const std::string name = file.lexically_relative(root);
    const std::optional<TestCommand::Kind> kind = command_kind_of(file);
    std::error_code missing;
    std::vector<std::string> words;
    if (std::filesystem::is_regular_file(file, missing)) words = words_that_run(file);
    if (kind && !words.empty()) {
      commands.push_back({name, *kind, std::move(words)});
      at.note_data_file(file);
    } else if (kind) {
      at.error(in_quotes(name) + " is not executable, and does not begin with #!");
    } else if (!words.empty()) {
      // A check with a misspelled prefix must not be skipped in silence.
      at.error(fmt::format("{} is a program, so its name must begin with one of: {}_, helper_",
                           in_quotes(name), fmt::join(kCommandPrefixes, "_, ")));
    }
  }
  if (at.errors().clean(at.path()) &&
      std::ranges::none_of(commands, &TestCommand::runs_under_faults)) {
    at.error(fmt::format("{} has neither a driver nor an `anytime_` command",
                         in_quotes(folder.filename().string())));
  }
  return commands;
}

void read_suite(const Cursor& at, CommandLine folder, std::shared_ptr<const TestSuite>& out) {
  TestSuite suite = {folder.words()[0], {}};
  std::vector<std::filesystem::path> folders = test_entries_of(suite.folder);
  folders.insert(folders.begin(), suite.folder);
  for (const std::filesystem::path& each : folders) {
    TestTemplate commands = read_template(at, each, suite.folder);
    if (!commands.empty()) suite.templates.push_back(std::move(commands));
  }
  if (!at.errors().clean(at.path())) return;
  if (suite.templates.empty()) {
    return at.error(fmt::format(
        "{} has no test commands, whose names begin with one of: {}_; to run a test suite, write "
        "`command: pytest tests`, for example",
        in_quotes(at.node().text), fmt::join(kCommandPrefixes, "_, ")));
  }
  out = std::make_shared<const TestSuite>(std::move(suite));
}

}  // namespace

void settle_commands(const Cursor& workload, WorkloadConfig& config) {
  const auto has = [&](std::string_view key) { return workload.node().find(key) != nullptr; };
  for (const std::string_view key : {"rate", "arrivals", "busiest", "servers"}) {
    if (has(key)) workload.nearest(key).key_error("does not apply to test commands");
  }
  if (config.suite_folder)
    read_suite(workload.nearest("folder"), config.suite_folder, config.suite);
  if (has("folder") && has("command")) {
    workload.nearest("command").key_error("`command` and `folder` are mutually exclusive");
  } else if (!has("folder") && !has("command")) {
    workload.missing("folder", "folder of test commands; or `command`, for a single one");
  } else if (config.only_command) {
    const TestCommand only = {"command", TestCommand::Kind::kSingletonDriver,
                              config.only_command.words()};
    config.suite = std::make_shared<const TestSuite>(TestSuite{"", {{only}}});
  }
  config.concurrency = has("clients") ? config.clients : 2;
  config.clients = 1;
  constexpr std::uint32_t kMostAtOnce = 100;
  if (config.concurrency > kMostAtOnce) {
    workload.nearest("clients").error(
        fmt::format("at most {} drivers can run at once", kMostAtOnce));
  }
}

}  // namespace seedbed::detail
