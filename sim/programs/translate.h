// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/program_node/translate.h"  // IWYU pragma: export
