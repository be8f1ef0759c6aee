// Converts between folders of the host and images of a disk.
#pragma once

#include <string>

#include "sim/external/machine/disk_image.h"

namespace seedbed::host {

/// Returns a disk whose /data has the entries of the folder. Every check needs a disk of its own,
/// so the larger entries are only symbolic links into /project.
external::DiskImage disk_of_folder(const std::string& folder);

/// Creates the files of the disk below `root`, such as ROOT/data/db. Links into /project then lead
/// into `project`.
void write_disk(const external::DiskImage& disk, const std::string& root,
                const std::string& project);

}  // namespace seedbed::host
