// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/scenario/yaml/scenario_lines.h"  // IWYU pragma: export
