#include "sim/programs/tracer/machine/crash_loss.h"

#include <sys/stat.h>

#include <filesystem>
#include <map>

#include "sim/programs/tracer/machine/machine.h"

namespace seedbed::tracer {

namespace {

void for_each_disk_file(const DiskFiles& disk, const auto& visit) {
  namespace fs = std::filesystem;
  for (const std::string& top : disk.tops()) {
    std::error_code missing;
    for (const auto& entry : fs::recursive_directory_iterator(
             top, fs::directory_options::skip_permission_denied, missing)) {
      struct stat status = {};
      if (lstat(entry.path().c_str(), &status) != 0 || !S_ISREG(status.st_mode)) continue;
      visit(entry.path().string(), status);
    }
  }
}

}  // namespace

void record_losses(Machine& machine, DiskFiles& disk, std::int64_t time,
                   const std::function<void()>& lose_power) {
  constexpr std::size_t kMostLosses = 10'000;
  std::map<std::string, CrashLoss> files;
  for_each_disk_file(disk, [&](const std::string& real, const struct stat& status) {
    files[real].size_before = static_cast<std::uint64_t>(status.st_size);
    files[real].unsynced = disk.disk().bytes_of({{.inode = status.st_ino}, UINT64_MAX});
  });
  lose_power();
  for_each_disk_file(disk, [&](const std::string& real, const struct stat& status) {
    files[real].size_after = static_cast<std::uint64_t>(status.st_size);
  });
  for (auto& [real, loss] : files) {
    if (loss.size_before == loss.size_after && loss.unsynced == 0) continue;
    if (machine.crash_losses.size() == kMostLosses) return;
    loss.time = time;
    loss.path = machine.seen(real);
    machine.crash_losses.push_back(std::move(loss));
  }
}

}  // namespace seedbed::tracer
