// An entry has a checksum of the rest, a path and a version for each file, an empty path, and the
// installation. A zero byte ends each of those texts.
#include "sim/programs/tracer/installation_cache.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/base/os/cache_folder.h"
#include "sim/base/os/descriptor.h"
#include "sim/programs/tracer/machine/host_paths.h"

namespace seedbed::tracer {

namespace {

std::filesystem::path entry_for_installation(std::uint64_t key) {
  // A new program on the PATH may take the place of one that the installation has run.
  std::istringstream folders(callers_path());
  for (std::string folder; std::getline(folders, folder, ':');)
    key = hash_of(key, hash_text(folder), os::version_of_file(folder));
  std::error_code unknown;
  key = hash_of(key, os::version_of_file(std::filesystem::read_symlink("/proc/self/exe", unknown)),
                geteuid(), hash_text(callers_variable("HOME")));
  return fmt::format("{}/installations/{:016x}", os::cache_folder(), key);
}

std::string checksum_of_entry(std::string_view rest) {
  return std::to_string(std::hash<std::string_view>()(rest));
}

constexpr std::uintmax_t kLargestCache = 1 << 30;

void remove_least_recent(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  std::error_code gone;
  std::multimap<fs::file_time_type, fs::path, std::greater<>> entries;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, gone))
    entries.emplace(entry.last_write_time(gone), entry.path());
  std::uintmax_t total = 0;
  for (const auto& [used, path] : entries) {
    const std::uintmax_t size = fs::file_size(path, gone);
    if (!gone && (total += size) > kLargestCache) fs::remove(path, gone);
  }
}

}  // namespace

std::optional<std::string> cached_installation(std::uint64_t key) {
  if (!callers_variable("SEEDBED_REINSTALL").empty()) return std::nullopt;
  const os::Descriptor file(open(entry_for_installation(key).c_str(), O_RDONLY | O_CLOEXEC));
  const auto size = static_cast<std::uint64_t>(lseek(*file, 0, SEEK_END));
  if (!file || size > kLargestCache) return std::nullopt;
  std::string bytes = os::read_at(*file, 0, size);
  std::string_view rest = bytes;
  const auto next = [&rest] {
    std::string text(rest.substr(0, rest.find('\0')));
    rest.remove_prefix(std::min(text.size() + 1, rest.size()));
    return text;
  };
  if (const std::string checksum = next(); checksum != checksum_of_entry(rest)) return std::nullopt;
  for (std::string path = next(); !path.empty(); path = next()) {
    if (next() != std::to_string(os::version_of_file(path))) return std::nullopt;
  }
  futimens(*file, nullptr);
  bytes.erase(0, bytes.size() - rest.size());
  return bytes;
}

void cache_installation(std::uint64_t key, const os::ExaminedFiles& files, std::string_view bytes) {
  if (bytes.size() > kLargestCache / 2) return;
  const std::filesystem::path entry = entry_for_installation(key), folder = entry.parent_path();
  std::error_code failed;
  std::filesystem::create_directories(folder, failed);
  if (chmod(folder.c_str(), S_IRWXU) != 0) return;  // A disk may hold passwords.
  std::string rest;
  for (const auto& [path, version] : files.versions)
    rest += fmt::format("{0}{2}{1}{2}", path, version, '\0');
  rest.append(1, '\0').append(bytes);
  // A reader rejects an entry that is incomplete, or that two writers have mixed.
  std::ofstream(entry, std::ios::binary) << checksum_of_entry(rest) << '\0' << rest;
  remove_least_recent(folder);
}

}  // namespace seedbed::tracer
