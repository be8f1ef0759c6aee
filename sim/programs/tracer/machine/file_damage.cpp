#include "sim/programs/tracer/machine/file_damage.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/hash.h"
#include "sim/programs/tracer/machine/machine.h"

namespace seedbed::tracer {

namespace {

/// Returns the size without trailing zeros. A preallocated log consists mostly of them, and damage
/// there would miss its data.
std::uint64_t used_size(int file) {
  constexpr std::uint64_t kChunk = 1 << 16;
  std::vector<os::Extent> extents = os::extents_of(file);
  for (; !extents.empty(); extents.pop_back()) {
    for (os::Extent& rest = extents.back(); rest.to > rest.from;) {
      const std::uint64_t length = std::min(kChunk, rest.size());
      rest.to -= length;
      const std::size_t last = os::read_at(file, rest.to, length).find_last_not_of('\0');
      if (last != std::string::npos) return rest.to + last + 1;
    }
  }
  return os::size_of(file);
}

}  // namespace

std::vector<std::string> files_matching(const Machine& machine, const std::string& pattern) {
  namespace fs = std::filesystem;
  std::vector<std::string> paths;
  for (const std::string& top : {machine.data(), machine.further_data()}) {
    std::error_code missing;
    for (const auto& entry : fs::recursive_directory_iterator(
             top, fs::directory_options::skip_permission_denied, missing)) {
      if (!fs::is_regular_file(entry.symlink_status()) || entry.file_size() == 0) continue;
      std::string seen = machine.seen(entry.path());
      if (fnmatch(pattern.c_str(), seen.c_str(), 0) == 0) paths.push_back(std::move(seen));
    }
  }
  std::ranges::sort(paths);
  return paths;
}

void damage_file(Machine& machine, const std::string& path, const FileDamage& damage) {
  const std::string real = machine.real(path);
  struct stat status = {};
  if (lstat(real.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return;
  const os::Descriptor file = os::open_own(real, O_RDWR);
  UndoLog& disk = machine.disk();
  std::uint64_t size = used_size(*file);
  if (damage.cut_bytes > 0) {
    size -= std::min(size, damage.cut_bytes);
    disk.before_resize(real, status.st_ino, size);
    if (ftruncate(*file, static_cast<off_t>(size)) != 0) os::fail("cannot truncate a node's file");
  }
  for (std::uint64_t i = 0; i < damage.flipped_bits && size > 0; ++i) {
    const std::uint64_t bit = hash_of(damage.seed, i) % (size * 8);
    std::string byte = os::read_at(*file, bit / 8, 1);
    byte[0] = static_cast<char>(byte[0] ^ 1 << bit % 8);
    disk.before_write(real, status.st_ino, bit / 8, 1);
    os::write_at(*file, bit / 8, byte);
  }
  disk.end_sync(disk.begin_sync({.inode = status.st_ino}));
}

}  // namespace seedbed::tracer
