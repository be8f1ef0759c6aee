// A library without which this program cannot do what the scenario asks.
#pragma once

#include <cstdio>
#include <cstdlib>

#include "sim/base/os/shared_library.h"
#include "sim/programs/servers/traffic/round_report.h"

namespace seedbed::http {

/// Ends the program, because its callers would take an exception for a failed request.
[[noreturn]] inline void exit_for_lack_of_library(const os::NotSimulated& gap) {
  std::puts(gap.what());
  std::fflush(stdout);
  std::_Exit(servers::kMissingLibraryExitCode);
}

struct RequiredLibrary : os::SharedLibrary {
  void* find(const char* function) const try {
    return SharedLibrary::find(function);
  } catch (const os::NotSimulated& gap) {
    exit_for_lack_of_library(gap);
  }
};

}  // namespace seedbed::http
