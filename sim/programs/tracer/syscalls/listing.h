// The contents of folders. The order in which the host lists one never reaches a program: the
// host's folders are sorted, and the seed orders the node's own, as a hash does on ext4.
#pragma once

#include <string>

#include "sim/programs/os/listing.h"
#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

/// Lists the real folder that the tracer has open as `folder`, with "." and "..". It moves that
/// descriptor's position, and throws Errno.
os::Listing list_folder(const Task& task, int folder, const std::string& real);

}  // namespace seedbed::tracer
