// The fallback for platforms other than Linux on x86-64, which the tracer does not support.
#include "sim/programs/tracer/running_program.h"

namespace seedbed::tracer {

std::unique_ptr<RunningProgram> traced_program(const ProgramOptions& /*options*/) {
  throw os::NotTraceable("tracing requires Linux on x86-64");
}

}  // namespace seedbed::tracer
