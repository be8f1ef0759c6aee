#include "sim/base/os/descriptor.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <stdexcept>

namespace seedbed::os {

void fail(const std::string& what) { throw std::runtime_error(what + ": " + strerror(errno)); }

sockaddr_un unix_address(const std::string& path) {
  sockaddr_un address = {AF_UNIX, {}};
  if (path.size() >= sizeof address.sun_path) {
    throw std::runtime_error("the socket path " + path + " is too long; set a shorter TMPDIR");
  }
  path.copy(address.sun_path, path.size());
  return address;
}

Descriptor open_own(const std::string& path, int flags) {
  Descriptor file(open(path.c_str(), flags | O_CLOEXEC));
  if (struct stat status = {}; !file && errno == EACCES && stat(path.c_str(), &status) == 0) {
    chmod(path.c_str(), S_IRUSR | S_IWUSR);
    file = Descriptor(open(path.c_str(), flags | O_CLOEXEC));
    chmod(path.c_str(), status.st_mode);
  }
  if (!file) fail("cannot open " + path);
  return file;
}

std::uint64_t size_of(int file) { return static_cast<std::uint64_t>(lseek(file, 0, SEEK_END)); }

std::string read_at(int file, std::uint64_t offset, std::uint64_t size) {
  std::string bytes(size, '\0');
  const ssize_t n = size == 0 ? 0 : pread(file, bytes.data(), size, static_cast<off_t>(offset));
  if (n < 0) fail("cannot read a node's file");
  bytes.resize(static_cast<std::size_t>(n));
  return bytes;
}

void write_at(int file, std::uint64_t offset, std::string_view bytes) {
  const ssize_t n = pwrite(file, bytes.data(), bytes.size(), static_cast<off_t>(offset));
  if (n != static_cast<ssize_t>(bytes.size())) fail("cannot write a node's file");
}

void remove_tree(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code failed;
  fs::remove_all(folder, failed);
  if (!failed || !fs::is_directory(fs::symlink_status(folder, failed))) return;
  fs::permissions(folder, fs::perms::owner_all, failed);
  for (fs::directory_iterator it(folder, failed), end; !failed && it != end; it.increment(failed)) {
    remove_tree(it->path());
  }
  fs::remove(folder, failed);
}

std::vector<Extent> extents_of(int file, std::uint64_t from, std::uint64_t to) {
  std::vector<Extent> extents;
  while (from < to) {
    const off_t data = lseek(file, static_cast<off_t>(from), SEEK_DATA);
    if (data < 0 || static_cast<std::uint64_t>(data) >= to) break;
    from = std::min(to, static_cast<std::uint64_t>(lseek(file, data, SEEK_HOLE)));
    extents.push_back({static_cast<std::uint64_t>(data), from});
  }
  return extents;
}

}  // namespace seedbed::os
