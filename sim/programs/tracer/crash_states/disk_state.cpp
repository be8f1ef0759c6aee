#include "sim/programs/tracer/crash_states/disk_state.h"

#include <sys/stat.h>

#include <algorithm>
#include <functional>

#include "sim/base/hash.h"

namespace seedbed::tracer::crash {

namespace {

/// It is 0 for a page of zeros.
std::uint64_t hash_of_page(const std::string& page) {
  const std::string_view data(page.data(), page.find_last_not_of('\0') + 1);
  return data.empty() ? 0 : std::hash<std::string_view>()(data);
}

std::uint64_t hash_of_file(const DiskFile& file) {
  constexpr os::Nanoseconds kTick =
      10 * os::kMillisecond;  // Linux may give closer writes the same time.
  std::uint64_t hash = hash_of(file.mode, file.size, hash_text(file.inode.link));
  if (S_ISREG(file.mode))
    hash = hash_of(hash, static_cast<std::uint64_t>(os::nanoseconds(file.inode.modified) / kTick));
  for (const auto& [name, value] : file.inode.attributes)
    hash = hash_of(hash, hash_text(name), hash_text(value));
  for (const auto& [name, entry] : file.entries) hash = hash_of(hash, hash_text(name));
  for (const auto& [offset, page] : file.pages) {
    if (const std::uint64_t own = page.hash(hash_of_page)) hash = hash_of(hash, offset, own);
  }
  return hash;
}

}  // namespace

void DiskFile::write(std::uint64_t offset, std::string_view bytes) {
  while (!bytes.empty()) {
    const std::size_t from = offset % kPage, count = std::min(bytes.size(), kPage - from);
    std::string& page = pages[offset - from].edit();
    page.resize(std::max(page.size(), from + count));
    page.replace(from, count, bytes.substr(0, count));
    bytes.remove_prefix(count);
    offset += count;
  }
}

void DiskFile::erase(os::Extent bytes) {
  for (auto at = pages.lower_bound(bytes.from / kPage * kPage);
       at != pages.end() && at->first < bytes.to;) {
    auto& [offset, page] = *at;
    const std::uint64_t from = std::max(bytes.from, offset) - offset, to = bytes.to - offset;
    if (to < page->size()) page.edit().replace(from, to - from, to - from, '\0');
    else if (from < page->size()) page.edit().resize(from);
    at = page->empty() ? pages.erase(at) : std::next(at);
  }
}

void DiskFile::resize(std::uint64_t new_size) {
  erase({new_size, UINT64_MAX});
  size = new_size;
}

bool DiskFile::holds(std::uint64_t offset, std::string_view bytes) const {
  const auto page = pages.find(offset / kPage * kPage);
  std::string_view old = page == pages.end() ? std::string_view() : *page->second;
  old = old.substr(std::min(offset % kPage, old.size()), bytes.size());
  return bytes.starts_with(old) && bytes.find_first_not_of('\0', old.size()) == bytes.npos;
}

std::vector<DiskName> names_in(const DiskState& disk) {
  std::vector<DiskName> names;
  std::vector<bool> is_listed(disk.size());
  const std::function<void(FileId, const std::string&)> list = [&](FileId folder,
                                                                   const auto& prefix) {
    is_listed[folder] = true;
    for (const auto& [name, file] : disk[folder]->entries) {
      if (is_listed[file]) continue;
      names.push_back({prefix + name, file});
      if (S_ISDIR(disk[file]->mode)) list(file, names.back().path + '/');
    }
  };
  list(kWholeDisk, "/");
  return names;
}

std::uint64_t hash_of_disk(const DiskState& disk) {
  std::uint64_t hash = 0;
  std::vector<std::size_t> places(
      disk.size());  // In the order of the visits; they show hard links.
  std::vector<FileId> queue = {kWholeDisk};
  for (std::size_t i = 0; i < queue.size(); ++i) {
    const FileId id = queue[i];
    hash = hash_of(hash, places[id], disk[id].hash(hash_of_file));
    if (std::exchange(places[id], i + 1) != 0) continue;
    for (const auto& [name, file] : disk[id]->entries) queue.push_back(file);
  }
  return hash;
}

}  // namespace seedbed::tracer::crash
