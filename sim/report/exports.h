// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/report/analysis/exports.h"  // IWYU pragma: export
