// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/search_operations.h"  // IWYU pragma: export
