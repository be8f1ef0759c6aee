// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/judge_parts.h"  // IWYU pragma: export
