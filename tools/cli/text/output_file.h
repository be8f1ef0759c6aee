// A file, or stdout, that is written during a run. An exception thrown there would be blamed on the
// protocol, so a failed write is reported only when the file is closed.
//
//   OutputFile out("trace.txt", OutputFile::Flush::kWhenFull);
//   out.write(line);
//   out.close();
#pragma once

#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>

namespace seedbed::cli {

class OutputFile {
 public:
  enum class Flush : std::uint8_t {
    kWhenFull,
    kEachLine,  // For a process that may crash in any event.
  };

  /// "-" is stdout. The text goes to `draft` instead if that is given, and a failed write then
  /// removes it. Throws as fail_to_write does.
  OutputFile(const std::string& path, Flush flush, std::string draft = "");
  ~OutputFile();
  OutputFile(const OutputFile&) = delete;
  OutputFile& operator=(const OutputFile&) = delete;

  void write(std::string_view text);
  bool failed() const { return !lost_.empty(); }
  /// Throws LostResult if anything could not be written.
  void close();

 private:
  std::string path_, draft_;
  std::FILE* file_;
  std::string lost_;  // The error message of the first failed write.
};

}  // namespace seedbed::cli
