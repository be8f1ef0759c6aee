// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/workload_checks.h"  // IWYU pragma: export
