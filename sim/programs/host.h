// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/program_node/host.h"  // IWYU pragma: export
