// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/explore/results/sweep_summary.h"  // IWYU pragma: export
