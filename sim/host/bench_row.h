// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/comparison/bench_row.h"  // IWYU pragma: export
