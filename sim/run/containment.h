// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/servers/programs/containment.h"  // IWYU pragma: export
