// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/write_audit.h"  // IWYU pragma: export
