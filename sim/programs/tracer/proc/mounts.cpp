// The file systems and block devices that a node appears to have.
#include <fmt/format.h>
#include <linux/magic.h>

#include <string_view>

#include "sim/programs/tracer/proc/contents.h"
#include "sim/programs/tracer/proc/identity.h"

namespace seedbed::tracer::proc {

namespace {

constexpr FileSystem kRoot = {21, "/", "/dev/nvme0n1", "ext4", 259, 0, EXT4_SUPER_MAGIC};
/// It must differ from /dev/shm, where MariaDB, for one, takes stores as durable without a sync.
constexpr FileSystem kData = {29, "/data", "/dev/nvme1n1", "ext4", 259, 4242, EXT4_SUPER_MAGIC};
constexpr FileSystem kStreams = {14, "", "", "", 0, 4240, PIPEFS_MAGIC};
/// A mount follows the one that it lies in.
constexpr FileSystem kOthers[] = {
    {22, "/proc", "proc", "proc", 0, 4241, PROC_SUPER_MAGIC},
    {23, "/sys", "sysfs", "sysfs", 0, 4242, SYSFS_MAGIC},
    {24, "/sys/fs/cgroup", "cgroup2", "cgroup2", 0, 4243, CGROUP2_SUPER_MAGIC},
    {25, "/dev", "udev", "devtmpfs", 0, 4244, TMPFS_MAGIC},
    {26, "/dev/shm", "tmpfs", "tmpfs", 0, 4245, TMPFS_MAGIC},
    {27, "/run", "tmpfs", "tmpfs", 0, 4246, TMPFS_MAGIC},
    {28, "/tmp", "tmpfs", "tmpfs", 0, 4247, TMPFS_MAGIC}};
/// The size that statfs reports, in sectors of 512 bytes.
constexpr std::uint64_t kSectors = std::uint64_t{1} << 27;

struct Mount {
  FileSystem system;
  std::string path, root = "/";
};

/// The further folders of the disk appear as bind mounts.
std::vector<Mount> mounts_of(const Machine& machine) {
  std::vector<Mount> mounts = {{kRoot, kRoot.path}};
  for (const FileSystem& system : kOthers) mounts.push_back({system, system.path});
  mounts.push_back({kData, kData.path});
  for (const std::string& path : machine.disk_folders()) {
    FileSystem system = kData;
    system.mount_id = mounts.back().system.mount_id + 1;
    mounts.push_back({system, path, path});
  }
  return mounts;
}

std::string escaped(const std::string& path) {
  std::string text;
  for (const char c : path) {
    const bool is_special = c == ' ' || c == '\t' || c == '\n' || c == '\\';
    text += is_special ? fmt::format("\\{:03o}", static_cast<int>(c)) : std::string(1, c);
  }
  return text;
}

const char* options_of(const FileSystem& system) {
  return system.major != 0 ? "rw,relatime" : "rw,nosuid,relatime";
}

std::string device_name(const FileSystem& disk) {
  return std::string(disk.source).substr(std::string_view("/dev/").size());
}

Entries device_entries(const FileSystem& disk) {
  return {value("dev", fmt::format("{}:{}", disk.major, disk.minor)),
          value("size", std::to_string(kSectors)),
          value("ro", "0"),
          value("removable", "0"),
          value("stat", "0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0"),
          value("uevent", fmt::format("MAJOR={}\nMINOR={}\nDEVNAME={}\nDEVTYPE=disk", disk.major,
                                      disk.minor, device_name(disk))),
          value("queue/rotational", "0"),
          value("queue/scheduler", "[none] mq-deadline"),
          value("queue/hw_sector_size", "512"),
          value("queue/logical_block_size", "512"),
          value("queue/physical_block_size", "512"),
          value("queue/minimum_io_size", "512"),
          value("queue/optimal_io_size", "0"),
          value("queue/max_sectors_kb", "1280"),
          value("queue/nr_requests", "1023"),
          value("queue/read_ahead_kb", "128"),
          value("queue/write_cache", "write back")};
}

}  // namespace

const FileSystem& file_system_of(const Machine& machine, const std::string& real) {
  if (machine.is_on_disk(real)) return kData;
  if (!real.starts_with('/')) return kStreams;
  const std::string seen = machine.seen(real);
  const FileSystem* found = &kRoot;
  for (const FileSystem& system : kOthers) {
    if (is_below(seen, system.path)) found = &system;
  }
  return *found;
}

std::string mount_table(const Machine& machine) {
  std::string text;
  for (const Mount& mount : mounts_of(machine)) {
    text += fmt::format("{} {} {} {} 0 0\n", mount.system.source, escaped(mount.path),
                        mount.system.type, options_of(mount.system));
  }
  return text;
}

std::string mount_info(const Machine& machine) {
  const std::vector<Mount> mounts = mounts_of(machine);
  std::string text;
  for (const Mount& mount : mounts) {
    int parent = &mount == mounts.data() ? 1 : kRoot.mount_id;
    for (const Mount* earlier = mounts.data(); earlier != &mount; ++earlier) {
      if (is_below(mount.path, earlier->path)) parent = earlier->system.mount_id;
    }
    const FileSystem& system = mount.system;
    text += fmt::format("{} {} {}:{} {} {} {} - {} {} rw\n", system.mount_id, parent, system.major,
                        system.minor, escaped(mount.root), escaped(mount.path), options_of(system),
                        system.type, system.source);
  }
  return text;
}

std::string partitions() {
  std::string text = "major minor  #blocks  name\n\n";
  for (const FileSystem& disk : {kRoot, kData}) {
    text += fmt::format("{:4}  {:7} {:10} {}\n", disk.major, disk.minor, kSectors / 2,
                        device_name(disk));
  }
  return text;
}

std::string disk_statistics() {
  std::string text;
  for (const FileSystem& disk : {kRoot, kData}) {
    text += fmt::format("{:4} {:7} {} 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n", disk.major, disk.minor,
                        device_name(disk));
  }
  return text;
}

Entries block_entries() {
  Entries entries;
  for (const FileSystem& disk : {kRoot, kData}) {
    const std::string name = device_name(disk), device = "devices/virtual/block/" + name;
    entries.push_back(folder(device, [disk] { return device_entries(disk); }));
    entries.push_back(link_to("block/" + name, "../" + device));
    entries.push_back(link_to("class/block/" + name, "../../" + device));
    entries.push_back(
        link_to(fmt::format("dev/block/{}:{}", disk.major, disk.minor), "../../" + device));
  }
  return entries;
}

}  // namespace seedbed::tracer::proc
