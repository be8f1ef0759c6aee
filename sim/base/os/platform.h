// The calls that exist only on Linux or in glibc. Apart from the tracer, all other code that talks
// to the operating system uses POSIX.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

namespace seedbed::os {

/// A path that opens the running program, even if its file has been replaced or deleted.
inline constexpr const char* kThisProgram = "/proc/self/exe";
/// Returns the location of the running program, or an empty path.
std::filesystem::path program_path();
/// Returns argv[0].
const char* invocation_name();

/// Creates a pipe whose ends are closed on exec. Returns false on failure.
bool open_pipe(int ends[2]);
/// Makes the kernel kill this process when its parent exits.
void die_with_parent();
/// Returns "SEGV" for SIGSEGV, or null for an unknown signal. It is async-signal-safe.
const char* signal_name(int signal);
/// Returns the nanoseconds of CPU time that a process has used, or 0 if it is gone.
std::int64_t cpu_time_of(int process);

/// The cgroup limits of a process, such as those of a container or a Slurm job.
struct GroupLimits {
  std::optional<std::uint64_t> memory;      // In bytes.
  std::optional<std::uint64_t> processors;  // Whole CPUs, at least 1.
};
/// Returns the strictest limits of this process's cgroups and their ancestors. Tests override
/// `root`.
GroupLimits limits_of_control_groups(const std::filesystem::path& root = "/");

/// Returns the number of CPUs that this process may use.
unsigned usable_cpus();
/// Returns the bytes of physical memory that this process may use.
std::uint64_t usable_memory();
/// Returns the peak resident size of this process in bytes.
std::size_t peak_memory();

}  // namespace seedbed::os
