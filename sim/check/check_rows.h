// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/history/check_rows.h"  // IWYU pragma: export
