// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/recovery.h"  // IWYU pragma: export
