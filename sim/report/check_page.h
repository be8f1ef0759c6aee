// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/report/analysis/check_page.h"  // IWYU pragma: export
