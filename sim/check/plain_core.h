// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/plain_core.h"  // IWYU pragma: export
