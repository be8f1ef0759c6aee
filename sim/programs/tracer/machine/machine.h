// What a node's programs share and what outlives them: a name, sockets and files. Programs see the
// same paths in every run, wherever the machine's folder really is.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/programs/tracer/machine/crash_loss.h"
#include "sim/programs/tracer/machine/disk_files.h"
#include "sim/programs/tracer/machine/disk_image.h"
#include "sim/programs/tracer/machine/host_files.h"
#include "sim/programs/tracer/machine/inode.h"
#include "sim/programs/tracer/machine/options.h"
#include "sim/programs/tracer/machine/overlay.h"
#include "sim/programs/tracer/machine/undo_log.h"
#include "sim/programs/tracer/net/network.h"

namespace seedbed::tracer {

namespace shortcuts {
class Answers;
}

class Machine final : public DiskFiles {
 public:
  /// The address of an AF_UNIX socket as its program has given it.
  struct SocketName {
    std::string given;
    std::uint64_t inode = 0;
  };

  /// Creates the folder `root`, which the destructor removes.
  Machine(MachineOptions options, std::string root);
  Machine(const Machine&) = delete;
  Machine& operator=(const Machine&) = delete;
  ~Machine() override;

  const MachineOptions& options() const { return options_; }
  bool has_network() const { return options_.ip != kLocalhost; }
  Network& network() { return *network_; }

  // --- Paths.

  const std::string& root() const override { return root_; }
  /// The real path of /data.
  const std::string& data() const { return data_; }
  /// The real folder that holds those of MachineOptions::disk, such as var/lib/mysql, and
  /// var/tmp.
  const std::string& further_data() const { return further_data_; }
  std::vector<std::string> tops() const override { return {data_, further_data_}; }
  /// Whether the real path lies in one of these two, or in a shared volume.
  bool is_on_disk(const std::string& real) const {
    return is_below(real, data_) || is_below(real, further_data_) || is_shared(real);
  }
  /// Whether the real path lies in the machine's folder, or in a volume that it shares.
  bool owns(const std::string& real) const { return is_below(real, root_) || is_shared(real); }
  bool is_shared(const std::string& real) const {
    return shared_ != nullptr && is_below(real, shared_->folder());
  }
  /// It is null unless the machine has a shared volume.
  SharedVolumes* shared() const { return shared_.get(); }
  const std::vector<SharedVolume*>& volumes() const { return volumes_; }
  bool keeps_link_text(const std::string& real) const override {
    return overlay_ != nullptr && overlay_->is_in_upper_layer(real);
  }
  /// Translate a path that a program uses to the real one, and back.
  std::string real(const std::string& path) const;
  std::string seen(const std::string& path) const override;
  std::string link_target(const std::string& given, const std::string& link) const override;
  /// A real path that does not exist and cannot be created.
  std::string nowhere() const { return root_ + "/nowhere/file"; }
  /// Whether ../proc creates the file at this real path when a program uses it.
  bool is_generated(const std::string& real) const;
  /// Returns the machine's own folders in a folder of the host, which may not list them.
  std::vector<std::string> folders_added_to(const std::string& real) const;
  /// MachineOptions::disk, normalized and sorted.
  const std::vector<std::string>& disk_folders() const { return disk_folders_; }
  /// Keeps this file of the host visible, even if it lies below /data, /run or /tmp.
  void share(const std::string& path);
  /// It is null unless the machine runs an image.
  Overlay* overlay() const { return overlay_.get(); }
  HostFiles& host_files() { return host_files_; }
  Inode& inode(std::uint64_t real) override;
  /// The same for a pipe or socket. The kernel numbers those independently of files.
  Inode& stream(std::uint64_t real) { return inode(real | std::uint64_t{1} << 63); }
  /// Gives a new file its own number, because file systems reuse those of removed files.
  void renew(std::uint64_t real, os::Nanoseconds now, bool is_in_shared_volume = false);
  void restore(std::uint64_t real, const Inode& status) override;
  std::map<std::string, SocketName> socket_names;  // By the path that is really bound.
  std::set<std::string> python_sources;            // Those whose assertions have been declared.
  std::uint64_t uuids = 0;                         // The random UUIDs that programs have read.
  int used_ids = 0;              // The process ids that earlier programs have had since the boot.
  bool may_have_output = false;  // Whether a log may have grown since this was last reset.
  std::shared_ptr<shortcuts::Answers> answers;

  // --- The disk.

  UndoLog& disk() override { return disk_; }
  /// Its own disk, followed by those of its shared volumes.
  const std::vector<UndoLog*>& disks() const { return disks_; }
  /// Return the disk that holds a real path. Outside the shared volumes, it is the machine's own.
  std::size_t disk_index(const std::string& real) const;
  UndoLog& disk_of(const std::string& real) const { return *disks_[disk_index(real)]; }
  /// Returns how many bytes of a write fit: all, unless the disk is full. The write is cut to that
  /// length, or fails with ENOSPC if none fits. The arguments are those of UndoLog::before_write.
  std::uint64_t room_for(UndoLog& disk, const std::string& path, std::uint64_t inode,
                         std::uint64_t offset, std::uint64_t size);
  /// Performs fallocate(2) on a regular file of the disk, and returns 0 or an errno. It supports
  /// FALLOC_FL_KEEP_SIZE, FALLOC_FL_PUNCH_HOLE and FALLOC_FL_ZERO_RANGE.
  int allocate(UndoLog& disk, const std::string& path, std::uint64_t inode, int mode,
               std::int64_t offset, std::int64_t length);
  /// Whether mkdir must fail with ENOSPC for this real path. Other errors take precedence.
  bool lacks_room_for_directory(const std::string& path) const;
  /// Returns the files of the disk as programs see them now, including what is not synced.
  DiskImage save_disk() const;
  /// Replaces the files of the disk with those of an image, which are durable and have the times
  /// Inode::kLongAgo. The image's folders must be on this disk, too. No program may be running.
  void load_disk(const DiskImage& image);
  /// Discards temporary files and sockets, as each start of a container does.
  void boot();
  /// The number of sectors that hold data on the disk, and a way to damage one of them.
  std::uint64_t sectors() const;
  void damage(std::uint64_t sector, const std::function<void(std::string&)>& change);

  /// Whether the disk has no free block.
  bool full = false;
  /// Returns `full`. Call it only if the answer decides the result of a program's call.
  bool lacks_space() const { return has_met_disk_fault |= full, full; }
  mutable bool has_met_disk_fault = false;  // See Incidents.
  std::vector<CrashLoss> crash_losses;

 private:
  void mount_folders();
  void mount_host_folders();
  void mount_image();
  /// Like `real`, for a path outside the overlay.
  std::string mounted(const std::string& path) const;
  void mount_on_disk(const std::string& folder);
  void create_disk_folders() const;
  void create_mount_points() const;
  /// Returns the real paths of /data and of the other mounts of the disk.
  std::vector<std::string> disk_tops() const;
  std::vector<std::pair<std::string, os::Extent>> data_extents() const;

  MachineOptions options_;
  std::string root_, data_, further_data_;
  std::vector<std::pair<std::string, std::string>> mounts_;  // Seen and real; the first match wins.
  /// These precede the others. Each covers a path that programs use, or a real one in /run or /tmp.
  std::vector<std::pair<std::string, std::string>> disk_mounts_;
  /// Seen and real, for the parents of a nested project. Their files keep their real names too.
  std::vector<std::pair<std::string, std::string>> aliases_;
  std::vector<std::string> disk_folders_;
  HostFiles host_files_;
  std::shared_ptr<SharedVolumes> shared_;
  std::vector<SharedVolume*> volumes_;
  std::unique_ptr<Overlay> overlay_;
  std::unique_ptr<Network> network_;
  UndoLog disk_;
  std::vector<UndoLog*> disks_ = {&disk_};
  std::map<std::uint64_t, Inode> inodes_;
  std::uint64_t last_inode_ = 1;
};

}  // namespace seedbed::tracer
