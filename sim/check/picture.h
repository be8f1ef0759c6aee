// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/check/history/picture.h"  // IWYU pragma: export
