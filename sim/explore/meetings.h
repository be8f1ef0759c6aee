// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/explore/results/meetings.h"  // IWYU pragma: export
