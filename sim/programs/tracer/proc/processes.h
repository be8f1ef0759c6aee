// The processes that /proc shows: those of the program, their zombies, and an idle `init`, which is
// the parent of the first process and of orphans.
#pragma once

#include <sys/types.h>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/programs/tracer/kernel/task.h"

namespace seedbed::tracer::proc {

constexpr int kInitId = 1;

/// A process, or one of its threads.
struct Process {
  bool is_init() const { return id == kInitId && real_id == 0; }
  bool is_zombie() const { return task == nullptr && !is_init(); }
  /// Returns the path of a file in the kernel's own folder for the thread.
  std::string real_path(std::string_view name) const;
  /// Returns the contents of that file, or "" for `init`.
  std::string read(std::string_view name) const;

  const Task* caller = nullptr;  // The thread that looks at it.
  const Task* task = nullptr;    // It is null for a zombie and for `init`.
  int id = 0, thread = 0, parent = 0;
  pid_t real_id = 0, real_thread = 0;
  os::Nanoseconds started = 0;
};

/// The processes whose folders have real files.
struct ShownProcesses {
  std::map<int, os::Nanoseconds> started;  // By the id that programs see.
};

/// Finds a process or a thread by the id that programs see.
std::optional<Process> find_process(const Task& caller, int id);
/// Both are sorted.
std::vector<int> process_ids(const Task& caller);
std::vector<int> thread_ids(const Process& process);
std::vector<int> descriptors_of(const Process& process);

/// Returns "" if the kernel's file cannot be read.
std::string read_kernel_file(const std::string& path);
/// Splits a line at its spaces.
std::vector<std::string> words_of(const std::string& line);
/// Returns the fields of the kernel's `stat` at the indices that proc(5) gives them. Those up to
/// the name are empty, and so are all if the process does not exist.
std::vector<std::string> kernel_stat(pid_t real);

}  // namespace seedbed::tracer::proc
