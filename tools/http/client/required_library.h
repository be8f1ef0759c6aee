// A library without which the client cannot do what the scenario asks.
#pragma once

#include <cstdio>
#include <cstdlib>

#include "sim/os/shared_library.h"
#include "sim/servers/decoders/round_report.h"

namespace seedbed::http {

struct RequiredLibrary : external::SharedLibrary {
  /// It ends the client, because the callers would take an exception for a failed request.
  void* find(const char* function) const try {
    return SharedLibrary::find(function);
  } catch (const external::NotSimulated& gap) {
    std::puts(gap.what());
    std::fflush(stdout);
    std::_Exit(detail::kMissingLibraryExitCode);
  }
};

}  // namespace seedbed::http
