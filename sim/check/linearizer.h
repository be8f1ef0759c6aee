// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/linearizer.h"  // IWYU pragma: export
