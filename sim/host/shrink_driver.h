// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/drivers/shrink_driver.h"  // IWYU pragma: export
