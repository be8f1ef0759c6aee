// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/explore/results/run_figures.h"  // IWYU pragma: export
