// Whether this machine can run real programs as nodes.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>

#include "sim/programs/tracer/environment.h"
#include "sim/programs/tracer/running_program.h"

namespace seedbed::testing {

/// "" if programs can be traced here; else why not.
inline std::string why_no_programs() {
  try {
    tracer::traced_program(
        {.command = {"true"}, .environment = tracer::environment(), .directory = "/"})
        ->start({});
  } catch (const os::NotTraceable& refused) {
    return refused.what();
  }
  return "";
}

inline bool is_installed(const std::string& program) {
  return std::system(("command -v " + program + " >/dev/null").c_str()) == 0;
}

}  // namespace seedbed::testing

#define SEEDBED_NEEDS(program)                                                       \
  if (const std::string why = ::seedbed::testing::why_no_programs(); !why.empty()) { \
    GTEST_SKIP() << why;                                                             \
  }                                                                                  \
  if (!::seedbed::testing::is_installed(program)) GTEST_SKIP() << (program) << " is not installed"
