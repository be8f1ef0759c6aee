#include "tools/cli/text/output_file.h"

#include "sim/host/errors.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

OutputFile::OutputFile(const std::string& path, Flush flush, std::string draft)
    : path_(path == "-" ? "stdout" : path),
      draft_(std::move(draft)),
      file_(path == "-" ? result_stream()
                        : std::fopen((draft_.empty() ? path : draft_).c_str(), "wbe")) {
  if (file_ == nullptr) fail_to_write(path);
  if (flush == Flush::kEachLine) std::setvbuf(file_, nullptr, _IOLBF, BUFSIZ);
}

OutputFile::~OutputFile() {
  if (file_ != result_stream()) std::fclose(file_);
}

void OutputFile::write(std::string_view text) {
  const bool whole = std::fwrite(text.data(), 1, text.size(), file_) == text.size();
  if (!whole && !failed()) lost_ = not_written(path_);
}

void OutputFile::close() {
  if (std::fflush(file_) != 0 && !failed()) lost_ = not_written(path_);
  if (!failed()) return;
  std::remove(draft_.c_str());
  throw LostResult(lost_);
}

}  // namespace seedbed::cli
