// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/history/check_report.h"  // IWYU pragma: export
