// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/scenario/yaml/yaml_tree.h"  // IWYU pragma: export
