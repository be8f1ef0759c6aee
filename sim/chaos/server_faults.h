// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/servers/faults/server_faults.h"  // IWYU pragma: export
