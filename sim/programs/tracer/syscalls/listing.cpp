#include "sim/programs/tracer/syscalls/listing.h"

#include <dirent.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <map>

#include "sim/base/hash.h"
#include "sim/programs/tracer/proc/identity.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/node_path.h"

namespace seedbed::tracer {

namespace {

constexpr std::size_t kDirentHead = offsetof(dirent64, d_name);
using EntriesByName = std::map<std::string, os::Listed>;

/// Returns nothing if the file does not exist.
std::optional<os::Listed> entry_at(int folder, const std::string& path) {
  struct stat status = {};
  if (fstatat(folder, path.c_str(), &status, AT_SYMLINK_NOFOLLOW) != 0) return std::nullopt;
  return os::Listed{"", static_cast<unsigned char>(IFTODT(status.st_mode)), status.st_ino};
}

EntriesByName real_entries(int folder) {
  EntriesByName entries;
  lseek(folder, 0, SEEK_SET);
  std::vector<char> bytes(32 << 10);
  for (ssize_t size = 0; (size = getdents64(folder, bytes.data(), bytes.size())) != 0;) {
    if (size < 0) throw Errno{errno};
    dirent64 head = {};
    for (std::size_t at = 0; at < static_cast<std::size_t>(size); at += head.d_reclen) {
      std::memcpy(&head, &bytes[at], kDirentHead);
      const std::string name = &bytes[at + kDirentHead];
      const os::Listed entry = {"", head.d_type, head.d_ino};
      entries[name] = head.d_type == DT_UNKNOWN ? entry_at(folder, name).value_or(entry) : entry;
    }
  }
  return entries;
}

/// Adds the machine's mounts to a folder of the host, and applies the node's private changes.
void apply_node_view(Machine& machine, const std::string& real, EntriesByName& entries) {
  for (const std::string& name : machine.folders_added_to(real)) entries[name] = {"", DT_DIR};
  if (real == "/") entries.erase(".dockerenv");
  for (const std::string& name : machine.host_files().private_names_in(real)) {
    const std::string path = std::filesystem::path(real) / name;
    const auto copy = entry_at(AT_FDCWD, machine.host_files().copy_of(path).value_or(""));
    if (copy) entries[name] = *copy;
    else entries.erase(name);
  }
}

}  // namespace

os::Listing list_folder(const Task& task, int folder, const std::string& real) {
  constexpr std::uint64_t kPositions = 0x7f000000;  // Every file system can store these.
  Machine& machine = task.machine();
  const bool is_own = is_in_node(task, real);
  EntriesByName entries = real_entries(folder);
  if (!is_own) apply_node_view(machine, real, entries);
  std::map<std::string, std::string> lower;
  if (machine.overlay()) lower = machine.overlay()->lower_entries(real);
  for (const auto& [name, path] : lower)
    entries[name] = entry_at(AT_FDCWD, path).value_or(os::Listed{});
  const std::string parent = std::filesystem::path(real).parent_path();
  const std::string prefix = std::filesystem::path(real) / "";
  os::Listing listing;
  for (const auto& [name, entry] : entries) {
    std::string path = name == "." ? real : name == ".." ? parent : prefix + name;
    if (lower.contains(name)) path = lower[name];
    const std::uint64_t order =
        is_own ? hash_of(machine.options().seed, hash_text(name)) % kPositions : listing.size();
    const std::uint64_t position = name == "." ? 1 : name == ".." ? 2 : 3 + order;
    listing.push_back({name, entry.type, proc::visible_inode(task, path, entry.inode),
                       static_cast<std::int64_t>(position)});
  }
  std::ranges::stable_sort(listing, {}, &os::Listed::position);
  for (std::size_t i = 1; i < listing.size(); ++i) {
    listing[i].position = std::max(listing[i].position, listing[i - 1].position + 1);
  }
  return listing;
}

/// The real folder only stores the descriptor's position.
SyscallResult sys_getdents64(Task& task, int descriptor, UserPtr<dirent64> out, int room) {
  os::Listing& listing = task.file(descriptor)->listing;
  const int folder = task.duplicate_of(descriptor);
  if ((task.flags_of(descriptor) & O_PATH) != 0) return Errno{EBADF};
  if (struct stat status = {}; fstat(folder, &status) != 0 || !S_ISDIR(status.st_mode)) {
    return Errno{ENOTDIR};
  }
  std::int64_t position = lseek(folder, 0, SEEK_CUR);
  const std::string real = link_of(task.id(), descriptor);
  if (task.machine().is_generated(real)) listing = proc::list(task, real);
  else if (position == 0 || listing.empty()) listing = list_folder(task, folder, real);
  std::string bytes;
  auto entry = std::ranges::upper_bound(listing, position, {}, &os::Listed::position);
  for (; entry != listing.end(); ++entry) {
    const std::size_t size = (kDirentHead + entry->name.size() + 8) / 8 * 8;
    if (bytes.size() + size > static_cast<unsigned>(room)) break;
    position = entry->position;
    const dirent64 head = {
        entry->inode, position, static_cast<std::uint16_t>(size), entry->type, {}};
    bytes.append(reinterpret_cast<const char*>(&head), kDirentHead).append(entry->name);
    bytes.append(size - kDirentHead - entry->name.size(), '\0');
  }
  lseek(folder, position, SEEK_SET);
  if (bytes.empty() && entry != listing.end()) return Errno{EINVAL};
  task.copy_to(out.address, bytes.data(), bytes.size());
  return bytes.size();
}

}  // namespace seedbed::tracer
