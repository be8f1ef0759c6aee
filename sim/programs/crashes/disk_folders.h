// Converts between folders of the host and images of a disk.
#pragma once

#include <set>
#include <string>

#include "sim/programs/tracer/crash_states/disk_state.h"
#include "sim/programs/tracer/machine/disk_image.h"

namespace seedbed::crashes {

/// Returns a disk whose /data has the entries of the folder. The larger ones are only symbolic
/// links into /project, unless they are `needed` and not huge.
tracer::DiskImage disk_of_folder(const std::string& folder, const std::set<std::string>& needed);

/// Restores the hard links among the copies, and gives them old times in their real order.
void relate_copies(tracer::crash::DiskState& disk, const std::string& folder);

/// Returns the entries of a folder, such as "/data/", in which these paths lie.
std::set<std::string> entries_with(const std::set<std::string>& paths, std::string_view folder);

/// Creates the files of the disk below `root`, such as ROOT/data/db. Links into /project then lead
/// into `project`.
void write_disk(const tracer::crash::DiskState& disk, const std::string& root,
                const std::string& project);

}  // namespace seedbed::crashes
