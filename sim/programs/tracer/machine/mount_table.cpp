// Translates between the paths that a machine's programs use and the real ones.
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <stdexcept>

#include "sim/programs/tracer/machine/disk_folder.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/programs/tracer/machine/machine.h"

namespace seedbed::tracer {

namespace {

/// Returns "/tmp/a" for "/tmp/a/b/c" in "/tmp".
std::string entry_of(const std::string& path, const std::string& folder) {
  return path.substr(0, path.find('/', folder.size() + 1));
}

bool is_present(const std::string& path) {
  struct stat status = {};
  return lstat(path.c_str(), &status) == 0;
}

bool is_temporary(const std::string& folder) { return folder.ends_with("/tmp"); }

}  // namespace

void Machine::mount_folders() {
  for (const char* same :
       {"/data", "/run", "/tmp", "/proc", "/sys", "/dev/fd", "/etc/hosts", "/etc/hostname",
        "/etc/machine-id", "/etc/resolv.conf", "/etc/nsswitch.conf", "/etc/passwd", "/etc/group",
        "/etc/mtab", "/etc/ld.so.preload"}) {
    mounts_.emplace_back(same, root_ + same);
  }
  mounts_.insert(mounts_.end(), {{"/var/run", root_ + "/run"},
                                 {"/var/tmp", further_data_ + "/var/tmp"},
                                 {"/dev/shm", root_ + "/shm"},
                                 {"/dev/console", root_ + "/log"},
                                 {"/var/lib/dbus/machine-id", root_ + "/etc/machine-id"},
                                 {"/.dockerenv", nowhere()}});
  mount_host_folders();
  if (options_.root.is_set()) return mount_image();
  for (const std::string& folder : options_.disk) {
    if (const std::string problem = disk_folder_problem(folder); !problem.empty()) {
      os::remove_tree(root_);
      throw std::invalid_argument("disk: " + problem + ", got " + folder);
    }
    const std::string path =
        std::filesystem::path("/." + folder + "/").lexically_normal().parent_path();
    if (path != "/data") disk_folders_.push_back(path);
  }
  std::sort(disk_folders_.begin(), disk_folders_.end());
  disk_folders_.erase(std::unique(disk_folders_.begin(), disk_folders_.end()), disk_folders_.end());
  for (const std::string& folder : disk_folders_) mount_on_disk(folder);
  create_disk_folders();
  create_mount_points();
}

/// Where one real folder has two names, `seen` returns the first.
void Machine::mount_host_folders() {
  namespace fs = std::filesystem;
  callers_path();
  mounts_.insert(mounts_.end(), seedbed_files().begin(), seedbed_files().end());
  const std::string &project = options_.project, &scenario = options_.scenario;
  if (!project.empty() && options_.nests_project) {
    mounts_.emplace_back(kNestedProject, project);
    aliases_.emplace_back(kNestedProject, project);
    fs::path real = project;
    for (fs::path up = fs::path(kNestedProject).parent_path(); up.filename() == "up";
         up = up.parent_path()) {
      real = real.parent_path();
      aliases_.emplace_back(up, real);
    }
  }
  if (!project.empty() && project != scenario) mounts_.emplace_back("/project", project);
  if (!scenario.empty()) mounts_.emplace_back("/scenario", scenario);
  if (!project.empty() && project == scenario) mounts_.emplace_back("/project", project);
  mounts_.emplace_back("/.seedbed", root_ + "/own");
  for (const char* merged : {"/own/first/bin", "/own/last/bin"}) {
    fs::create_directories(root_ + merged);
  }
  // /proc/1/exe leads here, because neither the host nor an image needs to have /sbin/init.
  std::ofstream(root_ + "/own/init").flush();
  fs::permissions(root_ + "/own/init", fs::perms{0755});
  for (std::string path : options_.writable) {
    if (path.starts_with('~')) path.replace(0, 1, kCallersHome);
    if (const std::string found = real(path); !is_below(found, root_)) path = found;
    std::error_code unreadable;
    std::string allowed = fs::weakly_canonical(path, unreadable);
    if (allowed.size() > 1 && allowed.ends_with('/')) allowed.pop_back();
    if (!unreadable) host_files_.allow(std::move(allowed));
  }
}

/// The overlay replaces all mounts that a container does not get from its runtime.
void Machine::mount_image() {
  RootOptions root = options_.root;
  std::vector<std::string> boundaries = {"/dev"};
  std::erase_if(mounts_, [&](const auto& mount) {
    const auto& [seen, real] = mount;
    const bool is_project = seen == "/project" || seen == "/scenario";
    if (is_project && !is_present(root.image + seen)) {
      root.mounts.insert(root.mounts.begin(), {Mount::Kind::kBind, seen, real});
    }
    if (seen == "/etc/passwd" || seen == "/etc/group") return root.is_foreign();
    return is_project || seen == "/data" || seen == "/run" || seen == "/tmp" ||
           seen.starts_with("/var/");
  });
  for (const auto& [seen, real] : mounts_) boundaries.push_back(seen);
  // The other entries of /dev are the node's own files.
  std::filesystem::create_directories(root_ + "/devices");
  for (const std::string name : {"/full", "/null", "/ptmx", "/pts", "/random", "/stderr", "/stdin",
                                 "/stdout", "/tty", "/urandom", "/zero"}) {
    mounts_.emplace_back("/dev" + name, "/dev" + name);
    std::filesystem::create_symlink("/dev" + name, root_ + "/devices" + name);
  }
  for (const char* name : {"/fd", "/shm"})
    std::filesystem::create_directory(root_ + "/devices" + name);
  mounts_.emplace_back("/dev", root_ + "/devices");
  for (const char* own : {"/data", "/run", "/tmp", "/var/tmp"}) {
    if (!root.is_foreign()) root.mounts.insert(root.mounts.begin(), {Mount::Kind::kBind, own});
  }
  overlay_ = std::make_unique<Overlay>(
      std::move(root), further_data_, root_, std::move(boundaries),
      [this](std::uint64_t real, const std::string& path) {
        renew(real, Inode::kLongAgo.tv_sec * os::kSecond);
        if (disk_.observer != nullptr && is_on_disk(path)) disk_.observer->after_copy(path);
      },
      shared_.get());
}

/// The folder's parents are on the disk too, as far as the machine would not have them otherwise.
void Machine::mount_on_disk(const std::string& folder) {
  if (is_on_disk(real(folder))) return;
  std::string top = entry_of(folder, "");
  while (top != folder && is_present(real(top) + "/")) top = entry_of(folder, top);
  const std::string covered = real(top);
  disk_mounts_.emplace_back(top, further_data_ + top);
  if (is_below(covered, root_)) disk_mounts_.emplace_back(covered, further_data_ + top);
}

void Machine::create_disk_folders() const {
  std::filesystem::create_directories(data_);
  std::filesystem::create_directories(further_data_ + "/var/tmp");
  for (const std::string& folder : disk_folders_) std::filesystem::create_directories(real(folder));
}

/// These empty folders make a mount in /run or /tmp appear in listings.
void Machine::create_mount_points() const {
  for (const auto& [covered, target] : disk_mounts_) {
    if (is_below(covered, root_)) std::filesystem::create_directories(covered);
  }
}

std::vector<std::string> Machine::disk_tops() const {
  std::vector<std::string> tops = {data_};
  const auto add = [&](const std::string& top) {
    if (std::ranges::any_of(tops, [&](const auto& other) { return is_below(top, other); })) return;
    std::erase_if(tops, [&](const std::string& other) { return is_below(other, top); });
    tops.push_back(top);
  };
  for (const auto& [covered, target] : disk_mounts_) {
    if (!is_below(covered, root_)) add(target);
  }
  const std::string temporary = further_data_ + "/var/tmp";
  if (std::error_code gone; !std::filesystem::is_empty(temporary, gone)) add(temporary);
  return tops;
}

std::vector<std::string> Machine::folders_added_to(const std::string& real) const {
  std::vector<std::string> names;
  if (real == "/") names = {"data", "proc", "run", "sys", "tmp"};
  if (real == "/" && !options_.scenario.empty()) names.emplace_back("scenario");
  if (real == "/" && !options_.project.empty()) names.emplace_back("project");
  for (const auto& [covered, target] : disk_mounts_) {
    const std::filesystem::path path = covered;
    if (!is_below(covered, root_) && path.parent_path() == real) names.push_back(path.filename());
  }
  return names;
}

bool Machine::is_generated(const std::string& real) const {
  if (!is_below(real, root_)) return false;
  const std::string top = entry_of(real, root_).substr(root_.size());
  return top == "/proc" || top == "/sys" || top == "/etc" || top == "/dev";
}

std::string Machine::real(const std::string& path) const {
  if (!path.starts_with('/')) return path;
  if (overlay_ == nullptr || owns(path)) return mounted(path);
  const Overlay::Place place = overlay_->find(path);
  return place.is_outside ? mounted(place.path) : place.path;
}

std::string Machine::mounted(const std::string& path) const {
  if (const std::size_t twice = path.find("//"); twice != path.npos) {
    return real(std::string(path).erase(twice, 1));
  }
  const bool is_real = owns(path);
  for (const auto& [covered, target] : disk_mounts_) {
    if (is_below(path, covered) && is_below(covered, root_) == is_real) {
      return target + path.substr(covered.size());
    }
  }
  // `mkdir -p` reaches the home step by step, through the real folder of /.seedbed.
  const bool is_in_home = is_real && is_below(path, root_ + "/own/home");
  if (is_real && !is_in_home) return path;
  if (const std::optional<std::string> found = callers_file(is_in_home ? seen(path) : path)) {
    const auto covers = [&](const auto& mount) { return is_below(*found, mount.first); };
    return std::ranges::any_of(disk_mounts_, covers) ? further_data_ + *found : *found;
  }
  if (is_real) return path;
  for (const auto& [seen, target] : aliases_) {
    if (!is_below(path, seen)) continue;
    return target == "/" && path != seen ? path.substr(seen.size())
                                         : target + path.substr(seen.size());
  }
  for (const auto& [seen, target] : mounts_) {
    if (!is_below(path, seen)) continue;
    if (is_temporary(seen) && path.size() > seen.size() + 1) {
      // Programs are often installed in the host's temporary folder.
      const std::string entry = entry_of(path, seen);
      if (!is_present(target + entry.substr(seen.size())) && is_present(entry + "/")) return path;
    }
    const std::string found = target + path.substr(seen.size());
    return is_below(found, root_) ? real(found) : found;
  }
  return path;
}

std::string Machine::seen(const std::string& path) const {
  if (host_files_.is_copy(path)) return seen(host_files_.original_of(path));
  if (auto found = overlay_ ? overlay_->seen(path) : std::nullopt) return std::move(*found);
  if (is_below(path, further_data_)) return path.substr(further_data_.size());
  for (const auto& [seen, real] : mounts_) {
    if (seen != real && is_below(path, real)) return seen + path.substr(real.size());
  }
  return path;
}

std::string Machine::link_target(const std::string& given, const std::string& link) const {
  if (keeps_link_text(link)) return given;
  // The kernel follows such a link without the tracer. These four targets need no translation,
  // because the host's /proc resolves them to the real files of the process that follows them.
  for (const char* own : {"/proc/self/fd", "/proc/self/exe", "/proc/self/cwd", "/dev/fd"}) {
    if (is_below(given, own)) return given;
  }
  if (given.starts_with('/') || !is_below(link, root_)) return real(given);
  // A relative link that leaves its mount would lead somewhere else from the real folder.
  const auto from = [&](const std::string& path) -> std::string {
    return (std::filesystem::path(path).parent_path() / given).lexically_normal();
  };
  const std::string meant = real(from(seen(link)));
  return meant == from(link) || host_files_.copy_of(meant) == from(link) ? given : meant;
}

void Machine::share(const std::string& path) {
  if (options_.root.is_foreign()) return;
  for (const std::string folder : {"/data", "/run", "/tmp", "/var/tmp", "/dev/shm"}) {
    if (!is_below(path, folder) || path.size() <= folder.size() + 1 || !is_present(path)) continue;
    std::string entry = entry_of(path, folder);
    // A script needs the modules next to it.
    if (is_temporary(folder) && !is_present(entry + "/")) entry = folder;
    if (overlay_) {
      if (!is_present(real(entry))) overlay_->mount({Mount::Kind::kBind, entry, entry});
      continue;
    }
    if (real(entry) != entry) mounts_.emplace(mounts_.begin(), entry, entry);
  }
}

}  // namespace seedbed::tracer
