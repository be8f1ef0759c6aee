// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/held_values.h"  // IWYU pragma: export
