// Tells a process that waits for a processor from one that is blocked.
#pragma once

#include <fstream>
#include <string>

namespace seedbed::host {

/// Whether the process is running, or would be if a processor were free. A limit on CPU time ends
/// such a process however busy the machine is, so a limit on wall time need not.
inline bool is_runnable(int pid) {
  std::ifstream file("/proc/" + std::to_string(pid) + "/stat");
  std::string stat;
  std::getline(file, stat, '\0');
  const std::size_t end_of_name = stat.rfind(')');  // The state follows it; see proc(5).
  return end_of_name != std::string::npos && stat.compare(end_of_name, 3, ") R") == 0;
}

}  // namespace seedbed::host
