// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/diff/parting.h"  // IWYU pragma: export
