// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/input/maelstrom_options.h"  // IWYU pragma: export
