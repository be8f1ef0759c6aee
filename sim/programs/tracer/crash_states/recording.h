// All that programs have done to a disk, as a plain value from which its crash states follow.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "sim/programs/tracer/crash_states/disk_state.h"

namespace seedbed::tracer::crash {

struct DiskCall {
  enum class Kind : std::uint8_t {
    kWrite,
    kStore,  // A change of one page of a shared mapping.
    kResize,
    kPunch,
    kCreate,
    kLink,
    kRemove,
    kRename,
    kExchange,
    kSetMode,
    kSetTimes,
    kSetAttributes,
    kRestart,  // The program has ended or was killed, and starts again without a reboot.
    kSync,
    kFailedSync,
    kRefusedWrite,  // It has failed with ENOSPC.
  };
  struct Name {
    FileId folder = kWholeDisk;
    std::string name;
    auto operator<=>(const Name&) const = default;
  };

  bool writes() const { return kind <= Kind::kStore; }
  bool cuts() const { return kind == Kind::kResize || kind == Kind::kPunch; }
  bool changes_names() const { return kind >= Kind::kCreate && kind <= Kind::kExchange; }
  bool changes_status() const { return kind >= Kind::kSetMode && kind <= Kind::kSetAttributes; }
  bool is_sync() const { return kind == Kind::kSync || kind == Kind::kFailedSync; }

  Kind kind = Kind::kWrite;
  FileId file = kWholeDisk;
  std::string path = {}, source = {};  // As programs see them. A rename or link has a source.
  os::Extent bytes = {};               // For a resize, `to` is the new size.
  std::string data = {};
  Name to = {}, from = {};
  FileId other = kWholeDisk;  // The file that a rename has replaced, or that was exchanged.
  std::shared_ptr<const DiskFile> status = {};  // The mode and inode after a change of status.
  bool data_only = false;                       // See SyncScope.
  std::size_t covers = 0;                // A sync covers the calls that were made before it began,
  std::set<std::size_t> overtakes = {};  // except for these asynchronous writes.
  std::size_t printed = 0;               // The length of the output when the call began.
  os::Nanoseconds time = 0;              // On the wall clock.
  std::vector<std::string> stack = {};   // The code that has made it, from the innermost frame on.
};

/// Pages that are read-only in all mappings from some point on, so that any store to them faults.
struct PageGuard {
  using Page = std::pair<FileId, std::uint64_t>;  // With its offset.
  std::vector<Page> pages = {};
  std::size_t point = 0;
};

struct Recording {
  /// A point is a number of completed calls. This returns the output before the next one began.
  std::string_view printed_at(std::size_t point) const {
    return std::string_view(output).substr(
        0, point < calls.size() ? calls[point].printed : output.size());
  }

  DiskState files;  // As they were at the beginning, or at their creation.
  std::vector<DiskCall> calls;
  std::string output;
  os::Nanoseconds ended_at = 0;                 // See Command::starts_at.
  std::set<FileId> mapped = {};                 // The files that had a writable mapping.
  std::vector<std::size_t> fatal_signals = {};  // The points at which a process has died of one.
};

void apply_call(const DiskCall& call, DiskState& disk);
/// Returns the calls of `first` up to the point, a kRestart, and those of `second`, which must have
/// begun with the files as they were at that point.
Recording joined(Recording first, std::size_t point, const Recording& second);

}  // namespace seedbed::tracer::crash
