// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/kv_linearizability.h"  // IWYU pragma: export
