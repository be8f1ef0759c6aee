// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/write_ledger.h"  // IWYU pragma: export
