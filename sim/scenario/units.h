// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/scenario/yaml/units.h"  // IWYU pragma: export
