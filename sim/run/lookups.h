// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/lookups.h"  // IWYU pragma: export
