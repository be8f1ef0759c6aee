// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/servers/search/pilot.h"  // IWYU pragma: export
