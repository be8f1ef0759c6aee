// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/run_summary.h"  // IWYU pragma: export
