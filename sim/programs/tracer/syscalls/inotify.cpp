#include "sim/programs/tracer/syscalls/inotify.h"

#include <fmt/format.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>

#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/node_path.h"

namespace seedbed::tracer {

namespace inotify {

namespace {

struct Watches {
  /// For each instance, the original watch of each proxy whose events have not been read.
  std::map<std::weak_ptr<File>, std::map<int, int>, std::owner_less<>> instances;
  std::set<std::uint64_t> inodes;   // Those on the disk that were ever watched.
  std::set<std::uint64_t> removed;  // Those that have no name, but are still open.
};

bool is_open(const Task& task, std::uint64_t inode) {
  for (const auto& [number, process] : task.kernel.processes()) {
    std::error_code gone;
    for (const auto& file :
         std::filesystem::directory_iterator(fmt::format("/proc/{}/fd", process.id), gone)) {
      struct stat status = {};
      if (stat(file.path().c_str(), &status) != 0 || status.st_ino != inode) continue;
      if (is_on_disk(task, link_of(file.path()))) return true;
    }
  }
  return false;
}

/// Ends the instance's watch of this inode, if the kernel still lists one.
void end_watch(const Task& task, int instance, std::uint64_t inode, std::map<int, int>& proxies) {
  std::ifstream info(fmt::format("/proc/self/fdinfo/{}", instance));
  for (std::string line; std::getline(info, line);) {
    unsigned watch = 0, mask = 0;
    unsigned long watched = 0;
    std::sscanf(line.c_str(), "inotify wd:%x ino:%lx sdev:%*x mask:%x", &watch, &watched, &mask);
    if (watched != inode) continue;
    if ((mask & IN_DELETE_SELF) != 0) {
      const std::string proxy = task.machine().root() + "/watched";
      mknod(proxy.c_str(), S_IFREG | S_IRUSR, 0);
      proxies[inotify_add_watch(instance, proxy.c_str(), IN_DELETE_SELF)] = static_cast<int>(watch);
      unlink(proxy.c_str());
    }
    inotify_rm_watch(instance, static_cast<int>(watch));
    return;
  }
}

}  // namespace

std::uint64_t watched_by_last_name(const Task& task, const std::string& real) {
  const std::set<std::uint64_t>& inodes = task.kernel.state<Watches>().inodes;
  struct stat status = {};
  if (inodes.empty() || !is_on_disk(task, real) || lstat(real.c_str(), &status) != 0) return 0;
  const std::size_t names =
      status.st_nlink - task.machine().disk_of(real).kept_links(status.st_ino);
  const bool is_last = S_ISDIR(status.st_mode) || names == 1;
  return is_last && inodes.contains(status.st_ino) ? status.st_ino : 0;
}

void on_removal(const Task& task, std::uint64_t inode) {
  if (inode == 0) return;
  task.kernel.state<Watches>().removed.insert(inode);
  on_close(task);
}

bool awaits_close(const Task& task) { return !task.kernel.state<Watches>().removed.empty(); }

void on_close(const Task& task) {
  auto& watches = task.kernel.state<Watches>();
  std::erase_if(watches.instances, [](const auto& entry) { return entry.first.expired(); });
  std::erase_if(watches.removed, [&](std::uint64_t inode) {
    if (is_open(task, inode)) return false;
    for (auto& [file, proxies] : watches.instances) {
      end_watch(task, *file.lock()->duplicate, inode, proxies);
    }
    return true;
  });
}

SyscallResult read(Task& task, const std::shared_ptr<File>& file, const Buffers& buffers) {
  auto& instances = task.kernel.state<Watches>().instances;
  const auto instance = instances.find(file);
  if (instance == instances.end() || instance->second.empty()) return Native{};
  std::map<int, int>& proxies = instance->second;
  // The original watch's IN_IGNORED follows that of its proxy, so a second read cannot block.
  std::string kept;
  while (kept.empty()) {
    const std::int64_t size = task.execute();
    if (size <= 0) return size;
    std::string bytes = buffers.gather(0, static_cast<std::size_t>(size));
    for (std::size_t at = 0, length = 0; at < bytes.size(); at += length) {
      inotify_event event = {};
      std::memcpy(&event, &bytes[at], sizeof event);
      length = sizeof event + event.len;
      if ((event.mask & IN_IGNORED) != 0 && proxies.erase(event.wd) != 0) continue;
      if (proxies.contains(event.wd)) event.wd = proxies[event.wd];
      std::memcpy(&bytes[at], &event, sizeof event);
      kept.append(bytes, at, length);
    }
  }
  return buffers.scatter(0, kept);
}

}  // namespace inotify

SyscallResult sys_inotify_add_watch(Task& task, int descriptor, UserString name, Flags mask) {
  const NodePath path(task, AT_FDCWD, name);
  const std::int64_t watch = task.execute(SYS_inotify_add_watch, descriptor, path.argument(), mask);
  if (watch < 0) return watch;
  const std::string real = (mask & IN_DONT_FOLLOW) != 0 ? path.entry() : path.target();
  if (struct stat status = {}; is_on_disk(task, real) && lstat(real.c_str(), &status) == 0) {
    auto& watches = task.kernel.state<inotify::Watches>();
    task.duplicate_of(descriptor);
    watches.instances.try_emplace(task.file(descriptor));
    watches.inodes.insert(status.st_ino);
  }
  return watch;
}

}  // namespace seedbed::tracer
