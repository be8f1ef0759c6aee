// Temporary folders for real programs. A folder is removed only on proof that Seedbed created it
// and no longer uses it: it holds a marker file that names this very folder, and its creator keeps
// that file locked for as long as it lives. A name or a process id would prove neither.
//
//   const std::string path = new_name("n3");     // "/dev/shm/seedbed-runs-Ab12Cd/000017-n3"
#pragma once

#include <string>

namespace seedbed::os {

/// This process's folder in `parent`, such as /tmp. Its path has the same length in every run, and
/// it is removed when the process exits. Throws ProgramFailed if it cannot be created.
std::string own_folder(const std::string& parent);
/// Returns an unused path that ends in `suffix`, in shared memory if that is large enough and
/// otherwise in the temporary directory. It is removed even if this process is killed.
std::string new_name(const std::string& suffix);

/// Removes the folders in `parent` whose processes ended without removing them.
void remove_abandoned_folders(const std::string& parent);
/// Removes abandoned folders from every location where Seedbed creates them.
void remove_abandoned_folders();

inline constexpr const char* kSharedMemory = "/dev/shm";

}  // namespace seedbed::os
