#include "sim/programs/tracer/proc/tree.h"

#include <dirent.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <map>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/proc/contents.h"
#include "sim/programs/tracer/proc/identity.h"
#include "sim/programs/tracer/ptrace/process_files.h"

namespace seedbed::tracer::proc {

namespace {

namespace fs = std::filesystem;
using Kind = Entry::Kind;

Entry top_of(const Task& task) {
  return folder("", [&task]() -> Entries {
    return {proc_folder(task), folder("sys", [&task] { return sysfs_entries(task); }),
            folder("etc", [&task] { return etc_entries(task); }),
            link_to("dev/fd", "/proc/self/fd")};
  });
}

/// Like Linux, this accepts no sign and no leading zero.
std::optional<int> number_in(const std::string& name) {
  constexpr std::size_t kMostDigits = 10;
  if (name.empty() || name.size() > kMostDigits || (name[0] == '0' && name != "0")) return {};
  if (name.find_first_not_of("0123456789") != name.npos || std::stoll(name) > INT32_MAX) return {};
  return std::stoi(name);
}

std::optional<Entry> child_of(const Entry& parent, const std::string& name) {
  if (const auto number = number_in(name); number && parent.numbered) {
    return parent.numbered(*number);
  }
  Entries inner;
  for (Entry& child : parent.children ? parent.children() : Entries()) {
    if (child.name == name) return std::move(child);
    if (!is_below(child.name, name)) continue;
    child.name.erase(0, name.size() + 1);
    inner.push_back(std::move(child));
  }
  if (inner.empty()) return {};
  return folder(name, [inner = std::move(inner)] { return inner; });
}

/// Where a walk through the tree has ended. Paths are as programs see them.
struct Walk {
  std::optional<Entry> entry;
  std::string path, rest;
  bool lacks_number = false;  // It has ended at a process or descriptor that does not exist.
};

std::string target_of(const Walk& walk) {
  return (fs::path(walk.path).parent_path() / walk.entry->text()).lexically_normal();
}

/// Follows all links of the tree except a final one.
Walk walk_to(const Task& task, const std::string& path) {
  // This is by far the commonest link, and finding it would build the whole of /proc.
  if (constexpr std::string_view kSelf = "/proc/self/"; path.starts_with(kSelf)) {
    return walk_to(task, fmt::format("/proc/{}/{}", task.kernel.visible_id(task.process.number),
                                     path.substr(kSelf.size())));
  }
  Walk walk = {top_of(task), "", path};
  while (walk.entry && walk.entry->kind == Kind::kFolder && !walk.rest.empty()) {
    const std::string name = walk.rest.substr(1, walk.rest.find('/', 1) - 1);
    walk.rest.erase(0, name.size() + 1);
    if (name.empty() || name == ".") continue;
    walk.path += "/" + name;
    std::optional<Entry> child = child_of(*walk.entry, name);
    walk.lacks_number =
        !child && walk.entry->numbered && (number_in(name) || !walk.entry->children);
    walk.entry = std::move(child);
  }
  const bool follows = walk.entry && walk.entry->kind == Kind::kLink && !walk.rest.empty();
  return follows ? walk_to(task, target_of(walk) + walk.rest) : walk;
}

/// Replaces the ids in a path such as /proc/17/task/18/stack, so that it names a kind of file.
std::string without_ids(const fs::path& path) {
  fs::path general;
  for (const std::string part : path) general /= number_in(part) ? "PID" : part;
  return general;
}

/// Common tools look for these, and an ordinary host lacks them too.
bool is_rare(const std::string& general) {
  constexpr const char* kRare[] = {
      "/sys/fs/selinux",    "/sys/class/pktcdvd",  "/proc/sysinfo",           "/proc/vz",
      "/proc/xen",          "/proc/sys/net/ash",   "/proc/sys/net/econet",    "/proc/PID/ctty",
      "/proc/PID/net/ax25", "/proc/PID/net/ipx",   "/proc/PID/net/nr",        "/proc/PID/net/rose",
      "/proc/PID/net/sctp", "/proc/PID/net/sctp6", "/proc/PID/net/appletalk", "/proc/PID/net/x25"};
  return std::ranges::any_of(kRare, [&](const char* rare) { return is_below(general, rare); });
}

/// Calls `create`, which returns a negative number if it fails, with the path's folder in place.
/// Returns false if the path exists already.
template <class Create>
bool create_at(const std::string& path, Create create) {
  if (create() >= 0) return true;
  if (errno == EEXIST) return false;
  fs::create_directories(fs::path(path).parent_path());
  if (create() < 0) os::fail("cannot create " + path);
  return true;
}

/// Returns an empty descriptor if the file exists already.
os::Descriptor create_file(const std::string& path, mode_t mode) {
  int number = -1;
  create_at(path, [&] {
    return number = open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  });
  return os::Descriptor(number);
}

void create_setting(Machine& machine, const std::string& path, const Entry& entry) {
  const os::Descriptor created = create_file(path, 0644);
  if (!created) return;
  os::write_at(*created, 0, entry.text());
  struct stat status = {};
  fchmod(*created, 0644);  // The tracer's umask must not show.
  fstat(*created, &status);
  machine.renew(status.st_ino, Inode::kLongAgo.tv_sec * os::kSecond);
}

void create_link(Machine& machine, const std::string& path, const Entry& entry) {
  const std::string target = machine.real(entry.text());
  if (link_of(path) == target) return;
  unlink(path.c_str());
  create_at(path, [&] { return symlink(target.c_str(), path.c_str()); });
  if (struct stat status = {}; !is_virtual(machine, path) && lstat(path.c_str(), &status) == 0) {
    machine.renew(status.st_ino, Inode::kLongAgo.tv_sec * os::kSecond);
  }
}

void create_real(Machine& machine, const std::string& path, const Entry& entry) {
  switch (entry.kind) {
    case Kind::kFile: create_file(path, 0444); break;
    case Kind::kSetting: create_setting(machine, path, entry); break;
    case Kind::kLink: create_link(machine, path, entry); break;
    case Kind::kFolder: create_at(path, [&] { return mkdir(path.c_str(), 0755); }); break;
    case Kind::kKernelLink: break;
  }
}

std::vector<os::Listed> with_dots(const std::string& path) {
  return {{".", DT_DIR, virtual_inode(path), 1},
          {"..", DT_DIR, virtual_inode(fs::path(path).parent_path()), 2}};
}

unsigned char type_of(const Entry& entry) {
  if (entry.kind == Kind::kFolder || entry.name.find('/') != entry.name.npos) return DT_DIR;
  return entry.kind == Kind::kLink || entry.kind == Kind::kKernelLink ? DT_LNK : DT_REG;
}

std::vector<os::Listed> list_entry(const std::string& path, const Entry& parent) {
  constexpr std::int64_t kFirstNumbered = 4096;
  std::vector<os::Listed> all = with_dots(path);
  std::map<std::string, unsigned char> named;
  for (const Entry& child : parent.children ? parent.children() : Entries()) {
    named[child.name.substr(0, child.name.find('/'))] = type_of(child);
  }
  for (const auto& [name, type] : named) {
    all.push_back({name, type, virtual_inode(path + "/" + name), std::ssize(all) + 1});
  }
  for (const int number : parent.numbers ? parent.numbers() : std::vector<int>()) {
    const std::string name = std::to_string(number);
    if (const std::optional<Entry> child = parent.numbered(number)) {
      all.push_back(
          {name, type_of(*child), virtual_inode(path + "/" + name), kFirstNumbered + number});
    }
  }
  return all;
}

}  // namespace

Location locate(const Task& task, const std::string& real) {
  Machine& machine = task.machine();
  Walk walk = walk_to(task, real.substr(machine.root().size()));
  if (!walk.entry) {
    const std::string general = without_ids(walk.path + walk.rest);
    return {.real = machine.nowhere(), .gap = walk.lacks_number || is_rare(general) ? "" : general};
  }
  const std::string place = machine.root() + walk.path;
  if (walk.entry->kind == Kind::kKernelLink) {
    const std::string kernel_link = walk.entry->real;
    if (walk.rest.empty()) return {kernel_link, std::move(walk.entry), place};
    const std::string target = link_of(kernel_link);
    if (!target.starts_with('/')) return {kernel_link + walk.rest};
    return {.real = target, .beyond = walk.rest.substr(1)};
  }
  create_real(machine, place, *walk.entry);
  if (walk.entry->kind != Kind::kLink) return {place + walk.rest, std::move(walk.entry), place};
  // The call may or may not follow the link, so both must be there.
  const std::string target = target_of(walk);
  if (target.starts_with("/proc/self/")) locate(task, machine.root() + "/proc/self");
  Location followed = locate(task, machine.root() + target);
  return {place, std::move(followed.entry), followed.place};
}

void generate(const Location& location) {
  if (!location.entry || location.entry->kind != Kind::kFile) return;
  const std::string text = location.entry->text();
  // Some programs read such a file many times a second, and a new one costs far more than a look.
  const os::Descriptor old(open(location.place.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW));
  if (old && os::read_at(*old, 0, text.size() + 1) == text) return;
  unlink(location.place.c_str());
  os::write_at(*create_file(location.place, 0444), 0, text);
}

std::optional<std::string> regenerate(const Task& task, const std::string& real) {
  const Walk walk = walk_to(task, visible_target(task, real));
  if (!walk.entry || walk.entry->kind != Kind::kFile) return {};
  return walk.entry->text();
}

os::Listing list(const Task& task, const std::string& real) {
  const Walk walk = walk_to(task, visible_target(task, real));
  if (!walk.entry) throw Errno{ENOENT};
  if (walk.entry->kind != Kind::kFolder) throw Errno{ENOTDIR};
  return list_entry(walk.path, *walk.entry);
}

}  // namespace seedbed::tracer::proc
