#include "tools/cli/common/outputs.h"

#include <fmt/format.h>

#include <filesystem>

#include "sim/base/os/replacement.h"
#include "sim/host/errors.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

void Output::write(std::string_view text, std::ios::openmode mode) const {
  if (is_stdout()) return fmt::print(result_stream(), "{}", text);
  const IgnoredSigpipe ignored;  // Only the reader of stdout may end a command.
  if (destination_.kind == FileKind::kScenario && is_file()) {
    return write_file(path(), marked_as_generated(text));
  }
  write_file(path(), text, mode);
}

std::unique_ptr<OutputFile> Output::stream(OutputFile::Flush flush) const {
  return std::make_unique<OutputFile>(path(), flush, draft_);
}

int Output::replace_with(const std::function<int(const Output&)>& write) const {
  if (!is_file()) return write(*this);
  const os::Replacement replacement(path());
  Output draft = *this;
  if (replacement.draft() != path()) draft.draft_ = replacement.draft();
  const int code = write(draft);
  if (code != kBadInput && !replacement.commit()) fail_to_write(path());
  return code;
}

void Output::discard() const { std::remove(draft_.c_str()); }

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
