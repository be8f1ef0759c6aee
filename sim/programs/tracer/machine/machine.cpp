#include "sim/programs/tracer/machine/machine.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>

#include "sim/programs/tracer/machine/sdk_files.h"

namespace seedbed::tracer {

namespace {

namespace fs = std::filesystem;

/// The tracer holds the far end of every connection, and some files with unsynced data.
void allow_many_descriptors() {
  rlimit files = {};
  getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
}

}  // namespace

Machine::Machine(MachineOptions options, std::string root)
    : options_(std::move(options)),
      root_(std::move(root)),
      data_(root_ + "/data"),
      further_data_(root_ + "/disk"),
      host_files_(
          root_, [this](std::uint64_t real) { renew(real, Inode::kLongAgo.tv_sec * os::kSecond); }),
      disk_(root_ + "/trash", options_.sector, options_.writeback) {
  allow_many_descriptors();
  fs::create_directories(root_ + "/trash");
  if (options_.root.has_shared_volume()) {
    shared_ = SharedVolumes::at(options_.root.shared);
    host_files_.add_own_folder(shared_->folder());
  }
  for (const Mount& mount : options_.root.mounts) {
    if (mount.kind != Mount::Kind::kShared) continue;
    SharedVolume* const volume = &shared_->add(mount.source, options_);
    if (std::ranges::count(volumes_, volume) > 0) continue;
    volumes_.push_back(volume);
    disks_.push_back(&volume->disk());
  }
  boot();
  mount_folders();
  if (has_network()) create_sdk_files(root_);
  if (!options_.tls.servers.empty())
    std::ofstream(real(kAuthorityFile)) << "# The authority of this run\n";
}

Machine::~Machine() {
  for (SharedVolume* volume : volumes_) volume->users.erase(root_);
  os::remove_tree(root_);
}

void Machine::boot() {
  network_.reset();
  socket_names.clear();
  used_ids = 0;
  for (const char* folder : {"/run", "/tmp", "/shm", "/sockets"}) {
    os::remove_tree(root_ + folder);
    fs::create_directories(root_ + folder);
  }
  std::string hosts = options_.hosts;
  for (const std::string& line : options_.shuffled_hosts) hosts += line;
  network_ = std::make_unique<Network>(
      root_ + "/sockets",
      NetworkOptions{options_.ip, options_.life++, options_.seed, options_.split, hosts,
                     options_.tls, options_.segments, addresses_in(options_.hosts)});
  create_mount_points();
  if (overlay_) overlay_->boot();
}

Inode& Machine::inode(std::uint64_t real) {
  if (shared_ != nullptr && shared_->inodes.contains(real)) return shared_->inodes[real];
  const auto [at, is_new] = inodes_.try_emplace(real);
  if (is_new) at->second.number = ++last_inode_;
  return at->second;
}

void Machine::renew(std::uint64_t real, os::Nanoseconds now, bool is_in_shared_volume) {
  if (is_in_shared_volume) return shared_->renew(real, os::to_timespec(now));
  if (shared_ != nullptr) shared_->inodes.erase(real);
  inodes_[real] = {++last_inode_, os::to_timespec(now), os::to_timespec(now), os::to_timespec(now)};
  disk_.renew(real);
}

void Machine::restore(std::uint64_t real, const Inode& status) {
  if (shared_ != nullptr) shared_->inodes.erase(real);
  inodes_.insert_or_assign(inodes_.end(), real, status);
  last_inode_ = std::max(last_inode_, status.number);
}

// --- the disk

std::size_t Machine::disk_index(const std::string& real) const {
  for (std::size_t i = 0; i < volumes_.size(); ++i) {
    if (is_below(real, volumes_[i]->root())) return i + 1;
  }
  return 0;
}

std::uint64_t Machine::room_for(UndoLog& disk, const std::string& path, std::uint64_t inode,
                                std::uint64_t offset, std::uint64_t size) {
  if (!full && (disk.observer == nullptr || !disk.observer->rations_space)) return size;
  const std::uint64_t room =
      disk.allocated_prefix(path, inode, offset, size, options_.append_block);
  if (room == size || lacks_space()) return room;
  return disk.observer->refuses_space(path, inode, room > 0) ? room : size;
}

int Machine::allocate(UndoLog& disk, const std::string& path, std::uint64_t inode, int mode,
                      std::int64_t offset, std::int64_t length) {
  constexpr std::int64_t kLargestFile = (std::int64_t{1} << 44) - 4096;  // As on ext4.
  if (offset < 0 || length <= 0) return EINVAL;
  const bool keeps_size = (mode & FALLOC_FL_KEEP_SIZE) != 0;
  const int kind = mode & ~FALLOC_FL_KEEP_SIZE;
  const bool punches = kind == FALLOC_FL_PUNCH_HOLE && keeps_size;
  if (kind != 0 && kind != FALLOC_FL_ZERO_RANGE && !punches) return EOPNOTSUPP;
  if (length > kLargestFile - offset) return EFBIG;
  const auto from = static_cast<std::uint64_t>(offset);
  const auto size = static_cast<std::uint64_t>(length);
  if (!punches && room_for(disk, path, inode, from, size) < size) return ENOSPC;
  if (kind != 0) disk.punch(path, inode, {from, from + size});
  if (!punches) disk.reserve(path, inode, {from, from + size}, keeps_size);
  return 0;
}

bool Machine::lacks_room_for_directory(const std::string& path) const {
  struct stat status = {};
  return full && is_on_disk(path) && lstat(path.c_str(), &status) != 0 &&
         lstat(path.substr(0, path.rfind('/') + 1).c_str(), &status) == 0 && lacks_space();
}

/// Returns the ranges of sectors that hold data, sorted by path.
std::vector<std::pair<std::string, os::Extent>> Machine::data_extents() const {
  std::vector<std::string> paths;
  for (const std::string& top : {data_, further_data_}) {
    std::error_code missing;
    for (const auto& entry : fs::recursive_directory_iterator(
             top, fs::directory_options::skip_permission_denied, missing)) {
      if (fs::is_regular_file(entry.symlink_status())) paths.push_back(entry.path());
    }
  }
  std::sort(paths.begin(), paths.end());
  std::vector<std::pair<std::string, os::Extent>> all;
  const std::uint64_t sector = options_.sector;
  for (const std::string& path : paths) {
    for (const os::Extent& bytes : os::extents_of(*os::open_own(path, O_RDONLY))) {
      all.emplace_back(path, os::Extent{bytes.from / sector, (bytes.to + sector - 1) / sector});
    }
  }
  return all;
}

std::uint64_t Machine::sectors() const {
  std::uint64_t count = 0;
  for (const auto& [path, extent] : data_extents()) count += extent.to - extent.from;
  return count;
}

void Machine::damage(std::uint64_t sector, const std::function<void(std::string&)>& change) {
  for (const auto& [path, extent] : data_extents()) {
    if (sector >= extent.to - extent.from) {
      sector -= extent.to - extent.from;
      continue;
    }
    const os::Descriptor file = os::open_own(path, O_RDWR);
    const std::uint64_t offset = (extent.from + sector) * options_.sector;
    const std::string old = os::read_at(*file, offset, options_.sector);
    std::string bytes = old;
    change(bytes);
    os::write_at(*file, offset, bytes);
    struct stat status = {};
    if (disk_.observer == nullptr || fstat(*file, &status) != 0) return;
    // The other bytes of the sector may still be unsynced.
    std::size_t from = 0, to = bytes.size();
    while (from < to && bytes[from] == old[from]) ++from;
    while (from < to && bytes[to - 1] == old[to - 1]) --to;
    return disk_.observer->after_damage(status.st_ino, offset + from,
                                        bytes.substr(from, to - from));
  }
}

}  // namespace seedbed::tracer
