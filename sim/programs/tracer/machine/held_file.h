// Keeps a file of a node's disk reachable, whatever happens to its names. A descriptor is the cheap
// way, but the host limits their number, so the alternative is a link in the trash.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <string>
#include <utility>

#include "sim/base/os/descriptor.h"

namespace seedbed::tracer {

class HeldFile {
 public:
  /// With a `link`, it uses that path instead of the descriptor, unless the file has no name left.
  HeldFile(os::Descriptor file, const std::string& link) : file_(std::move(file)) {
    if (link.empty()) return;
    if (linkat(AT_FDCWD, path().c_str(), AT_FDCWD, link.c_str(), AT_SYMLINK_FOLLOW) != 0) return;
    link_ = link;
    file_ = os::Descriptor();
  }
  HeldFile(HeldFile&& other) noexcept
      : file_(std::move(other.file_)), link_(std::exchange(other.link_, {})) {}
  ~HeldFile() {
    if (has_link()) unlink(link_.c_str());
  }

  bool has_link() const { return !link_.empty(); }
  /// Whether only this object keeps the file.
  bool is_unlinked() const {
    struct stat status = {};
    return stat(path().c_str(), &status) == 0 && status.st_nlink == (has_link() ? 1U : 0U);
  }
  os::Descriptor reader() const {
    return has_link() ? os::open_own(link_, O_RDONLY)
                      : os::Descriptor(fcntl(*file_, F_DUPFD_CLOEXEC, 0));
  }
  os::Descriptor writer() const { return os::open_own(path(), O_WRONLY); }

 private:
  std::string path() const {
    return has_link() ? link_ : "/proc/self/fd/" + std::to_string(*file_);
  }

  os::Descriptor
      file_;  // It is read-only, because a file that is open for writing cannot be executed.
  std::string link_;
};

}  // namespace seedbed::tracer
