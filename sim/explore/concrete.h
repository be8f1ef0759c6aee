// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/explore/shrinking/concrete.h"  // IWYU pragma: export
