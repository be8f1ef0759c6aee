// Every command opens all of its outputs here before it runs anything, so that no file is lost.
// tests/lint/outputs_test.cpp fails if a command writes a file in another way.
//
//   Outputs outputs(inputs_of(*scenario));
//   const Output report = outputs.open("--report", options.report, FileKind::kReport);
//   run.to_end();
//   if (report) report.write(page);
#pragma once

#include <functional>
#include <ios>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/host/output/output_guard.h"
#include "tools/cli/text/output_file.h"

namespace seedbed::cli {

using host::FileKind;

/// A path that may be written. It is false if its option was not given.
class Output {
 public:
  explicit operator bool() const { return !path().empty(); }
  /// The path as it was given, or "-" for stdout.
  const std::string& path() const { return destination_.path; }
  bool is_stdout() const { return path() == "-"; }
  /// Whether it can be read again, unlike a pipe or a device.
  bool is_file() const { return destination_.is_file; }

  /// Replaces the contents, or appends with std::ios::app. Throws as fail_to_write does.
  void write(std::string_view text, std::ios::openmode mode = std::ios::out) const;
  /// Returns the exit code of `write`, whose processes may stream to the output that it is given.
  /// Their text then replaces the file, unless it was lost or the input was invalid.
  int replace_with(const std::function<int(const Output& draft)>& write) const;
  /// Keeps the old file instead of this draft.
  void discard() const;
  /// Empties the file or the draft, for a run that writes it gradually.
  std::unique_ptr<OutputFile> stream(OutputFile::Flush flush) const;
  /// Creates a folder and its parents. Throws BadInput.
  void create_folder() const;

 private:
  friend class Outputs;

  host::Destination destination_;
  std::string draft_;
};

/// Its members are those of host::OutputGuard, which describes them.
class Outputs {
 public:
  explicit Outputs(std::vector<std::string> inputs = {}) : guard_(std::move(inputs)) {}

  Output open(std::string_view option, const std::string& path, FileKind kind);
  int keep_on_bad_input(const std::function<int()>& run) const {
    return guard_.keep_on_bad_input(run);
  }

 private:
  host::OutputGuard guard_;
};

}  // namespace seedbed::cli
