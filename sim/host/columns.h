// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/comparison/columns.h"  // IWYU pragma: export
