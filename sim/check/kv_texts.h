// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/linearizability/kv_texts.h"  // IWYU pragma: export
