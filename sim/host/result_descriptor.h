// The descriptor on which a command prints its result. It is standard output, which the command
// line moves to another number before it loads a plugin (tools/cli/text/streams.h).
#pragma once

#include <unistd.h>

namespace seedbed::host {

inline int result_descriptor = STDOUT_FILENO;

}  // namespace seedbed::host
