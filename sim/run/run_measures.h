// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/figures/run_measures.h"  // IWYU pragma: export
