// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/drivers/pool.h"  // IWYU pragma: export
