// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/report/sweep/features.h"  // IWYU pragma: export
