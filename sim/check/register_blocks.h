// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/register_blocks.h"  // IWYU pragma: export
