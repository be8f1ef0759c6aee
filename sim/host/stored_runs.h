// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/drivers/stored_runs.h"  // IWYU pragma: export
