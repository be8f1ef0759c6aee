// What a power failure has taken from the files of a machine's disk.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace seedbed::tracer {

class DiskFiles;
class Machine;

struct CrashLoss {
  std::int64_t time = 0;  // The true time of the crash, in nanoseconds.
  std::string path;       // As programs see it.
  std::optional<std::uint64_t> size_before, size_after;  // There is none if the file is missing.
  std::uint64_t unsynced = 0;                            // The bytes written since the last sync.
};

/// Calls `lose_power`, and adds each file of the disk that this may have changed to the machine's
/// `crash_losses`.
void record_losses(Machine& machine, DiskFiles& disk, std::int64_t time,
                   const std::function<void()>& lose_power);

}  // namespace seedbed::tracer
