// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/figures/measured.h"  // IWYU pragma: export
