// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/report/analysis/exhaust_report.h"  // IWYU pragma: export
