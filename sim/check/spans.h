// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/history/spans.h"  // IWYU pragma: export
