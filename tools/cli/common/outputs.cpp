#include "tools/cli/common/outputs.h"

#include <fmt/format.h>

#include <filesystem>

#include "sim/host/errors.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

void Output::write(std::string_view text, std::ios::openmode mode) const {
  if (is_stdout()) return fmt::print("{}", text);
  if (destination_.kind == FileKind::kScenario && is_file()) {
    return write_file(path(), marked_as_generated(text));
  }
  write_file(path(), text, mode);
}

std::unique_ptr<OutputFile> Output::stream(OutputFile::Flush flush) const {
  return std::make_unique<OutputFile>(path(), flush);
}

void Output::create_folder() const {
  std::error_code failed;
  std::filesystem::create_directories(path(), failed);
  if (failed) {
    throw BadInput(fmt::format("{}: cannot create directory: {}", shown(path()), failed.message()));
  }
}

Output Outputs::open(std::string_view option, const std::string& path, FileKind kind) {
  Output output;
  output.destination_ = guard_.open(option, path, kind);
  return output;
}

}  // namespace seedbed::cli
