// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/implied.h"  // IWYU pragma: export
