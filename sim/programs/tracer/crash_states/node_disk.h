// The syncs and power failures of a node's disks: its own, and its shared volumes. A volume loses
// power with the last machine that runs a program on it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/programs/tracer/machine/machine.h"

namespace seedbed::tracer::crash {

class NodeDisk {
 public:
  explicit NodeDisk(Machine& machine) : machine_(machine) {}

  /// Call this before a program or a job starts.
  void record();
  /// Call this after each turn, and when the program is killed.
  void note_program(bool is_running);
  /// Makes old writes durable. Call it before programs run, with the time in nanoseconds.
  void advance(std::int64_t time);

  /// Returns the number of bytes that the sync has to write.
  std::uint64_t begin_sync(int sync, const SyncScope& scope);
  /// Both ignore a sync that has ended. See UndoLog::end_sync and `take_back`.
  void end_sync(int sync, bool has_failed);
  std::string take_back(int sync, std::uint64_t bits);

  /// No program may be running during the next three. This one syncs the machine's own disk, whose
  /// files may then be changed until the next `record`.
  void unmount();
  void load(const DiskImage& image);
  /// See random_crash.h. `time` goes into the machine's `crash_losses`.
  void lose_power(std::int64_t time, std::uint64_t bits, bool torn);

 private:
  /// Calls `visit(files, recording)` for each disk.
  void for_each_disk(const auto& visit);

  Machine& machine_;
  bool is_running_ = false;
  std::shared_ptr<RecordedDisk> recording_;
  std::map<int, std::vector<std::pair<UndoLog*, UndoLog::Mark>>> syncs_;  // Those in progress.
};

}  // namespace seedbed::tracer::crash
