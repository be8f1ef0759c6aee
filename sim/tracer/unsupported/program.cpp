// The fallback for platforms other than Linux on x86-64, which the tracer does not support.
#include "sim/tracer/running_program.h"

namespace seedbed::external {

std::unique_ptr<RunningProgram> traced_program(const ProgramOptions& /*options*/) {
  throw NotTraceable("tracing requires Linux on x86-64");
}

}  // namespace seedbed::external
