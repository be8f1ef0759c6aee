// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/servers/faults/supervisor.h"  // IWYU pragma: export
