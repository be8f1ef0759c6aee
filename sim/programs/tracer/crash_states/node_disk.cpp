#include "sim/programs/tracer/crash_states/node_disk.h"

#include "sim/base/assert.h"
#include "sim/base/hash.h"
#include "sim/programs/tracer/crash_states/random_crash.h"
#include "sim/programs/tracer/crash_states/recorder.h"

namespace seedbed::tracer::crash {

/// The changes to one disk since it last had no power.
class RecordedDisk {
 public:
  explicit RecordedDisk(DiskFiles& files)
      : mirror(files), recorder(files, mirror, Recorder::Detail::kCalls) {}

  Mirror mirror;
  Recorder recorder;
};

void NodeDisk::for_each_disk(const auto& visit) {
  visit(machine_, recording_);
  for (SharedVolume* volume : machine_.volumes()) visit(*volume, volume->recording);
}

void NodeDisk::record() {
  for_each_disk([](DiskFiles& files, std::shared_ptr<RecordedDisk>& recording) {
    if (recording == nullptr) recording = std::make_shared<RecordedDisk>(files);
  });
}

void NodeDisk::note_program(bool is_running) {
  if (std::exchange(is_running_, is_running) == is_running) return;
  for (SharedVolume* volume : machine_.volumes()) {
    if (is_running) volume->users.insert(machine_.root());
    else volume->users.erase(machine_.root());
  }
  for_each_disk([is_running](DiskFiles&, const std::shared_ptr<RecordedDisk>& recording) {
    if (!is_running && recording != nullptr) recording->recorder.end_requests();
  });
}

/// Linux, too, writes the oldest data back early if there is much of it.
void NodeDisk::advance(std::int64_t time) {
  for_each_disk([time](DiskFiles& files, const std::shared_ptr<RecordedDisk>& recording) {
    constexpr std::uint64_t kMostBytes = std::uint64_t{128} << 20;
    files.disk().advance(time);
    if (recording != nullptr && recording->recorder.bytes() > kMostBytes)
      recording->recorder.shorten_to(kMostBytes / 2);
  });
}

std::uint64_t NodeDisk::begin_sync(int sync, const SyncScope& scope) {
  SEEDBED_ASSERT(!syncs_.contains(sync), "each sync has its own number");
  std::uint64_t bytes = 0;
  for (UndoLog* disk : machine_.disks()) {
    if (scope.inode != SyncScope::kEveryFile && disk != machine_.disks()[scope.disk]) continue;
    bytes += disk->bytes_of(syncs_[sync].emplace_back(disk, disk->begin_sync(scope)).second);
  }
  return bytes;
}

void NodeDisk::end_sync(int sync, bool has_failed) {
  if (const auto marks = syncs_.extract(sync)) {
    for (const auto& [disk, mark] : marks.mapped()) disk->end_sync(mark, has_failed);
  }
}

std::string NodeDisk::take_back(int sync, std::uint64_t bits) {
  const auto marks = syncs_.find(sync);
  if (marks == syncs_.end()) return "";
  const auto& [disk, mark] = marks->second.front();
  return disk->take_back(mark, bits);
}

void NodeDisk::unmount() {
  recording_.reset();
  machine_.disk().end_sync(machine_.disk().begin_sync({}));
}

void NodeDisk::load(const DiskImage& image) {
  recording_.reset();
  machine_.load_disk(image);
}

void NodeDisk::lose_power(std::int64_t time, std::uint64_t bits, bool torn) {
  const auto crash = [&](DiskFiles& files, std::shared_ptr<RecordedDisk>& recording) {
    bits = hash_of(bits);
    const std::shared_ptr<RecordedDisk> ended = std::exchange(recording, nullptr);
    if (ended == nullptr) return;
    const Model model(std::make_shared<const Recording>(ended->recorder.finish()),
                      rules_of(machine_.options().file_system));
    record_losses(machine_, files, time, [&] {
      ended->mirror.update(files, model.state(random_crash(model, bits, torn)));
    });
    files.disk().forget();
  };
  syncs_.clear();
  note_program(false);
  machine_.boot();
  crash(machine_, recording_);
  for (SharedVolume* volume : machine_.volumes()) {
    if (volume->users.empty()) crash(*volume, volume->recording);
  }
}

}  // namespace seedbed::tracer::crash
