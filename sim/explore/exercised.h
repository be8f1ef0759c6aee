// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/explore/results/exercised.h"  // IWYU pragma: export
