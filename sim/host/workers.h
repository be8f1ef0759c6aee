// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/drivers/workers.h"  // IWYU pragma: export
