// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/diff/run_trace.h"  // IWYU pragma: export
