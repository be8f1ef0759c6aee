// Reads a tar archive, which may be compressed with gzip, zstd, bzip2 or xz. libarchive does the
// work. It is loaded on first use, because it brings a dozen libraries that nothing else needs.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>

struct archive;

namespace seedbed::servers {

/// An image cannot be obtained or used. what() is a sentence for the user.
class ImageError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// No tool or archive has the image of this name.
class MissingImage : public ImageError {
 public:
  MissingImage(const std::string& reasons, std::string image_name, bool can_be_pulled)
      : ImageError(reasons), name(std::move(image_name)), may_pull(can_be_pulled) {}
  std::string name;
  bool may_pull;
};

/// All functions throw ImageError.
class TarReader {
 public:
  struct Entry {
    std::string path;
    mode_t mode = 0;           // The type and the permissions.
    std::int64_t time = 0;     // Of the last modification, in seconds.
    std::string link = {};     // The target of a symbolic link.
    std::string same_as = {};  // The earlier path, for a hard link.
  };

  explicit TarReader(const std::string& file);

  std::optional<Entry> next();
  /// Returns the next bytes of the current entry, or "" at its end. The next call overwrites them.
  std::string_view read();

 private:
  [[noreturn]] void fail() const;

  std::unique_ptr<archive, int (*)(archive*)> archive_;
  std::string buffer_ = std::string(std::size_t{1} << 16, '\0');
};

}  // namespace seedbed::servers
