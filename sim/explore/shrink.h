// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/explore/shrinking/shrink.h"  // IWYU pragma: export
