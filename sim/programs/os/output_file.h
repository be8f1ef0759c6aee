// A file to which programs append, and of which the tracer reads each byte once.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cstdint>
#include <string>
#include <utility>

#include "sim/base/os/descriptor.h"

namespace seedbed::os {

class OutputFile {
 public:
  explicit OutputFile(std::string path)
      : path_(std::move(path)), file_(open(path_.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644)) {}

  const std::string& path() const { return path_; }

  /// Returns what was appended since the last call. No program may be running.
  std::string take() {
    constexpr std::uint64_t kKept = 1 << 20;
    std::string text;
    char bytes[16384];
    for (ssize_t n = 0; (n = pread(*file_, bytes, sizeof bytes, static_cast<off_t>(read_))) > 0;) {
      text.append(bytes, static_cast<std::size_t>(n));
      read_ += static_cast<std::uint64_t>(n);
    }
    if (read_ > kKept && ftruncate(*file_, 0) == 0) read_ = 0;
    return text;
  }

 private:
  std::string path_;
  Descriptor file_;
  std::uint64_t read_ = 0;
};

}  // namespace seedbed::os
