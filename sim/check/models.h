// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/models.h"  // IWYU pragma: export
