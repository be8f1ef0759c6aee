// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/report/sweep/sweep_report.h"  // IWYU pragma: export
