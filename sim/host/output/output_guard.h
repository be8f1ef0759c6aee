// Decides whether a path may be written, so that no output of a command or a test destroys a file.
//
//   OutputGuard guard(inputs_of(*scenario));
//   const Destination report = guard.open("--report", options.report, FileKind::kReport);
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/host/output/file_kinds.h"

namespace seedbed::host {

/// A path that may be written.
struct Destination {
  std::string path;  // It is as given, "-" for standard output, or empty if none was given.
  FileKind kind = FileKind::kNew;
  bool is_file = false;  // It can be read again, unlike a pipe or a device.
};

class OutputGuard {
 public:
  /// `inputs` are the files that the command reads; "-" is stdin.
  explicit OutputGuard(std::vector<std::string> inputs = {}) : inputs_(std::move(inputs)) {}

  /// Throws BadInput if the path is an input, another output or an existing file of another kind,
  /// or if it cannot be written. It changes nothing on disk. A folder that does not exist yet must
  /// be opened before the files in it. `option` names the output in messages, and may be empty.
  Destination open(std::string_view option, const std::string& path, FileKind kind);

  /// Returns the exit code of `run`, which empties logs when it starts. If it then fails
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

}  // namespace seedbed::host
