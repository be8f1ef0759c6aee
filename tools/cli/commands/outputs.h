// Every command opens all of its outputs here before it runs anything, so that no file is lost.
// tests/lint/outputs_test.cpp fails if a command writes a file in another way.
//
//   Outputs outputs(inputs_of(*scenario));
//   const Output report = outputs.open("--report", options.report, FileKind::kReport);
//   run.to_end();
//   if (report) report.write(page);
#pragma once

#include <filesystem>
#include <functional>
#include <ios>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/cli/commands/file_kinds.h"
#include "tools/cli/text/output_file.h"

namespace seedbed::cli {

/// A path that may be written. It is false if its option was not given.
class Output {
 public:
  explicit operator bool() const { return !path_.empty(); }
  /// The path as it was given, or "-" for stdout.
  const std::string& path() const { return path_; }
  bool is_stdout() const { return path_ == "-"; }
  /// Whether it can be read again, unlike a pipe or a device.
  bool is_file() const { return is_file_; }

  /// Replaces the contents, or appends with std::ios::app. Throws as fail_to_write does.
  void write(std::string_view text, std::ios::openmode mode = {}) const;
  /// Empties the file for a run that writes it gradually. See Outputs::keep_on_bad_input.
  std::unique_ptr<OutputFile> stream(OutputFile::Flush flush) const;
  /// Creates a folder and its parents. Throws BadInput.
  void create_folder() const;

 private:
  friend class Outputs;

  std::string path_;
  FileKind kind_ = FileKind::kNew;
  bool is_file_ = false;
};

class Outputs {
 public:
  /// `inputs` are the files that the command reads; "-" is stdin.
  explicit Outputs(std::vector<std::string> inputs = {}) : inputs_(std::move(inputs)) {}

  /// Throws BadInput if the path is an input, another output or an existing file of another kind,
  /// or if it cannot be written. It changes nothing on disk. A folder that does not exist yet must
  /// be opened before the files in it. `option` names the output in messages, and may be empty.
  Output open(std::string_view option, const std::string& path, FileKind kind);

  /// Returns the exit code of `run`, which empties traces and logs when it starts. If it then fails
  /// on invalid input, such as a program that is not installed, they get their contents back.
  int keep_on_bad_input(const std::function<int()>& run) const;

 private:
  struct Claim {
    std::string option;
    std::string path;
    std::filesystem::path place;  // It is absolute and has no symbolic links.
    FileKind kind = FileKind::kNew;

    bool is_folder() const { return kind == FileKind::kFolder || kind == FileKind::kEmptyFolder; }
    [[noreturn]] void refuse(std::string_view why) const;
  };

  void add(const Claim& claim);
  void refuse_if_in_use(const Claim& claim) const;
  static void refuse_other_contents(const Claim& claim);
  void refuse_if_unwritable(const Claim& claim) const;

  std::vector<std::string> inputs_;
  std::vector<Claim> claims_;
};

}  // namespace seedbed::cli
