#include "sim/programs/tracer/crash_states/mirror.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/programs/tracer/machine/host_files.h"

namespace seedbed::tracer::crash {

namespace {

void add_tree(DiskFiles& files, Mirror& mirror, FileId folder, const std::filesystem::path& real,
              std::map<std::uint64_t, FileId>& known) {
  const struct stat status = status_of_real(real);
  if (status.st_mode == 0) return;
  FileId& id = known[status.st_ino];
  if (id == kWholeDisk) id = mirror.add(files, real);
  mirror.disk[folder].edit().entries[real.filename()] = id;
  if (!S_ISDIR(status.st_mode)) return;
  std::error_code unreadable;
  const std::set<std::filesystem::path> inside(
      std::filesystem::directory_iterator(real, unreadable), {});
  for (const std::filesystem::path& path : inside) add_tree(files, mirror, id, path, known);
}

bool hinders_owner(const DiskFile& file) {
  const std::uint32_t needed = S_ISDIR(file.mode) ? S_IRWXU : S_IRUSR | S_IWUSR;
  return (file.mode & needed) != needed;
}

void create_empty(const DiskFiles& files, const std::string& real, const DiskFile& file) {
  const int result = S_ISDIR(file.mode) ? mkdir(real.c_str(), S_IRWXU)
                     : S_ISLNK(file.mode)
                         ? symlink(files.link_target(file.inode.link, real).c_str(), real.c_str())
                         : mknod(real.c_str(), (file.mode & S_IFMT) | S_IRUSR | S_IWUSR, 0);
  if (result != 0) os::fail("cannot create " + real);
}

void change_contents(const std::string& real, const DiskFile& old, const DiskFile& wanted) {
  const os::Descriptor file = os::open_own(real, O_WRONLY);
  const auto cut = [&](std::uint64_t size) {
    if (ftruncate(*file, static_cast<off_t>(size)) != 0) os::fail("cannot resize " + real);
  };
  // Not every file system of a host can punch a hole, so the file is rewritten from there on.
  const auto gone = std::ranges::find_if(
      old.pages, [&](const auto& page) { return !wanted.pages.contains(page.first); });
  const std::uint64_t intact = gone == old.pages.end() ? old.size : gone->first;
  cut(intact);
  for (const auto& [offset, page] : wanted.pages) {
    const auto before = offset < intact ? old.pages.find(offset) : old.pages.end();
    if (before == old.pages.end() || (!before->second.is(page) && *before->second != *page))
      os::write_at(*file, offset, *page + std::string(kPage - page->size(), '\0'));
  }
  cut(wanted.size);
}

/// The order of `names_in`, in which a slash precedes every other character.
bool precedes(const std::string& a, const std::string& b) {
  const auto rank = [](unsigned char c) { return c == '/' ? 0 : c; };
  return a != b && std::ranges::lexicographical_compare(a, b, {}, rank, rank);
}

/// Returns which of the wanted names exist afterwards, and lead to the right file.
std::vector<bool> remove_unwanted(const DiskFiles& files, const DiskState& old,
                                  const DiskState& wanted, const std::vector<DiskName>& names) {
  std::vector<bool> is_there(names.size());
  std::string removed = "nothing";
  std::size_t i = 0;
  for (const auto& [path, id] : names_in(old)) {
    if (is_below(path, removed)) continue;
    while (i < names.size() && precedes(names[i].path, path)) ++i;
    // Two recordings may have given one id to different files.
    if (i < names.size() && names[i].path == path && names[i].file == id &&
        ((old[id]->mode ^ wanted[id]->mode) & S_IFMT) == 0 &&
        old[id]->inode.link == wanted[id]->inode.link) {
      is_there[i++] = true;
      if (hinders_owner(*old[id])) chmod((files.root() + path).c_str(), S_IRWXU);
    } else {
      os::remove_tree(files.root() + (removed = path));
    }
  }
  return is_there;
}

}  // namespace

struct stat status_of_real(const std::string& real) {
  struct stat status = {};
  fstatat(AT_FDCWD, real.c_str(), &status, real.starts_with("/proc/") ? 0 : AT_SYMLINK_NOFOLLOW);
  return status;
}

Mirror::Mirror(DiskFiles& files) : disk(1), inodes(1) {
  std::map<std::uint64_t, FileId> known;
  for (const std::string& top : files.tops()) add_tree(files, *this, kWholeDisk, top, known);
  names = names_in(disk);
}

FileId Mirror::add(DiskFiles& files, const std::string& real) {
  const struct stat status = status_of_real(real);
  inodes.push_back(status.st_ino);
  DiskFile& file = disk.emplace_back().edit();
  file.inode = files.inode(status.st_ino);
  file.mode = status.st_mode & ~std::exchange(file.inode.granted, 0);
  if (S_ISLNK(file.mode) && file.inode.link.empty()) {
    const std::string target = std::filesystem::read_symlink(real);
    file.inode.link = files.keeps_link_text(real) ? target : files.seen(target);
  }
  if (S_ISREG(file.mode) && status.st_size > 0) {
    file.size = static_cast<std::uint64_t>(status.st_size);
    const os::Descriptor source = os::open_own(real, O_RDONLY);
    for (const os::Extent& data : os::extents_of(*source)) {
      for (std::uint64_t at = data.from / kPage * kPage; at < data.to; at += kPage)
        file.write(at, os::read_at(*source, at, kPage));
    }
  }
  return disk.size() - 1;
}

void Mirror::update(DiskFiles& files, const DiskState& wanted) {
  const auto real = [&](const DiskName& name) { return files.root() + name.path; };
  names = names_in(wanted);
  const std::vector<bool> is_there = remove_unwanted(files, disk, wanted, names);
  std::vector<const DiskName*> sources(wanted.size());  // A name that each file really has.
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (is_there[i]) sources[names[i].file] = &names[i];
  }
  disk.resize(wanted.size());
  inodes.resize(wanted.size());
  std::vector<const DiskName*> needs_mode;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const DiskName& name = names[i];
    const FileId id = name.file;
    if (sources[id] == nullptr) {
      create_empty(files, real(name), *wanted[id]);
      sources[id] = &name, disk[id] = {}, inodes[id] = status_of_real(real(name)).st_ino;
      files.disk().renew(inodes[id]);
    } else if (!is_there[i] && link(real(*sources[id]).c_str(), real(name).c_str()) != 0) {
      os::fail("cannot link " + real(name));
    }
    if (disk[id]->mode != wanted[id]->mode || hinders_owner(*wanted[id]))
      needs_mode.push_back(&name);
    if (S_ISREG(wanted[id]->mode) && !disk[id].is(wanted[id]))
      change_contents(real(name), *std::exchange(disk[id], wanted[id]), *wanted[id]);
    files.restore(inodes[id], wanted[id]->inode);
  }
  disk = wanted;
  for (; !needs_mode.empty(); needs_mode.pop_back()) {
    const std::uint32_t mode = disk[needs_mode.back()->file]->mode;
    if (!S_ISLNK(mode)) chmod(real(*needs_mode.back()).c_str(), mode & ALLPERMS);
  }
}

}  // namespace seedbed::tracer::crash
