// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/persistent_faults.h"  // IWYU pragma: export
