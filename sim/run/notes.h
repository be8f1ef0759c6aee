// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/figures/notes.h"  // IWYU pragma: export
