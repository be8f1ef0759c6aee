// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/scenario/yaml/errors.h"  // IWYU pragma: export
