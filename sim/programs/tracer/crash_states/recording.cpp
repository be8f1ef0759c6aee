#include "sim/programs/tracer/crash_states/recording.h"

#include <algorithm>

#include "sim/base/assert.h"

namespace seedbed::tracer::crash {

void apply_call(const DiskCall& call, DiskState& disk) {
  using enum DiskCall::Kind;
  if (call.kind >= kRestart) return;
  DiskFile& file = disk[call.file].edit();
  file.inode.changed = os::to_timespec(call.time);
  if (call.writes() || call.cuts()) file.inode.modify(call.time);
  if (call.writes() && !call.data.empty())
    file.write(call.bytes.from, call.data), file.size = std::max(file.size, call.bytes.to);
  if (call.kind == kResize) file.resize(call.bytes.to);
  if (call.kind == kPunch) file.erase(call.bytes);
  if (call.kind == kSetMode) file.mode = call.status->mode;
  if (call.kind == kSetAttributes) file.inode.attributes = call.status->inode.attributes;
  if (call.kind == kSetTimes) {
    file.inode.accessed = call.status->inode.accessed;
    file.inode.modified = call.status->inode.modified;
  }
  const auto entries_beside = [&](const DiskCall::Name& name) -> auto& {
    DiskFile& folder = disk[name.folder].edit();
    folder.inode.modify(call.time);
    return folder.entries;
  };
  if (call.kind == kRename) entries_beside(call.from).erase(call.from.name);
  if (call.kind == kExchange) entries_beside(call.from)[call.from.name] = call.other;
  if (call.kind == kRemove) entries_beside(call.to).erase(call.to.name);
  else if (call.changes_names()) entries_beside(call.to)[call.to.name] = call.file;
}

Recording joined(Recording first, std::size_t point, const Recording& second) {
  SEEDBED_ASSERT(second.files.size() >= first.files.size(), "a restart keeps the ids of all files");
  first.files.insert(first.files.end(), second.files.begin() + std::ssize(first.files),
                     second.files.end());
  first.output.resize(first.printed_at(point).rfind('\n') + 1);  // A kill may cut a line.
  first.calls.resize(point);
  first.calls.push_back({.kind = DiskCall::Kind::kRestart, .printed = first.output.size()});
  for (DiskCall& call : first.calls) call.printed = std::min(call.printed, first.output.size());
  for (DiskCall call : second.calls) {
    call.covers += point + 1, call.printed += first.output.size();
    for (const std::size_t write : std::exchange(call.overtakes, {}))
      call.overtakes.insert(write + point + 1);
    first.calls.push_back(std::move(call));
  }
  first.output += second.output;
  first.mapped.insert(second.mapped.begin(), second.mapped.end());
  first.ended_at = second.ended_at;
  return first;
}

}  // namespace seedbed::tracer::crash
