// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/encode.h"  // IWYU pragma: export
