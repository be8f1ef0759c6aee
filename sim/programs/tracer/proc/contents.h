// The parts of the generated tree. `task` is the thread that uses a path, and must outlive them.
#pragma once

#include <cstdint>
#include <string>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/proc/entry.h"
#include "sim/programs/tracer/proc/processes.h"

namespace seedbed::tracer::proc {

/// The unit of the times in /proc.
constexpr os::Nanoseconds kTick = 10 * os::kMillisecond;
/// The real memory use differs between runs, so every process reports these sizes, in KiB.
constexpr int kVirtualSize = 262'144, kResidentSize = 16'384;
constexpr const char* kKernelRelease = "6.1.0";

/// Returns "0" or "0-3".
std::string cpu_list(const Machine& machine);
/// Returns the same CPUs, or any others, as a mask in hexadecimal.
std::string cpu_mask(const Machine& machine);
std::string cpu_mask(std::uint64_t mask);

Entries etc_entries(const Task& task);                                         // etc.cpp
Entry proc_folder(const Task& task);                                           // system.cpp
Entries sysctl_entries(const Task& task);                                      // sysctl.cpp
Entries sysfs_entries(const Task& task);                                       // sysfs.cpp
Entries network_entries(const Task& task);                                     // network.cpp
Entries socket_entries(const Task& task);                                      // sockets.cpp
Entry process_folder(const Process& process, bool is_in_task_folder = false);  // process_folder.cpp

// process_status.cpp
std::string process_name(const Process& process);
std::string process_stat(const Process& process);
std::string process_statm(const Process& process);
std::string process_status(const Process& process);

// memory_map.cpp
std::string process_maps(const Process& process);
std::string process_smaps(const Process& process);
std::string process_smaps_rollup(const Process& process);

// mounts.cpp
std::string mount_table(const Machine& machine);
std::string mount_info(const Machine& machine);
std::string partitions();
std::string disk_statistics();
/// The part of /sys that describes the disks.
Entries block_entries();

}  // namespace seedbed::tracer::proc
