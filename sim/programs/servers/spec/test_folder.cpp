#include "sim/programs/servers/spec/test_folder.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utf8cpp/utf8.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <optional>

#include "sim/base/ascii.h"
#include "sim/base/list_text.h"
#include "sim/scenario/forms/cursor.h"

namespace seedbed::servers {

namespace {

using TestPath = std::filesystem::path;

/// Returns the sorted entries, without hidden files and installed libraries.
std::vector<TestPath> test_entries_of(const TestPath& folder) {
  std::vector<TestPath> entries;
  std::error_code unreadable;
  for (const auto& entry : std::filesystem::directory_iterator(folder, unreadable)) {
    const std::string name = entry.path().filename();
    if (name.starts_with('.') || list_contains("__pycache__, node_modules", name)) continue;
    if (!std::filesystem::exists(entry.path() / "pyvenv.cfg", unreadable))
      entries.push_back(entry.path());
  }
  std::ranges::sort(entries);
  return entries;
}

bool is_backup(const TestPath& file) {
  return file.string().ends_with('~') ||
         list_contains(".bak, .old, .orig, .rej, .swp", file.extension().string());
}

std::optional<TestCommand::Kind> command_kind_of(const std::string& name) {
  for (std::size_t i = 0; i < std::size(kCommandPrefixes); ++i) {
    if (name.starts_with(fmt::format("{}_", kCommandPrefixes[i])))
      return static_cast<TestCommand::Kind>(i);
  }
  return std::nullopt;
}

/// Whether the name would be that of a command, but for its letter case or its hyphens.
bool resembles_command(std::string name) {
  std::ranges::replace_if(name, [](char c) { return c == '-' || c == '.'; }, '_');
  return command_kind_of(in_lower_case(name)).has_value();
}

/// What the beginning of a file says about the way to run it.
struct TestFile {
  explicit TestFile(const TestPath& file) : path(file) {
    using std::filesystem::perms;
    std::error_code missing;
    if (!std::filesystem::is_regular_file(file, missing)) return;
    const perms mode = std::filesystem::status(file, missing).permissions();
    is_executable = (mode & perms::owner_exec) != perms::none;
    std::ifstream in(file, std::ios::binary);
    head.resize(1 << 16);
    head.resize(static_cast<std::size_t>(in.read(head.data(), std::ssize(head)).gcount()));
    has_byte_order_mark = utf8::starts_with_bom(head);
    if (has_byte_order_mark) head.erase(0, 3);
  }

  /// The mode says little, because all files of a Windows drive are executable.
  bool is_program() const { return head.starts_with("#!") || head.starts_with("\177ELF"); }
  bool is_script() const {
    return is_program() || list_contains(".bash, .cjs, .js, .mjs, .php, .pl, .py, .rb, .sh, .ts",
                                         path.extension().string());
  }

  std::vector<std::string> interpreter() const {
    if (!head.starts_with("#!")) return {};
    return split_command(std::string_view(head).substr(2, head.find_first_of("\r\n") - 2));
  }

  /// A shell takes the carriage return for a part of the line, so `set -e` would have no effect.
  bool is_broken_by_its_line_ends() const {
    const auto is_shell = [](const std::string& word) {
      return list_contains("ash, bash, dash, ksh, sh, zsh", TestPath(word).filename().string());
    };
    const std::vector<std::string> words = interpreter();
    const bool is_shell_script = words.empty()
                                     ? list_contains(".bash, .sh", path.extension().string())
                                     : std::ranges::any_of(words, is_shell);
    return is_shell_script && head.contains("\r\n");
  }

  /// Returns no words if it cannot run. A script also runs if it has lost its mode, or has a byte
  /// order mark or the line ends of Windows.
  std::vector<std::string> words() const {
    const bool is_intact =
        is_executable && !has_byte_order_mark && !head.substr(0, head.find('\n')).ends_with('\r');
    std::vector<std::string> all = is_intact ? std::vector<std::string>{} : interpreter();
    if (is_executable || !all.empty()) all.push_back(path);
    return all;
  }

  TestPath path;
  std::string head;
  bool is_executable = false, has_byte_order_mark = false;
};

class TestFolderReader {
 public:
  TestFolderReader(const Cursor& at, const std::string& folder, bool needs_driver)
      : at_(at), suite_{folder, {}}, needs_driver_(needs_driver) {}

  TestSuite read() && {
    read_folder(suite_.folder, 0);
    if (at_.errors().clean(at_.path()) && suite_.templates.empty()) {
      at_.error(fmt::format(
          "{} has no test commands, whose names begin with one of: {}_; to run a test suite, write "
          "`command: pytest tests`, for example",
          in_quotes(at_.node().text), fmt::join(kCommandPrefixes, "_, ")));
    }
    return std::move(suite_);
  }

 private:
  std::string name_of(const TestPath& file) const { return file.lexically_relative(suite_.folder); }

  /// The folder itself and its direct subfolders can be templates.
  void read_folder(const TestPath& folder, int depth) {
    std::vector<TestPath> files, folders;
    for (const TestPath& entry : test_entries_of(folder)) {
      std::error_code missing;
      const bool is_helper = entry.filename().string().starts_with("helper_");
      if (!std::filesystem::is_directory(entry, missing)) {
        if (is_helper) check_line_ends(TestFile(entry));
        else if (is_backup(entry)) suite_.ignored.push_back(name_of(entry));
        else files.push_back(entry);
      } else if (!is_helper) {
        // A link further down may lead in a circle.
        if (depth == 0 || !std::filesystem::is_symlink(entry, missing)) folders.push_back(entry);
      }
    }
    const bool is_template = depth < 2 && std::ranges::any_of(
                                              files,
                                              [](const TestPath& file) {
                                                return command_kind_of(file.filename()).has_value();
                                              });
    if (is_template) read_template(folder, files);
    else std::ranges::for_each(files, [&](const TestPath& file) { ignore(file, depth); });
    for (const TestPath& subfolder : folders) read_folder(subfolder, depth + 1);
  }

  void read_template(const TestPath& folder, const std::vector<TestPath>& files) {
    TestTemplate commands;
    for (const TestPath& path : files) {
      const TestFile file(path);
      const std::string name = name_of(path);
      const std::optional<TestCommand::Kind> kind = command_kind_of(path.filename());
      if (kind && !file.words().empty()) {
        check_line_ends(file);
        commands.push_back({name, *kind, file.words()});
        at_.note_data_file(path);
      } else if (kind) {
        at_.error(in_quotes(name) + " is not executable, and does not begin with #!");
      } else if (file.is_program() && !file.words().empty()) {
        refuse_name(name);
      } else {
        ignore(path, 0);
      }
    }
    if (needs_driver_ && at_.errors().clean(at_.path()) &&
        std::ranges::none_of(commands, &TestCommand::runs_under_faults)) {
      at_.error(fmt::format("{} has neither a driver nor an `anytime_` command",
                            in_quotes(folder.filename().string())));
    }
    suite_.templates.push_back(std::move(commands));
  }

  /// A check that is misspelled or misplaced must not be skipped.
  void ignore(const TestPath& path, int depth) {
    const std::string name = name_of(path);
    if (!resembles_command(path.filename()) || !TestFile(path).is_script()) {
      suite_.ignored.push_back(name);
    } else if (depth < 2) {
      refuse_name(name);
    } else {
      at_.error(in_quotes(name) +
                " would never run, because commands must lie in the folder or in a direct "
                "subfolder; move it, or begin its name with helper_");
    }
  }

  void refuse_name(const std::string& name) const {
    at_.error(fmt::format("{} is a program, so its name must begin with one of: {}_, helper_",
                          in_quotes(name), fmt::join(kCommandPrefixes, "_, ")));
  }

  void check_line_ends(const TestFile& file) const {
    if (!file.is_broken_by_its_line_ends()) return;
    at_.error(in_quotes(name_of(file.path)) +
              " has the line ends of Windows (CRLF), which a shell misreads; convert it with "
              "dos2unix, or add `* text=auto eol=lf` to .gitattributes");
  }

  const Cursor& at_;
  TestSuite suite_;
  bool needs_driver_;
};

}  // namespace

TestSuite read_test_folder(const Cursor& at, const std::string& folder, bool needs_driver) {
  return TestFolderReader(at, folder, needs_driver).read();
}

}  // namespace seedbed::servers
