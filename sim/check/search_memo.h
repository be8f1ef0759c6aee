// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/search_memo.h"  // IWYU pragma: export
