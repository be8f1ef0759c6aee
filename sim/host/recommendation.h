// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/comparison/recommendation.h"  // IWYU pragma: export
