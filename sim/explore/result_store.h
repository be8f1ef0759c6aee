// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/explore/results/result_store.h"  // IWYU pragma: export
