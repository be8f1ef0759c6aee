// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/verdict/budget.h"  // IWYU pragma: export
